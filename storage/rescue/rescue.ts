// Checks a database for damage, and copies its intact rows into a new one. Operations keep their Lamport times, so a
// rescued one never wins against a later change or deletion on another computer.
//
// The database keeps the replicated data of each house (network) that this computer was ever in under a name of its
// own, here called a store. A store consists of registers and one state row, which has the house's id, the Lamport time
// and the generation. The generation increases when all registers are dropped, so those of an earlier one are garbage.
import { join } from 'node:path';
import { type Network, storeOf } from '../../lib/crypto/network-key.ts';
import { codeOf } from '../../lib/errors.ts';
import { randomEpochId } from '../../lib/ids.ts';
import { CommitLog } from '../commit-log.ts';
import { type Batch, type Database, written } from '../database.ts';
import { FileStore } from '../file-store.ts';
import { readdir, readFile } from '../gate/fs.ts';
import { decodeState, encodeState, type OperationSections, operationSections } from '../operation-rows.ts';
import { OperationStore } from '../operation-store.ts';
import { readable, salvage } from '../salvage.ts';
import type { FileWrite } from '../scanner/known-file.ts';
import { damageBehind } from '../stores/database-damage.ts';
import { decodeCue, decodeFile, ifReadable } from '../stores/file-rows.ts';
import { readHouseRows } from '../stores/house-rows.ts';
import { hasLostManifest } from '../stores/lost-manifest.ts';
import { stateNames } from '../stores/network-states.ts';
import { blocksOfTable, type Row, rowsOfLog, rowsOfTable } from './level-files.ts';

/** The rows of these sections don't depend on each other. A scan or a sync rebuilds the remaining sections. */
const COPIED = /^!(pins|states|members|names|addresses|distant|song-ids|deletions|withdrawn)!|!former-ids$/;
const FILES = /^!(files|cues|manifests)!/;
const STATE_ROW = /^!replication@\w+!state$/;
/** Captures the store, the generation (absent for 0) and the register's key. */
const REGISTER = /^!registers@(\w+)(?:\.(\d+))?!(.*)/s;
/** A lost row may have removed a person or changed a password, so the rest of the logins can't be trusted. */
const LOGIN = /^(account|password|app)\//;
/** The prefix of the registers that say which backups the house's user data already includes (included-series.ts).
 *  After a loss of rows, they may no longer be true. */
const INCLUDED_BACKUPS_PREFIX = 'gone/series/';

type Rows = ReadonlyMap<string, Buffer>;
type StoreState = ReturnType<typeof decodeState>;

/** A file on a bad sector counts as empty. */
const contentsOf = (path: string): Promise<Buffer> =>
  readFile(path).catch((error: unknown) => (codeOf(error) === 'EIO' ? Buffer.alloc(0) : Promise.reject(error)));

export async function isDamaged(database: Database): Promise<boolean> {
  if (await hasLostManifest(database.location)) return true;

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
      const isWanted = [REGISTER, STATE_ROW, COPIED, FILES].some((pattern) => pattern.test(row.key));
      if (isWanted && row.sequence > (latest.get(row.key)?.sequence ?? 0)) latest.set(row.key, row);
    }
  }

  const rows = new Map<string, Buffer>();
  for (const [key, { value }] of latest) if (value) rows.set(key, value);
  // The rows that say which store and members each house has are also kept in a separate file. That copy wins, because
  // the damage may have taken the latest version of such a row.
  for (const [key, hex] of await readHouseRows(folder)) rows.set(key, Buffer.from(hex, 'hex'));
  return rows;
}

const stateRowOf = (store: string): string => `!replication@${store}!state`;

/** The name of a house's store. A row in `states` overrides the usual name, as after the house was made private. */
const storeNameIn = (rows: Rows, network: Network): string =>
  rows.get(`!states!${storeOf(network)}`)?.toString() ?? storeOf(network);

function storedState(rows: Rows, store: string): StoreState {
  try {
    return decodeState(rows.get(stateRowOf(store)));
  } catch {
    return decodeState(undefined);
  }
}

/** Without a file's earlier hashes, a scan would take its damage for an edit, and replace the good copies. */
function* intactFiles(rows: Rows): Generator<FileWrite> {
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

/** Adds the independent rows to a batch, and the registers that are safe to keep.
 *  @returns the state of each store, with a Lamport time that none of its intact operations exceeds */
function copyRows(
  rows: Rows,
  batch: Batch,
  network: Network,
): { states: Map<string, StoreState>; hadAccounts: boolean } {
  const ownStore = storeNameIn(rows, network);
  const ownState = storedState(rows, ownStore);
  // If the house has known members but its id was lost, its registers are dropped. User data without its house's id
  // would keep this computer apart from the others.
  const mustRejoin = ownState.network === null && rows.has(`!members!${storeOf(network)}`);

  const states = new Map([[ownStore, ownState]]);
  let hadAccounts = false;
  for (const [key, value] of rows) {
    const [, store, generation = 0, register = ''] = REGISTER.exec(key) ?? [];
    const isRegister = store !== undefined;
    if (!isRegister) {
      if (COPIED.test(key)) batch.put(key, value);
      continue;
    }

    const state = states.get(store) ?? storedState(rows, store);
    const operation = readable(register, value);
    if (!operation || Number(generation) !== state.generation) continue;
    states.set(store, { ...state, lamport: Math.max(state.lamport, operation.lamport) });

    const isOwnLogin = store === ownStore && LOGIN.test(register);
    if (isOwnLogin) hadAccounts = true;

    const preventsRejoining = store === ownStore && mustRejoin;
    const isDropped = isOwnLogin || preventsRejoining || register.startsWith(INCLUDED_BACKUPS_PREFIX);
    if (!isDropped) batch.put(key, value);
  }
  return { states, hadAccounts };
}

/** Rebuilds a store's log, version vectors and digest from its registers. They become the operations of a new epoch, so
 *  that this computer doesn't claim to have the lost ones, and the others send those again. */
async function rebuildStore(target: Database, store: string, sections: OperationSections): Promise<void> {
  const commits = new CommitLog(target, store);
  await commits.load();
  // The new database's own commit log has no gap to report.
  await salvage({ sections, commits, missing: { first: 0, commits: 0 }, epoch: randomEpochId() });
}

/** Copies the intact rows of the database in `folder`.
 *  @param target an empty database
 *  @param network the house that this computer is in
 *  @returns whether the house had logins, which are not copied */
export async function rescue(folder: string, target: Database, network: Network): Promise<{ hadAccounts: boolean }> {
  const rows = await intactRows(folder);

  // 1. Copy the scanner's records of the music files.
  await new FileStore(target).write([...intactFiles(rows)]);

  // 2. Copy the independent rows, the registers and the state rows.
  const batch = target.batch();
  const { states, hadAccounts } = copyRows(rows, batch, network);
  for (const [store, state] of states) batch.put(stateRowOf(store), encodeState(state));
  await written(target, () => batch.write({ sync: true }));

  // 3. Make each store consistent again.
  for (const [store, { generation }] of states) {
    const sections = operationSections(target, store, generation);
    // An open house has no accounts. If its store had some, that store really belongs to a private house, and the row
    // that said so was lost. Keeping the registers would show private data to everyone in the open house.
    const wouldExposePrivateData = store === storeNameIn(rows, network) && network.open && hadAccounts;
    if (wouldExposePrivateData) await sections.registers.clear();
    await rebuildStore(target, store, sections);
  }

  return { hadAccounts };
}
