// The CPU time of copying albums to a second computer, beside Syncthing.
//   node bench/copying/copying.ts [--albums 5] [--runs 5]
import { installed, skip } from '../../test/lab/world.ts'; // first: it runs this file again in a world of its own
import { randomBytes } from 'node:crypto';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { Millis } from '../../lib/time.ts';
import { id3v2 } from '../../test/fixtures/audio.ts';
import { Lab } from '../../test/lab/lab.ts';
import { search, startPeer } from '../../test/lab/peers.ts';
import type { Running } from '../../test/lab/running.ts';
import { until } from '../../test/lab/until.ts';
import { quantile } from '../figures.ts';
import { time } from '../rows.ts';
import { cpuMs } from '../scale/usage.ts';
import { randomFrames } from '../songs.ts';
import { startSyncthings } from './syncthing.ts';

const TRACKS = 10;
const SONG_BYTES = 8_000_000;
const COVER_BYTES = 500_000;
const JPEG_START = Buffer.of(0xff, 0xd8, 0xff, 0xe0);
const CPU_RATIO_GOAL = 1.2;
const TIMEOUT_MS: Millis = 300_000;
/** Lets the work that follows a start end, including V8's first idle collections. */
const WARM_UP_MS: Millis = 12_000;
/** Includes the work that follows the last copy, such as writing labels. */
const SETTLE_MS: Millis = 4_000;

const { values } = parseArgs({
  options: {
    albums: { type: 'string', default: '5' },
    runs: { type: 'string', default: '5' },
  },
});
const songCount = Number(values.albums) * TRACKS;

if (skip) throw new Error(`this benchmark needs network namespaces: ${skip}`);
if (!installed('syncthing')) throw new Error('this benchmark needs Syncthing (Debian: apt-get install syncthing)');
// The lab's own folders are in memory, where syncing costs nothing.
const root = mkdtempSync(join(tmpdir(), 'copying-'));
const music = join(root, 'music');

function writeAlbums(): void {
  for (let index = 0; index < songCount; index++) {
    const album = `Album ${Math.floor(index / TRACKS)}`;
    const folder = join(music, album);
    if (index % TRACKS === 0) {
      mkdirSync(folder, { recursive: true });
      writeFileSync(join(folder, 'cover.jpg'), Buffer.concat([JPEG_START, randomBytes(COVER_BYTES)]));
    }
    const tags = id3v2({ title: `Song ${index}`, artist: 'Artist', album });
    writeFileSync(join(folder, `${index}.mp3`), Buffer.concat([tags, randomFrames(index, SONG_BYTES)]));
  }
}

async function untilCount(what: string, wanted: number, list: () => Promise<readonly unknown[]>): Promise<void> {
  const count = async (): Promise<number> => (await list()).length;
  await until(what, count, (found) => found === wanted, TIMEOUT_MS);
}

interface Contender {
  readonly name: string;
  /** How the name of a finished copy ends. */
  readonly suffix: string;
  /** Starts the owner and the copier, and waits for the scan. */
  start(lab: Lab, target: string): Promise<readonly Running[]>;
}

const SYNCTHING: Contender = {
  name: 'Syncthing',
  suffix: '.mp3',
  start: (lab, target) =>
    startSyncthings([
      { host: lab.host(1), home: `${target}-owner`, folder: music },
      { host: lab.host(2), home: `${target}-copier`, folder: target },
    ]),
};

const OURS: Contender = {
  name: 'spotify-peer',
  suffix: '.edges',
  async start(lab, target) {
    const [owner, copier] = await Promise.all([
      startPeer(lab.host(1), { folders: [music], data: `${target}-owner` }),
      startPeer(lab.host(2), { folders: [], data: target }),
    ]);
    await untilCount('the songs are scanned', songCount, () => search(owner));
    return [owner.process, copier.process];
  },
};

/** Connects two idle computers. @returns the CPU time that both use until everything is copied */
async function measureCopying(contender: Contender): Promise<Millis> {
  const { name, suffix } = contender;
  const lab = await Lab.create({ name, hosts: 2 });
  const folder = mkdtempSync(join(root, 'run-'));
  const target = join(folder, name);
  await lab.partition([lab.host(1)], [lab.host(2)]);
  const processes = await contender.start(lab, target);
  await pause(WARM_UP_MS);
  const before = processes.map(cpuMs);
  await lab.heal();
  await untilCount('the songs are copied', songCount, async () =>
    readdirSync(target, { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith(suffix)),
  );
  await pause(SETTLE_MS);
  const [owner = 0, copier = 0] = processes.map((running, i) => cpuMs(running) - before[i]!);
  await lab.close();
  rmSync(folder, { recursive: true });
  console.log(`${name}, CPU ms: owner ${owner}, copier ${copier}, together ${owner + copier}`);
  return owner + copier;
}

async function compareCopying(): Promise<void> {
  writeAlbums();
  const ours: Millis[] = [];
  const theirs: Millis[] = [];
  for (let run = 0; run < Number(values.runs); run++) {
    ours.push(await measureCopying(OURS));
    theirs.push(await measureCopying(SYNCTHING));
  }
  console.log(`median CPU time: ${time(quantile(ours, 0.5))}; Syncthing: ${time(quantile(theirs, 0.5))}`);
  const ratios = ours.map((ms, run) => ms / theirs[run]!);
  const ratio = quantile(ratios, 0.5);
  const isMissed = ratio > CPU_RATIO_GOAL;
  console.log(`CPU time beside Syncthing: ${ratios.map((one) => `${one.toFixed(2)}×`).join(', ')}`);
  console.log(`median: ${ratio.toFixed(2)}×; goal ${CPU_RATIO_GOAL}×${isMissed ? ' MISSED' : ''}`);
  if (isMissed) process.exitCode = 1;
}

try {
  await compareCopying();
} finally {
  rmSync(root, { recursive: true, force: true });
}
// Everything in the labs ends with this process.
process.exit();
