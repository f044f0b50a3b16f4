// Records the latest commit numbers at a clean stop. A database that has lost the end of its log looks like an earlier,
// intact one, so only a record outside it can show the loss.
//
// The file lies in the database's folder, where LevelDB ignores it, so it is deleted, moved and restored together with
// the database. Commit numbers only grow, so it stays true as a lower bound after a kill, or after an older release
// has run.
import { join } from 'node:path';
import type { WallClock } from '../../lib/time.ts';
import { saveFile } from '../files/durable.ts';
import type { Database } from '../database.ts';
import { readFile } from '../gate/fs.ts';

/** The number of the latest commit, by the name of the network's state. */
export type CommitNumbers = Readonly<Record<string, number>>;

export interface Loss {
  readonly noticedAtMs: WallClock;
  /** The name of the latest daily backup at that time. Later ones lack the lost changes too. */
  readonly backup: string | null;
  /** Whether a backup from before the loss has been restored since. */
  readonly isRestored?: boolean;
}

export interface LastStop {
  readonly commits: CommitNumbers;
  readonly loss: Loss | null;
}

const pathIn = (database: Database): string => join(database.location, 'last-stop.json');

/** A file that is missing or damaged proves nothing, so it counts as empty. */
export async function readLastStop(database: Database): Promise<LastStop> {
  try {
    const { commits, loss } = JSON.parse(await readFile(pathIn(database), 'utf8')) as LastStop;
    const numbers = Object.entries(commits).filter(([, number]) => Number.isSafeInteger(number));
    const isValid =
      Number.isSafeInteger(loss?.noticedAtMs) && (loss?.backup === null || typeof loss?.backup === 'string');
    return { commits: Object.fromEntries(numbers), loss: isValid ? loss : null };
  } catch {
    return { commits: {}, loss: null };
  }
}

export async function writeLastStop(database: Database, stop: LastStop): Promise<void> {
  await saveFile(pathIn(database), `${JSON.stringify(stop)}\n`);
}
