// Regenerates test/fixtures/released-data/RELEASE: data folders written by that release, and the music they refer to.
// test/integration/project/released-data.ts opens them and describes their contents.
//
//   node scripts/released-data.ts RELEASE
//
// The released program runs in namespaces of its own (Linux). There it meets nobody, and stores no path of this machine.
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { lookupServices } from '../test/fixtures/lookup/services.ts';
import { NINTH, type Release, RELEASES, releasedProgram, TENTH } from '../test/fixtures/released.ts';
import { killWhileWriting, useClosedNetwork } from './released-data/closed-network.ts';
import { DISK, HOME, House } from './released-data/house.ts';
import { useOpenNetwork } from './released-data/open-network.ts';
import { useDen, useStudy } from './released-data/other-houses.ts';

/** What the fixture gets from HOME, if the release has written it. */
const KEPT = [
  'answers.json',
  'app-passwords.json',
  'attic',
  'backup.jsonl.gz',
  'den',
  'den-answers.json',
  'den-backup.jsonl.gz',
  'disk',
  'killed',
  'music',
  'study',
  'study-backup.jsonl.gz',
];

/** Runs this script again in new namespaces. @returns its exit code */
function runInside(release: Release): number {
  // Building needs the network.
  releasedProgram(release);

  const enter = `ip link set lo up && mount -t tmpfs tmpfs ${DISK} && exec "$@"`;
  const namespaces = '--user --map-root-user --net --mount --pid --fork --kill-child --mount-proc'.split(' ');
  const again = [process.execPath, import.meta.filename, release, 'inside'];
  return spawnSync('unshare', [...namespaces, 'sh', '-c', enter, 'sh', ...again], { stdio: 'inherit' }).status ?? 1;
}

async function generate(release: Release): Promise<void> {
  // Importing the fixtures turns measuring off.
  delete process.env['SPOTIFY_PEER_NO_LOUDNESS'];
  const services = await lookupServices();
  Object.assign(process.env, services.env);

  const house = new House(release);
  await useOpenNetwork(house);
  await useClosedNetwork(house, services);
  await services.close();

  await killWhileWriting(house);
  if (house.isAtLeast(NINTH)) await useStudy(house);
  if (house.isAtLeast(TENTH)) await useDen(house);
}

function saveFixture(release: Release): void {
  const fixture = join(import.meta.dirname, '../test/fixtures/released-data', release);
  // LevelDB recreates its log and lock files.
  const isNeeded = (path: string): boolean => !/\/(LOG|LOG\.old|LOCK)$/.test(path);

  rmSync(fixture, { recursive: true, force: true });
  for (const name of KEPT.filter((name) => existsSync(join(HOME, name))))
    cpSync(join(HOME, name), join(fixture, name), { recursive: true, filter: isNeeded });
}

const [name, inside] = process.argv.slice(2);
const release = RELEASES.find((one) => one === name);
if (release === undefined) {
  console.error(`Usage: node scripts/released-data.ts ${RELEASES.join(' | ')}`);
  process.exitCode = 2;
} else if (inside === undefined) {
  process.exitCode = runInside(release);
} else {
  await generate(release);
  saveFixture(release);
}
