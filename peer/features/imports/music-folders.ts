// The playlists and rating tags in this computer's music folders.
import { basename, dirname } from 'node:path';
import type { FileStore } from '../../../storage/file-store.ts';
import { NotResponding } from '../../../storage/gate/gate.ts';
import { RatingReader } from '../../../storage/scanner/ratings/rating-reader.ts';
import { namesBeside, readPlaylistBytes } from '../../library/playlist-bytes.ts';
import { resolvedIn } from '../../user-data/playlists/files/entries.ts';
import { type PlaylistFile, readPlaylistFile } from '../../user-data/playlists/files/read.ts';
import type { FormatRecord } from './readers/records.ts';

export interface MusicFolders {
  readonly playlistPaths: () => Promise<readonly string[]>;
  readonly files: Pick<FileStore, 'get' | 'paths'>;
}

/** Undefined if it cannot be read: one stray file must not block the import of a whole music folder. */
async function playlistAt(path: string): Promise<PlaylistFile | undefined> {
  try {
    const { bytes } = await readPlaylistBytes(path);
    return readPlaylistFile(bytes, path, await namesBeside(path));
  } catch (error) {
    if (error instanceof NotResponding) throw error;
    return undefined;
  }
}

async function* playlists({ playlistPaths }: MusicFolders): AsyncGenerator<FormatRecord> {
  for (const path of await playlistPaths()) {
    // A smart playlist has rules instead of songs; `playlist import` reads those.
    const playlist = /\.nsp$/i.test(path) ? undefined : await playlistAt(path);
    if (playlist === undefined || playlist.entries.length === 0) continue;
    const songs = playlist.entries.map((entry) => resolvedIn(dirname(path), entry));
    yield { format: 'Playlist files', record: { type: 'playlist', name: playlist.name, songs, file: { path } } };
    if (playlist.isUnsure) yield { format: 'Playlist files', record: { type: 'unsureText', file: basename(path) } };
  }
}

async function* ratings({ files }: MusicFolders): AsyncGenerator<FormatRecord> {
  const reader = new RatingReader();
  try {
    for await (const paths of files.paths()) {
      for (const path of paths) {
        const file = await files.get(path);
        // The rating of a file that a cue sheet splits belongs to none of its tracks.
        if (!file?.description || file.cue?.tracks.length) continue;
        const rating = await reader.read(path);
        const { song: id, tags } = file.description;
        const song = { id, title: tags.title, artist: tags.artist };
        if (rating !== undefined) yield { format: 'Rating tags', record: { type: 'rating', song, rating } };
      }
    }
  } finally {
    await reader.close();
  }
}

export async function* folderRecords(folders: MusicFolders): AsyncGenerator<FormatRecord> {
  yield* playlists(folders);
  yield* ratings(folders);
}
