// The files in the music folders that are neither songs nor their sidecars.
import { join } from 'node:path';
import type { FileIndex } from './file-index.ts';

/** @param unscanned the names of the files that aren't read as audio, by folder @param failed audio files with a problem */
export function otherFilesAmong(
  unscanned: ReadonlyMap<string, readonly string[]>,
  failed: Iterable<string>,
  index: FileIndex,
): string[] {
  const sidecars = index.sidecars();
  const paths = [...unscanned].flatMap(([folder, names]) => names.map((name) => join(folder, name)));
  return [...paths.filter((path) => !sidecars.has(path)), ...[...failed].filter((path) => !index.get(path)?.song)];
}
