// The files in a restore's target. A file appears under its name only when it is complete, and no existing
// file is ever replaced. Running a restore again finds its files by their contents.
import { basename, dirname, join } from 'node:path';
import { codeOf, messageOf } from '../../lib/errors.ts';
import { contentId } from '../../lib/ids.ts';
import { fileIdOf, payloadIdOf } from '../../lib/music/content.ts';
import { pathOnDisk } from '../../lib/system/path-bytes.ts';
import type { StoredLayout } from '../../storage/cache/stored-copies.ts';
import { diskProblem } from '../../storage/disks/disk-error.ts';
import { putInPlace } from '../../storage/files/durable.ts';
import { lstat, open, rm } from '../../storage/gate/fs.ts';
import { hashOfPart, isFileError, manifestOfPart } from '../../storage/files/read-hashes.ts';

export interface Place {
  /** Relative to the target folder. */
  readonly path: string;
  /** Whether the file is there already. */
  readonly exists: boolean;
}

export type Contents = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

export const failureText = (error: unknown, folder: string): string =>
  isFileError(error) ? diskProblem('write to', folder, error) : messageOf(error);

/** @returns -1 for anything but a regular file, and undefined if the name is free */
export const sizeAt = (path: string): Promise<number | undefined> =>
  lstat(pathOnDisk(path)).then(
    (stats) => (stats.isFile() ? stats.size : -1),
    (error: unknown) => (codeOf(error) === 'ENOENT' ? undefined : Promise.reject(error)),
  );

export async function hasContentsOf(path: string, file: StoredLayout): Promise<boolean> {
  const { prefixBytes, payloadBytes, suffixBytes } = file;
  await using handle = await open(pathOnDisk(path));
  const pace = (): void => undefined;
  const prefixHash = await hashOfPart(handle, { position: 0, bytes: prefixBytes }, pace);
  const manifest = await manifestOfPart(handle, { position: prefixBytes, bytes: payloadBytes }, pace);
  const suffixHash = await hashOfPart(handle, { position: prefixBytes + payloadBytes, bytes: suffixBytes }, pace);
  return fileIdOf({ prefixHash, payload: payloadIdOf(manifest), suffixHash }) === file.file;
}

/** The name is the same in every run, so that the next one removes what a kill has left. */
const partialOf = (path: string): string | Buffer =>
  pathOnDisk(join(dirname(path), `.spotify-peer-${contentId('name', basename(path)).slice(0, 16)}.part`));

export const removePartial = (path: string): Promise<void> => rm(partialOf(path)).catch(() => undefined);

/** @param whenWritten is awaited before the file gets its name
 *  @throws PeerError EXISTS, and whatever `contents` or the disk throws */
export async function writeNewFile(
  path: string,
  contents: Contents,
  changedMs = 0,
  whenWritten?: () => Promise<void>,
): Promise<void> {
  const temporary = partialOf(path);
  const whole = pathOnDisk(path);
  await rm(temporary, { force: true });
  try {
    const handle = await open(temporary, 'wx');
    try {
      for await (const bytes of contents) await handle.appendFile(bytes);
      if (changedMs > 0) await handle.utimes(new Date(), new Date(changedMs)).catch(() => undefined);
    } finally {
      await handle.close();
    }
    await whenWritten?.();
    await putInPlace(temporary, whole, { replace: false });
  } finally {
    await rm(temporary, { force: true });
  }
}
