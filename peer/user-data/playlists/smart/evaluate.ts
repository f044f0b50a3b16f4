// Finds and sorts the songs of a smart playlist. Every machine gets the same list from the same facts. So days are in
// UTC, and the machine's language does not affect the order of names. Songs that sort alike are ordered by their ids.
// A random order depends on the playlist and the day alone.
import { contentId, type SongId } from '../../../../lib/ids.ts';
import { mix } from '../../../../lib/mix.ts';
import type { WallClock } from '../../../../lib/time.ts';
import { sortText } from '../../../../storage/library/names.ts';
import { type Facts, type Field, fieldOf } from './fields.ts';
import { dayOf, type Test, testOf } from './fits.ts';
import { remembering } from './remembering.ts';
import type { Order, Rules } from './rules.ts';

export interface Moment {
  readonly now: WallClock;
  /** Id of the playlist, which gives each playlist a random order of its own. */
  readonly seed: string;
}

type SortKey = string | number;

export function songsFor(rules: Rules, songs: Iterable<Facts>, moment: Moment): SongId[] {
  const selection = new Selection(rules, moment);
  for (const facts of songs) selection.look(facts);
  return selection.songs();
}

/** Checks songs one by one, so that a large library can be read in pieces. Only songs that fit stay in memory. */
export class Selection {
  readonly #test: Test;
  readonly #columns: readonly Column[];
  readonly #limit: Rules['limit'];
  readonly #found: SongId[] = [];
  /** The recordings of found tracks that are on several albums, by index in `#found`. */
  readonly #shared = new Map<number, SongId>();

  constructor(rules: Rules, moment: Moment) {
    this.#test = testOf(rules, dayOf(moment.now));
    const orders = [...rules.order, ...followersOf(rules.order.at(-1) as Order)];
    this.#columns = orders.map(({ by, descending }) => ({
      keyOf: by === 'random' ? chanceOf(moment) : sortKeyOf(fieldOf(by)),
      descending,
      keys: [],
    }));
    this.#limit = rules.limit;
  }

  look(facts: Facts): void {
    if (!this.#test(facts)) return;
    if (facts.sharedRecording) this.#shared.set(this.#found.length, facts.sharedRecording);
    this.#found.push(facts.id);
    for (const { keys, keyOf } of this.#columns) keys.push(keyOf(facts));
  }

  /** Songs that fit, sorted and limited. Of the tracks of one recording, the first in that order is kept. */
  songs(): SongId[] {
    const found = this.#found;
    const ranks = this.#columns.map(ranksOf);
    const order = Uint32Array.from(found.keys()).sort((a, b) => {
      for (let i = 0; i < ranks.length; i++) {
        const column = ranks[i] as Float64Array;
        const difference = (column[a] as number) - (column[b] as number);
        if (difference !== 0) return difference;
      }
      return this.#tieBreaker(a) < this.#tieBreaker(b) ? -1 : 1;
    });
    const seen = new Set<SongId>();
    const distinct = order.filter((i) => {
      const recording = this.#shared.get(i);
      if (recording === undefined) return true;
      const isFirst = !seen.has(recording);
      seen.add(recording);
      return isFirst;
    });
    return Array.from(distinct.subarray(0, this.#most(distinct.length)), (i) => found[i] as SongId);
  }

  /** Sorts the track that stands for a recording just before the recording's other tracks. */
  #tieBreaker(index: number): string {
    const id = this.#found[index] as SongId;
    const recording = this.#shared.get(index) ?? id;
    return recording === id ? id : recording + id;
  }

  #most(found: number): number {
    if (this.#limit === null) return found;
    return 'songs' in this.#limit ? this.#limit.songs : Math.max(1, Math.floor((found * this.#limit.percent) / 100));
  }
}

/** Sort keys of all songs that fit, for one field. */
interface Column {
  readonly keyOf: (facts: Facts) => SortKey;
  readonly descending: boolean;
  readonly keys: SortKey[];
}

/** Turns sort keys into numbers of the same order. Numbers compare faster, and each name is sorted only once. */
function ranksOf({ keys, descending }: Column): Float64Array {
  const sign = descending ? -1 : 1;
  if (typeof keys[0] !== 'string') return Float64Array.from(keys as number[], (key) => sign * key);
  const ranks = new Map([...new Set(keys)].sort().map((key, rank) => [key, rank]));
  return Float64Array.from(keys, (key) => sign * (ranks.get(key) as number));
}

/** Fields that are added to an order: an artist's songs are sorted by album, and an album's songs by track. */
const FOLLOWERS: Partial<Record<Order['by'], readonly Order['by'][]>> = {
  genre: ['artist', 'album', 'disc', 'track'],
  year: ['album', 'disc', 'track'],
  artist: ['album', 'disc', 'track'],
  albumArtist: ['album', 'disc', 'track'],
  album: ['disc', 'track'],
};
const followersOf = (last: Order): readonly Order[] =>
  (FOLLOWERS[last.by] ?? []).map((by) => ({ by, descending: false }));

function sortKeyOf(field: Field): (facts: Facts) => SortKey {
  if (field.kind === 'text' || field.kind === 'playlist') {
    const sorted = remembering((text) => sortText(text));
    return (facts) => sorted(field.of(facts)[0] ?? '');
  }
  // NaN cannot be sorted
  return (facts) => Number(field.of(facts)) || 0;
}

function chanceOf({ now, seed }: Moment): (facts: Facts) => number {
  const chance = Number.parseInt(contentId('random order', seed, String(dayOf(now))).slice(0, 8), 16);
  return ({ id, sharedRecording = id }) => mix(Number.parseInt(sharedRecording.slice(-8), 16) ^ chance);
}
