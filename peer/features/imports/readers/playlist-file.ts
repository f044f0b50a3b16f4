// Reads an ordinary playlist file, such as M3U.
import { PeerError } from '../../../../lib/errors.ts';
import { PLAYLIST_FILE_BYTES_MAX } from '../../../../lib/limits.ts';
import { readPlaylistFile } from '../../../user-data/playlists/files/read.ts';
import type { Reader } from './source.ts';

/** A mere list of paths counts only with a playlist's ending, or any text in an archive might pass for one. */
const ENDING = /\.(?:m3u8?|pls|xspf|wpl|zpl)$/i;
const MARK = /^\s*(?:#EXT(?:M3U|INF)|\[playlist\])|<(?:playlist|smil)[\s>]/im;

export const playlistFile: Reader = {
  format: 'Playlist file',
  recognises: (head, name) => head.trim() !== '' && (ENDING.test(name) || MARK.test(head)),
  async *read(source) {
    const chunks: Buffer[] = [];
    let bytes = 0;
    for await (const chunk of source.bytes()) {
      bytes += chunk.length;
      if (bytes > PLAYLIST_FILE_BYTES_MAX) throw new PeerError('TOO_LARGE', 'it is too large for a playlist');
      chunks.push(chunk);
    }
    const { name, entries, isUnsure } = readPlaylistFile(Buffer.concat(chunks), source.name);
    if (isUnsure) source.onUnsure?.();
    yield { type: 'playlist', name, songs: entries };
  },
};
