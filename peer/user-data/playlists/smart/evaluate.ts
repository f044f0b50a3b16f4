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

/** Tests and orders songs. It keeps only the sort keys of the songs that are added. */
export class Selection {
  readonly fits: Test;
  readonly #columns: readonly Column[];
  readonly #tieBreakers: string[] = [];

  constructor(rules: Rules, moment: Moment) {
    this.fits = testOf(rules, dayOf(moment.now));
    const orders = [...rules.order, ...followersOf(rules.order.at(-1) as Order)];
    this.#columns = orders.map(({ by, descending }) => ({
      keyOf: by === 'random' ? chanceOf(moment) : by === 'track' ? positionOf : sortKeyOf(fieldOf(by)),
      descending,
      keys: [],
    }));
  }

  /** Returns the song's number, counting from 0. */
  add(facts: Facts): number {
    for (const { keys, keyOf } of this.#columns) keys.push(keyOf(facts));
    // The track that stands for a recording sorts just before the recording's other tracks.
    const { id, sharedRecording = id } = facts;
    return this.#tieBreakers.push(sharedRecording === id ? id : sharedRecording + id) - 1;
  }

  /** Compares two songs by their numbers. */
  compare(a: number, b: number): number {
    for (const { keys, descending } of this.#columns) {
      const x = keys[a] as SortKey;
      const y = keys[b] as SortKey;
      const order = typeof x === 'string' ? compareSortTexts(x, y as string) : x - (y as number);
      if (order) return descending ? -order : order;
    }
    return (this.#tieBreakers[a] as string) < (this.#tieBreakers[b] as string) ? -1 : 1;
  }

  /** The numbers of all added songs, in order. */
  sorted(): Steps<Uint32Array> {
    return sortedIndexes(this.#tieBreakers.length, (a, b) => this.compare(a, b));
  }
}

/** Sort keys of all songs that fit, for one field. */
interface Column {
  readonly keyOf: (facts: Facts) => SortKey;
  readonly descending: boolean;
  readonly keys: SortKey[];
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
    return (facts) => sorted(field.of(facts)[0] ?? '');
  }
  // NaN cannot be sorted
  return (facts) => Number(field.of(facts)) || 0;
}

/** The sort key for a random order, which stays the same for one playlist throughout a day. */
function chanceOf({ now, seed }: Moment): (facts: Facts) => number {
  const chance = Number.parseInt(contentId('random order', seed, String(dayOf(now))).slice(0, 8), 16);
  return ({ id, sharedRecording = id }) => mix(Number.parseInt(sharedRecording.slice(-8), 16) ^ chance);
}
