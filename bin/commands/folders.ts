// Lists, adds, removes, marks and rescans this computer's music folders.
import { resolve } from 'node:path';
import type { FolderJson } from '../../lib/api/computer.ts';
import { PeerError } from '../../lib/errors.ts';
import { Client } from '../client.ts';
import { confirmHomeFolder } from '../confirm-home.ts';
import { confirm, wouldAsk } from '../confirm.ts';
import { dataFolder, type DataOptions } from '../options/data-folder.ts';
import { parseSize } from '../options/sizes.ts';
import { commandFor, runHere } from '../output/advice.ts';
import { lostSongsLines } from '../output/lost-songs.ts';
import { print } from '../output/print.ts';
import { formatBytes, plural, printable } from '../output/text.ts';

interface FolderOptions extends DataOptions {
  readonly json?: boolean;
  readonly yes?: boolean;
}

/** An empty path would mean the current folder, which is often the home folder. */
function pathOf(typed: string): string {
  if (typed === '')
    throw new PeerError('BAD_USAGE', 'the folder path is empty; check that any variable you used is set');
  return resolve(typed);
}

function folderLine({ label, problem, isInBackup, isShown }: FolderJson): string {
  const note = [isShown && 'shown', problem ?? (isInBackup && 'inside a backup')].filter(Boolean).join('; ');
  return printable(note ? `${label} (${note})` : label);
}

const libraryLines = ({ libraries = [] }: FolderJson): string[] =>
  libraries.map(({ label, name }) => `  ${printable(`${label} (library: ${name})`)}`);

function unreadableLines({ unreadable = [], moreUnreadable = 0 }: FolderJson): string[] {
  const lines = unreadable.map(({ label, reason }) => `  ${printable(`${label} ${reason}`)}`);
  if (moreUnreadable === 0) return lines;
  return [
    ...lines,
    `  ${plural(moreUnreadable, 'more folder')} can't be read; for details, ${runHere('status --files')}`,
  ];
}

const scanningText = (): string => `New songs appear as they are scanned; to see the progress, ${runHere('status')}`;

async function offerLostSongs(client: Client): Promise<void> {
  for (const { label, songs } of await client.api('GET /api/folders/lost')) {
    const { peer: computer } = await client.status();
    print(['', ...lostSongsLines({ path: label, songs, canRestore: true, computer })].join('\n'));
  }
}

export async function list(options: FolderOptions): Promise<void> {
  const client = await Client.local(dataFolder(options));
  const folders = await client.api('GET /api/folders');
  if (options.json) return print(JSON.stringify(folders));
  const lines = folders.flatMap((folder) => [folderLine(folder), ...libraryLines(folder), ...unreadableLines(folder)]);
  print(lines.join('\n') || `No music folders yet. To add one, ${runHere('folders add DIR')}`);
  await offerLostSongs(client);
}

export async function add(typed: string, options: FolderOptions): Promise<void> {
  const body = { path: pathOf(typed) };
  const data = dataFolder(options);
  const client = await Client.local(data);
  const { label, places } = await client.api('POST /api/folders/browse', { body });
  // The peer may run as another user.
  const home = places.find(({ kind }) => kind === 'home')?.path;
  await confirmHomeFolder([body.path], { data, home, yes: options.yes });

  const folders = await client.api('POST /api/folders/add', { body });
  if (options.json) return print(JSON.stringify(folders));
  print(`Added ${printable(label)}. ${scanningText()}`);
  if (folders.at(-1)?.isInBackup) print("This folder is inside a backup, which isn't updated while you share it.");
}

async function trashLost(client: Client, path: string, { json }: FolderOptions): Promise<void> {
  const { songs } = await client.api('POST /api/folders/trash-lost', { body: { path } });
  if (songs === 0)
    throw new PeerError('NOT_FOUND', `no songs are missing from ${path}; to list the folders, ${runHere('folders')}`);
  print(json ? JSON.stringify({ songs }) : `Moved ${plural(songs, 'missing song')} to the trash.`);
}

export async function remove(typed: string, options: FolderOptions & { readonly missing?: boolean }): Promise<void> {
  const path = pathOf(typed);
  const client = await Client.local(dataFolder(options));
  if (options.missing) return trashLost(client, path, options);

  const before = await client.api('GET /api/folders');
  const inbox = await client.api('GET /api/inbox');
  const folders = await client.api('POST /api/folders/remove', { body: { path } });

  if (options.json) return print(JSON.stringify(folders));

  print(`Stopped sharing ${printable(path)}. Its files were not deleted.`);
  const removed = before.find((folder) => !folders.some((other) => other.path === folder.path));
  if (removed && removed.path === inbox.musicFolder)
    print(`Uploads went to this folder, and are now off. To accept them again, ${runHere('folders inbox DIR')}`);
  if (removed?.isInBackup)
    return print(`Its songs stay in the backup. To restore them, ${runHere('restore --from DISK --to DIR')}`);
  print(`Songs that no other folder has go to the trash, unless their files are missing.`);
  print(`Other computers keep copies of the songs in the trash for up to 30 days.`);
  print(`To delete those copies now, search for their title, artist or album with: ${commandFor('empty-trash WORDS')}`);
  await offerLostSongs(client);
}

export async function show(typed: string, options: FolderOptions): Promise<void> {
  const path = pathOf(typed);
  const client = await Client.local(dataFolder(options));
  const folders = await client.api('POST /api/folders/show', { body: { path, isShown: true } });
  if (options.json) return print(JSON.stringify(folders));
  print(`Everyone in the house can now see the names of the folders and songs in ${printable(path)}.`);
}

export async function hide(typed: string, options: FolderOptions): Promise<void> {
  const path = pathOf(typed);
  const client = await Client.local(dataFolder(options));
  const folders = await client.api('POST /api/folders/show', { body: { path, isShown: false } });
  if (options.json) return print(JSON.stringify(folders));
  print(`The names in ${printable(path)} are hidden. Its songs are still shared.`);
}

export async function library(
  typed: string,
  words: readonly string[],
  options: FolderOptions & { readonly off?: boolean },
): Promise<void> {
  const path = pathOf(typed);
  const name = words.length > 0 ? words.join(' ') : null;
  if ((name === null) !== Boolean(options.off))
    throw new PeerError('BAD_USAGE', 'give either a name for the library, such as Kids, or --off');

  const client = await Client.local(dataFolder(options));
  const save = (ask: boolean): Promise<readonly FolderJson[]> =>
    client.api('POST /api/folders/library', { body: { path, name, ask } });
  const folders = await save(wouldAsk({ yes: options.yes })).catch(async (error: unknown) => {
    if (!(error instanceof PeerError) || error.reason !== 'libraryInUse') throw error;
    const { library: ending, people } = error.values as { readonly library: string; readonly people: string };
    const question = `Those who are limited to ${ending} will lose its songs: ${people}. End this library?`;
    await confirm(printable(question), { yes: options.yes });
    return save(false);
  });

  if (options.json) return print(JSON.stringify(folders));
  print(printable(name === null ? `${path} is no longer a library.` : `${path} is now in the library ${name}.`));
}

export async function rescan(options: FolderOptions): Promise<void> {
  const client = await Client.local(dataFolder(options));
  await client.api('POST /api/folders/rescan');
  print(`Checked the music folders. ${scanningText()}`);
}

export async function inbox(
  typed: string | undefined,
  options: FolderOptions & { readonly quota?: string; readonly off?: boolean },
): Promise<void> {
  const { quota, off } = options;
  if (off && typed !== undefined) throw new PeerError('BAD_USAGE', 'use either a folder or --off');
  if (quota?.includes('%')) throw new PeerError('BAD_USAGE', 'the quota must be a size, such as 100GB');
  const quotaBytes = quota === undefined ? undefined : parseSize(quota, 0);

  const client = await Client.local(dataFolder(options));
  let setting = await client.api('GET /api/inbox');
  if (setting.isMissing && quota !== undefined && typed === undefined && !off)
    throw new PeerError('INBOX_MISSING', 'the music folder for uploads is missing; connect its disk first');
  if (off || typed !== undefined || quota !== undefined) {
    const path = off ? null : typed === undefined ? setting.path : pathOf(typed);
    setting = await client.api('POST /api/inbox', { body: { path, quotaBytes } });
  }

  if (options.json) return print(JSON.stringify(setting));
  if (setting.path === null)
    return print(`This computer doesn't accept uploads. To accept them, ${runHere('folders inbox DIR')}`);
  const used = `${formatBytes(setting.usedBytes)} of ${formatBytes(setting.quotaBytes)} used`;
  print(`Uploads go to ${printable(setting.path)} (${setting.isMissing ? 'missing; connect its disk' : used}).`);
}
