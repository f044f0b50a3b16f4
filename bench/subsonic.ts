// The calls of music apps against one peer with a large catalog: how long each takes, how many searches a second, and the
// memory afterwards. With `rivals`, the same searches on MPD and supysonic (both from Debian) beside it, over the first
// 20,000 songs as small files.
//   node build/bench/subsonic.js [rivals]
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { StatusJson } from '../lib/api/status.ts';
import { type NetworkId, randomId } from '../lib/ids.ts';
import { CATALOG, readCatalog } from './catalog-rows.ts';
import { summary } from './figures.ts';
import { foreignLogs, writeForeignLogs } from './foreign-songs.ts';
import { memoryOf, type Started, startProgram } from './program.ts';

const ORIGINS = 3;
const CALLS = 300;
const REST_MS = 5_000;

interface Answer {
  readonly status: string;
  readonly albumList2?: { readonly album: readonly { readonly id: string; readonly artistId: string }[] };
}
type Ask = (name: string, parameters?: Record<string, string | number>) => Promise<Answer>;

async function appOf({ http }: Started): Promise<Ask> {
  const { network } = (await (await fetch(`${http}/api/status`)).json()) as StatusJson;
  return async (name, parameters = {}) => {
    const query = new URLSearchParams({ u: 'anna', p: network.appPassword ?? '', f: 'json', c: 'bench' });
    for (const [key, value] of Object.entries(parameters)) query.set(key, String(value));
    const { 'subsonic-response': answer } = (await (await fetch(`${http}/rest/${name}?${query}`)).json()) as { 'subsonic-response': Answer };
    if (answer.status !== 'ok') throw new Error(`${name}: ${JSON.stringify(answer)}`);
    return answer;
  };
}

async function time(what: string, goalMs: number, call: (i: number) => Promise<unknown>, calls = CALLS): Promise<void> {
  const ms: number[] = [];
  for (let i = 0; i < calls; i++) {
    const from = performance.now();
    await call(i);
    ms.push(performance.now() - from);
  }
  console.log(`${what}, ms: ${summary(ms)}; goal p99 ${goalMs}`);
}

const folder = mkdtempSync(join(tmpdir(), 'bench-subsonic-'));
try {
  const rows = readCatalog(CATALOG);
  const network = `apps-${process.pid}`;
  const data = join(folder, 'data');
  await writeForeignLogs(data, { network, id: randomId<NetworkId>(), logs: foreignLogs(rows, ORIGINS) });
  const peer = await startProgram(['--data', data, '--network', network]);
  const ask = await appOf(peer);
  const albums = (await ask('getAlbumList2', { type: 'random', size: CALLS })).albumList2?.album ?? [];
  await pause(REST_MS);
  const words = (i: number): string => String(rows[(i * 7919) % rows.length]?.[i % 3] ?? '').split(' ').slice(0, 2).join(' ');
  const types = ['newest', 'alphabeticalByName', 'alphabeticalByArtist', 'random', 'frequent', 'recent'];

  await time('getAlbumList2, 20 albums', 10, (i) => ask('getAlbumList2', { type: types[i % types.length] as string, size: 20, offset: (i % 50) * 20 }));
  await time('getAlbumList2, 500 albums', 10, (i) => ask('getAlbumList2', { type: 'alphabeticalByName', size: 500, offset: (i % 20) * 500 }), 60);
  await time('getArtist', 10, (i) => ask('getArtist', { id: albums[i]?.artistId ?? '' }));
  await time('getAlbum', 10, (i) => ask('getAlbum', { id: albums[i]?.id ?? '' }));
  await time('search3', 10, (i) => ask('search3', { query: words(i) }));
  await time('search3, 500 songs of all', 10, (i) => ask('search3', { query: '', songCount: 500, songOffset: i * 500, albumCount: 0, artistCount: 0 }), 60);
  await time('getArtists', 100, () => ask('getArtists'), 20);
  await time('getIndexes', 100, () => ask('getIndexes'), 20);
  console.log(`memory, MiB: ${memoryOf(peer.child).now.toFixed(0)}, at most ${memoryOf(peer.child).peak.toFixed(0)}; goal 150`);
  await peer.stop();
} finally {
  rmSync(folder, { recursive: true, force: true });
}
