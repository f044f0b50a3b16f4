// Finds and sorts the songs of a smart playlist. Every machine gets the same list from the same facts. So days are in
// UTC, and the machine's language does not affect the order of names. Songs that sort alike are ordered by their ids.
// A random order depends on the playlist and the day alone.
import { contentId } from '../../../../lib/ids.ts';
import { sortedIndexes, type Steps } from '../../../../lib/async/in-turns.ts';
import { mix } from '../../../../lib/mix.ts';
import type { WallClock } from '../../../../lib/time.ts';
import { compareSortTexts } from '../../../../lib/music/collation.ts';
import { sortText } from '../../../../lib/music/names.ts';
import { type Facts, type Field, fieldOf } from './fields.ts';
import { dayOf, type Test, testOf } from './fits.ts';
import { remembering } from '../../../../lib/collections/remembering.ts';
import type { Order, Rules } from './rules.ts';

export interface Moment {
  readonly now: WallClock;
  /** Id of the playlist, which gives each playlist a random order of its own. */
  readonly seed: string;
}

type SortKey = string | number;

/** The number of songs that a playlist may have, if its rules find this many. */
export function limitOf({ limit }: Rules, found: number): number {
  if (limit === null) return found;
  return 'songs' in limit ? limit.songs : Math.max(1, Math.floor((found * limit.percent) / 100));
}

/** Songs whose numbers are below `end`. */
export interface NumberedSongs {
  readonly end: number;
  readonly factsOf: (number: number) => Facts;
}

/** Tests and orders songs. It keeps only the sort keys of the songs that are added. */
export class Selection {
  readonly fits: Test;
  readonly #columns: readonly Column[];
  readonly #tieBreakers: string[];
  readonly #factsOf: NumberedSongs['factsOf'] | undefined;

  /** @param songs takes the place of `add`. A song's keys are then only made when a comparison needs them. */
  constructor(rules: Rules, moment: Moment, songs?: NumberedSongs) {
    this.#factsOf = songs?.factsOf;
    this.#tieBreakers = new Array(songs?.end ?? 0);
    this.fits = testOf(rules, dayOf(moment.now));
    const orders = [...rules.order, ...followersOf(rules.order.at(-1) as Order)];
    this.#columns = orders.map(({ by, descending }) => ({
      keyOf: by === 'random' ? chanceOf(moment) : by === 'track' ? positionOf : sortKeyOf(fieldOf(by)),
      descending,
      keys: new Array(songs?.end ?? 0),
      compareTexts: comparingRuns(),
    }));
  }

  /** Returns the song's number, counting from 0. */
  add(facts: Facts): number {
    for (const { keys, keyOf } of this.#columns) keys.push(keyOf(facts));
    return this.#tieBreakers.push(tieBreakerOf(facts)) - 1;
  }

  /** Compares two songs by their numbers. */
  compare(a: number, b: number): number {
    const factsOf = this.#factsOf as NumberedSongs['factsOf'];
    for (const { keys, keyOf, descending, compareTexts } of this.#columns) {
      const x = (keys[a] ??= keyOf(factsOf(a)));
      const y = (keys[b] ??= keyOf(factsOf(b)));
      const order = typeof x === 'string' ? compareTexts(x, y as string) : x - (y as number);
      if (order) return descending ? -order : order;
    }

    const x = (this.#tieBreakers[a] ??= tieBreakerOf(factsOf(a)));
    const y = (this.#tieBreakers[b] ??= tieBreakerOf(factsOf(b)));
    return x < y ? -1 : 1;
  }

  /** The numbers of all added songs, in order. */
  sorted(): Steps<Uint32Array> {
    return sortedIndexes(this.#tieBreakers.length, (a, b) => this.compare(a, b));
  }
}

/** The track that stands for a recording sorts just before the recording's other tracks. */
const tieBreakerOf = ({ id, sharedRecording = id }: Facts): string =>
  sharedRecording === id ? id : sharedRecording + id;

/** Sort keys of all songs that fit, for one field. */
interface Column {
  readonly keyOf: (facts: Facts) => SortKey;
  readonly descending: boolean;
  readonly keys: SortKey[];
  readonly compareTexts: typeof compareSortTexts;
}

/** Neighbouring songs mostly share their artist and album, so the same two texts are often compared again at once. */
function comparingRuns(): typeof compareSortTexts {
  let last = { a: '', b: '', order: 0 };
  return (a, b) => {
    if (a !== last.a || b !== last.b) last = { a, b, order: compareSortTexts(a, b) };
    return last.order;
  };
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

/** Track numbers may be missing or repeated, and the album's order is what people mean by them. */
const positionOf = ({ file }: Facts): number => file.position ?? file.tags.track;

function sortKeyOf(field: Field): (facts: Facts) => SortKey {
  if (field.kind === 'text' || field.kind === 'playlist') {
    const sorted = remembering((text) => sortText(text));
    const firstOf = (field.kind === 'text' && field.first) || ((facts: Facts) => field.of(facts)[0] ?? '');
    return (facts) => sorted(firstOf(facts));
  }
  // NaN cannot be sorted
  return (facts) => Number(field.of(facts)) || 0;
}

/** The sort key for a random order, which stays the same for one playlist throughout a day. */
function chanceOf({ now, seed }: Moment): (facts: Facts) => number {
  const chance = Number.parseInt(contentId('random order', seed, String(dayOf(now))).slice(0, 8), 16);
  return ({ id, sharedRecording = id }) => mix(Number.parseInt(sharedRecording.slice(-8), 16) ^ chance);
}
