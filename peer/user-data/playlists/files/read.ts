// Reads playlist files: M3U, M3U8, PLS, XSPF, WPL and ZPL, as programs for Windows, Mac and Linux save them. The contents decide
// which format it is, since the name may be wrong.
import { PeerError } from '../../../../lib/errors.ts';
import { PLAYLIST_FILE_BYTES_MAX, PLAYLIST_NAME_CHARACTERS_MAX } from '../../../../lib/limits.ts';
import { tidy } from '../../../../lib/music/playlist-syntax.ts';
import { readFileText } from '../../../../lib/text/decode.ts';
import { Entries, type Listing, type PlaylistEntry } from './entries.ts';
import { readM3u } from './m3u.ts';
import { readPls } from './pls.ts';
import { readWpl } from './wpl.ts';
import { readXspf } from './xspf.ts';

export interface PlaylistFile {
  /** Name of the playlist in the file, or else the file's own name without the ending. */
  readonly name: string;
  /** Songs in the order of the file. A song that is listed twice is here twice. */
  readonly entries: readonly PlaylistEntry[];
  /** Number of web addresses, such as radio stations, that were left out. */
  readonly streams: number;
  /** Set if the file isn't Unicode, and its code page is a doubtful guess. */
  readonly isUnsure?: boolean;
}

/** A doubt about a file's code page is only worth mentioning if many of its songs were not found. */
export const foundFew = ({ missing, songs }: { readonly missing: number; readonly songs: number }): boolean =>
  missing > 0 && 4 * missing >= songs;

/** Characters at the beginning of a file that are checked to see whether it is text. */
const LOOKED_AT_CHARACTERS = 4_096;
/** Control characters that a text may have there. Damaged titles have a few, but pictures and music have hundreds. */
const CONTROLS_MAX = 40;

/** A line that ends like the name of a music file. */
const FILE_NAME = /^[^#\r\n]*[^.\s]\.[a-z][a-z0-9]{1,3}[ \t]*$/im;

const isText = (text: string): boolean =>
  (text.slice(0, LOOKED_AT_CHARACTERS).match(/[\0-\x08\x0e-\x1f\ufffd]/g)?.length ?? 0) <= CONTROLS_MAX;

function listingIn(text: string, ending: string, neighbours?: readonly string[]): Listing | undefined {
  if (/^\s*</.test(text) && /<smil[\s>]/i.test(text)) return readWpl(text);
  if (/^\s*</.test(text)) return /<(?:[\w.-]+:)?playlist[\s>]/i.test(text) ? readXspf(text) : undefined;

  const isPls = /^[ \t]*\[playlist\][ \t]*$/im.test(text) || (ending === 'pls' && /^[ \t]*File\d+[ \t]*=/im.test(text));
  if (isPls) return readPls(text);

  // The plainest M3U is a mere list of file names, so any text with a file name in it counts.
  const isM3u = ending.startsWith('m3u') || /^#EXT/im.test(text) || FILE_NAME.test(text);
  return isM3u ? readM3u(text, new Entries(), neighbours) : undefined;
}

/** @param neighbours the names in the file's folder, if known
 *  @throws PeerError BAD_USAGE, TOO_LARGE, UNSUPPORTED, each with a line for the person who brought the file */
export function readPlaylistFile(bytes: Uint8Array, fileName: string, neighbours?: readonly string[]): PlaylistFile {
  const file = tidy(fileName.split(/[\\/]/).at(-1) as string);
  if (bytes.byteLength > PLAYLIST_FILE_BYTES_MAX)
    throw new PeerError('TOO_LARGE', `${file} is too large for a playlist`);

  const { text, isUnsure } = readFileText(bytes);
  if (text.trim() === '') throw new PeerError('BAD_USAGE', `${file} is empty`);

  const [, ownName = file, ending = ''] = /^(.+)\.([^.]*)$/.exec(file) ?? [];
  const listing = isText(text) ? listingIn(text, ending.toLowerCase(), neighbours) : undefined;
  if (listing === undefined)
    throw new PeerError(
      'UNSUPPORTED',
      `${file} is not a playlist; supported formats are m3u, m3u8, pls, xspf, wpl and zpl`,
      { reason: 'notPlaylist' },
    );

  const name = tidy(listing.name) || ownName;
  return {
    name: tidy(name.slice(0, PLAYLIST_NAME_CHARACTERS_MAX)),
    entries: listing.entries.all,
    streams: listing.entries.streams,
    ...(isUnsure && { isUnsure }),
  };
}
