// The folders of a backup, and the small files that identify it. See docs/reference/backup-disk.md.
import { basename, dirname, join } from 'node:path';
import { codeOf } from '../../lib/errors.ts';
import { isId } from '../../lib/ids.ts';
import type { WallClock } from '../../lib/time.ts';
import { COPIES_FOLDER } from '../cache/disk-note.ts';
import { fieldsOf } from '../cache/file-name.ts';
import { CACHE_NAME } from '../cache/move-caches.ts';
import { BACKUP_ROOT, hasBackupName, MUSIC } from '../disks/backup-root.ts';
import { exists, makeFolder, saveFile, syncFile } from '../files/durable.ts';
import { entriesOf } from '../gate/entries.ts';
import { constants, lstat, open, readFile } from '../gate/fs.ts';
import { birthTimeOf, wereCreatedApart } from './birth-time.ts';

export { BACKUP_ROOT, MUSIC };

/** These paths are relative to a backup's root. */
export const DELETED = 'Deleted';
export const OURS = '.spotify-peer';
export const INCOMING = `${OURS}/incoming`;
export const OLD_TAGS = `${OURS}/tags`;
export const USER_DATA = `${OURS}/backups`;
const IDENTITY = `${OURS}/disk.json`;
const SPARE_IDENTITY = `${OURS}/disk-2.json`;
const WRITER = `${OURS}/writer.json`;
const CONVERTED = `${OURS}/converted.json`;

const SMALL_FILE_BYTES_MAX = 65_536;
/** The writer's file has a fixed size, so that it can be overwritten on a full disk. */
const WRITER_BYTES = 512;
/** These modes are permissive, so that the folder that a person chose decides who has access. */
export const FILE_MODE = 0o666;
export const FOLDER_MODE = 0o777;

const NOTE = `This is a backup made by spotify-peer. It is not encrypted.

Music holds your songs and their booklets as ordinary files. Play them, or copy them anywhere.
Deleted holds songs that were deleted or replaced, by date.

To check every file while you restore it, install spotify-peer, connect this disk,
and open House > Restore in the web app. Or run:

    spotify-peer restore --from THIS-FOLDER --to YOUR-MUSIC-FOLDER

Add --with-data to restore playlists, likes and history, if you chose to save them.
They are in the hidden folder ${OURS}, so keep that too.
`;

export interface DiskIdentity {
  readonly id: string;
  /** The same for all disks of a house, and for a house that was restored from one of them. */
  readonly library: string;
}

export interface FoundDisk extends DiskIdentity {
  readonly root: string;
}

/** The computer that last connected a disk. Only that one may write to it. */
export interface DiskWriter {
  readonly computer: string;
  readonly name: string;
  /** Counts the connections, so a clone falls behind its original. */
  readonly turn: number;
  readonly atMs: WallClock;
}

/** For `catch`: turns a missing file into undefined. */
export function ignoreMissing(error: unknown): undefined {
  if (['ENOENT', 'ENOTDIR'].includes(codeOf(error) ?? '')) return undefined;
  throw error;
}

/** A missing or damaged file has no fields. @throws the errors of the disk */
async function readFields(path: string): Promise<Readonly<Record<string, unknown>>> {
  const stats = await lstat(path).catch(ignoreMissing);
  if (!stats?.isFile() || stats.size > SMALL_FILE_BYTES_MAX) return {};
  const text = await readFile(path, 'utf8');
  try {
    return fieldsOf(JSON.parse(text));
  } catch {
    return {};
  }
}

/** The roots of the backups in a folder, or that folder if it is one. @throws the errors of the disk */
export async function backupRootsIn(folder: string): Promise<string[]> {
  const entries = (await entriesOf(folder).catch(ignoreMissing)) ?? [];
  const names = entries.flatMap((entry) => (entry.isDirectory() ? entry.name : []));
  if (names.includes(MUSIC) && hasBackupName(folder)) return [folder];
  if (names.includes(OURS) && (await readIdentity(folder))) return [folder];
  return names.sort().flatMap((name) => (hasBackupName(name) ? join(folder, name) : []));
}

export async function unusedRootIn(folder: string): Promise<string> {
  for (let number = 1; ; number++) {
    const root = join(folder, number === 1 ? BACKUP_ROOT : `${BACKUP_ROOT} (${number})`);
    if (!(await exists(root))) return root;
  }
}

/** Adds whatever a backup lacks of its folders and notes. */
export async function furnish(root: string): Promise<void> {
  for (const folder of [INCOMING, MUSIC]) await makeFolder(join(root, folder), FOLDER_MODE);
  // The empty ignore file keeps scanners out, including those of release 0.5 and of Navidrome.
  for (const [name, text] of Object.entries({ '.ndignore': '', 'README.txt': NOTE }))
    if (!(await exists(join(root, name)))) await saveFile(join(root, name), text, { mode: FILE_MODE });
}

async function identityIn(path: string): Promise<DiskIdentity | undefined> {
  const { id, library } = await readFields(path);
  return isId(id) && isId(library) ? { id, library } : undefined;
}

export const readIdentity = async (root: string): Promise<DiskIdentity | undefined> =>
  (await identityIn(join(root, IDENTITY))) ?? identityIn(join(root, SPARE_IDENTITY));

export const writeIdentity = (root: string, { id, library }: DiskIdentity): Promise<void> =>
  saveFile(join(root, IDENTITY), `${JSON.stringify({ id, library })}\n`, { mode: FILE_MODE });

/** The creation time of the backup's disk.json, which tells a backup from a copy of it. 0 if it is unknown. */
export async function birthOf(root: string): Promise<number> {
  const spare = join(root, SPARE_IDENTITY);
  const { birthMs, spareBirthMs } = await readFields(spare);
  const actualMs = spareBirthMs === undefined ? 0 : await birthTimeOf(spare);
  // The spare file remembers that time in case disk.json is replaced. It only counts if the spare isn't a copy itself.
  const isOriginal = actualMs > 0 && Number(spareBirthMs) > 0 && !wereCreatedApart(actualMs, Number(spareBirthMs));
  if (isOriginal && Number.isSafeInteger(birthMs)) return Number(birthMs);
  return (await birthTimeOf(join(root, IDENTITY)).catch(ignoreMissing)) ?? actualMs;
}

/** Rewrites whichever of disk.json and its spare lacks the id. */
export async function repairIdentity(root: string, { id, library }: DiskIdentity): Promise<void> {
  const first = join(root, IDENTITY);
  const spare = join(root, SPARE_IDENTITY);
  if ((await identityIn(first))?.id !== id) await overwrite(first, JSON.stringify({ id, library }), constants.O_TRUNC);
  if ((await identityIn(spare))?.id === id) return;
  const birthMs = await birthOf(root);
  await overwrite(spare, '', constants.O_TRUNC);
  await overwrite(spare, JSON.stringify({ id, library, birthMs, spareBirthMs: await birthTimeOf(spare) }));
}

/** Unlike `saveFile`, this keeps the file's creation time. */
async function overwrite(path: string, contents: string | Buffer, flags = 0): Promise<void> {
  const file = await open(path, constants.O_WRONLY | constants.O_CREAT | constants.O_NOFOLLOW | flags);
  await file.appendFile(contents).finally(() => file.close());
  await syncFile(path);
}

export async function readWriter(root: string): Promise<DiskWriter | undefined> {
  const { computer, name, turn, atMs } = await readFields(join(root, WRITER));
  if (!isId(computer) || !Number.isSafeInteger(turn)) return undefined;
  return { computer, name: typeof name === 'string' ? name : '', turn: Number(turn), atMs: Number(atMs) || 0 };
}

export async function writeWriter(root: string, writer: DiskWriter): Promise<void> {
  const bytes = Buffer.alloc(WRITER_BYTES, ' ');
  bytes.write(JSON.stringify(writer));
  await overwrite(join(root, WRITER), bytes);
}

/** The folders of release 0.4 or 0.5 that this backup replaces. Whatever is still in them belongs to it. */
export async function readConverted(root: string): Promise<string[]> {
  const { caches } = await readFields(join(root, CONVERTED));
  const paths = Array.isArray(caches) ? caches.map((path) => String(path).split(/[/\\]/)) : [];
  return paths.flatMap(([computer = '', network = '']) =>
    COPIES_FOLDER.test(computer) && CACHE_NAME.test(network) ? join(dirname(root), computer, network) : [],
  );
}

export function writeConverted(root: string, folders: readonly string[]): Promise<void> {
  const caches = folders.map((folder) => `${basename(dirname(folder))}/${basename(folder)}`);
  return saveFile(join(root, CONVERTED), `${JSON.stringify({ caches })}\n`, { mode: FILE_MODE });
}

/** Gives a backup its folders and id, and notes the old folders that it replaces. */
export async function setUpBackup(disk: FoundDisk, oldCaches: readonly string[]): Promise<void> {
  const { root } = disk;
  await furnish(root);
  const converted = await readConverted(root);
  const added = oldCaches.filter((cache) => !converted.includes(cache));
  if (added.length > 0) await writeConverted(root, [...converted, ...added]);
  if ((await readIdentity(root))?.id !== disk.id) await writeIdentity(root, disk);
}
