// Finds the artist pictures of one song by listing its folders, for callers that have no look to hand them down.
import { dirname } from 'node:path';
import { ARTIST_FOLDER_LEVELS_MAX } from '../../../lib/limits.ts';
import { namesIn } from '../tags/beside-music.ts';
import { type ArtistFile, artistFilesIn } from './artist-files.ts';
import { statOf } from './folder.ts';

/** Lazy, and nearest first. @param isShared whether a folder above may be listed */
export async function* artistFilesNear(song: string, isShared: (path: string) => boolean): AsyncGenerator<ArtistFile> {
  for (let at = dirname(song), level = 0; level <= ARTIST_FOLDER_LEVELS_MAX; at = dirname(at), level++) {
    for (const file of await artistFilesIn(at, await namesIn(at), statOf)) yield { ...file, level };
    if (dirname(at) === at || !isShared(dirname(at))) return;
  }
}
