// Checks a database for damage, and copies its intact rows into a new one. Operations keep their Lamport times, so a
// rescued one never wins against a later change or deletion on another computer.
import { join } from 'node:path';
import { type Network, storeOf } from '../../lib/crypto/network-key.ts';
import { codeOf } from '../../lib/errors.ts';
import { randomEpochId } from '../../lib/ids.ts';
import { CommitLog } from '../commit-log.ts';
import { type Database, written } from '../database.ts';
import { FileStore } from '../file-store.ts';
import { readdir, readFile } from '../gate/fs.ts';
import { decodeState, encodeState, operationSections } from '../operation-rows.ts';
import { OperationStore } from '../operation-store.ts';
import { readable, salvage } from '../salvage.ts';
import type { FileWrite } from '../scanner/known-file.ts';
import { damageBehind } from '../stores/database-damage.ts';
import { decodeCue, decodeFile, ifReadable } from '../stores/file-rows.ts';
import { readHouseRows } from '../stores/house-rows.ts';
import { stateNames } from '../stores/network-states.ts';
import { blocksOfTable, type Row, rowsOfLog, rowsOfTable } from './level-files.ts';

/** The rows of these sections don't depend on each other. A scan or a sync rebuilds the remaining sections. */
const COPIED = /^!(pins|states|members|names|addresses|distant|song-ids|deletions|withdrawn)!|!former-ids$/;
const FILES = /^!(files|cues|manifests)!/;
const STATE = /^!replication@\w+!state$/;
const REGISTER = /^!registers@(\w+)(?:\.(\d+))?!(.*)/s;
/** A lost row may have removed a person or changed a password, so the rest of the logins can't be trusted. */
const LOGIN = /^(account|password|app)\//;
/** These registers claim that the house has all the user data on a backup disk, which may no longer be true. */
const INCLUDED_SERIES = 'gone/series/';

/** A file on a bad sector counts as empty. */
const contentsOf = (path: string): Promise<Buffer> =>
  readFile(path).catch((error: unknown) => (codeOf(error) === 'EIO' ? Buffer.alloc(0) : Promise.reject(error)));

export async function isDamaged(database: Database): Promise<boolean> {
  const tables = (database as Database & { getProperty(name: string): string }).getProperty('leveldb.sstables');
  for (const [, number = ''] of tables.matchAll(/^ (\d+):/gm)) {
    // A compaction may have deleted the table since it was listed.
    const table = await contentsOf(join(database.location, `${number.padStart(6, '0')}.ldb`)).catch(() => undefined);
    if (table && blocksOfTable(table).includes(undefined)) return true;
  }

  try {
    for (const name of await stateNames(database)) {
      const store = new OperationStore(database, name);
      await store.look();
      for await (const _ of store.registers('')) continue;
    }
    return false;
  } catch (error) {
    return codeOf(error) === 'BAD_OPERATION' || damageBehind(error) !== undefined || Promise.reject(error);
  }
}

async function intactRows(folder: string): Promise<Map<string, Buffer>> {
  const latest = new Map<string, Row>();
  for (const name of (await readdir(folder)).filter((one) => /^\d+\.(ldb|log)$/.test(one))) {
    const file = await contentsOf(join(folder, name));
    for (const row of name.endsWith('.ldb') ? rowsOfTable(file) : rowsOfLog(file)) {
      const isWanted = [REGISTER, STATE, COPIED, FILES].some((pattern) => pattern.test(row.key));
      if (isWanted && row.sequence > (latest.get(row.key)?.sequence ?? 0)) latest.set(row.key, row);
    }
  }

  const rows = new Map<string, Buffer>();
  for (const [key, { value }] of latest) if (value) rows.set(key, value);
  for (const [key, hex] of await readHouseRows(folder)) rows.set(key, Buffer.from(hex, 'hex'));
  return rows;
}

function storedState(rows: ReadonlyMap<string, Buffer>, name: string): ReturnType<typeof decodeState> {
  try {
    return decodeState(rows.get(`!replication@${name}!state`));
  } catch {
    return decodeState(undefined);
  }
}

/** Without a file's earlier hashes, a scan would take its damage for an edit, and replace the good copies. */
function* intactFiles(rows: ReadonlyMap<string, Buffer>): Generator<FileWrite> {
  for (const [key, row] of rows) {
    if (!key.startsWith('!files!')) continue;
    const path = key.slice('!files!'.length);
    const { file, hasCue } = ifReadable(() => decodeFile(path, row)) ?? {};
    if (!file?.description) continue;

    const { description } = file;
    const manifest = rows.get(`!manifests!${description.payload}`);
    const cueRow = rows.get(`!cues!${path}`);
    const cue = hasCue && cueRow && ifReadable(() => decodeCue(description, cueRow));
    if (manifest && (cue || !hasCue)) yield { path, file: cue ? { ...file, cue } : file, manifest };
  }
}

/** Copies the intact rows of the database in `folder`.
 *  @param target an empty database
 *  @param network the house that this computer is in
 *  @returns whether the house had logins, which are not copied */
export async function rescue(folder: string, target: Database, network: Network): Promise<{ hadAccounts: boolean }> {
  const rows = await intactRows(folder);
  const current = rows.get(`!states!${storeOf(network)}`)?.toString() ?? storeOf(network);
  const states = new Map([[current, storedState(rows, current)]]);
  // If the house has known members but its id was lost, its registers are dropped. User data without its house's id
  // would keep this computer apart from the others.
  const mustRejoin = states.get(current)?.network === null && rows.has(`!members!${storeOf(network)}`);

  await new FileStore(target).write([...intactFiles(rows)]);

  const batch = target.batch();
  let hadAccounts = false;
  for (const [key, value] of rows) {
    const [, name, generation = 0, register = ''] = REGISTER.exec(key) ?? [];
    if (name === undefined) {
      if (COPIED.test(key)) batch.put(key, value);
      continue;
    }

    const state = states.get(name) ?? storedState(rows, name);
    const operation = readable(register, value);
    if (!operation || Number(generation) !== state.generation) continue;
    states.set(name, { ...state, lamport: Math.max(state.lamport, operation.lamport) });
    if (name === current && LOGIN.test(register)) hadAccounts = true;
    else if (!(name === current && mustRejoin) && !register.startsWith(INCLUDED_SERIES)) batch.put(key, value);
  }

  for (const [name, state] of states) batch.put(`!replication@${name}!state`, encodeState(state));
  await written(target, () => batch.write({ sync: true }));

  for (const [name, { generation }] of states) {
    const sections = operationSections(target, name, generation);
    const commits = new CommitLog(target, name);
    // Accounts under an open house's name mean that the row that assigned them to a private house was lost.
    if (name === current && network.open && hadAccounts) await sections.registers.clear();
    await commits.load();
    await salvage({ sections, commits, missing: { first: 0, commits: 0 }, epoch: randomEpochId() });
  }

  return { hadAccounts };
}
