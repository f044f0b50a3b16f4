// Explains the system's file errors to people.
import type { StatsFs } from 'node:fs';
import { DISK_FAILURES } from '../../lib/disk-failures.ts';
import type { Explanation } from '../../lib/error-reasons.ts';
import { codeOf, messageOf, PeerError, syscallOf, unwrapped } from '../../lib/errors.ts';
import { displayPath } from '../../lib/system/path-bytes.ts';
import { isDiskFault } from '../gate/presence.ts';

/** The cause without any path, so anybody may see it. Undefined if it isn't a known file error. */
export const reasonOf = (error: unknown): string | undefined =>
  DISK_FAILURES[codeOf(error) as keyof typeof DISK_FAILURES] ??
  (isDiskFault(error) ? DISK_FAILURES.disconnected : undefined);

/** @param action such as "write to". An error that names its own folder may be from the other end of a copy. */
export function diskProblem(action: string, folder: string, thrown: unknown): string {
  const error = unwrapped(thrown);
  const named = error instanceof Error && 'folder' in error ? String(error.folder) : folder;
  const what = folder.startsWith(named) ? `${action} ${folder}` : `use ${named}`;
  return `cannot ${displayPath(what)} (${reasonOf(error) ?? messageOf(error)})`;
}

/** An error about a disk that the caller has chosen, so the API passes its message on. */
export class DiskError extends PeerError {}

/** The options of an error about a folder that couldn't be written to. */
export function cannotWrite(folder: string, cause: unknown): ErrorOptions & Explanation {
  const why = reasonOf(cause) ?? messageOf(cause);
  return { cause, reason: 'cannotWrite', values: { folder: displayPath(folder), why } };
}

/** A FAT folder has 65,536 slots. The long names of one copy take 15, and 7 more with a cover file. */
export const FAT_LIMIT = 'FAT32 holds only about 3,000 to 4,000 copies; use a disk formatted as exFAT or NTFS';

/** Recognises FAT by its type number, which is only fixed on Linux. */
const isFat = ({ type }: Pick<StatsFs, 'type'>): boolean => type === 0x4d44;

/** FAT reports a folder that has no slots left as a full disk. */
export const isFolderFull = (error: unknown, disk: StatsFs | undefined): boolean =>
  codeOf(error) === 'ENOSPC' && syscallOf(error) !== 'write' && disk !== undefined && isFat(disk) && disk.bavail > 1;
