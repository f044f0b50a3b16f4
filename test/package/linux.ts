// The Linux x64 tarball and .deb.
import { skip } from '../lab/world.ts'; // First, because it runs this file again in its own namespaces.
import { execFileSync, spawnSync } from 'node:child_process';
import { readdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { fileEndingIn, pathWith, ROOT, unpackedFolder } from './downloads.ts';
import { createLab, joinAndPlay, TEST_MS } from './join-and-play.ts';

const scratch = process.argv[2] as string;
const dist = join(scratch, 'dist');
const folder = unpackedFolder(scratch, 'linux-x64');
const launcher = join(folder, 'spotify-peer');
const PATH = pathWith(scratch, ['readlink']);
const output = (program: string, args: readonly string[], options = {}): string =>
  execFileSync(program, args, { encoding: 'utf8', ...options });

t.setTimeout(TEST_MS);

t.test('the checksums cover both downloads', { timeout: TEST_MS }, async (t) => {
  t.match(
    output('sha256sum', ['--check', 'SHA256SUMS'], { cwd: dist, env: { ...process.env, LC_ALL: 'C' } }),
    /\.tar\.gz: OK\n.*\.deb: OK\n$/,
  );
});

t.test('no file mentions a folder of the computer that built it', { timeout: TEST_MS }, async (t) => {
  const patterns = ['-e', 'spotify-peer-package-', '-e', join(ROOT, 'node_modules')];
  const { status, stdout } = spawnSync('grep', ['-rlF', ...patterns, folder], { encoding: 'utf8' });
  t.same({ status, stdout }, { status: 1, stdout: '' });
});

t.test('native code is included for this target only, and sharp loads', { timeout: TEST_MS }, async (t) => {
  t.same(readdirSync(join(folder, 'node_modules/classic-level/prebuilds')), ['linux-x64']);
  const images = readdirSync(join(folder, 'node_modules/@img')).filter((name) => name.startsWith('sharp'));
  t.same(images, ['sharp-libvips-linux-x64', 'sharp-linux-x64']);
  const script = "import('sharp').then((sharp) => console.log(typeof sharp.default))";
  t.equal(output(join(folder, 'runtime/bin/node'), ['-e', script], { cwd: folder, env: { PATH } }), 'function\n');
});

t.test(
  'hints name the launcher, or just the command once the .deb has put it on the PATH',
  { timeout: TEST_MS },
  async (t) => {
    const help = (command: string, path: string) => output(command, ['start', '--help'], { env: { PATH: path } });
    t.match(help(launcher, PATH), `'${launcher}' start`);
    output('dpkg-deb', ['--extract', fileEndingIn(dist, '.deb'), join(scratch, 'deb')]);
    // The package's own link is absolute, so it only works once installed.
    symlinkSync('deb/opt/spotify-peer/spotify-peer', join(scratch, 'spotify-peer'));
    t.match(help(join(scratch, 'spotify-peer'), `${PATH}:${scratch}`), /^ +spotify-peer start/m);
  },
);

t.test('the tarball joins a peer and plays, with no Node on the PATH', { skip, timeout: TEST_MS }, async (t) => {
  await joinAndPlay(t, await createLab(t), { command: [launcher], env: [`PATH=${PATH}`] });
});
