// Measures the CPU time of what people wait for in a heavy listener's house: the first search, a smart playlist's
// preview, a music app's folder index, and making a library. It compares them with 0.10, and fails if one misses its
// target.
//
//     node bench/library/waits.ts [SONGS]     default: 100000
import assert from 'node:assert';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Client } from '../../bin/client.ts';
import { toSubsonicSongId } from '../../peer/http/subsonic/ids.ts';
import type { Started } from '../program.ts';
import { bundleOfTenth } from '../released-bundle.ts';
import { printHeader, printResult, time } from '../rows.ts';
import { download, medianOf, untilQuiet } from '../scale/cost.ts';
import { appOf } from '../scale/requests.ts';
import { searchWords } from '../scale/songs.ts';
import { threadsCpuMs } from '../scale/usage.ts';
import { type HeavyHouse, heavyHouse, LISTENER, withHeavyPeer } from '../sweep/heavy-house.ts';
import { restoreBackup, writeRecords } from '../years/aged-house.ts';

const TARGET_MS = { search: 300, preview: 500, library: 100 };
/** In calls of `getArtists`. */
const INDEX_TARGET = 3;
const ROUNDS = 3;

const RECENT = { all: [{ field: 'year', op: 'moreThan', value: 1990 }] };
const where = (field: string, op: string, value: unknown): object => ({ all: [{ field, op, value }] });
const PREVIEWS: Readonly<Record<string, object>> = {
  'year more than 1990': RECENT,
  'genre is rock': where('genre', 'is', 'Rock'),
  'title contains e': where('title', 'contains', 'e'),
  'files more than 1': where('files', 'moreThan', 1),
  'plays is 0, at random': { ...where('plays', 'is', 0), order: [{ by: 'random' }], limit: { songs: 100 } },
  'album plays more than 5': where('albumPlays', 'moreThan', 5),
  'by title': { ...RECENT, order: [{ by: 'title' }] },
  'half of them by year': { ...RECENT, order: [{ by: 'year' }], limit: { percent: 50 } },
};
const PREVIEWS_SINCE_TENTH: Readonly<Record<string, object>> = {
  'not on a liked album': where('albumStarred', 'is', false),
  'not by a liked artist': where('artistStarred', 'is', false),
};

interface Figure {
  readonly ms: number;
  readonly targetMs?: number;
}

async function measure({ http, child }: Started, { data, music, program }: HeavyHouse): Promise<Map<string, Figure>> {
  const isTenth = program !== undefined;
  const client = await Client.local(data);
  const figures = new Map<string, Figure>();
  const costOf = async (work: () => Promise<unknown>): Promise<number> => {
    const beforeMs = threadsCpuMs(child);
    await work();
    return threadsCpuMs(child) - beforeMs;
  };

  // The page asks again without `names` if they are pending.
  const search = `${http}/api/search?q=${encodeURIComponent(searchWords(0))}&limit=8&groups=true`;
  const searchMs = await costOf(() => download(isTenth ? search : `${search}&names=ifReady`));
  figures.set('the first search by tags', { ms: searchMs, targetMs: TARGET_MS.search });
  figures.set('its names of folders and files, afterwards', { ms: await costOf(() => download(search)) });
  await untilQuiet(child);

  /** @returns the number of songs that it has searched */
  const preview = async (name: string, rules: object): Promise<number> => {
    const beforeMs = threadsCpuMs(child);
    const body = { profile: LISTENER, rules, limit: 6 };
    const { library } = await client.api('POST /api/playlists/preview', { body });
    figures.set(`first preview: ${name}`, { ms: threadsCpuMs(child) - beforeMs, targetMs: TARGET_MS.preview });
    return library;
  };
  let allSongs = 0;
  const previews = { ...PREVIEWS, ...(!isTenth && PREVIEWS_SINCE_TENTH) };
  for (const [name, rules] of Object.entries(previews)) allSongs = await preview(name, rules);

  const app = await appOf(http);
  const [song] = (await client.api('GET /api/search', { query: { limit: 1 } })).songs;
  const costAfterPlay = async (call: string): Promise<number> => {
    await download(http + app(call));
    await untilQuiet(child);
    return medianOf(3 * ROUNDS, async () => {
      await download(http + app('scrobble', { id: toSubsonicSongId(song!.id) }));
      return costOf(() => download(http + app(call)));
    });
  };
  const artistsMs = await costAfterPlay('getArtists');
  figures.set('`getArtists` after a play', { ms: artistsMs });
  figures.set('`getIndexes` after a play', {
    ms: await costAfterPlay('getIndexes'),
    targetMs: INDEX_TARGET * artistsMs,
  });

  const folders = readdirSync(music).filter((name) => !/^(Audiobooks|Kids|Playlists|Podcasts)$/.test(name));
  const libraryMs = await medianOf(ROUNDS, async () => {
    const body = { path: join(music, folders.pop()!), name: `Library ${folders.length}` };
    await untilQuiet(child);
    return costOf(async () => {
      await client.api('POST /api/folders/library', { body });
      await client.api('GET /api/libraries');
    });
  });
  figures.set("making an artist's folder a library", { ms: libraryMs, targetMs: TARGET_MS.library });

  // In an open house, a limit can only come from a backup.
  const backup = `${data}.jsonl.gz`;
  writeRecords(backup, [{ type: 'libraryLimit', profile: LISTENER.toLowerCase(), libraries: ['Music'] }]);
  await restoreBackup(data, backup);
  await untilQuiet(child);
  const allowedSongs = await preview('limited to Music', RECENT);
  assert(isTenth || allowedSongs < allSongs, 'the limit has no effect');
  return figures;
}

const songs = Number(process.argv[2] ?? 100_000);
const scratch = mkdtempSync(join(tmpdir(), 'bench-waits-'));

async function figuresOf(program?: string): Promise<Map<string, Figure>> {
  const house = { ...(await heavyHouse(songs, scratch)), program };
  return withHeavyPeer(house, (peer) => measure(peer, house));
}

try {
  const figures = await figuresOf();
  const before = await figuresOf(bundleOfTenth(join(scratch, 'release')));

  printHeader();
  for (const [name, { ms, targetMs }] of figures) {
    const baseline = before.get(name);
    const comparisons = [targetMs && `target: ${time(targetMs)}`, baseline && `0.10: ${time(baseline.ms)}`];
    printResult(`${name}: CPU time`, time(ms), comparisons.filter(Boolean).join('; '));
    if (ms > (targetMs ?? Infinity)) process.exitCode = 1;
  }
} finally {
  rmSync(scratch, { recursive: true, force: true });
}
