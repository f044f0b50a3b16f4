// Makes a backup disk small, by changing what the peers are told about its free space. Writes still succeed.
import { statSync } from 'node:fs';
import { Gate } from '../../../storage/gate/gate.ts';
import { filesBelow } from '../disks.ts';

const BLOCK_BYTES = 512;
const DISK_BYTES = 4_096_000;
/** A backup leaves this much of such a disk free. */
export const RESERVE_BYTES = DISK_BYTES / 20;

/** Each house's answer to how many bytes are free at a path; undefined if the real answer will do. */
export const freeSpaces = new Set<(path: string) => number | undefined>();

export function bytesBelow(folder: string): number {
  const entries = filesBelow(folder).map((path) => statSync(path, { throwIfNoEntry: false }));
  return entries.reduce((sum, stats) => sum + (stats?.isFile() ? stats.size : 0), 0);
}

const { perform } = Gate.prototype;

Gate.prototype.perform = function (call, thread) {
  const result = perform.call(this, call, thread);
  if (call.name !== 'statfs') return result;
  return result.then((real) => {
    const [freeBytes] = [...freeSpaces].flatMap((freeAt) => freeAt(String(call.args[0])) ?? []);
    if (freeBytes === undefined) return real;
    const bavail = Math.max(0, Math.floor(freeBytes / BLOCK_BYTES));
    return { ...(real as object), bsize: BLOCK_BYTES, blocks: DISK_BYTES / BLOCK_BYTES, bfree: bavail, bavail };
  });
};
