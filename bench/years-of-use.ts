// Measures years of use with 20,000 songs: bulk edits, long lists, a start, and the bytes that an open page downloads
// when someone else plays a song. Times are processor time, beside those of the last release.
//   node build/bench/years-of-use.js [current] [pages]
// `current` leaves out the release, and `pages` adds the open pages, which need Chromium.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';
import type { StatusJson } from '../lib/api/status.ts';
import {
  contentId,
  type EpochId,
  type NetworkId,
  type PeerId,
  type PlayId,
  randomId,
  type SongId,
} from '../lib/ids.ts';
import { toSubsonicSongId } from '../peer/http/subsonic/ids.ts';
import { encodePlay, playKey } from '../peer/user-data/play.ts';
import { encodeProfile, profileKey, profileNamed } from '../peer/user-data/base/profile.ts';
import { visit } from '../test/browser/app-parts/visitor.ts';
import { findShell } from '../test/fixtures/chromium.ts';
import { openBrowser } from '../test/browser/engine-parts/browser.ts';
import { MusicApp } from '../test/fixtures/music-app.ts';
import { releasedProgram, SECOND } from '../test/fixtures/released.ts';
import { CATALOG, readCatalog } from './catalog-rows.ts';
import { type ForeignLog, foreignLogs, writeForeignLogs } from './foreign-songs.ts';
import { processorMsOf } from './program.ts';

const SONGS = 20_000;
const PLAYS = 50_000;
const PLAYLISTS = 200;
const LONG_PLAYLIST = 10_000;
const SHORT_PLAYLIST = 100;
/** A page has finished loading after so long without a request. */
const QUIET_MS = 4_000;
const HOUR_MS = 3_600_000;
const NETWORK = `years-${process.pid}`;
const CURRENT = new URL('../program/spotify-peer.js', import.meta.url).pathname;

/** Ben's plays, one an hour until now. */
function playLog(songs: readonly SongId[]): ForeignLog {
  const origin = contentId<PeerId>('listener');
  const epoch = contentId('listening').slice(0, 16) as EpochId;
  const { profile, name } = profileNamed('Ben');
  const plays = Array.from({ length: PLAYS }, (_, i) => ({
    key: playKey({ profile, song: songs[(i * 7_919) % SONGS] as SongId }, String(i).padStart(16, '0') as PlayId),
    value: encodePlay({ at: Date.now() - (PLAYS - i) * HOUR_MS, listenedMs: 200_000 }),
  }));
  const changes = [{ key: profileKey(profile), value: encodeProfile(name) }, ...plays];
  const operations = changes.map((change, i) => ({ ...change, origin, epoch, seq: i + 1, lamport: i + 1 }));
  return { origin, epoch, operations };
}

/** Starts a peer on the loopback interface, and waits for its first search. */
async function start(program: string, data: string) {
  const options = ['--data', data, '--network', NETWORK, '--interface', 'lo', '--port', '0', '--http', '127.0.0.1:0'];
  const child = spawn(process.execPath, [program, 'start', ...options, '--json'], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  process.once('exit', () => child.kill());
  const http = await new Promise<string>((resolve, reject) => {
    child.once('exit', () => reject(new Error(`${program} exited before it was ready`)));
    createInterface({ input: child.stdout }).on('line', (line) => {
      const event = JSON.parse(line) as { readonly event: string; readonly http: string };
      if (event.event === 'ready') resolve(event.http);
    });
  });
  await (await fetch(`${http}/api/search?q=love`)).arrayBuffer();
  const firstSearchMs = processorMsOf(child);
  /** Waits until background work has ended, so that it counts for the step that caused it. */
  const quietMs = async (): Promise<number> => {
    for (let before = processorMsOf(child); ; before = processorMsOf(child)) {
      await pause(400);
      // On a busy computer, a process may use little time only because it is waiting for its turn.
      const isAsleep = readFileSync(`/proc/${child.pid}/stat`, 'utf8').includes(') S ');
      if (isAsleep && processorMsOf(child) - before <= 10) return before;
    }
  };
  const stop = async (): Promise<void> => void (await Promise.all([once(child, 'exit'), child.kill()]));
  return { http, firstSearchMs, quietMs, stop };
}

async function appOf(http: string, name: string): Promise<MusicApp['ask']> {
  const { network } = (await (await fetch(`${http}/api/status`)).json()) as StatusJson;
  const app = new MusicApp(http, { u: name, p: network.appPassword ?? '', c: 'bench' });
  return async (call, values) => {
    const answer = await app.ask(call, values, { post: true });
    if (answer.status !== 'ok') throw new Error(`${call}: ${JSON.stringify(answer)}`);
    return answer;
  };
}

/** Prints what Anna's open page downloads, including headers and events, when Ben plays a song. */
async function measurePages(http: string, paths: readonly string[], play: () => Promise<unknown>): Promise<void> {
  const path = await findShell();
  if (path === undefined) return console.log('no Chromium, so no figures for open pages');
  const browser = await openBrowser(path);
  const page = await browser.newPage();
  const network = await page.context().newCDPSession(page);
  await network.send('Network.enable');
  const received = new Map<string, number>();
  const urls = new Map<string, string>();
  const pending = new Set<string>();
  let activeAt = 0;
  network.on('Network.requestWillBeSent', ({ requestId, request }) => {
    const { pathname } = new URL(request.url);
    urls.set(requestId, pathname);
    if (pathname !== '/api/events') pending.add(requestId);
    activeAt = Date.now();
  });
  network.on('Network.dataReceived', ({ requestId, encodedDataLength }) =>
    received.set(requestId, (received.get(requestId) ?? 0) + encodedDataLength),
  );
  network.on('Network.loadingFinished', ({ requestId, encodedDataLength }) => {
    received.set(requestId, encodedDataLength);
    pending.delete(requestId);
    activeAt = Date.now();
  });
  network.on('Network.loadingFailed', ({ requestId }) => pending.delete(requestId));
  const measure = async (what: string, step: () => Promise<unknown>): Promise<void> => {
    received.clear();
    urls.clear();
    pending.clear();
    await step();
    for (activeAt = Date.now(); pending.size > 0 || Date.now() - activeAt < QUIET_MS;) await pause(100);
    const kilobytes = [...received.values()].reduce((a, b) => a + b, 0) / 1_000;
    console.log(`${what}: ${kilobytes.toFixed(1)} kB, ${urls.size} requests`, urls.size < 10 ? [...urls.values()] : '');
  };
  for (const shown of paths) {
    await measure(`opening ${shown}`, () => visit(page, http + shown, 'Anna'));
    await measure(`  someone else's play`, play);
  }
  await browser.close();
}

async function measure(program: string, data: string, songs: readonly string[]): Promise<Map<string, number>> {
  const times = new Map<string, number>();
  const peer = await start(program, data);
  const [anna, ben] = [await appOf(peer.http, 'Anna'), await appOf(peer.http, 'Ben')];
  const time = async <T>(what: string, step: () => Promise<T>): Promise<T> => {
    const before = await peer.quietMs();
    const result = await step();
    times.set(what, (await peer.quietMs()) - before);
    console.log(`  ${program === CURRENT ? 'current' : SECOND}, ${what}: ${times.get(what)} ms`);
    return result;
  };
  const post = async (path: string, body: object): Promise<{ readonly id: string }> => {
    const headers = { 'content-type': 'application/json' };
    const response = await fetch(peer.http + path, { method: 'POST', headers, body: JSON.stringify(body) });
    if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
    return (await response.json()) as { readonly id: string };
  };
  const shown = songs.map(toSubsonicSongId);
  const long = songs.slice(0, LONG_PLAYLIST);
  const { playlist } = await time('createPlaylist, 10,000 songs, with its response', () =>
    anna('createPlaylist', { name: 'Long', songId: long.map(toSubsonicSongId) }),
  );
  const id = await time('the same in the web app, 400 at a time', async () => {
    const created = await post('/api/playlists', { profile: 'Anna', name: 'Also long' });
    for (let i = 0; i < long.length; i += 400)
      await post(`/api/playlists/${created.id}/add`, { songs: long.slice(i, i + 400) });
    return created.id;
  });
  await time('star, 20,000 songs', () => anna('star', { id: shown }));
  await time('198 playlists of 100 songs', async () => {
    for (let i = 0; i < PLAYLISTS - 2; i++)
      await anna('createPlaylist', {
        name: `List ${i}`,
        songId: shown.slice(i * SHORT_PLAYLIST, (i + 1) * SHORT_PLAYLIST),
      });
  });
  await time('getPlaylists', () => anna('getPlaylists'));
  await time('getPlaylist, 10,000 songs', () => anna('getPlaylist', { id: playlist.id }));
  await time('getStarred2', () => anna('getStarred2'));
  const play = (): Promise<unknown> => ben('scrobble', { id: shown[0] });
  const get = async (path: string): Promise<unknown> => (await fetch(peer.http + path)).arrayBuffer();
  await get('/api/charts');
  await time('ten plays, each followed by the charts', async () => {
    for (let i = 0; i < 10; i++) await play().then(() => get('/api/charts'));
  });
  if (program === CURRENT) {
    await time('liked songs as ids', () => get('/api/stars/ids?profile=Anna'));
    if (process.argv.includes('pages'))
      await measurePages(peer.http, ['/', '/charts', '/playlists', `/playlists/${id}`], play);
  }
  await peer.stop();
  const again = await start(program, data);
  times.set('start to first search, with all of this', again.firstSearchMs);
  await again.stop();
  return times;
}

const folder = mkdtempSync(join(tmpdir(), 'bench-years-'));
try {
  const logs = foreignLogs(readCatalog(CATALOG).slice(0, SONGS), 1);
  const songs = logs.flatMap(({ operations }) => operations.map(({ key }) => key.split('/')[1] as SongId));
  const id = randomId<NetworkId>();
  await writeForeignLogs(join(folder, 'songs'), { network: NETWORK, id, logs });
  await writeForeignLogs(join(folder, 'plays'), { network: NETWORK, id, logs: [...logs, playLog(songs)] });
  const programs = process.argv.includes('current') ? [CURRENT] : [CURRENT, releasedProgram(SECOND)];
  const results: Map<string, number>[] = [];
  for (const [i, program] of programs.entries()) {
    for (const data of ['songs', 'plays']) cpSync(join(folder, data), join(folder, data + i), { recursive: true });
    const times = await measure(program, join(folder, `plays${i}`), songs);
    // The second start is the one that counts, because the first may save what later ones load.
    await (await start(program, join(folder, `songs${i}`))).stop();
    const bare = await start(program, join(folder, `songs${i}`));
    await bare.stop();
    results.push(times.set('start to first search, songs only', bare.firstSearchMs));
  }
  const [current = [], released] = results;
  for (const [what, ms] of current) {
    const before = released?.get(what);
    console.log(`${what}: ${ms} ms${before ? `; ${SECOND}: ${before} ms; ratio ${(ms / before).toFixed(2)}` : ''}`);
  }
} finally {
  rmSync(folder, { recursive: true, force: true });
}
