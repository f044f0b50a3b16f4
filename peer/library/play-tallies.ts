// Counts of plays by album, artist or track. Looking up every played song takes long, so a tally is kept, and only looks
// up the songs whose plays have changed. It starts again once the library has changed.
import { LRUCache } from 'lru-cache';
import { inTurns, type Steps } from '../../lib/async/in-turns.ts';
import { SerialQueue } from '../../lib/async/serial-queue.ts';
import { LayeredMap } from '../../lib/collections/layered-map.ts';
import type { SongId } from '../../lib/ids.ts';
import type { WallClock } from '../../lib/time.ts';
import type { Album, Artist } from '../../storage/library/album-artist-genre.ts';
import type { Library } from '../../storage/library/library.ts';
import type { SongOrders } from '../../storage/library/song-orders.ts';
import type { Times, TimesOfSongs } from '../user-data/play.ts';

export interface Period {
  readonly from: WallClock;
  readonly to: WallClock;
}

export const ALL_TIME: Period = { from: 0, to: Infinity };

export interface Counter<Counts> {
  /** Names what is counted and for whom, and whatever it depends on besides the library's songs. */
  readonly key: string;
  readonly empty: () => Counts;
  /** @param plays negative if plays were removed */
  readonly add: (counts: Counts, song: SongId, plays: number) => void;
}

interface Tally {
  readonly updates: SerialQueue;
  counted?: { readonly version: number; readonly history: TimesOfSongs; readonly counts: unknown };
}

/** Enough for each person's lists in a large household. A heavy listener's tally takes up to 500 kB. */
const TALLIES_MAX = 48;
/** Some 5 ms of work. */
const SONGS_PER_STEP = 1_024;

const tallies = new WeakMap<Library, LRUCache<string, Tally>>();

/** Counts from the end, so that a recent month doesn't look at earlier years. */
export function countWithin(times: Times | undefined, { from, to }: Period): number {
  if (times === undefined) return 0;
  let count = 0;
  for (let i = times.length - 1; i >= 0 && (times[i] as number) >= from; i--) if ((times[i] as number) < to) count += 1;
  return count;
}

/** Keeps a thing only while it has plays. */
export function addPlays<T>(counts: Map<T, number>, thing: T | undefined, plays: number): void {
  if (thing === undefined) return;
  const sum = (counts.get(thing) ?? 0) + plays;
  if (sum > 0) counts.set(thing, sum);
  else counts.delete(thing);
}

/** A period that ends "now" is another one in each request, but has the same plays as one that never ends. */
function openEnded(period: Period, history: TimesOfSongs): Period {
  if (period.to === Infinity) return period;
  let latest = 0;
  history.forEach((times) => (latest = Math.max(latest, times[times.length - 1] as WallClock)));
  return latest < period.to ? { from: period.from, to: Infinity } : period;
}

/** The counts of a history's plays within a period. The next call changes them, so don't keep them. */
export function tally<Counts>(
  library: Library,
  { history, period: asked = ALL_TIME }: { readonly history: TimesOfSongs; readonly period?: Period },
  { key: name, empty, add }: Counter<Counts>,
): Promise<Counts> {
  const period = openEnded(asked, history);
  const key = `${name} ${period.from} ${period.to}`;
  const all = tallies.getOrInsertComputed(library, () => new LRUCache<string, Tally>({ max: TALLIES_MAX }));
  const kept = all.get(key) ?? { updates: new SerialQueue() };
  all.set(key, kept);

  function* catchUp(): Steps<Counts> {
    const { version } = library;
    const known = kept.counted?.version === version ? kept.counted : undefined;
    const counts = (known?.counts as Counts | undefined) ?? empty();

    let added = 0;
    for (const song of known ? LayeredMap.changedKeys(known.history, history) : history.keys()) {
      const plays = countWithin(history.get(song), period) - countWithin(known?.history.get(song), period);
      if (plays === 0) continue;
      add(counts, song, plays);
      if (++added % SONGS_PER_STEP === 0) yield;
    }
    kept.counted = { version, history, counts };
    return counts;
  }
  return kept.updates.run(() => inTurns(catchUp()));
}

/** The plays of the songs that the library has. */
export interface PlayTotals {
  plays: number;
  durationMs: number;
  readonly artists: Map<Artist, number>;
}

/** @param listedAs the song that stands for a recording, or undefined to leave it out; `key` must tell one such
 *  function from another */
export const totalsCounter = (
  library: Library,
  key: string,
  listedAs: (recording: SongId) => SongId | undefined,
): Counter<PlayTotals> => ({
  key: `totals ${key}`,
  empty: () => ({ plays: 0, durationMs: 0, artists: new Map() }),
  add(totals, id, plays) {
    const listed = listedAs(id);
    const song = listed && library.song(listed);
    if (song === undefined) return;
    totals.plays += plays;
    totals.durationMs += plays * song.durationMs;
    for (const { of } of song.artists) addPlays(totals.artists, of, plays);
  },
});

export const albumCounter = (
  key: string,
  albumsOf: (song: SongId) => readonly (Album | undefined)[],
): Counter<Map<Album, number>> => ({
  key: `albums ${key}`,
  empty: () => new Map(),
  add(counts, song, plays) {
    for (const album of albumsOf(song)) addPlays(counts, album, plays);
  },
});

/** Counts by the numbers of songs in their orders. A recording's plays count for its track on each album. */
export const songCounter = (library: Library, key: string, orders: SongOrders): Counter<Uint32Array> => ({
  key: `songs ${key}`,
  empty: () => new Uint32Array(orders.end),
  add(counts, recording, plays) {
    for (const track of library.recordings.tracksOf(recording)) {
      const song = orders.numberOf(track);
      if (song !== undefined) counts[song] = (counts[song] ?? 0) + plays;
    }
  },
});
