// Keeps the failure of a whole disk from being blamed on the file that was being read.
import { dirname } from 'node:path';
import { codeOf } from '../../lib/errors.ts';
import { displayPath } from '../../lib/system/path-bytes.ts';
import type { Gate } from '../gate/gate.ts';
import { gateOf } from '../gate/gates.ts';
import { isPresent } from '../gate/presence.ts';
import { isShortage } from '../open-files.ts';
import { reasonOf } from './disk-error.ts';

/** The error for a whole disk that is disconnected or doesn't respond. It has the fields of the system's errors. */
export class DiskAway extends Error {
  readonly code: 'ETIMEDOUT' | 'ENODEV';
  readonly syscall = 'access';
  readonly folder: string;

  constructor(folder: string, cause?: unknown) {
    const code = codeOf(cause) === 'ETIMEDOUT' ? 'ETIMEDOUT' : 'ENODEV';
    super(`cannot use ${displayPath(folder)} (${reasonOf({ code })})`, { cause });
    this.code = code;
    this.folder = folder;
  }
}

/** The gates (../gate/gate.ts) whose disks were found to be away. This is remembered because a dead mount may pass the
 *  light check that runs on a timer. */
export const interrupted = new WeakSet<Gate>();

/**
 * Throws if the whole disk of `path` is away. Does nothing for the data folder, which has no gate.
 * @param error what a call on `path` has failed with
 * @throws DiskAway
 */
export async function throwIfAway(path: string, error?: unknown): Promise<void> {
  const gate = gateOf(path);
  const code = codeOf(error);
  if (!gate || isShortage(error) || code === 'ENOSPC') return;
  // For a missing file its folder is checked, because many may be missing and a large cache must not be listed for
  // each.
  const checked = code === 'ENOENT' && path !== gate.folder ? dirname(path) : path;
  if (code !== 'ETIMEDOUT' && (await isPresent(checked))) return;
  interrupted.add(gate);
  throw new DiskAway(gate.folder, error);
}

/** @throws DiskAway, or the file's own error */
export const onDisk = <T>(path: string, work: Promise<T>): Promise<T> =>
  work.catch((error: unknown) => throwIfAway(path, error).then(() => Promise.reject(error)));

/** Like `onDisk`, but tries twice, because the disk may have returned just before it was checked. */
export const readFromDisk = <T>(path: string, read: () => Promise<T>): Promise<T> =>
  read().catch(async (error: unknown) => {
    if (!gateOf(path)) throw error;
    await throwIfAway(path, error);
    return onDisk(path, read());
  });

/** For `catch`: ignores a file's own error. */
export function ignoreUnlessAway(error: unknown): undefined {
  if (error instanceof DiskAway) throw error;
  return undefined;
}
