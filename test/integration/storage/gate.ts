// Opening a named pipe blocks a thread in the kernel, as a call to a hung share does.
import { execFileSync } from 'node:child_process';
import { closeSync, existsSync, mkdirSync, openSync, readdirSync, readlinkSync } from 'node:fs';
import * as direct from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import * as fs from '../../../storage/gate/fs.ts';
import { AWAY_MS, NotResponding } from '../../../storage/gate/gate.ts';
import { exemptFromGates, gateOf, holdGate } from '../../../storage/gate/gates.ts';
import { stall } from '../../fixtures/faults/faulty-disk.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { temporaryFolder } from '../../fixtures/temporary-folder.ts';

const LINUX = { skip: process.platform !== 'linux' && 'needs Linux' };

function place(t: Test) {
  const folder = temporaryFolder(t);
  const { gate, release } = holdGate(folder);
  t.teardown(release);
  return { folder, gate, release };
}

function hungPlace(t: Test) {
  const held = place(t);
  const pipe = join(held.folder, 'pipe');
  execFileSync('mkfifo', [pipe]);
  const calls = Promise.allSettled(Array.from({ length: 20 }, async () => (await fs.open(pipe)).close()));
  const recover = async () => {
    const writer = openSync(pipe, 'r+');
    await calls;
    await eventually(async () => held.gate.isIdle, true);
    closeSync(writer);
  };
  return { ...held, pipe, calls, recover };
}

async function useFiles(folder: string) {
  const path = join(folder, 'album', 'é.mp3');
  await fs.mkdir(join(folder, 'album', 'disc'), { recursive: true });
  await fs.writeFile(`${path}.new`, ['one ', Buffer.from('two')]);
  await fs.rename(`${path}.new`, Buffer.from(path));
  const file = await fs.open(path, 'r+');
  const bytes = Buffer.from('........');
  await file.write(Buffer.from('xON'), 1, 2, 0);
  await file.utimes(1, 2);
  await file.sync();
  const seen: unknown[] = [(await file.read(bytes, 1, 6, 4)).bytesRead, bytes, (await file.stat()).mtime];
  await file.close();
  const entries = await fs.readdir(join(folder, 'album'), { withFileTypes: true, encoding: 'buffer' });
  seen.push(entries.map((entry) => [entry.name, entry.isFile(), entry.isDirectory()]).sort());
  seen.push(await fs.readFile(path), (await fs.stat(path, { bigint: true })).size);
  seen.push(await file.stat().catch(({ code }) => code), await fs.stat(`${path}2`).catch(({ code }) => code));
  await direct.symlink(folder, join(folder, 'album', 'link'));
  await fs.writeFile(join(folder, 'bystander'), '');
  await fs.rm(join(folder, 'album'), { recursive: true });
  return [...seen, await fs.readdir(folder)];
}

t.test('with five places hanging, other folders give the same answers as Node', LINUX, async (t) => {
  const expected = await useFiles(temporaryFolder(t));
  t.strictSame(await useFiles(place(t).folder), expected);
  const hung = Array.from({ length: 5 }, () => hungPlace(t));
  await eventually(async () => hung.every(({ gate }) => gate.presence !== 'present'), true);
  t.strictSame(await useFiles(place(t).folder), expected, 'behind a gate');
  t.strictSame(await useFiles(temporaryFolder(t)), expected, "in Node's pool");
  for (const { recover } of hung) await recover();
});

t.test('a silent place is slow, then away, and returns with no file left open', LINUX, async (t) => {
  const { folder, gate, pipe, calls, recover, release } = hungPlace(t);
  await eventually(async () => gate.presence, 'slow');
  gate.elapse(AWAY_MS);
  t.ok((await calls).every((call) => call.status === 'rejected' && call.reason instanceof NotResponding));
  await t.rejects(fs.stat(folder), { message: `${folder} is not responding` });
  release();
  t.equal(gateOf(pipe), gate, 'the gate stays for as long as calls are blocked');
  await recover();
  t.equal(gate.presence, 'present');
  t.equal(gateOf(pipe), undefined);
  const open = readdirSync('/proc/self/fd').map((name) => `/proc/self/fd/${name}`);
  t.notOk(open.some((path) => existsSync(path) && readlinkSync(path) === pipe));
});

t.test('a data folder inside a place, and a folder with a longer name, work while it is away', async (t) => {
  const { folder, gate } = place(t);
  const data = join(folder, 'data');
  mkdirSync(data);
  t.teardown(exemptFromGates(data));
  const disk = stall(folder);
  const refused = t.rejects(fs.readdir(folder), { code: 'ETIMEDOUT' });
  // The call may have to wait for a thread, and only ages once it runs.
  await eventually(async () => {
    disk.skip();
    return gate.presence;
  }, 'away');
  await refused;
  t.strictSame(await fs.readdir(data), []);
  t.equal(gateOf(`${folder}2`), undefined);
  disk.resume();
});

t.test('closing a file only gets extra time if it was written to', async (t) => {
  for (const [contents, presence] of [
    ['song', 'slow'],
    ['', 'away'],
  ] as const) {
    const { folder, gate } = place(t);
    const file = await fs.open(join(folder, 'song'), 'w');
    await file.appendFile(contents);
    const disk = stall(folder);
    const closed = file.close().catch(() => undefined);
    await eventually(async () => gate.isIdle, false);
    disk.skip();
    t.equal(gate.presence, presence);
    disk.resume();
    await closed;
  }
});
