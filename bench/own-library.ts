// Measures what a new user meets first: scanning their own files beside MPD, restarting, and copying them to a second
// computer. Then it adds full-size songs to the last library, beside sha256sum and plain TCP. Needs the lab and `mpd`.
//   node build/bench/own-library.js [--songs 2000,20000] [--full-size 500]
import { skip } from '../test/lab/world.ts'; // first: it runs this file again in a world of its own
import { execFileSync } from 'node:child_process';
import { mkdtempSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { StatusJson } from '../lib/api/status.ts';
import { Lab } from '../test/lab/lab.ts';
import { apiOf, type Peer, startPeer, status } from '../test/lab/peers.ts';
import { wireRate } from './exchange/exchange-wire.ts';
import { analyseInstantly } from './scale/analysis.ts';
import { longestBlockMs, withBlockProbe } from './scale/blocks.ts';
import { costOfOne, medianOf, REST_MS, untilQuiet } from './scale/cost.ts';
import { measureMpdScan, mpdVersion } from './scale/mpd.ts';
import { FULL_SIZE_BYTES, SMALL_BYTES, writeMusic } from './scale/music-folder.ts';
import { NETWORK } from './scale/songs.ts';
import { duration, shown, Table, withRatio } from './scale/table.ts';
import { cpuMs, privateMiB, writtenBytes } from './scale/usage.ts';

const PATIENCE_MS = 3_600_000;
const POLL_MS = 500;

const { values } = parseArgs({
  options: { songs: { type: 'string', default: '2000,20000' }, 'full-size': { type: 'string', default: '500' } },
});
const sizes = values.songs.split(',').map(Number);
const fullSize = Number(values['full-size']);
if (![...sizes, fullSize].every((count) => Number.isInteger(count) && count > 0))
  throw new Error('--songs and --full-size take positive whole numbers');
if (skip || !mpdVersion()) throw new Error(skip || 'MPD is not installed (Debian: apt-get install mpd)');

const table = new Table();
const lab = await Lab.create({ name: 'own-library', hosts: 2 });
// The lab's own folders are in memory, where flushing costs nothing.
const folder = mkdtempSync(join(tmpdir(), 'bench-own-'));
const music = join(folder, 'music');

async function start(name: 'owner' | 'copier' | 'empty', { isProbed = true } = {}): Promise<Peer> {
  const data = join(folder, name);
  const peer = await startPeer(lab.host(name === 'owner' ? 1 : 2), {
    data,
    folders: name === 'owner' ? [music] : [],
    args: ['--network', NETWORK, '--cache', '20GB'],
    env: isProbed ? withBlockProbe(data) : {},
  });
  // Loading the program is not a block that anybody waits behind.
  if (isProbed) await blockOf(peer);
  return peer;
}

const blockOf = async (peer: Peer): Promise<string> => duration(await longestBlockMs(peer.process, peer.data));

async function untilStatus(peer: Peer, holds: (status: StatusJson) => boolean): Promise<void> {
  for (const end = performance.now() + PATIENCE_MS; !holds(await status(peer)); await pause(POLL_MS))
    if (performance.now() > end) throw new Error(`${peer.name} didn't finish:\n${peer.process.tail()}`);
}

const search = async (peer: Peer): Promise<unknown> => (await apiOf(peer)).get('/api/search?q=love&limit=20');

async function untilScanned(peer: Peer, files: number): Promise<void> {
  const { songs, problems } = await peer.process.event('scanned', PATIENCE_MS);
  // About one row in a thousand is listed twice, and its two files become one song.
  if (problems !== 0 || Number(songs) < 0.998 * files)
    throw new Error(`the scan found ${String(songs)} songs in ${files} files`);
  await search(peer);
  await untilQuiet(peer.process);
}

const restartMs = (name: 'owner' | 'empty', until: (peer: Peer) => Promise<unknown>): Promise<number> =>
  medianOf(3, async () => {
    const peer = await start(name, { isProbed: false });
    await until(peer);
    const ms = cpuMs(peer.process);
    await peer.process.kill();
    return ms;
  });

async function measureScan(files: number, emptyMs: number): Promise<void> {
  const mpd = await measureMpdScan(join(folder, 'mpd'), { music, files });
  const owner = await start('owner');
  await untilScanned(owner, files);
  const scanMs = cpuMs(owner.process);
  table.addGrowth('first scan', scanMs);
  table.add(`first scan by MPD ${mpdVersion()}`, duration(mpd.scanMs));
  table.add('first scan, relative to MPD', `${shown(scanMs / mpd.scanMs)}×`);
  table.add('longest block during the scan', await blockOf(owner));
  table.add('written by the scan', `${shown(writtenBytes(owner.process) / 1e6)} MB`);
  if (files === sizes.at(-1)) {
    await pause(REST_MS);
    table.add('private memory after the scan; MPD', `${shown(privateMiB(owner.process))}; ${shown(mpd.memoryMiB)} MiB`);
  }
  await owner.process.kill();
  const quietMs = await restartMs('owner', (peer) => untilScanned(peer, files));
  table.add('restart until quiet (× an empty start)', withRatio(quietMs, emptyMs));
}

/** @returns the wall time from the copier's start until every song has a second copy */
async function copyAll(owner: Peer, report: (copier: Peer) => Promise<void>): Promise<number> {
  const { songs } = (await status(owner)).catalog;
  await blockOf(owner);
  const startedAt = performance.now();
  const copier = await start('copier');
  await untilStatus(owner, ({ copies }) => (copies?.protected ?? 0) >= songs);
  const wallMs = performance.now() - startedAt;
  await report(copier);
  await copier.process.kill();
  return wallMs;
}

async function measureCopying(owner: Peer): Promise<void> {
  const beforeMs = cpuMs(owner.process);
  const wallMs = await copyAll(owner, async (copier) => {
    table.addGrowth('copying, on the owner', cpuMs(owner.process) - beforeMs);
    table.addGrowth('copying, on the copier', cpuMs(copier.process));
    table.add('longest block while copying: owner; copier', `${await blockOf(owner)}; ${await blockOf(copier)}`);
    const memory = [owner, copier].map((peer) => shown(privateMiB(peer.process)));
    table.add('private memory as copying ends: owner; copier', `${memory.join('; ')} MiB`);
  });
  table.addGrowth('copying, wall time', wallMs);
}

function sha256sumMs(paths: readonly string[]): number {
  const script = 'TIMEFORMAT="%U %S"; { time sha256sum "$@" >/dev/null; } 2>&1';
  const env = { ...process.env, LC_ALL: 'C' };
  const seconds = execFileSync('bash', ['-c', script, 'bash', ...paths], { encoding: 'utf8', env });
  return seconds.split(' ').reduce((sum, each) => sum + Number(each) * 1_000, 0);
}

async function measureThroughput(owner: Peer, files: number): Promise<void> {
  const added = join(folder, 'added');
  const hashMs = sha256sumMs(writeMusic(added, { first: files, count: fullSize, soundBytes: FULL_SIZE_BYTES }));
  await untilQuiet(owner.process);
  const before = (await status(owner)).catalog.songs;
  const scanMs = await costOfOne(owner.process, async () => {
    renameSync(added, join(music, 'added'));
    await untilStatus(owner, ({ catalog }) => catalog.songs > before && !catalog.scanning);
    await untilQuiet(owner.process);
  });
  table.add(`scanning ${fullSize} more songs of 4 MB (× \`sha256sum\`)`, withRatio(scanMs, hashMs));

  await lab.rate(lab.host(2), '100mbit');
  const tcpRate = await wireRate([lab.host(1)], lab.host(2));
  const bits = ((await status(owner)).catalog.songs - before) * FULL_SIZE_BYTES * 8;
  const rate = bits / 1_000 / (await copyAll(owner, async () => {}));
  table.add(
    'copying them at 100 Mbit/s (share of plain TCP)',
    `${shown(rate)} Mbit/s (${shown((100 * rate) / tcpRate)}%)`,
  );
}

try {
  const emptyMs = await restartMs('empty', search);
  for (const files of sizes) {
    console.error(`\n${files} songs`);
    rmSync(folder, { recursive: true });
    writeMusic(music, { count: files, soundBytes: SMALL_BYTES });
    await measureScan(files, emptyMs);
    table.addGrowth(
      'scheduling audio analysis',
      await analyseInstantly(join(folder, 'owner'), { network: NETWORK, files }),
    );
    const owner = await start('owner');
    await untilScanned(owner, files);
    await measureCopying(owner);
    if (files === sizes.at(-1)) await measureThroughput(owner, files);
    await owner.process.kill();
  }
} finally {
  await lab.close();
  rmSync(folder, { recursive: true, force: true });
}
table.print(sizes);
