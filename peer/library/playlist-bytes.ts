// Reads a playlist file of a music folder. Only a regular file is read: a link may lead to a private file, and reading
// a pipe blocks.
import { basename, dirname } from 'node:path';
import { PeerError } from '../../lib/errors.ts';
import { PLAYLIST_FILE_BYTES_MAX } from '../../lib/limits.ts';
import { pathOnDisk } from '../../lib/system/path-bytes.ts';
import { lstat, readdir, readFile } from '../../storage/gate/fs.ts';
import { withGate } from '../../storage/gate/gates.ts';

/** @throws PeerError BAD_USAGE, TOO_LARGE, or the file system's error */
export async function readPlaylistBytes(path: string): Promise<{ bytes: Uint8Array; mtimeMs: number }> {
  const name = basename(path);
  const stats = await withGate(path, () => lstat(pathOnDisk(path)));
  if (!stats.isFile()) throw new PeerError('BAD_USAGE', `${name} is not a playlist file`);
  if (stats.size > PLAYLIST_FILE_BYTES_MAX) throw new PeerError('TOO_LARGE', `${name} is too large for a playlist`);
  return { bytes: await withGate(path, () => readFile(pathOnDisk(path))), mtimeMs: stats.mtimeMs };
}

export const namesBeside = (path: string): Promise<string[]> =>
  withGate(path, () => readdir(pathOnDisk(dirname(path))));
