// Times every route of the API and every Subsonic call in a heavy listener's house, and prints the worst first.
// The figures are the peer's CPU time on all threads, and the longest pause in answering.
//
//     node bench/sweep.ts [SONGS...] [--only PATTERN] [--save FOLDER]     default: 2400 100000
//
// `--save` keeps each answer as a file, so that two builds can be compared with `diff -r`.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { Client } from '../bin/client.ts';
import { toSubsonicSongId } from '../peer/http/subsonic/ids.ts';
import { quantile } from './figures.ts';
import type { Started } from './program.ts';
import { longestBlockMs, withBlockProbe } from './scale/blocks.ts';
import { download, untilQuiet } from './scale/cost.ts';
import { appOf } from './scale/requests.ts';
import { shown } from './scale/table.ts';
import { privateMiB, threadsCpuMs } from './scale/usage.ts';
import { apiRequests } from './sweep/api-requests.ts';
import { appRequests } from './sweep/app-requests.ts';
import { type HeavyHouse, heavyHouse, withHeavyPeer } from './sweep/heavy-house.ts';
import { printReport, type Timed } from './sweep/report.ts';
import { ask, type SweepRequest } from './sweep/request.ts';
import { samplesOf } from './sweep/samples.ts';

const REPEATS = 3;
const IDLE_SECONDS_MAX = 90;
/** Shorter answers aren't compared with `JSON.stringify`. */
const LONG_BYTES = 1e6;

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: { only: { type: 'string' }, save: { type: 'string' } },
});
const sizes = positionals.length > 0 ? positionals.map(Number) : [2_400, 100_000];
const only = new RegExp(options.only ?? '');

function save(name: string, body: Buffer): void {
  if (options.save === undefined) return;
  mkdirSync(options.save, { recursive: true });
  writeFileSync(join(options.save, name.replaceAll(/[^\w=]+/g, '-')), body);
}

/** The CPU time of serialising this JSON once more. */
function stringifyMsOf(body: Buffer): number {
  const value: unknown = JSON.parse(body.toString());
  const times = Array.from({ length: 5 }, () => {
    const startedAt = performance.now();
    JSON.stringify(value);
    return performance.now() - startedAt;
  });
  return Math.min(...times);
}

/** Background work would be charged to the requests. A partial sweep is over before the analysis begins, a minute after
 *  the start. */
async function untilIdle(client: Client): Promise<void> {
  const isAwaited = (task: string): boolean => options.only === undefined || task !== 'analysis';
  for (let second = 0; second < IDLE_SECONDS_MAX; second++) {
    if (!(await client.api('GET /api/work')).busy.some(isAwaited)) return;
    await pause(1_000);
  }
}

async function sweep({ child, http }: Started, { data, music }: HeavyHouse, songs: number): Promise<void> {
  const client = await Client.local(data);
  const token = readFileSync(join(data, 'token'), 'utf8').trim();
  const samples = await samplesOf(client, music);
  const app = await appOf(http);
  const all = [...apiRequests(samples), ...appRequests(samples, app)].filter(({ name }) => only.test(name));
  const requests = all.filter((each): each is SweepRequest => 'prepare' in each);
  await untilIdle(client);
  await untilQuiet(child);
  const beforeMiB = privateMiB(child);

  // A music app's calls don't count towards the limit on changes, which would otherwise set the sweep's pace.
  let changes = 0;
  async function likeAndPlay(): Promise<void> {
    const id = toSubsonicSongId(samples.songs[changes % samples.songs.length] as string);
    const isLiking = Math.floor(changes++ / samples.songs.length) % 2 === 0;
    await download(http + app(isLiking ? 'star' : 'unstar', { id }));
    await download(http + app('scrobble', { id }));
  }

  async function costOf(
    request: SweepRequest,
    call: number,
  ): Promise<{ ms: number; body: Buffer; isRefused: boolean }> {
    const beforeMs = threadsCpuMs(child);
    const answer = await ask(http, token, request, call);
    if (!answer.isBusy) return { ...answer, ms: threadsCpuMs(child) - beforeMs };
    await pause(1_000);
    return costOf(request, call);
  }

  async function medianCost(request: SweepRequest, firstCall: number, before?: () => Promise<void>): Promise<number> {
    const costs: number[] = [];
    for (let i = 0; i < REPEATS; i++) {
      await before?.();
      costs.push((await costOf(request, firstCall + i)).ms);
    }
    return quantile(costs, 0.5);
  }

  async function timeFirstCalls(request: SweepRequest): Promise<Omit<Timed, 'changedMs'>> {
    const { ms: firstMs, body, isRefused } = await costOf(request, 0);
    if (!request.isWrite) save(`${songs} ${request.name}`, body);
    const repeatMs = isRefused ? 0 : await medianCost(request, 1);
    const pauseMs = await longestBlockMs(child, data);
    const stringifyMs = body.length > LONG_BYTES && body[0] === '{'.charCodeAt(0) ? stringifyMsOf(body) : undefined;
    console.error(`${request.name}: ${shown(firstMs)} ms, then ${shown(repeatMs)} ms`);
    return { name: request.name, bytes: body.length, isRefused, firstMs, repeatMs, pauseMs, stringifyMs };
  }

  // All reads are first made in the house as it was generated, so that their answers can be compared.
  const results: Timed[] = [];
  await longestBlockMs(child, data);
  for (const isWrite of [false, true]) {
    const group = requests.filter((request) => request.isWrite === isWrite);
    const firsts: Omit<Timed, 'changedMs'>[] = [];
    for (const request of group) firsts.push(await timeFirstCalls(request));

    for (const [i, request] of group.entries()) {
      const first = firsts[i] as Omit<Timed, 'changedMs'>;
      if (first.isRefused) {
        results.push({ ...first, changedMs: 0 });
        continue;
      }
      const changedMs = await medianCost(request, 1 + REPEATS, likeAndPlay);
      results.push({ ...first, changedMs, pauseMs: Math.max(first.pauseMs, await longestBlockMs(child, data)) });
    }
  }

  printReport(
    songs,
    results,
    all.filter((each) => 'reason' in each),
  );
  console.log(`Private memory: ${shown(beforeMiB)} MiB before, and ${shown(privateMiB(child))} MiB right afterwards.`);
}

const scratch = mkdtempSync(join(tmpdir(), 'bench-sweep-'));
try {
  for (const songs of sizes) {
    const house = await heavyHouse(songs, scratch);
    await withHeavyPeer(house, (peer) => sweep(peer, house, songs), withBlockProbe(house.data));
  }
} finally {
  rmSync(scratch, { recursive: true, force: true });
}
