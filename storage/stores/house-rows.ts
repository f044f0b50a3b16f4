// Keeps a second copy of the few rows that the rescue of a damaged database can't do without: which stored data belongs
// to which house (network), and which computers are in it. The copy is in the database's folder, where LevelDB ignores
// it.
import { join } from 'node:path';
import { SerialQueue } from '../../lib/async/serial-queue.ts';
import type { Database } from '../database.ts';
import { saveFile } from '../files/durable.ts';
import { readFile } from '../gate/fs.ts';

const FILE = 'houses.json';
const saves = new SerialQueue();

/** @returns keys, and values in hex */
export const readHouseRows = (folder: string): Promise<[string, string][]> =>
  readFile(join(folder, FILE), 'utf8')
    .then((text) => [...new Map<string, string>(JSON.parse(text))])
    .catch(() => []);

/**
 * Copies the sections `states` and `members`. A section's keys start with `!name!`, and `"` is the character after `!`.
 * Never rejects, because a full disk must not prevent a start.
 */
export function saveHouseRows(database: Database): Promise<void> {
  const rowsOf = (name: string): Promise<unknown[]> =>
    database.iterator({ gt: `!${name}!`, lt: `!${name}"`, valueEncoding: 'hex' }).all();
  const saving = saves.run(async () => {
    const { location } = database;
    const text = JSON.stringify([...(await rowsOf('states')), ...(await rowsOf('members'))]);
    if (text !== JSON.stringify(await readHouseRows(location))) await saveFile(join(location, FILE), text);
  });
  return saving.catch(() => undefined);
}
