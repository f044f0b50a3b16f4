// The list of all songs with a large catalog: how long orders take to build, for how long that stops the event loop, and
// what pages take over HTTP from a whole peer.
//   node build/bench/library/song-list.js
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import type { SongListJson } from '../../lib/api/song-list.ts';
import { contentId, type NetworkId, randomId, type SongId } from '../../lib/ids.ts';
import { SongIndex } from '../../storage/library/search/song-index.ts';
import { SongOrders } from '../../storage/library/song-orders.ts';
import { CATALOG, readCatalog, type Row } from '../catalog-rows.ts';
import { summary } from '../figures.ts';
import { foreignLogs, writeForeignLogs } from '../foreign-songs.ts';
import { memoryOf, processorMsOf, startProgram } from '../program.ts';

const BUILDS = 5;
const PAGES = 200;
const PAGE = 50;

/** Time that `work` takes, and the longest time in which nothing else had its turn. */
async function watched(work: () => Promise<unknown>): Promise<{ readonly ms: number; readonly stopMs: number }> {
  let [isOver, last, stopMs] = [false, performance.now(), 0];
  const watch = async (): Promise<void> => {
    while (!isOver) {
      await setImmediate();
      const now = performance.now();
      stopMs = Math.max(stopMs, now - last);
      last = now;
    }
  };
  const watching = watch();
  const from = performance.now();
  await work();
  const ms = performance.now() - from;
  isOver = true;
  await watching;
  return { ms, stopMs };
}

async function build(rows: readonly Row[]): Promise<void> {
  const index = new SongIndex();
  for (const [i, [title, artist, album, albumArtist, track, disc]] of rows.entries())
    index.put({ id: contentId<SongId>(`${i}`), title, artist, album, albumArtist, track, disc, durationMs: 180_000 + i });
  const orders = new SongOrders(index);
  const works = {
    title: () => orders.byText('title'),
    artist: () => orders.byText('artist'),
    album: () => orders.byText('album'),
    length: async () => orders.byValue((song) => orders.durationOf(song), { descending: false }),
  };
  for (const [name, work] of Object.entries(works)) {
    const times = [];
    for (let i = 0; i < BUILDS; i++) times.push(await watched(work));
    console.log(`order by ${name}, ms: ${summary(times.map(({ ms }) => ms))}`);
    console.log(`  longest stop of the event loop, ms: ${summary(times.map(({ stopMs }) => stopMs))}`);
  }
}

async function read(rows: readonly Row[], folder: string): Promise<void> {
  const network = `song-list-${process.pid}`;
  await writeForeignLogs(folder, { network, id: randomId<NetworkId>(), logs: foreignLogs(rows, 3) });
  const peer = await startProgram(['--data', folder, '--network', network]);
  const timed = async (path: string): Promise<{ readonly ms: number; readonly total: number }> => {
    const from = performance.now();
    const { total } = (await (await fetch(`${peer.http}${path}`)).json()) as SongListJson;
    return { ms: performance.now() - from, total };
  };
  await timed('/api/search?limit=1');
  console.log(`memory before the first list, MiB: ${memoryOf(peer.child).now.toFixed(0)}`);
  for (const order of ['title', 'artist', 'added', 'plays']) {
    const { ms, total } = await timed(`/api/songs?order=${order}&limit=${PAGE}`);
    const times = [];
    const before = processorMsOf(peer.child);
    for (let i = 0; i < PAGES; i++) {
      const offset = (i * 7_919 * PAGE) % total;
      times.push((await timed(`/api/songs?order=${order}&limit=${PAGE}&offset=${offset}`)).ms);
    }
    const processorMs = (processorMsOf(peer.child) - before) / PAGES;
    console.log(`by ${order}, ms: first page ${ms.toFixed(0)}; ${PAGE} songs anywhere ${summary(times)}`);
    console.log(`  processor for each page, ms: ${processorMs.toFixed(1)}`);
  }
  for (const filter of ['q=love', 'only=unplayed', 'only=alone', 'q=the&order=album'])
    console.log(`${filter}, ms: ${(await timed(`/api/songs?${filter}`)).ms.toFixed(0)}`);
  console.log(`memory with these lists, MiB: ${memoryOf(peer.child).now.toFixed(0)}`);
  await peer.stop();
}

const folder = mkdtempSync(join(tmpdir(), 'bench-song-list-'));
try {
  const rows = readCatalog(CATALOG);
  await build(rows);
  await read(rows, folder);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
