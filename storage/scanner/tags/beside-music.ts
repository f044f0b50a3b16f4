// Pictures and lyrics that lie beside music, read from the disk. A scan gives them their ids. Whoever shows or sends
// one later has to find the same file.
import { LYRICS_BYTES_MAX } from '../../../lib/limits.ts';
import { pathOnDisk } from '../../../lib/system/path-bytes.ts';
import { readdir, readFile, stat } from '../../gate/fs.ts';
import { lyricsPath } from './companion-names.ts';

/** The names in a folder; none where it cannot be read. */
export const namesIn = (folder: string): Promise<string[]> => readdir(pathOnDisk(folder)).catch(() => []);

/** @param lyrics those of its folder, by the names of their songs @returns undefined where a music file has none */
export async function lyricsFor(path: string, lyrics: ReadonlyMap<string, string>): Promise<Buffer | undefined> {
  const found = lyricsPath(path, lyrics);
  return found === undefined ? undefined : readUpTo(found, LYRICS_BYTES_MAX);
}

/** @returns undefined for a file that is larger, or cannot be read */
export async function readUpTo(path: string, bytesMax: number): Promise<Buffer | undefined> {
  const onDisk = pathOnDisk(path);
  const stats = await stat(onDisk).catch(() => undefined);
  return stats?.isFile() && stats.size <= bytesMax ? readFile(onDisk).catch(() => undefined) : undefined;
}
