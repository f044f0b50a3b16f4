// Disk operations of the inbox, the music folder that takes uploads.
import { join } from 'node:path';
import { codeOf, PeerError } from '../../../lib/errors.ts';
import { usableBytes } from '../../../storage/cache/disk-space.ts';
import { reasonOf } from '../../../storage/disks/disk-error.ts';
import { hashOfFile } from '../../../storage/files/read-hashes.ts';
import { lstat, readdir, statfs } from '../../../storage/gate/fs.ts';
import { isDiskFault, probe } from '../../../storage/gate/presence.ts';

/** Unfinished uploads are kept in this folder of the inbox, which the scanner ignores. It is only created when the
 *  inbox is chosen or songs show its disk to be there, so nothing is written to the empty mount point of an
 *  unplugged disk. */
export const STAGING = '.spotify-peer-uploads';

/** Treats an error as a missing file, unless it is a disk fault, which says nothing about whether a name is free. */
const absent = (error: unknown): Promise<never> | undefined => (isDiskFault(error) ? Promise.reject(error) : undefined);

export const statsOf = (path: string | Buffer) => lstat(path).catch(absent);
export const namesIn = async (folder: string): Promise<string[]> => (await readdir(folder).catch(absent)) ?? [];

export function inboxMissing(cause?: unknown): PeerError {
  const reason = codeOf(cause) === 'ENOENT' ? undefined : reasonOf(cause);
  const advice = reason ? ` (${reason}); check its disk` : '; connect its disk';
  return new PeerError(
    'INBOX_MISSING',
    `cannot write to the music folder for uploads${advice}, or choose the folder again`,
    { cause },
  );
}

/** Why the inbox can't take uploads, if its disk is away. */
export async function problemOf(inbox: string): Promise<PeerError | undefined> {
  try {
    await probe(inbox);
    return (await lstat(join(inbox, STAGING))).isDirectory() ? undefined : inboxMissing();
  } catch (error) {
    return inboxMissing(error);
  }
}

export const diskFull = (): PeerError =>
  new PeerError('DISK_FULL', 'the disk for uploads is full; free up space on it and try again');

/** Replaces the system's errors, which name paths on this computer. */
export function uploadError(error: unknown): PeerError {
  if (error instanceof PeerError) return error;
  const code = codeOf(error) ?? '';
  if (code === 'ENOSPC' || code === 'EDQUOT') return diskFull();
  if (code === 'EFBIG')
    return new PeerError('TOO_LARGE', 'a file is too large for the disk for uploads; FAT32 takes at most 4 GB');
  return /^E[A-Z]+$/.test(code)
    ? inboxMissing(error)
    : new PeerError('INTERNAL', 'the upload failed', { cause: error });
}

/** The size of the files below a folder, without unfinished uploads. Links are not followed. */
export async function bytesBelow(folder: string): Promise<number> {
  const names = (await readdir(folder).catch(() => [])).filter((name) => name !== STAGING);
  const all = await Promise.all(names.map((name) => lstat(join(folder, name)).catch(() => undefined)));
  let bytes = 0;
  for (const [i, name] of names.entries())
    bytes += all[i]?.isDirectory() ? await bytesBelow(join(folder, name)) : (all[i]?.size ?? 0);
  return bytes;
}

export const freeBytesAt = (folder: string): Promise<number> => statfs(folder).then(usableBytes, () => 0);

export async function areSameFiles(one: string | Buffer, other: string): Promise<boolean> {
  const a = await statsOf(one);
  const b = await statsOf(other);
  if (!a?.isFile() || !b?.isFile() || a.size !== b.size) return false;
  return (await hashOfFile(one)) === (await hashOfFile(other));
}
