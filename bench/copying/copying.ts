// The CPU time of copying albums to a second computer, beside Syncthing, and a song's first byte, beside release 0.6.
//   node build/bench/copying/copying.js [--albums 5] [--runs 5] [--only cpu|first-byte]
import { installed, skip } from '../../test/lab/world.ts'; // first: it runs this file again in a world of its own
import { randomBytes } from 'node:crypto';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { Millis } from '../../lib/time.ts';
import { id3v2 } from '../../test/fixtures/audio.ts';
import { releasedProgram, SIXTH } from '../../test/fixtures/released.ts';
import { Lab } from '../../test/lab/lab.ts';
import { NO_COPIES, search, startPeer } from '../../test/lab/peers.ts';
import type { Running } from '../../test/lab/running.ts';
import { until } from '../../test/lab/until.ts';
import { quantile, summary } from '../figures.ts';
import { cpuMs } from '../scale/usage.ts';
import { randomFrames, writeSongs } from '../songs.ts';
import { startSyncthings } from './syncthing.ts';

const TRACKS = 10;
const SONG_BYTES = 8_000_000;
const COVER_BYTES = 500_000;
const JPEG_START = Buffer.of(0xff, 0xd8, 0xff, 0xe0);
const CPU_RATIO_GOAL = 1.2;
/** The releases take turns, so that other load on the machine affects both alike. */
const TURNS = 6;
const SONGS_PER_TURN = 25;
const TIMEOUT_MS: Millis = 300_000;
/** Lets the work that follows a start end, including V8's first idle collections. */
const WARM_UP_MS: Millis = 12_000;
/** Includes the work that follows the last copy, such as writing labels. */
const SETTLE_MS: Millis = 4_000;

const { values } = parseArgs({
  options: {
    albums: { type: 'string', default: '5' },
    runs: { type: 'string', default: '5' },
    only: { type: 'string' },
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
  await until(what, TIMEOUT_MS, count, (found) => found === wanted);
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
  const ratios: number[] = [];
  for (let run = 0; run < Number(values.runs); run++)
    ratios.push((await measureCopying(OURS)) / (await measureCopying(SYNCTHING)));
  const ratio = quantile(ratios, 0.5);
  const isMissed = ratio > CPU_RATIO_GOAL;
  console.log(`CPU time beside Syncthing: ${ratios.map((one) => `${one.toFixed(2)}×`).join(', ')}`);
  console.log(`median: ${ratio.toFixed(2)}×; goal ${CPU_RATIO_GOAL}×${isMissed ? ' MISSED' : ''}`);
  if (isMissed) process.exitCode = 1;
}

/** @returns a function that times the next few uncached songs */
async function startListener(name: string, program: string, folder: string): Promise<() => Promise<Millis[]>> {
  const lab = await Lab.create({ name, hosts: 2 });
  await startPeer(lab.host(1), { program, folders: [folder], args: NO_COPIES });
  const listener = await startPeer(lab.host(2), { program, folders: [], args: NO_COPIES });
  await untilCount('the listener knows the songs', TURNS * SONGS_PER_TURN, () => search(listener));
  const ids = (await search(listener)).map(({ id }) => id);
  const args = [join(import.meta.dirname, '../first-byte-client.js'), listener.http];
  return async () =>
    JSON.parse(await listener.host.run(process.execPath, args, ids.splice(0, SONGS_PER_TURN).join('\n'))) as Millis[];
}

async function compareFirstByte(): Promise<void> {
  const folder = join(root, 'streamed');
  writeSongs(folder, TURNS * SONGS_PER_TURN, () => ({ soundBytes: 1_500_000 }));
  // Releases are compiled without bundling, so this version runs unbundled too.
  const [timeCurrent, timeReleased] = await Promise.all([
    startListener('current', join(import.meta.dirname, '../../bin/spotify-peer.js'), folder),
    startListener('released', releasedProgram(SIXTH), folder),
  ]);
  await pause(WARM_UP_MS);
  const current: Millis[] = [];
  const released: Millis[] = [];
  for (let turn = 0; turn < TURNS; turn++) {
    if (turn % 2 === 0) current.push(...(await timeCurrent()));
    released.push(...(await timeReleased()));
    if (turn % 2 === 1) current.push(...(await timeCurrent()));
  }
  console.log(`first byte, ms: ${summary(current)}`);
  console.log(`first byte with release ${SIXTH}, ms: ${summary(released)}`);
  console.log(`median beside that release: ${(quantile(current, 0.5) / quantile(released, 0.5)).toFixed(2)}×; goal 1×`);
}

try {
  if (values.only !== 'first-byte') await compareCopying();
  if (values.only !== 'cpu') await compareFirstByte();
} finally {
  rmSync(root, { recursive: true, force: true });
}
// Everything in the labs ends with this process.
process.exit();
