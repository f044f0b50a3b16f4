// A whole peer with a large catalog, as somebody who looks through albums finds it: lists and pages over HTTP, its memory, and how soon
// a corrected tag shows on another machine.
//   node build/bench/library/browse.js
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { AlbumsJson } from '../../lib/api/library.ts';
import { type NetworkId, randomId } from '../../lib/ids.ts';
import { flac } from '../../test/fixtures/audio.ts';
import { CATALOG, readCatalog } from '../catalog-rows.ts';
import { summary } from '../figures.ts';
import { foreignLogs, writeForeignLogs } from '../foreign-songs.ts';
import { memoryOf, type Started, startProgram } from '../program.ts';

const ORIGINS = 3;
const LOOKS = 500;
const EDITS = 8;
/** Garbage is collected, and a file counts as written. */
const REST_MS = 12_000;
const BETWEEN_EDITS_MS = 1_500;

const get = async <T>({ http }: Started, path: string): Promise<T> => (await (await fetch(`${http}${path}`)).json()) as T;

async function times(peer: Started, pathOf: (i: number) => string): Promise<string> {
  const ms: number[] = [];
  for (let i = 0; i < LOOKS; i++) {
    const from = performance.now();
    await get(peer, pathOf(i));
    ms.push(performance.now() - from);
  }
  return summary(ms);
}

async function browse(folder: string): Promise<void> {
  const network = `browse-${process.pid}`;
  const data = join(folder, 'many');
  await writeForeignLogs(data, { network, id: randomId<NetworkId>(), logs: foreignLogs(readCatalog(CATALOG), ORIGINS) });
  const peer = await startProgram(['--data', data, '--network', network]);
  const { total, albums } = await get<AlbumsJson>(peer, '/api/albums?limit=1000&order=random&seed=1');
  await pause(REST_MS);
  console.log(`memory with ${total} albums, MiB: ${memoryOf(peer.child).now.toFixed(0)} at rest`);
  console.log(`50 albums, ms: ${await times(peer, (i) => `/api/albums?limit=50&offset=${i * 20}`)}`);
  console.log(`one album, ms: ${await times(peer, (i) => `/api/albums/${albums[i]?.id}`)}`);
  await peer.stop();
}

async function correct(folder: string): Promise<void> {
  const music = join(folder, 'music');
  mkdirSync(music);
  const tag = (album: string): void =>
    writeFileSync(join(music, 'a.flac'), flac({ seconds: 3, frequency: 300, tags: { title: 'Rain', artist: 'Ann', album } }));
  tag('0');
  const network = ['--network', `correct-${process.pid}`];
  const owner = await startProgram([music, '--data', join(folder, 'owner'), ...network]);
  const other = await startProgram(['--data', join(folder, 'other'), ...network]);
  const shows = async (album: string): Promise<void> => {
    while ((await get<AlbumsJson>(other, '/api/albums')).albums[0]?.name !== album) await pause(10);
  };
  await shows('0');
  const ms: number[] = [];
  for (let i = 1; i <= EDITS; i++) {
    await pause(BETWEEN_EDITS_MS);
    const from = performance.now();
    tag(`${i}`);
    await shows(`${i}`);
    ms.push(performance.now() - from);
  }
  console.log(`a corrected tag shows on another machine, ms: ${summary(ms, 0)}`);
  await Promise.all([owner.stop(), other.stop()]);
}

const folder = mkdtempSync(join(tmpdir(), 'bench-browse-'));
try {
  await browse(folder);
  await correct(folder);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
