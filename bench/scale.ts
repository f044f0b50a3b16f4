// Measures a large library's time to first search, requests and memory, beside a bare HTTP server and MPD.
// Prints a Markdown table with a column for each size. MPD's rows need Debian's `mpd` package.
//   node build/bench/scale.js [SONGS...]     default: 20000 200000 1000000
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { SearchJson } from '../lib/api/search.ts';
import { quantile } from './figures.ts';
import { memoryOf, processorMsOf, type Started, startProgram } from './program.ts';
import { costOf, costOfOne, download, downloadJson, untilQuiet } from './scale/cost.ts';
import { measureMpd, mpdVersion } from './scale/mpd.ts';
import { appMix, appOf, appRequests, homePage, listenToSamples } from './scale/requests.ts';
import { cachedDataFolder, NETWORK, searchWords } from './scale/songs.ts';

const SONGS_MIN = 2_000;
const RESTARTS = 3;
const MIX = { warmUpRounds: 2, rounds: 4 };
/** Workers end and the garbage collector settles. */
const REST_MS = 10_000;

const given = process.argv.slice(2).map((text) => Number(text.replaceAll(/[,_]/g, '')));
const sizes = given.length > 0 ? given : [20_000, 200_000, 1_000_000];
if (!sizes.every((songs) => Number.isInteger(songs) && songs >= SONGS_MIN)) {
  console.error(`usage: node build/bench/scale.js [SONGS...], each a whole number of at least ${SONGS_MIN}`);
  process.exit(2);
}

const shown = (value: number): string => value.toLocaleString('en', { maximumSignificantDigits: value < 10 ? 2 : 3 });
const duration = (ms: number): string => (ms < 1_000 ? `${shown(ms)} ms` : `${shown(ms / 1_000)} s`);
const withRatio = (ms: number, baseMs: number): string => `${duration(ms)} (${shown(ms / baseMs)}×)`;

const table = new Map<string, string[]>();
function report(row: string, cell: string): void {
  table.set(row, [...(table.get(row) ?? []), cell]);
  console.error(`${row}: ${cell}`);
}

const firstColumn = new Map<string, number>();
/** Reports a time with its ratio to the first size. */
function reportGrowth(row: string, ms: number): void {
  const baseMs = firstColumn.get(row);
  if (baseMs === undefined) firstColumn.set(row, ms);
  report(row, baseMs ? withRatio(ms, baseMs) : duration(ms));
}

/** Starts a peer, does some work and stops it cleanly.
 *  @returns the CPU time from the start to the answer to the first search */
async function withPeer(data: string, songs: number, work?: (peer: Started) => Promise<void>): Promise<number> {
  const peer = await startProgram(['--data', data, '--network', NETWORK]);
  try {
    const { total } = await downloadJson<SearchJson>(`${peer.http}/api/search?q=${encodeURIComponent(searchWords(1))}`);
    const firstSearchMs = processorMsOf(peer.child);
    if (songs > 0 && !total) throw new Error('the first search found nothing');
    await work?.(peer);
    return firstSearchMs;
  } finally {
    await peer.stop();
  }
}

/** A peer saves its snapshot after some quiet seconds. At a million songs, a shutdown may be too short for that. */
async function untilSaved(data: string): Promise<void> {
  while (!existsSync(join(data, 'catalog.snapshot'))) await pause(200);
}

async function medianRestartMs(data: string, songs: number): Promise<number> {
  const times: number[] = [];
  while (times.length < RESTARTS) times.push(await withPeer(data, songs));
  return quantile(times, 0.5);
}

/** The two servers take turns, so that changing load affects both alike. */
async function measureMix(peer: Started, paths: readonly string[]): Promise<void> {
  const responses = new Map<string, Buffer>();
  for (const path of paths) responses.set(path, await download(peer.http + path));
  const bare = fork(new URL('scale/bare-server.js', import.meta.url), { serialization: 'advanced' });
  try {
    bare.send(responses);
    const [port] = await once(bare, 'message');
    const askAll = async (http: string): Promise<void> => {
      for (const path of paths) await download(http + path);
    };
    let [peerMs, bareMs] = [0, 0];
    for (let round = -MIX.warmUpRounds; round < MIX.rounds; round++) {
      if (round === 0) [peerMs, bareMs] = [0, 0];
      peerMs += await costOfOne(peer.child, () => askAll(peer.http));
      bareMs += await costOfOne(bare, () => askAll(`http://127.0.0.1:${port}`));
    }
    const calls = MIX.rounds * paths.length;
    report('mix of app requests, per request (× the bare server)', withRatio(peerMs / calls, bareMs / calls));
    report('bare `node:http` server sending the same bytes', duration(bareMs / calls));
  } finally {
    bare.kill();
  }
}

async function measureRequests(peer: Started, songs: number): Promise<void> {
  const { child, http } = peer;
  const openHomePage = async (): Promise<void> => {
    for (const path of homePage()) await download(http + path);
  };
  await untilQuiet(child);
  reportGrowth('home page, first visit after a restart', await costOfOne(child, openHomePage));
  const app = await appOf(http);
  const samples = await listenToSamples(http, app, songs);
  await openHomePage();
  await untilQuiet(child);
  reportGrowth('home page, later visits', await costOf(child, openHomePage));
  await measureMix(peer, appMix(app, samples));
  for (const [row, pathOf] of Object.entries(appRequests(app, samples, songs)))
    reportGrowth(row, await costOf(child, (i) => download(http + pathOf(i))));
  await pause(REST_MS);
  report('memory at rest after all these requests', `${shown(memoryOf(child).now)} MiB`);
}

const folder = mkdtempSync(join(tmpdir(), 'bench-scale-'));
try {
  const mpd = mpdVersion();
  for (const [column, songs] of sizes.entries()) {
    console.error(`\n${songs} songs`);
    const [data, empty] = [join(folder, `data-${column}`), join(folder, `empty-${column}`)];
    cpSync(await cachedDataFolder(songs), data, { recursive: true });
    await withPeer(empty, 0);
    const emptyMs = await medianRestartMs(empty, 0);
    report('start to first search, empty library', duration(emptyMs));
    report(
      'start to first search, first start (× empty)',
      withRatio(await withPeer(data, songs, () => untilSaved(data)), emptyMs),
    );
    report('start to first search, restart (× empty)', withRatio(await medianRestartMs(data, songs), emptyMs));
    await withPeer(data, songs, (peer) => measureRequests(peer, songs));
    rmSync(data, { recursive: true });
    if (mpd === undefined) continue;
    const { firstSearchMs, searchMs, memoryMiB } = await measureMpd(join(folder, `mpd-${column}`), songs);
    report(`MPD ${mpd}: start to first search`, duration(firstSearchMs));
    reportGrowth('MPD: a search', searchMs);
    report('MPD: memory', `${shown(memoryMiB)} MiB`);
  }
  if (mpd === undefined) console.error('MPD is not installed, so its rows are missing.');
} finally {
  rmSync(folder, { recursive: true, force: true });
}
console.log(`| songs | ${sizes.map((songs) => songs.toLocaleString('en')).join(' | ')} |`);
console.log(`|---|${'---|'.repeat(sizes.length)}`);
for (const [row, cells] of table) console.log(`| ${row} | ${cells.join(' | ')} |`);
