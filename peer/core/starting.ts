// Marks a peer that has locked its data folder but takes no commands yet, for example while it waits for a disk.
import { join } from 'node:path';
import { unlink, writeFile } from '../../storage/gate/fs.ts';
import { STARTING_FILE } from './running.ts';

/** The mark only improves a message, so a full disk must not fail the start here. */
export const markStarting = (data: string): Promise<void> =>
  writeFile(join(data, STARTING_FILE), `${process.pid}\n`, { mode: 0o600 }).catch(() => undefined);

export const unmarkStarting = (data: string): Promise<void> => unlink(join(data, STARTING_FILE)).catch(() => undefined);
