// Listing a folder with the types of its entries, also where Node lists all of them as links.
import { mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { pathOnDisk } from '../../../lib/system/path-bytes.ts';
import { type Call, callInPool } from '../../../storage/gate/calls.ts';
import { entriesOf, type FolderEntry } from '../../../storage/gate/entries.ts';
import { routeCalls } from '../../../storage/gate/fs.ts';
import { gateOf, holdGate } from '../../../storage/gate/gates.ts';
import { failWith, stall } from '../../fixtures/faults/faulty-disk.ts';
import { simulateOneDrive } from '../../fixtures/faults/one-drive.ts';
import { temporaryFolder } from '../../fixtures/temporary-folder.ts';

const TYPES = ['isFile', 'isDirectory', 'isSymbolicLink'] as const;
const ALL = ['album isDirectory', 'junction isSymbolicLink', 'song.mp3 isFile'];

const lineOf = (entry: FolderEntry): string => `${entry.name} ${TYPES.filter((type) => entry[type]())}`;
const listed = async (folder: string): Promise<string[]> => (await entriesOf(folder)).map(lineOf).sort();

function gatedFolder(t: Test): string {
  const folder = temporaryFolder(t);
  mkdirSync(join(folder, 'album'));
  writeFileSync(join(folder, 'song.mp3'), '');
  symlinkSync(join(folder, 'album'), join(folder, 'junction'), 'junction');
  t.teardown(holdGate(folder).release);
  return folder;
}

async function callsToList(folder: string): Promise<string[]> {
  const names: string[] = [];
  const run = (call: Call): Promise<unknown> => {
    names.push(call.name);
    return callInPool(call);
  };
  routeCalls(() => ({ run }));
  await entriesOf(folder).finally(() => routeCalls(gateOf));
  return names;
}

t.test('in OneDrive, files and folders keep their types, and real links stay links', async (t) => {
  const folder = gatedFolder(t);
  t.strictSame(await listed(folder), ALL, 'outside OneDrive');
  t.teardown(simulateOneDrive(folder));
  t.strictSame(await listed(folder), ALL);
});

t.test('a name that is not valid UTF-8 is confirmed too', { skip: process.platform !== 'linux' }, async (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(pathOnDisk(join(folder, 'caf\uefe9.mp3')), '');
  t.teardown(simulateOneDrive(folder));
  t.strictSame(await listed(folder), ['caf\uefe9.mp3 isFile']);
});

t.test('each link costs one lstat, and nothing is opened', async (t) => {
  const folder = gatedFolder(t);
  t.strictSame(await callsToList(folder), ['readdir', 'lstat']);
  rmSync(join(folder, 'junction'));
  t.strictSame(await callsToList(folder), ['readdir']);
  t.teardown(simulateOneDrive(folder));
  t.strictSame(await callsToList(folder), ['readdir', 'lstat', 'lstat']);
});

t.test('a link that cannot be examined stays a link', async (t) => {
  const folder = gatedFolder(t);
  t.teardown(failWith('EPERM', join(folder, 'junction')).resume);
  t.strictSame(await listed(folder), ALL);
});

t.test('a link to a disk that is away does not hold up its folder', async (t) => {
  const folder = gatedFolder(t);
  const { gate, release } = holdGate(join(folder, 'junction'));
  t.teardown(release);
  gate.track(new Promise(() => {})).catch(() => undefined);
  gate.giveUp();
  t.strictSame(await listed(folder), ALL);
});

t.test('a share that hangs while a link is confirmed fails the listing', async (t) => {
  const folder = gatedFolder(t);
  t.teardown(simulateOneDrive(folder));
  const hang = stall(join(folder, 'song.mp3'));
  t.teardown(hang.resume);
  const stopListening = gateOf(folder)!.onChange(() => hang.skip());
  t.teardown(stopListening);
  // The gate's own timer doesn't keep the process alive.
  const keepAlive = setInterval(() => {}, 1_000);
  t.teardown(() => clearInterval(keepAlive));
  await t.rejects(entriesOf(folder), { code: 'ETIMEDOUT' });
});
