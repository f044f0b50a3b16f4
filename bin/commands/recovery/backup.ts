// Saves the user data to a file, and merges such a file.
import { readFile, rm, stat, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { codeOf, messageOf, PeerError } from '../../../lib/errors.ts';
import { BACKUP_BYTES_MAX } from '../../../lib/limits.ts';
import { backupName } from '../../../peer/recovery/backup/automatic.ts';
import { decodeBackup } from '../../../peer/recovery/backup/file.ts';
import { rename } from '../../../storage/rename.ts';
import { Client } from '../../client.ts';
import { dataFolder, type DataOptions } from '../../options/data-folder.ts';
import { mergedText } from '../../output/recovery.ts';
import { formatBytes, printable } from '../../output/text.ts';
import { program } from '../../program.ts';

export interface BackupOptions extends DataOptions {
  readonly json?: boolean;
}

const print = (text: string): void => void process.stdout.write(`${text}\n`);

/** @throws PeerError NOT_FOUND, BAD_FILE, TOO_LARGE */
async function readBackup(path: string): Promise<Buffer> {
  try {
    const stats = await stat(path);
    if (stats.isDirectory()) throw new PeerError('BAD_FILE', `${path} is a folder; name a backup file`);
    if (stats.size > BACKUP_BYTES_MAX)
      throw new PeerError('TOO_LARGE', `${path} is larger than a backup can be (${formatBytes(BACKUP_BYTES_MAX)})`);
    return await readFile(path);
  } catch (cause) {
    if (cause instanceof PeerError) throw cause;
    if (codeOf(cause) === 'ENOENT') throw new PeerError('NOT_FOUND', `${path} doesn't exist`, { cause });
    throw new PeerError('BAD_FILE', `cannot read ${path} (${messageOf(cause)})`, { cause });
  }
}

/** A scheduled backup replaces its predecessor, but a mistyped name must not replace anything else. */
async function checkReplaceable(path: string): Promise<void> {
  try {
    if ((await stat(path)).size > 0) await decodeBackup(await readBackup(path)).next();
  } catch (cause) {
    if (codeOf(cause) !== 'ENOENT')
      throw new PeerError('EXISTS', `${path} exists and is not a backup; choose another name`, { cause });
  }
}

export async function backup(file: string | undefined, options: BackupOptions): Promise<void> {
  if (file === '') throw new PeerError('BAD_USAGE', 'the file name is empty');
  const client = await Client.local(dataFolder(options));
  if (file === undefined) return listAutomatic(client, options);
  const isFolder = (await stat(file).catch(() => undefined))?.isDirectory();
  const path = resolve(isFolder ? join(file, backupName(Date.now())) : file);
  await checkReplaceable(path);
  const bytes = await buffer(await client.download('GET /api/backup'));
  const temporary = `${path}.${process.pid}.part`;
  try {
    await writeFile(temporary, bytes, { mode: 0o600, flush: true });
    await rename(temporary, path);
  } catch (cause) {
    await rm(temporary, { force: true }).catch(() => undefined);
    const why = codeOf(cause) === 'ENOENT' ? "its folder doesn't exist" : messageOf(cause);
    throw new PeerError('BAD_FILE', `cannot write ${path} (${why})`, { cause });
  }
  if (options.json) return print(JSON.stringify({ path, bytes: bytes.byteLength }));
  print(
    `Saved everyone's playlists, likes and listening history to ${printable(path)} (${formatBytes(bytes.byteLength)})`,
  );
  print('The backup contains no music, accounts or passwords.');
}

async function listAutomatic(client: Client, { json }: BackupOptions): Promise<void> {
  const backups = await client.api('GET /api/backups');
  if (json) return print(JSON.stringify(backups));
  print(
    backups.length > 0
      ? 'Automatic backups on this computer:'
      : 'There are no automatic backups yet. One is saved every day.',
  );
  for (const { path, bytes } of backups) print(`  ${printable(path)} (${formatBytes(bytes)})`);
  print(`To save a backup now, run: ${program} backup FILE`);
}

export async function restoreBackup(path: string, options: BackupOptions): Promise<void> {
  const file = (await readBackup(resolve(path))).toString('base64');
  const client = await Client.local(dataFolder(options));
  const merged = await client.api('POST /api/backup/restore', { body: { file } });
  print(options.json ? JSON.stringify(merged) : mergedText(merged));
}
