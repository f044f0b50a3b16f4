// Renames a file, waiting out the short locks that virus scanners and search indexers take on Windows.
import type { PathLike } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { codeOf } from '../../lib/errors.ts';
import type { Millis } from '../../lib/time.ts';
import { rename as renameOnce } from '../gate/fs.ts';

/** What Windows reports while another program has either file open. On other systems these errors are permanent. */
const LOCKED = ['EPERM', 'EACCES', 'EBUSY'];
const RETRY_DELAYS_MS: readonly Millis[] = [10, 20, 50, 100, 200, 500, 1_000, 2_000];

interface System {
  readonly platform: NodeJS.Platform;
  readonly rename: (from: PathLike, to: PathLike) => Promise<void>;
  readonly sleep: (ms: Millis) => Promise<void>;
}

const thisSystem: System = { platform: process.platform, rename: (from, to) => renameOnce(from, to), sleep };

export async function rename(from: PathLike, to: PathLike, system: System = thisSystem): Promise<void> {
  for (const delayMs of system.platform === 'win32' ? RETRY_DELAYS_MS : []) {
    try {
      return await system.rename(from, to);
    } catch (error) {
      if (!LOCKED.includes(codeOf(error) ?? '')) throw error;
      await system.sleep(delayMs);
    }
  }
  return system.rename(from, to);
}
