// Saves the user data to a file, and merges such a file.
import { createReadStream } from 'node:fs';
import { readFile, rm, stat, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import type { MergedJson } from '../../../lib/api/recovery.ts';
import { codeOf, messageOf, PeerError } from '../../../lib/errors.ts';
import { backupName } from '../../../peer/recovery/backup/automatic.ts';
import { checkHeader } from '../../../peer/recovery/backup/file.ts';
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

/** Refuses a file that was named by mistake before all of it is uploaded. @throws PeerError NOT_FOUND, BAD_FILE */
async function checkRestorable(path: string): Promise<void> {
  const stats = await stat(path).catch((cause: unknown) => {
    if (codeOf(cause) === 'ENOENT') throw new PeerError('NOT_FOUND', `${path} doesn't exist`, { cause });
    throw new PeerError('BAD_FILE', `cannot read ${path} (${messageOf(cause)})`, { cause });
  });
  if (stats.isDirectory()) throw new PeerError('BAD_FILE', `${path} is a folder; name a backup file`);
  // A pipe can only be read once.
  if (stats.isFile()) await checkHeader(path);
}

/** A scheduled backup replaces its predecessor, but a mistyped name must not replace anything else. */
async function checkReplaceable(path: string): Promise<void> {
  try {
    if ((await stat(path)).size > 0) await checkHeader(path);
  } catch (cause) {
    if (codeOf(cause) !== 'ENOENT')
      throw new PeerError('EXISTS', `${path} exists and is not a backup; choose another name`, { cause });
  }
}

/** A backup of a damaged database can save recent changes, but may lack others, so it must not replace a good one. */
async function checkDatabase(client: Client, path: string): Promise<void> {
  const status = await client.status().catch(() => undefined);
  if (!status?.database?.damaged) return;
  const risk = "this computer's database is damaged, so the backup may be incomplete";
  if (await stat(path).catch(() => undefined))
    throw new PeerError('EXISTS', `${risk}; keep ${path} and choose another name`);
  process.stderr.write(`Warning: ${risk}. For help, run: ${program} status\n`);
}

/** An earlier file is only replaced by a complete one. @returns its size */
async function download(client: Client, path: string): Promise<number> {
  const response = await client.download('GET /api/backup');
  const temporary = `${path}.${process.pid}.part`;
  try {
    await writeFile(temporary, response, { mode: 0o600, flush: true });
    const { size } = await stat(temporary);
    await rename(temporary, path);
    return size;
  } catch (cause) {
    response.destroy();
    await rm(temporary, { force: true }).catch(() => undefined);
    if (codeOf(cause) === 'ECONNRESET') {
      const message = "the backup was interrupted, so nothing was saved; check spotify-peer's log and try again";
      throw new PeerError('CONNECTION_LOST', message, { cause });
    }
    const why = codeOf(cause) === 'ENOENT' ? "its folder doesn't exist" : messageOf(cause);
    throw new PeerError('BAD_FILE', `cannot write ${path} (${why})`, { cause });
  }
}

export async function backup(file: string | undefined, options: BackupOptions): Promise<void> {
  if (file === '') throw new PeerError('BAD_USAGE', 'the file name is empty');
  const client = await Client.local(dataFolder(options));
  if (file === undefined) return listAutomatic(client, options);
  const isFolder = (await stat(file).catch(() => undefined))?.isDirectory();
  const path = resolve(isFolder ? join(file, backupName(Date.now())) : file);
  await checkReplaceable(path);
  await checkDatabase(client, path);
  const bytes = await download(client, path);
  if (options.json) return print(JSON.stringify({ path, bytes }));
  print(`Saved everyone's playlists, likes and listening history to ${printable(path)} (${formatBytes(bytes)})`);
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

async function upload(client: Client, path: string): Promise<MergedJson> {
  try {
    return await client.upload('POST /api/backup/upload', {}, createReadStream(path));
  } catch (error) {
    // After an upgrade, the running peer may still be release 0.3, which lacks that route.
    if (codeOf(error) !== 'NOT_FOUND') throw error;
    return client.api('POST /api/backup/restore', { body: { file: await readFile(path, 'base64') } });
  }
}

export async function restoreBackup(file: string, options: BackupOptions): Promise<void> {
  const path = resolve(file);
  await checkRestorable(path);
  const merged = await upload(await Client.local(dataFolder(options)), path);
  print(options.json ? JSON.stringify(merged) : mergedText(merged));
}
