// One Level database holds everything a peer keeps but the cached chunks: the replicated operations, what the scanner knows
// of local files, and the peer's own settings. LevelDB's lock also keeps a second process off the folder.
import { dirname, join } from 'node:path';
import type { Level } from 'level';
import { commandFor, runHere, say } from '../lib/advice.ts';
import { codeOf, messageOf, PeerError } from '../lib/errors.ts';
import { makeFolder } from './files/durable.ts';
import { damageBehind, DatabaseDamage, reportIfDamage } from './stores/database-damage.ts';
import { hasLostManifest, LOST_MANIFEST } from './stores/lost-manifest.ts';
import { readdir } from './gate/fs.ts';

export type Database = Level<string, Uint8Array>;

/** The library is in memory and the system caches the tables, so LevelDB's default of 8 MiB would save little time. */
const BLOCK_CACHE_BYTES = 2 ** 20;

const newSection = (database: Database, name: string) =>
  database.sublevel<string, Uint8Array>(name, { keyEncoding: 'utf8', valueEncoding: 'view' });

export type Section = ReturnType<typeof newSection>;

/** Closing a database closes its sections, so `reopenIfFailed` has to know them. */
const sections = new WeakMap<Database, Map<string, Section>>();

/** A named part of the database, with binary values. */
export function section(database: Database, name: string): Section {
  const all = sections.get(database) ?? new Map<string, Section>();
  const found = all.get(name) ?? newSection(database, name);
  sections.set(database, all.set(name, found));
  return found;
}

/** Rows go into it under their whole names, `section.prefix + row`: a batch that puts sections into names itself takes three
 *  times as long for each. */
export type Batch = ReturnType<Database['batch']>;

/** @throws PeerError DATA_FOLDER_IN_USE, DATA_FOLDER_UNUSABLE, DISK_FULL, UNSUPPORTED */
export async function openDatabase(dataFolder: string): Promise<Database> {
  const LevelDatabase = await loadLevel();
  try {
    await makeFolder(dataFolder);
    const folder = join(dataFolder, 'db');
    // LevelDB would let everyone read it, and a data folder that exists already may be open to other users.
    await makeFolder(folder);
    if (await lostCurrent(folder)) throw damaged('CURRENT is missing');
    const database: Database = new LevelDatabase(folder, { keyEncoding: 'utf8', valueEncoding: 'view', cacheSize: BLOCK_CACHE_BYTES });
    // A peer that is still running comes first, because its database can only be recovered through it.
    await database.open().catch(async (error: Error) => {
      throw codeOf(error.cause) !== 'LEVEL_LOCKED' && (await hasLostManifest(folder)) ? damaged(LOST_MANIFEST) : error;
    });
    return database;
  } catch (error) {
    throw explain(error, dataFolder);
  }
}

/** Loaded on demand, because its native library does not exist for every system and a failed static import cannot be caught. */
async function loadLevel(): Promise<typeof Level> {
  try {
    return (await import('level')).Level;
  } catch (cause) {
    const system = `${process.platform} ${process.arch}`;
    const advice = system === 'win32 arm64' ? 'install the x64 version of Node, then reinstall spotify-peer' : 'reinstall spotify-peer on this computer';
    throw new PeerError('UNSUPPORTED', `cannot load the database library classic-level on ${system} (${messageOf(cause)}); ${advice}, or see "Database library" in docs/reference/platforms.md`, { cause });
  }
}

/** Without its file CURRENT LevelDB takes the folder for a new database, and deletes every table that it finds there. */
async function lostCurrent(folder: string): Promise<boolean> {
  const files = await readdir(folder).catch((): string[] => []);
  return files.some((name) => name.endsWith('.ldb')) && !files.includes('CURRENT');
}

export const damaged = (how: string, cause: unknown = new DatabaseDamage(how)): PeerError =>
  new PeerError(
    'DATA_FOLDER_UNUSABLE',
    say`the database is damaged (${how}); to recover it, ${runHere('restore --database')}`,
    { cause },
  );

function explain(error: unknown, dataFolder: string): PeerError {
  if (error instanceof PeerError) return error;
  const cause = (error as Error).cause ?? error;
  const text = messageOf(cause);
  if (damageBehind(cause) !== undefined) return damaged(text, cause);
  if (codeOf(cause) === 'LEVEL_LOCKED') {
    return new PeerError('DATA_FOLDER_IN_USE', say`spotify-peer is already running on ${dataFolder}; stop it first with \`${commandFor('stop')}\`, or give this one its own --data folder`, { cause });
  }
  if (isDiskFull(error)) return new PeerError('DISK_FULL', `no space left on the disk containing ${dataFolder}`, { cause });
  return new PeerError('DATA_FOLDER_UNUSABLE', `cannot store data in ${dataFolder} (${text}); choose another folder with --data`, { cause });
}

/** Databases of which a write failed, and why. */
const failed = new WeakMap<Database, PeerError>();

/** Why the database refuses writes, if it does. */
export const writeFailureOf = (database: Database): PeerError | undefined => failed.get(database);

/** Whether a database can save changes, as the API names it. */
export function diskStateOf(database: Database): 'ok' | 'full' | 'failing' {
  const failure = writeFailureOf(database);
  if (!failure) return 'ok';
  return failure.code === 'DISK_FULL' ? 'full' : 'failing';
}

/** Makes a database writable again after a failed write. Reads fail for the moment that this takes.
 *  @throws PeerError DISK_FULL, DATA_FOLDER_UNUSABLE */
export async function reopenIfFailed(database: Database): Promise<void> {
  if (!failed.has(database)) return;
  const all = [...(sections.get(database)?.values() ?? [])];
  try {
    await database.close();
    await database.open();
    await Promise.all(all.map((each) => each.open()));
  } catch (error) {
    throw explain(error, dirname(database.location));
  }
  failed.delete(database);
}

/** Carries a write out. After one that failed every other is refused until the database has been opened anew: LevelDB goes on in
 *  a log whose records no longer lie where it counts them, and its recovery would drop all that came later without a word.
 *  Reading, and so playing, goes on.
 *  @throws PeerError DISK_FULL, DATA_FOLDER_UNUSABLE */
export async function written(database: Database, write: () => Promise<void>): Promise<void> {
  const before = failed.get(database);
  if (before) throw before;
  try {
    await write();
  } catch (cause) {
    const error = isDiskFull(cause)
      ? new PeerError('DISK_FULL', 'the disk is full; free up some space and try again', { cause })
      : new PeerError('DATA_FOLDER_UNUSABLE', `cannot write to the database (${messageOf((cause as Error).cause ?? cause)}); check the disk and try again`, { cause });
    failed.set(database, error);
    reportIfDamage(database, cause);
    throw error;
  }
}

function isDiskFull(error: unknown): boolean {
  for (let cause: unknown = error; cause; cause = (cause as Error).cause) {
    if (codeOf(cause) === 'ENOSPC' || /no space left/i.test(messageOf(cause))) return true;
  }
  return false;
}
