// Measures `verify` against sha256sum on the same files, the peer's memory meanwhile, and the delay that it adds to
// playback. Both read the files from the page cache, so the disk is not what is measured.
// It needs the lab's network namespaces.
//   node build/bench/verify.js [songs]
import { skip } from '../test/lab/world.ts'; // first: it runs this file again in a world of its own
import { execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { VerifyJson } from '../lib/api/recovery.ts';
import { Lab } from '../test/lab/lab.ts';
import { generate, musicFolder } from '../test/lab/music.ts';
import { apiOf, startPeer, status } from '../test/lab/peers.ts';
import { until } from '../test/lab/until.ts';
import { quantile, summary } from './figures.ts';
import { residentMiB } from './resident-memory.ts';

const SONGS = Number(process.argv[2] ?? 300);
const SONG_BYTES = 4_000_000;
const ROUNDS = 3;
const PATIENCE_MS = 900_000;

async function timed(work: () => unknown): Promise<number> {
  const startedAt = performance.now();
  await work();
  return performance.now() - startedAt;
}

if (skip) throw new Error(String(skip));
const lab = await Lab.create({ name: 'verify-bench', hosts: 1 });
try {
  const host = lab.host(1);
  generate([host], { each: SONGS, soundBytes: SONG_BYTES });
  const paths = readdirSync(musicFolder(host), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name));
  const peer = await startPeer(host, { folders: [musicFolder(host)] });
  const api = await apiOf(peer);
  await until(
    'the scan ends',
    PATIENCE_MS,
    () => status(peer),
    ({ catalog }) => !catalog.scanning && catalog.songs === SONGS,
  );

  const memory: number[] = [];
  const verify = async (meanwhile: () => Promise<unknown>): Promise<void> => {
    await api.post('/api/verify', {});
    while ((await api.get<VerifyJson>('/api/verify')).state === 'running') await meanwhile();
    memory.push(residentMiB(peer.data));
  };
  const ratios: number[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    const baselineMs = await timed(() => execFileSync('sha256sum', paths));
    ratios.push(baselineMs / (await timed(() => verify(() => pause(50)))));
  }
  console.log(`verify: ${Math.round(100 * quantile(ratios, 0.5))}% of the speed of sha256sum (median of ${ROUNDS})`);
  console.log(`memory after each round: ${memory.join(', ')} MiB`);

  const songs = await api.songs();
  const play = async (delays: number[]): Promise<void> => {
    delays.push(await timed(() => api.audio(songs[delays.length % songs.length] as string)));
    await pause(20);
  };
  const [idle, busy]: [number[], number[]] = [[], []];
  while (idle.length < 50) await play(idle);
  await verify(() => play(busy));
  console.log(`ms to stream a whole song when idle: ${summary(idle)}\nduring verify: ${summary(busy)}`);
} finally {
  await lab.close();
}
