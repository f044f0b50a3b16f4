// Times every route of the API and every Subsonic call in a heavy listener's private house, and prints the worst first.
// The figures are the peer's CPU time on all threads, and the longest pause in answering.
//
//     node bench/sweep.ts [SONGS...] [--only PATTERN] [--as PEOPLE] [--beside PROGRAM] [--repeats N] [--save FOLDER]
//
// The default sizes are 2400 and 100000. The listener is an owner, limited to Music, and limited to a small library:
// `--as owner,music,kids`. `--beside` adds another build, by the path of its bundle or as `0.10`, and names the answers
// that differ. `--save` keeps each answer as a file, to see how.
import { hash } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { quantile } from './figures.ts';
import type { Started } from './program.ts';
import { bundleOfTenth } from './released-bundle.ts';
import { longestBlockMs, withBlockProbe } from './scale/blocks.ts';
import { shown } from './scale/table.ts';
import { privateMiB } from './scale/usage.ts';
import { groupOf, type HeavyHouse, withHeavyPeer } from './sweep/heavy-house.ts';
import { privateHouse } from './sweep/private-house.ts';
import { type Column, printReport, type Timed } from './sweep/report.ts';
import type { SweepRequest } from './sweep/request.ts';
import { LIMITS, type Person, type Subject, subjectOf } from './sweep/subject.ts';

/** A request that takes this long when it is repeated, such as a backup, isn't made a third time. */
const LONG_MS = 1_000;

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    only: { type: 'string', default: '' },
    as: { type: 'string', default: Object.keys(LIMITS).join() },
    beside: { type: 'string' },
    repeats: { type: 'string', default: '3' },
    save: { type: 'string' },
  },
});
const sizes = positionals.length > 0 ? positionals.map(Number) : [2_400, 100_000];
const only = new RegExp(options.only);
const repeats = Number(options.repeats);
const people = options.as.split(',') as Person[];
if (!people.every((person) => person in LIMITS)) throw new Error(`--as takes ${Object.keys(LIMITS).join(', ')}`);

type Running = Column & Subject;

function save(songs: number, { person, isOtherBuild }: Column, name: string, body: Buffer): void {
  if (options.save === undefined) return;
  const folder = join(options.save, isOtherBuild ? 'beside' : 'this');
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, `${songs} ${person} ${name}`.replaceAll(/[^\w=]+/g, '-')), body);
}

/** The peers take turns, so that other load affects all alike. */
async function timeRepeats(all: readonly Running[], name: string, figure: 'repeatMs' | 'changedMs'): Promise<void> {
  const answering = all.filter(({ results }) => (results.get(name)?.repeatMs ?? Infinity) <= LONG_MS);
  if (answering.length === 0) return;

  const costs = answering.map((): number[] => []);
  for (let round = 1; round <= repeats; round++) {
    for (const [i, subject] of answering.entries()) {
      if ((costs[i]?.[0] ?? 0) > LONG_MS) continue;
      if (figure === 'changedMs') await subject.likeAndPlay();
      costs[i]?.push((await subject.costOf(name, figure === 'changedMs' ? repeats + round : round)).ms);
    }
  }

  const pauses = await longestPauses(all);
  for (const [i, subject] of answering.entries()) {
    const result = subject.results.get(name) as Timed;
    result[figure] = quantile(costs[i] as number[], 0.5);
    result.pauseMs = Math.max(result.pauseMs, pauses[all.indexOf(subject)] as number);
  }
}

const longestPauses = (all: readonly Running[]): Promise<number[]> =>
  Promise.all(all.map(({ peer, data }) => longestBlockMs(peer.child, data)));

async function timeFirstCall(subject: Running, { name, isWrite }: SweepRequest, songs: number): Promise<void> {
  const { ms: firstMs, body, isRefused } = await subject.costOf(name, 0);
  if (!isWrite) save(songs, subject, name, body);
  if (isRefused) return;
  const digest = isWrite ? '' : hash('sha1', body);
  subject.results.set(name, { bytes: body.length, digest, firstMs, repeatMs: 0, changedMs: 0, pauseMs: 0 });
}

async function sweep(all: readonly Running[], songs: number): Promise<void> {
  const chosen = all[0]?.requests.filter(({ name }) => only.test(name)) ?? [];
  const requests = chosen.filter((each) => 'prepare' in each);
  const memory = (): string => all.map(({ peer }) => shown(privateMiB(peer.child))).join(', ');
  const memoryBefore = memory();

  // All reads are first made in the house as it was generated, so that their answers can be compared.
  await longestPauses(all);
  for (const isWrite of [false, true]) {
    const group = requests.filter((request) => request.isWrite === isWrite);
    for (const request of group) {
      const { name } = request;
      for (const subject of all) await timeFirstCall(subject, request, songs);
      await timeRepeats(all, name, 'repeatMs');
      console.error(`${name}: ${all.map(({ results }) => shown(results.get(name)?.repeatMs ?? 0)).join(', ')} ms`);
    }
    for (const { name } of group) await timeRepeats(all, name, 'changedMs');
  }

  printReport(songs, all, chosen);
  console.log(`Private memory in MiB: ${memoryBefore} before, and ${memory()} right afterwards.`);
}

/** Starts the peers of all columns together, because each spends most of its start waiting to be quiet. */
async function startAndSweep(columns: readonly Column[], songs: number): Promise<void> {
  const houses = await Array.fromAsync(columns, () => privateHouse(songs, scratch));
  const swept = Promise.withResolvers<void>();
  const stops: Promise<void>[] = [];

  const start = (column: Column, i: number): Promise<Running> =>
    new Promise((resolve, reject) => {
      const build = column.isOtherBuild && { program: otherBuild as string };
      const house = { ...(houses[i] as HeavyHouse), ...build, group: groupOf(i) };
      const run = async (peer: Started): Promise<void> => {
        resolve({ ...column, ...(await subjectOf(peer, house, column.person)) });
        await swept.promise;
      };
      stops.push(withHeavyPeer(house, run, withBlockProbe(house.data)).catch(reject));
    });

  try {
    await sweep(await Promise.all(columns.map(start)), songs);
  } finally {
    swept.resolve();
    await Promise.all(stops);
  }
}

const scratch = mkdtempSync(join(tmpdir(), 'bench-sweep-'));
const otherBuild = options.beside === '0.10' ? bundleOfTenth(join(scratch, 'release')) : options.beside;
try {
  for (const songs of sizes) {
    const builds = otherBuild === undefined ? [false] : [false, true];
    const columns = people.flatMap((person) =>
      builds.map((isOtherBuild): Column => ({ person, isOtherBuild, results: new Map() })),
    );
    await startAndSweep(columns, songs);
  }
} finally {
  rmSync(scratch, { recursive: true, force: true });
}
