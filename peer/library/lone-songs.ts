// Songs that only one online machine holds. One pass through the catalog notes which machines hold each song, and later
// questions only look which of these machines are online. A new pass runs when somebody asks after a change. In a large
// library it takes seconds, so the answer is the former one until the pass is over.
import { setTimeout as pause } from 'node:timers/promises';
import type { PeerId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import { machinesOf } from '../../storage/library/song-view.ts';

export interface LoneSongsOptions {
  readonly catalog: Pick<Catalog, 'orders' | 'walk'>;
  readonly lives: (peer: PeerId) => boolean;
}

/** How long a listener waits for a new pass when the former answer can be shown. */
const PATIENCE_MS: Millis = 250;
/** Time between two passes, as a multiple of what one takes. */
const REST_FACTOR = 10;
/** More different sets of machines than this share the last number. */
const SETS_MAX = 2 ** 16;

interface Holders {
  /** Different sets of machines. */
  readonly sets: readonly (readonly PeerId[])[];
  /** Index of the set that holds each song, by the number of the song in the index. */
  readonly bySong: Uint16Array;
}

export class LoneSongs {
  readonly #options: LoneSongsOptions;
  #holders: Holders | undefined;
  #work: Promise<void> | undefined;
  #isStale = true;
  #passes = 0;
  #restsUntil: Millis = 0;

  constructor(options: LoneSongsOptions) {
    this.#options = options;
  }

  /** Call this after songs, or machines that hold them, have changed. */
  changed(): void {
    this.#isStale = true;
  }

  /** @returns whether only one online machine holds a song, by its number, and a text that differs whenever the answers
   *  may do so */
  async find(): Promise<{ readonly isLone: (song: number) => boolean; readonly state: string }> {
    if (this.#isStale && (this.#holders === undefined || performance.now() >= this.#restsUntil)) {
      this.#work ??= this.#pass().finally(() => (this.#work = undefined));
    }
    if (this.#work) {
      await Promise.race([this.#work, ...(this.#holders ? [pause(PATIENCE_MS, undefined, { ref: false })] : [])]);
    }
    const { sets, bySong } = this.#holders as Holders;
    const lone = sets.map((peers) => peers.filter(this.#options.lives).length === 1);
    return { isLone: (song) => lone[bySong[song] ?? 0] === true, state: `${this.#passes} ${lone.map(Number).join('')}` };
  }

  async #pass(): Promise<void> {
    const { catalog } = this.#options;
    const startedAt = performance.now();
    this.#isStale = false;
    try {
      const orders = await catalog.orders();
      const sets: (readonly PeerId[])[] = [[]];
      const known = new Map<string, number>([['', 0]]);
      const bySong = new Uint16Array(orders.end);
      for await (const songs of catalog.walk()) {
        for (const song of songs) {
          const number = orders.numberOf(song.id);
          if (number === undefined) continue;
          const peers = [...machinesOf(song)].sort();
          const key = peers.join();
          let set = known.get(key);
          if (set === undefined) {
            set = Math.min(sets.length, SETS_MAX - 1);
            known.set(key, set);
            sets[set] = peers;
          }
          bySong[number] = set;
        }
      }
      this.#holders = { sets, bySong };
      this.#passes += 1;
    } catch (error) {
      this.#isStale = true;
      throw error;
    }
    this.#restsUntil = performance.now() + REST_FACTOR * (performance.now() - startedAt);
  }
}
