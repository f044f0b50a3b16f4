// File operations that work on Linux, and need care on Windows.
import '../../fixtures/faults/windows-rules.ts';
import { chmodSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import t from 'tap';
import { makeFolder, saveFile } from '../../../storage/files/durable.ts';
import { replaceDamagedFile } from '../../../storage/files/replace-damaged-file.ts';
import { mkdir, open, renameAtOnce } from '../../../storage/gate/fs.ts';
import { withGate } from '../../../storage/gate/gates.ts';
import { computer } from '../../fixtures/computer.ts';
import { writeSong } from '../../fixtures/faults/damage.ts';
import { failWith } from '../../fixtures/faults/faulty-disk.ts';
import { home } from '../../fixtures/whole-peer.ts';

const contentsOf = (folder: string) =>
  Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), 'utf8')]));
const repair = (path: string) => replaceDamagedFile(path, Readable.from([Buffer.from('good')]), 0);

t.test("a drive's root counts as a folder that exists", async (t) => {
  const root = t.testdir();
  await t.resolves(makeFolder(root));
  await t.resolves(mkdir(root, { recursive: true }));
  t.teardown(failWith('EPERM', root, ['mkdir']).resume);
  await t.rejects(
    withGate(root, () => makeFolder(join(root, 'new'))),
    { code: 'EPERM' },
  );
});

t.test('saving a file outlasts a virus scanner', async (t) => {
  const folder = t.testdir();
  for (const text of ['first', 'second']) await t.resolves(saveFile(join(folder, 'settings'), text));
  t.strictSame(contentsOf(folder), { settings: 'second' });
});

t.test('a read-only song is repaired while it is open', async (t) => {
  const folder = t.testdir({ song: 'bad', other: 'other' });
  const path = join(folder, 'song');
  chmodSync(path, 0o444);
  const playing = await open(path);
  await t.rejects(renameAtOnce(join(folder, 'other'), path), { code: 'EPERM' });
  await t.resolves(repair(path));
  await playing.close();
  t.strictSame(contentsOf(folder), { song: 'good', 'song.damaged': 'bad', other: 'other' });
  t.equal(statSync(path).mode & 0o777, 0o444);
});

t.test('a repair that fails leaves the folder as it was', async (t) => {
  const folder = t.testdir({ song: 'bad' });
  t.teardown(failWith('ENOSPC', join(folder, 'song.repairing'), ['rename']).resume);
  await t.rejects(
    withGate(folder, () => repair(join(folder, 'song'))),
    { code: 'ENOSPC' },
  );
  t.strictSame(contentsOf(folder), { song: 'bad' });
});

t.test('a playlist file is followed however its path is typed', async (t) => {
  const folders = await home(t);
  await writeSong(folders, 'Rain');
  writeFileSync(join(folders.music, 'Road.m3u8'), 'Rain.wav\n');
  const laptop = await computer(t, 'laptop', folders);
  const typed = join(folders.music, 'ROAD.m3u8');
  t.match(await laptop.run('playlist', 'import', typed, '--follow', '--profile', 'Anna'), {
    code: 0,
    stdout: /Road/,
    stderr: /^$|Anna/,
  });
});
