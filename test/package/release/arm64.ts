// The Linux arm64 tarball, under qemu's user-mode emulation.
import { scratch } from '../parts/prepare.ts'; // First, because it needs the network.
import { skip } from '../../lab/world.ts'; // Before tap, because it runs this file again in its own namespaces.
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import t from 'tap';
import { pathWith, unpackedFolder } from '../parts/downloads.ts';
import { createLab, joinAndPlay } from '../parts/join-and-play.ts';

const folder = unpackedFolder(scratch, 'linux-arm64');
// The launcher, which is the same as on x64, could only start this Node if qemu were registered with the kernel.
const emulation = ['-L', join(scratch, 'system'), join(folder, 'runtime/bin/node')];

t.test('sharp loads on arm64', async (t) => {
  const args = [...emulation, '-e', "import('sharp').then(() => console.log(process.arch))"];
  t.equal(execFileSync('qemu-aarch64', args, { cwd: folder, encoding: 'utf8' }), 'arm64\n');
});

t.test('the arm64 tarball joins a peer and plays, with no Node on the PATH', { skip }, async (t) => {
  await joinAndPlay(t, await createLab(t), {
    command: ['qemu-aarch64', ...emulation, join(folder, 'build/program/spotify-peer.js')],
    env: [`PATH=${pathWith(scratch, ['qemu-aarch64'])}`],
  });
});
