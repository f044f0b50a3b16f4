// The space that copies get on real disks when nobody has set a limit.
import { skip } from '../world.ts'; // First, because it runs this file again in its own namespaces.
import { execFileSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import t from 'tap';
import { Lab } from '../lab.ts';
import { command, programMissing, startPeer } from '../peers.ts';

const LARGE = '/run/large-disk';
const MEDIUM = '/run/medium-disk';
const SMALL = '/run/small-disk';

/** A tmpfs takes only the memory that its files need. */
function mount(folder: string, bytes: number): void {
  mkdirSync(folder, { mode: 0o700 });
  execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${bytes},mode=0700`, 'tmpfs', folder]);
}

t.test('copies may take a tenth of the disk that holds them', { skip: skip || programMissing() }, async (t) => {
  mount(LARGE, 2e12);
  mount(MEDIUM, 5e11);
  mount(SMALL, 6e9);
  const lab = await Lab.create({ name: 'default-space', hosts: 1 });
  t.teardown(() => lab.close());
  const peer = await startPeer(lab.host(1), { folders: [], data: LARGE });
  const gigabytes = async (): Promise<number> =>
    Math.round(JSON.parse((await command(peer, ['storage', '--json'])).stdout).cacheBytes / 1e8) / 10;

  t.equal(await gigabytes(), 200);
  await command(peer, ['storage', '--folder', MEDIUM]);
  t.equal(await gigabytes(), 50);
  await command(peer, ['storage', '--folder', SMALL]);
  t.equal(await gigabytes(), 10, 'a small disk that was chosen for the copies keeps them');
  await command(peer, ['storage', '--cache', '1GB']);
  t.equal(await gigabytes(), 1, 'a limit that was set stays');
});
