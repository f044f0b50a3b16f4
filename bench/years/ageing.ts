// Measures what gets slower as a house ages: restoring its backup, its home page and playlists, and joining it.
import { setTimeout as pause } from 'node:timers/promises';
import type { SearchJson } from '../../lib/api/search.ts';
import type { StatusJson } from '../../lib/api/status.ts';
import { quantile } from '../figures.ts';
import type { Started } from '../program.ts';
import { megabytes, printResult, time } from '../rows.ts';
import { costOfOne, download, downloadJson, medianOf, untilQuiet } from '../scale/cost.ts';
import { cpuMs } from '../scale/usage.ts';
import { SEARCH_WORD } from './aged-house.ts';
import type { Fixtures } from './fixtures.ts';
import { appUrl, listPlaylists, loadMixes, openHomePage, withPeer } from './peers.ts';

/** Enough requests to average over the major garbage collections, which cost as much as hundreds of them. */
const LISTINGS = 1_000;
const HOME_ROUNDS = 3;
const POLL_MS = 200;
const JOIN_MS_MAX = 600_000;

function printByAge(
  name: string,
  { ages }: Fixtures,
  { young, old }: { readonly young: string; readonly old: string },
): void {
  printResult(`${name}, year ${ages[1]}`, old, `year ${ages[0]}: ${young}`);
}

export async function measureRestoring(fixtures: Fixtures): Promise<void> {
  const young = await fixtures.restore(fixtures.ages[0]);
  const old = await fixtures.restore(fixtures.ages[1]);
  printByAge('restoring a backup', fixtures, { young: time(young.cpuMs), old: time(old.cpuMs) });
  const written = { young: megabytes(young.writtenBytes), old: megabytes(old.writtenBytes) };
  printByAge('bytes written by that restore', fixtures, written);
}

interface HomeCost {
  readonly homeMs: number;
  readonly mixesMs: number;
}

/** The house has no mixes yet, as on the first visit of each day. */
async function costOfHome({ child, http, event }: Started): Promise<HomeCost> {
  await event('scanned');
  await untilQuiet(child);
  const homeMs = await costOfOne(child, () => openHomePage(http));
  const mixesMs = await costOfOne(child, () => loadMixes(http));
  return { homeMs, mixesMs };
}

/** The two houses take turns, so that other load on the computer affects both alike. */
export async function measureHome(fixtures: Fixtures): Promise<void> {
  const young: HomeCost[] = [];
  const old: HomeCost[] = [];
  for (let round = 0; round < HOME_ROUNDS; round++) {
    young.push(await withPeer({ data: await fixtures.house(fixtures.ages[0]) }, costOfHome));
    old.push(await withPeer({ data: await fixtures.house(fixtures.ages[1]) }, costOfHome));
  }
  const report = (name: string, part: keyof HomeCost): void => {
    const median = (costs: readonly HomeCost[]): string =>
      time(
        quantile(
          costs.map((cost) => cost[part]),
          0.5,
        ),
      );
    printByAge(name, fixtures, { young: median(young), old: median(old) });
  };
  report('Home after a start, without its mixes', 'homeMs');
  report("the day's first mixes", 'mixesMs');
}

interface Cost {
  readonly name: string;
  readonly cpuMs: number;
}

async function costsOfLists({ child, http, event }: Started): Promise<Cost[]> {
  await event('scanned');
  await untilQuiet(child);
  const startMs = cpuMs(child);
  await openHomePage(http);
  const smartMs = await costOfOne(child, () => download(`${http}/api/playlists`));
  await untilQuiet(child);
  const costOfEach = async (request: () => Promise<unknown>): Promise<number> => {
    const repeat = async (): Promise<void> => {
      for (let i = 0; i < LISTINGS; i++) await request();
    };
    return (await costOfOne(child, repeat)) / LISTINGS;
  };
  const repeated = (url: string): Promise<number> => costOfEach(() => download(url));
  return [
    { name: 'start until quiet', cpuMs: startMs },
    { name: 'the first totals of smart playlists, which follow Home', cpuMs: smartMs },
    {
      name: 'listing playlists in the web app',
      cpuMs: await costOfEach(() => listPlaylists(http)),
    },
    { name: 'listing playlists with exact totals', cpuMs: await repeated(`${http}/api/playlists`) },
    { name: 'listing playlists in a music app', cpuMs: await repeated(await appUrl(http, 'getPlaylists', 'Anna')) },
  ];
}

export async function measureLists(fixtures: Fixtures): Promise<void> {
  const young = await withPeer({ data: await fixtures.house(fixtures.ages[0]) }, costsOfLists);
  const old = await withPeer({ data: await fixtures.house(fixtures.ages[1]) }, costsOfLists);
  for (const [index, { name, cpuMs: oldMs }] of old.entries())
    printByAge(name, fixtures, { young: time((young[index] as Cost).cpuMs), old: time(oldMs) });
}

async function waitFor(url: string): Promise<number> {
  const askedAt = performance.now();
  await download(url);
  return performance.now() - askedAt;
}

/** Repeats a request until `work` is over. @returns the longest wait for an answer */
async function longestWait(url: string, work: Promise<unknown>): Promise<number> {
  const over = work.then(() => true);
  let longestMs = 0;
  do longestMs = Math.max(longestMs, await waitFor(url));
  while (!(await Promise.race([over, pause(POLL_MS, false)])));
  return longestMs;
}

const statusOf = ({ http }: Started): Promise<StatusJson> => downloadJson(`${http}/api/status`);

async function untilJoined(newcomer: Started, house: Started): Promise<void> {
  for (const end = performance.now() + JOIN_MS_MAX; ; await pause(1_000)) {
    const [ours, theirs] = await Promise.all([statusOf(newcomer), statusOf(house)]);
    if (ours.replication.digest === theirs.replication.digest && ours.catalog.songs === theirs.catalog.songs) break;
    if (performance.now() > end) throw new Error("the new computer didn't finish joining");
  }
  // The history is worked through after it has arrived, and this request waits for that.
  await download(`${newcomer.http}/api/history/recent?profile=Anna`);
  await untilQuiet(newcomer.child);
}

export async function measureJoining(fixtures: Fixtures): Promise<void> {
  const [, years] = fixtures.ages;
  const search = ({ http }: Started): string => `${http}/api/search?q=${SEARCH_WORD}&limit=20&groups=true`;
  await withPeer({ data: await fixtures.house(years) }, async (house) => {
    await house.event('scanned');
    await untilQuiet(house.child);
    const baseline = await medianOf(9, () => waitFor(search(house)));
    const { port } = await house.event('ready');
    const args = [fixtures.emptyFolder(), '--cache', '0', '--join', `127.0.0.1:${String(port)}`];
    await withPeer({ data: fixtures.emptyFolder(), args }, async (newcomer) => {
      const startedAt = performance.now();
      const joined = untilJoined(newcomer, house);
      const [newMs, oldMs] = await Promise.all([
        longestWait(search(newcomer), joined),
        longestWait(search(house), joined),
      ]);
      const wallMs = performance.now() - startedAt;
      if (!(await downloadJson<SearchJson>(search(newcomer))).total) throw new Error('the new computer finds no songs');
      const quiet = `a search when quiet: ${time(baseline)}`;
      printResult(`longest wait for a search on a computer that joins in year ${years}`, time(newMs), quiet);
      printResult('longest wait for a search on the computer that it joins', time(oldMs), quiet);
      printResult('the whole join', time(wallMs), `the new computer's CPU time: ${time(cpuMs(newcomer.child))}`);
    });
  });
}
