// Measures a large library's time to first search, requests and memory, beside MPD.
// Prints a Markdown table with a column for each size. MPD's rows need Debian's `mpd` package.
//   node bench/scale.ts [SONGS...]     default: 20000 200000
import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { SearchJson } from '../lib/api/search.ts';
import type { StatusJson } from '../lib/api/status.ts';
import { type Started, startProgram } from './program.ts';
import { longestBlockMs, withBlockProbe } from './scale/blocks.ts';
import { costOf, costOfOne, download, downloadJson, medianOf, REST_MS, untilQuiet } from './scale/cost.ts';
import { measureMpd, mpdVersion } from './scale/mpd.ts';
import { SMALL_BYTES, writeMusic } from './scale/music-folder.ts';
import { appOf, appRequests, homePage, listenToSamples } from './scale/requests.ts';
import { cachedDataFolder, NETWORK, searchWords } from './scale/songs.ts';
import { duration, shown, Table, withRatio } from './scale/table.ts';
import { cpuMs, privateMiB } from './scale/usage.ts';

const SONGS_MIN = 2_000;
const RESTARTS = 5;
const CHANGES = 5;

const given = process.argv.slice(2).map((text) => Number(text.replaceAll(/[,_]/g, '')));
const sizes = given.length > 0 ? given : [20_000, 200_000];
if (!sizes.every((songs) => Number.isInteger(songs) && songs >= SONGS_MIN)) {
  console.error(`usage: node bench/scale.ts [SONGS...], each a whole number of at least ${SONGS_MIN}`);
  process.exit(2);
}

const table = new Table();

/** Starts a peer, does some work and stops it cleanly.
 *  @returns the CPU time from the start to the answer to the first search */
async function withPeer(data: string, songs: number, work?: (peer: Started) => Promise<void>): Promise<number> {
  const peer = await startProgram(['--data', data, '--network', NETWORK]);
  try {
    const { total } = await downloadJson<SearchJson>(`${peer.http}/api/search?q=${encodeURIComponent(searchWords(1))}`);
    const firstSearchMs = cpuMs(peer.child);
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

const medianRestartMs = (data: string, songs: number): Promise<number> =>
  medianOf(RESTARTS, () => withPeer(data, songs));

async function measureRequests(peer: Started, songs: number, emptyMs: number): Promise<void> {
  const { child, http } = peer;
  const openHomePage = async (): Promise<void> => {
    for (const path of homePage()) await download(http + path);
  };
  await untilQuiet(child);
  table.add(
    'home page, first visit after a restart (× empty)',
    withRatio(await costOfOne(child, openHomePage), emptyMs),
  );
  const app = await appOf(http);
  const samples = await listenToSamples(http, app, songs);
  await openHomePage();
  await untilQuiet(child);
  table.addGrowth('home page, later visits', await costOf(child, openHomePage));
  for (const [row, pathOf] of Object.entries(appRequests(app, samples, songs)))
    table.addGrowth(row, await costOf(child, (i) => download(http + pathOf(i))));
  await pause(REST_MS);
  table.add('private memory after all these requests', `${shown(privateMiB(child))} MiB`);
}

/** Adds, likes and plays one song at a time, and repeats every kind of request after each. */
async function measureChanges(data: string, songs: number, emptyMs: number): Promise<void> {
  const music = `${data}-music`;
  mkdirSync(music);
  const peer = await startProgram([music, '--data', data, '--network', NETWORK], withBlockProbe(data));
  try {
    const { child, http } = peer;
    const app = await appOf(http);
    const samples = await listenToSamples(http, app, songs);
    const count = async (): Promise<number> => (await downloadJson<StatusJson>(`${http}/api/status`)).catalog.songs;
    const paths = [
      ...homePage(),
      '/api/search?q=love&limit=20&groups=true',
      ...Object.values(appRequests(app, samples, songs)).map((pathOf) => pathOf(0)),
    ];
    const change = async (index: number): Promise<void> => {
      const before = await count();
      const id = samples[3 * index + 1]?.id ?? '';
      writeMusic(music, { first: songs + 100 * index, count: 1, soundBytes: SMALL_BYTES });
      while ((await count()) === before) await pause(200);
      for (const path of [app('star', { id }), app('scrobble', { id }), ...paths]) await download(http + path);
      await untilQuiet(child);
    };
    // The first change builds the indexes that the others have to keep up to date.
    await change(0);
    await longestBlockMs(child, data);
    const totalMs = await costOfOne(child, async () => {
      for (let index = 1; index <= CHANGES; index++) await change(index);
    });
    table.addGrowth('a new song, a like and a play, then every kind of request', totalMs / CHANGES);
    table.add('longest block meanwhile (× empty)', withRatio(await longestBlockMs(child, data), emptyMs));
  } finally {
    await peer.stop();
  }
}

const folder = mkdtempSync(join(tmpdir(), 'bench-scale-'));
try {
  const mpd = mpdVersion();
  for (const [column, songs] of sizes.entries()) {
    console.error(`\n${songs} songs`);
    const data = join(folder, `data-${column}`);
    const empty = join(folder, `empty-${column}`);
    cpSync(await cachedDataFolder(songs), data, { recursive: true });
    await withPeer(empty, 0);
    const emptyMs = await medianRestartMs(empty, 0);
    table.add('start to first search, empty library', duration(emptyMs));
    table.add(
      'start to first search, first start (× empty)',
      withRatio(await withPeer(data, songs, () => untilSaved(data)), emptyMs),
    );
    const restartMs = await medianRestartMs(data, songs);
    table.add('start to first search, restart (× empty)', withRatio(restartMs, emptyMs));
    const rival = mpd && (await measureMpd(join(folder, `mpd-${column}`), songs));
    if (rival) table.add('the same, relative to MPD', `${shown(restartMs / rival.firstSearchMs)}×`);
    await withPeer(data, songs, (peer) => measureRequests(peer, songs, emptyMs));
    await measureChanges(data, songs, emptyMs);
    rmSync(data, { recursive: true });
    if (!rival) continue;
    const { firstSearchMs, searchMs, memoryMiB } = rival;
    table.add(`MPD ${mpd}: start to first search`, duration(firstSearchMs));
    table.addGrowth('MPD: a search', searchMs);
    table.add('MPD: private memory', `${shown(memoryMiB)} MiB`);
  }
  if (mpd === undefined) console.error('MPD is not installed, so its rows are missing.');
} finally {
  rmSync(folder, { recursive: true, force: true });
}
table.print(sizes);
