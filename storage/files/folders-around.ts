// The search for a folder that has been renamed or moved, by where its songs are now.
import { dirname } from 'node:path';
import type { SongId } from '../../lib/ids.ts';

/** A moved folder is sought around the files of this many of its songs. */
const SAMPLE_SONGS = 10;

export const foldersUpFrom = (folder: string): string[] =>
  folder === dirname(folder) ? [folder] : [folder, ...foldersUpFrom(dirname(folder))];

/** The folders that contain some of these songs, at any depth. */
export async function foldersAround(
  songs: readonly SongId[],
  pathsOf: (song: SongId) => Promise<readonly string[]>,
): Promise<Set<string>> {
  const sample = songs.filter((_, i) => i % Math.ceil(songs.length / SAMPLE_SONGS) === 0);
  const paths = (await Promise.all(sample.map((song) => pathsOf(song)))).flat();
  return new Set(paths.map(dirname).flatMap(foldersUpFrom));
}
