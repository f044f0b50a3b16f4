// Importing this installs the tools, builds the guest's system unless it is cached, and makes the disks for this run.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { FIFTH, releasedProgram } from '../../../fixtures/released.ts';
import { debianMirror, fetchKernel } from '../../parts/debian.ts';
import { ROOT } from '../../parts/downloads.ts';

/** None of these starts a daemon. Samba would, so it is only installed in the guest's system. */
const TOOLS =
  'qemu-system-x86 mmdebstrap openssh-client e2fsprogs dosfstools mtools exfatprogs ntfs-3g iproute2 nftables';
const RECIPE = join(ROOT, 'test/package/release/machines/system.sh');
const CACHE = '/var/cache/spotify-peer-guest';
/** Passes the folder on when the lab runs the check again in its own namespaces. */
const PREPARED = 'SPOTIFY_PEER_GUEST_SCRATCH';

/** What system.sh has built. */
export const system = join(CACHE, createHash('sha256').update(readFileSync(RECIPE)).digest('hex').slice(0, 12));

const isInstalled = (name: string): boolean =>
  String(spawnSync('dpkg-query', ['--show', '--showformat=${db:Status-Status}', name]).stdout) === 'installed';

function installTools(): void {
  const missing = TOOLS.split(' ').filter((name) => !isInstalled(name));
  if (missing.length === 0) return;
  console.log(`# Installing ${missing.join(', ')}`);
  execFileSync('apt-get', ['update', '-qq']);
  execFileSync('apt-get', ['install', '-qq', '--no-install-recommends', ...missing], {
    env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' },
  });
}

function buildSystem(): void {
  console.log(`# Building the guest's system in ${system}`);
  rmSync(CACHE, { recursive: true, force: true });
  mkdirSync(system, { recursive: true, mode: 0o700 });
  execFileSync('apt-get', ['update', '-qq']);
  // The cloud kernel has no USB drivers.
  fetchKernel(join(system, 'kernel'), 'linux-image-amd64');
  const { mirror, suite } = debianMirror();
  execFileSync('unshare', ['--mount', 'sh', RECIPE, mirror, suite], { cwd: system });
}

/** Bundles release 0.5 with its own script, because hundreds of files would take minutes to load under emulation. */
function releasedBundle(): string {
  const folder = join(releasedProgram(FIFTH), '../../..');
  execFileSync(process.execPath, ['scripts/bundle.mjs'], { cwd: folder });
  return join(folder, 'build/program');
}

/** Makes the guest's /opt, with this Node, the current build and release 0.5. */
function writeProgramDisk(folder: string): void {
  const tree = join(folder, 'program');
  const paths = new Set(['package.json', 'build/program', 'build/web', 'node_modules/classic-level']);
  for (const path of paths) {
    cpSync(join(ROOT, path), join(tree, path), { recursive: true });
    if (!path.startsWith('node_modules')) continue;
    const { dependencies = {} } = JSON.parse(readFileSync(join(ROOT, path, 'package.json'), 'utf8'));
    for (const name of Object.keys(dependencies))
      if (existsSync(join(ROOT, 'node_modules', name))) paths.add(`node_modules/${name}`);
  }
  cpSync(releasedBundle(), join(tree, 'released'), { recursive: true });
  cpSync(process.execPath, join(tree, 'bin/node'));
  // conda-forge's Node has its libraries beside it.
  const libraries = execFileSync('ldd', [process.execPath], { encoding: 'utf8' });
  for (const [, name = '', path = ''] of libraries.matchAll(/(\S+) => (\S+\/\.\.\/lib\/\S+)/g))
    cpSync(realpathSync(path), join(tree, 'lib', name));
  execFileSync('/sbin/mkfs.ext4', ['-q', '-d', tree, join(folder, 'program.img'), '1G']);
  rmSync(tree, { recursive: true });
}

function prepare(): string {
  const isSupported = process.arch === 'x64' && process.getuid?.() === 0 && existsSync('/etc/debian_version');
  assert(isSupported, 'this check has to run as root on Debian for x64');
  installTools();
  if (!existsSync(join(system, 'root.img'))) buildSystem();
  const folder = mkdtempSync(join(tmpdir(), 'spotify-peer-guest-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  execFileSync('cp', ['--sparse=always', join(system, 'root.img'), folder]);
  writeProgramDisk(folder);
  return folder;
}

export const scratch: string = (process.env[PREPARED] ??= prepare());
