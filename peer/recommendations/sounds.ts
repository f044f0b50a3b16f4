// The sound of every song that some machine has described, in one array, so that a song is compared with all others in
// a few milliseconds.
import type { SongId } from '../../lib/ids.ts';
import type { Operation } from '../../lib/protocol/operation.ts';
import { decodeSound, parseSoundKey, type Sound, SOUND_NUMBERS, SOUND_PREFIX } from '../../lib/music/audio-features.ts';
import type { OperationStore } from '../../storage/operation-store.ts';
import { Best } from '../../storage/library/search/best.ts';

const ROWS_AT_FIRST = 1_024;
/** A sound as numbers whose squares sum up to about 1. */
export type Direction = Float32Array;
const FULL_SCALE = 32_767;

export interface Near {
  readonly song: SongId;
  /** 1 for the same sound, 0 for one that has nothing in common. */
  readonly likeness: number;
}

export class Sounds {
  readonly #rows = new Map<SongId, number>();
  readonly #songs: SongId[] = [];
  #numbers = new Int16Array(ROWS_AT_FIRST * SOUND_NUMBERS);
  /** Kept from one question to the next, since a new array for each would keep the garbage collector busy. */
  #likenesses = new Float32Array(ROWS_AT_FIRST);

  get size(): number {
    return this.#songs.length;
  }

  has(song: SongId): boolean {
    return this.#rows.has(song);
  }

  /** Reads what machines have described so far. */
  async load(store: Pick<OperationStore, 'registers'>): Promise<void> {
    for await (const operations of store.registers(SOUND_PREFIX)) this.refresh(operations);
  }

  /** Takes in new descriptions. One that is withdrawn stays: the song may come back, and the library knows if not.
   *  @returns whether any was new */
  refresh(operations: Iterable<Operation>): boolean {
    const before = this.size;
    for (const { key, value } of operations) {
      const song = parseSoundKey(key);
      const sound = song && value && decodeSound(value);
      if (song && sound) this.#put(song, sound);
    }
    return this.size > before;
  }

  clear(): void {
    this.#rows.clear();
    this.#songs.length = 0;
  }

  of(song: SongId): Direction | undefined {
    const row = this.#rows.get(song);
    if (row === undefined) return undefined;
    const numbers = this.#numbers.subarray(row * SOUND_NUMBERS, (row + 1) * SOUND_NUMBERS);
    return Float32Array.from(numbers, (number) => number / FULL_SCALE);
  }

  /** Likeness of a song to a direction. Undefined for a song without a sound. */
  likeness(song: SongId, to: Direction): number | undefined {
    const row = this.#rows.get(song);
    if (row === undefined) return undefined;
    let sum = 0;
    for (let i = 0, at = row * SOUND_NUMBERS; i < SOUND_NUMBERS; i++, at++)
      sum += (this.#numbers[at] as number) * (to[i] as number);
    return sum / FULL_SCALE;
  }

  /** Compares all songs with a direction. @returns their likenesses by row, until the next call */
  #compareAll(to: Direction): Float32Array {
    const numbers = this.#numbers;
    const factors = Float64Array.from(to, (number) => number / FULL_SCALE);
    const found = this.#likenesses;
    const { size } = this;
    for (let row = 0, at = 0; row < size; row++) {
      // four sums side by side take half the time of one
      let a = 0;
      let b = 0;
      let c = 0;
      let d = 0;
      for (let i = 0; i < SOUND_NUMBERS; i += 4, at += 4) {
        a += (numbers[at] as number) * (factors[i] as number);
        b += (numbers[at + 1] as number) * (factors[i + 1] as number);
        c += (numbers[at + 2] as number) * (factors[i + 2] as number);
        d += (numbers[at + 3] as number) * (factors[i + 3] as number);
      }
      found[row] = a + b + c + d;
    }
    return found;
  }

  /** The songs that sound most like a direction, the nearest first.
   *  @param without songs that are left out */
  nearest(to: Direction, count: number, without: ReadonlySet<SongId>): readonly Near[] {
    const likenesses = this.#compareAll(to);
    // looking for each song in the set would take longer than all the rest
    const best = new Best(count + without.size, (a, b) => a - b);
    for (let row = 0; row < this.size; row++) best.offer(-(likenesses[row] as number), row);
    const found = best
      .drain()
      .map((row) => ({ song: this.#songs[row] as SongId, likeness: likenesses[row] as number }));
    return found.filter(({ song }) => !without.has(song)).slice(0, count);
  }

  #put(song: SongId, sound: Sound): void {
    let row = this.#rows.get(song);
    if (row === undefined) {
      // part of a longer text would keep all of it
      const own = Buffer.from(song, 'latin1').toString('latin1') as SongId;
      row = this.#songs.push(own) - 1;
      this.#rows.set(own, row);
      if ((row + 1) * SOUND_NUMBERS > this.#numbers.length) {
        const larger = new Int16Array(2 * this.#numbers.length);
        larger.set(this.#numbers);
        this.#numbers = larger;
        this.#likenesses = new Float32Array(larger.length / SOUND_NUMBERS);
      }
    }
    this.#numbers.set(sound, row * SOUND_NUMBERS);
  }
}

/** The middle of some sounds. Weights below 0 lead away from a sound. Undefined without any sound. */
export function between(sounds: Iterable<readonly [Direction, number]>): Direction | undefined {
  const sum = new Float32Array(SOUND_NUMBERS);
  for (const [sound, weight] of sounds)
    for (let i = 0; i < SOUND_NUMBERS; i++) (sum[i] as number) += weight * (sound[i] as number);
  const length = Math.hypot(...sum);
  return length < 1e-6 ? undefined : sum.map((number) => number / length);
}
