// Compares the CPU time of a restart, of Home and of a like with release 0.10, in a heavy listener's house in which
// each program has liked the same albums and artists.
//   node bench/marks.ts [files] [rounds]
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { HTTP_CHANGES_PER_SECOND } from '../lib/limits.ts';
import { Listener } from '../test/fixtures/clients/listener.ts';
import { quantile } from './figures.ts';
import { bundleOfTenth } from './released-bundle.ts';
import { printHeader, printResult, time } from './rows.ts';
import { costOf, untilQuiet } from './scale/cost.ts';
import { cpuMs } from './scale/usage.ts';
import { type HeavyHouse, heavyHouse, withHeavyPeer } from './sweep/heavy-house.ts';
import { openHomePage } from './years/peers.ts';

/** Shares of the number of files. */
const LIKED = { albums: 0.04, artists: 0.01 };
const PAGE = 200;
const RATIO_MAX = 1.05;
const MEASUREMENTS = ['a restart', 'Home', 'a like'] as const;

type Costs = Record<(typeof MEASUREMENTS)[number], number>;

async function idsOf(api: Listener, what: keyof typeof LIKED, offset: number, limit: number): Promise<string[]> {
  const page = await api.get(`${what}?offset=${offset}&limit=${limit}`);
  return page[what].map(({ id }: { readonly id: string }) => id);
}

async function likeMany(house: HeavyHouse, files: number): Promise<void> {
  await withHeavyPeer(house, async ({ http, child }) => {
    const api = new Listener(http, house);
    for (const what of ['albums', 'artists'] as const) {
      const count = Math.ceil(LIKED[what] * files);
      for (let offset = 0; offset < count; offset += PAGE)
        await api.act('stars', {
          [what]: await idsOf(api, what, offset, Math.min(PAGE, count - offset)),
          starred: true,
        });

      const { length } = (await api.get('stars/ids?profile=Anna'))[what];
      if (length !== count) throw new Error(`${length} ${what} are liked instead of ${count}`);
    }
    await untilQuiet(child);
  });
}

const measure = (house: HeavyHouse, files: number): Promise<Costs> =>
  withHeavyPeer(house, async ({ http, child }) => {
    const restartMs = cpuMs(child);
    const homeMs = await costOf(child, () => openHomePage(http));

    // The web app loads the likes again after each change, which is when a new mark is resolved.
    const api = new Listener(http, house);
    const albums = await idsOf(api, 'albums', Math.ceil(LIKED.albums * files), 1);
    const likeMs = await costOf(child, async (index) => {
      await api.act('stars', { albums, starred: index % 2 === 0 });
      await api.get('stars/ids?profile=Anna');
      // A peer refuses quicker changes.
      await pause(1_000 / HTTP_CHANGES_PER_SECOND);
    });
    return { 'a restart': restartMs, Home: homeMs, 'a like': likeMs };
  });

const files = Number(process.argv[2] ?? 100_000);
const rounds = Number(process.argv[3] ?? 12);
const scratch = mkdtempSync(join(tmpdir(), 'bench-marks-'));
try {
  const current = { house: await heavyHouse(files, scratch), costs: [] as Costs[] };
  const program = bundleOfTenth(join(scratch, 'release'));
  const released = { house: { ...(await heavyHouse(files, scratch)), program }, costs: [] as Costs[] };
  for (const { house } of [current, released]) await likeMany(house, files);

  // The programs take turns, so that other load affects both alike.
  for (let round = 0; round < rounds; round++)
    for (const { house, costs } of round % 2 === 0 ? [current, released] : [released, current])
      costs.push(await measure(house, files));

  printHeader();
  for (const name of MEASUREMENTS) {
    const [ours = [], theirs = []] = [current, released].map(({ costs }) => costs.map((one) => one[name]));
    const ratio = quantile(ours, 0.5) / quantile(theirs, 0.5);
    const shown = (all: number[]): string =>
      `${time(quantile(all, 0.5))} (${time(Math.min(...all))} to ${time(Math.max(...all))})`;
    printResult(`${name}: CPU time`, `${shown(ours)}, ${ratio.toFixed(2)}×`, `0.10: ${shown(theirs)}`);
    if (ratio > RATIO_MAX) process.exitCode = 1;
  }
} finally {
  rmSync(scratch, { recursive: true, force: true });
}
