// Verifying and repairing on shares that drop, and on file systems with odd times or no owners.
import type { Stats } from 'node:fs';
import { mkdir, readFile, stat, utimes } from 'node:fs/promises';
import { Readable } from 'node:stream';
import t, { type Test } from 'tap';
import type { FileId } from '../../../lib/ids.ts';
import { systemClock } from '../../../lib/time.ts';
import { openDatabase } from '../../../storage/database.ts';
import { FileStore } from '../../../storage/file-store.ts';
import type { FileHandle } from '../../../storage/gate/fs.ts';
import { holdGate } from '../../../storage/gate/gates.ts';
import { hashOfPart } from '../../../storage/files/read-hashes.ts';
import { replaceDamagedFile } from '../../../storage/files/replace-damaged-file.ts';
import { recordToKeep } from '../../../storage/scanner/damage.ts';
import { Scanner } from '../../../storage/scanner/scanner.ts';
import { type Original, verifyOriginal } from '../../../storage/files/verify-original.ts';
import { damage, writeSong } from '../../fixtures/faults/damage.ts';
import { failWith, stall } from '../../fixtures/faults/faulty-disk.ts';
import { home } from '../../fixtures/whole-peer.ts';

const ignore = (): void => undefined;
const rescanned = (before: Original, changes: object) =>
  recordToKeep({
    before,
    after: { ...before, ...changes },
    manifest: null,
    store: { manifestOf: async () => null, resembling: async () => [] },
  });

async function scannedSong(t: Test) {
  const { music, data } = await home(t);
  const path = await writeSong({ music }, 'Rain');
  await mkdir(data);
  const database = await openDatabase(data);
  const files = new FileStore(database);
  const listeners = { onFound: ignore, onChanged: ignore, onLost: ignore };
  const scanner = new Scanner({ folders: [music], files, clock: systemClock, ...listeners });
  await scanner.start();
  const file = (await files.get(path)) as Original;
  await scanner.close();
  await database.close();
  return { music, path, file, gate: holdGate(music).gate };
}

t.test('a read error is damage only while the folder works', async (t) => {
  const { music, path, file } = await scannedSong(t);
  const sector = failWith('EIO', path, ['read']);
  t.equal(await verifyOriginal(file, ignore), 'damaged');
  const folder = failWith('EIO', music, ['readdir']);
  t.equal(await verifyOriginal(file, ignore), 'away');
  t.equal(await rescanned(file, { description: null }), file);
  for (const fault of [sector, folder]) fault.resume();
  t.equal(await verifyOriginal(file, ignore), 'intact');

  const disk = stall(music);
  const verdict = verifyOriginal(file, ignore);
  disk.skip();
  t.equal(await verdict, 'away');
  disk.resume();
});

t.test('the buffer of an abandoned read is not used again', async (t) => {
  const buffers = new Set<unknown>();
  const read: FileHandle['read'] = (into) => {
    buffers.add(into.buffer);
    return Promise.reject(new Error('given up'));
  };
  for (let i = 0; i < 3; i++) await t.rejects(hashOfPart({ read } as FileHandle, { position: 0, bytes: 9 }, ignore));
  t.equal(buffers.size, 3);
});

t.test('a shift by quarter hours does not hide damage', async (t) => {
  const { path, file } = await scannedSong(t);
  const shifted = new Date(file.mtimeMs - 45 * 60_000);
  await utimes(path, shifted, shifted);
  t.equal(await verifyOriginal(file, ignore), 'intact');
  damage(path);
  t.equal(await verifyOriginal(file, ignore), 'damaged');
  const { mtimeMs, ctimeMs } = await stat(path);
  t.match(await rescanned(file, { mtimeMs, ctimeMs, description: null }), { isDamaged: true });
});

t.test('other tags with the same times are an edit on Samba, and damage on ext4', async (t) => {
  const { path, file, gate } = await scannedSong(t);
  const SAMBA = 0xfe534d42;
  const EXT4 = 0xef53;
  let type = SAMBA;
  gate.perform = async (call, thread) => {
    const value = await thread.run(call);
    if (call.name === 'stat') (value as Stats).ctimeMs = file.mtimeMs;
    return call.name === 'statfs' ? { type } : value;
  };
  const before = { ...file, ctimeMs: file.mtimeMs };
  const description = { ...file.description, file: 'retagged' as FileId };
  damage(path, (await readFile(path)).indexOf('Rain'));
  t.equal(await verifyOriginal(before, ignore), 'other-tags');
  t.equal(await rescanned(before, { description }), undefined);
  t.match(await rescanned(before, { description: null }), { isDamaged: true });
  type = EXT4;
  t.equal(await verifyOriginal(before, ignore), 'damaged');
  t.match(await rescanned(before, { description }), { isDamaged: true });
});

t.test('a repair needs no links, owners or times, and keeps the name if it fails', async (t) => {
  const { music, path, file } = await scannedSong(t);
  t.teardown(failWith('EPERM', music, ['link', 'fchmod', 'fchown', 'futimes']).resume);
  const repair = () => replaceDamagedFile(path, Readable.from([Buffer.from('good')]), file.mtimeMs);
  const full = failWith('ENOSPC', `${path}.repairing`, ['rename']);
  await t.rejects(repair());
  t.equal((await stat(path)).size, file.sizeBytes);
  full.resume();
  await repair();
  t.equal(await readFile(path, 'utf8'), 'good');
  t.equal((await stat(`${path}.damaged`)).size, file.sizeBytes);
});
