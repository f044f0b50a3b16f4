// The sound (audio features) of every song that some machine has analysed, in one array, so that a song is compared
// with all others in a few milliseconds. Sounds are stored by encoding, and a song uses that of any encoding of its
// recording.
import { type SetOrUnion, SetUnion } from '../../lib/collections/set-union.ts';
import type { SongId } from '../../lib/ids.ts';
import type { Operation } from '../../lib/protocol/operation.ts';
import { decodeSound, parseSoundKey, type Sound, SOUND_NUMBERS } from '../../lib/music/audio-features.ts';
import { type SongRelations, UNRELATED } from '../user-data/base/song-relations.ts';
import { Best } from '../../storage/library/search/best.ts';

const ROWS_AT_FIRST = 1_024;
/** Allowance for recordings that are described in several encodings. */
const ROWS_PER_RECORDING = 2;
/** A sound as numbers whose squares sum up to about 1. */
export type Direction = Float32Array;
const FULL_SCALE = 32_767;

export interface Neighbour {
  readonly song: SongId;
  /** 1 for the same sound, 0 for one that has nothing in common. */
  readonly likeness: number;
}

function highestRows(values: Float32Array, count: number): number[] {
  const best = new Best(count, (a, b) => a - b);
  let floor = -Infinity;
  for (let row = 0; row < values.length; row++) {
    const value = values[row] as number;
    if (value <= floor) continue;
    best.offer(-value, row);
    floor = -best.keyToBeat;
  }
  return best.drain();
}

export class Sounds {
  readonly #rows = new Map<SongId, number>();
  readonly #songs: SongId[] = [];
  #numbers = new Int16Array(ROWS_AT_FIRST * SOUND_NUMBERS);
  /** Kept from one question to the next, since a new array for each would keep the garbage collector busy. */
  #likenesses = new Float32Array(ROWS_AT_FIRST);
  /** The songs of a library are the same large set in every question. */
  readonly #rowsOfSets = new WeakMap<ReadonlySet<SongId>, { readonly state: string; readonly rows: Uint32Array }>();

  readonly #recordings: () => SongRelations;

  constructor(recordings = (): SongRelations => UNRELATED) {
    this.#recordings = recordings;
  }

  get size(): number {
    return this.#songs.length;
  }

  /** Whether this very encoding is described. */
  has(song: SongId): boolean {
    return this.#rows.has(song);
  }

  #rowOf(song: SongId): number | undefined {
    const own = this.#rows.get(song);
    if (own !== undefined) return own;
    const described = this.#recordings()
      .storedIds(song)
      .find((id) => this.#rows.has(id));
    return described && this.#rows.get(described);
  }

  /** Takes in the sounds of changed registers. A sound whose register is deleted stays, because its song may come back,
   *  and the library knows which songs are gone.
   *  @returns whether any was new */
  refresh(operations: Iterable<Operation>): boolean {
    const before = this.size;
    for (const { key, value } of operations) {
      const song = parseSoundKey(key);
      const sound = song && value && decodeSound(value);
      // The id is copied, because it is a slice of the key.
      if (song && sound) this.put(Buffer.from(song, 'latin1').toString('latin1') as SongId, sound);
    }
    return this.size > before;
  }

  /** All described encodings and their numbers, in the same order. */
  get all(): { readonly songs: readonly SongId[]; readonly numbers: Int16Array } {
    return { songs: this.#songs, numbers: this.#numbers.subarray(0, this.size * SOUND_NUMBERS) };
  }

  numbersOf(song: SongId): Sound | undefined {
    const row = this.size === 0 ? undefined : this.#rowOf(song);
    return row === undefined ? undefined : this.#numbers.subarray(row * SOUND_NUMBERS, (row + 1) * SOUND_NUMBERS);
  }

  of(song: SongId): Direction | undefined {
    const numbers = this.numbersOf(song);
    return numbers && Float32Array.from(numbers, (number) => number / FULL_SCALE);
  }

  /** Likeness of a song to a direction. Undefined for a song without a sound. */
  likeness(song: SongId, to: Direction): number | undefined {
    const row = this.#rowOf(song);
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
      // Four sums side by side take half the time of one.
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

  /** The recordings that sound most like a direction, the nearest first.
   *  @param without recordings that are left out */
  nearest(to: Direction, count: number, without: SetOrUnion<SongId>): readonly Neighbour[] {
    return this.#mostAlike(this.#compareAll(to), count, without);
  }

  /** Like `nearest`, for any point on the way between two sounds. All songs are only compared with the two ends. */
  nearestBetween(
    begin: Direction,
    end: Direction,
  ): (share: number, count: number, without: SetOrUnion<SongId>) => readonly Neighbour[] {
    const toBegin = this.#compareAll(begin).slice(0, this.size);
    const toEnd = this.#compareAll(end).slice(0, this.size);
    return (share, count, without) => {
      const likenesses = this.#likenesses;
      for (let row = 0; row < toEnd.length; row++)
        likenesses[row] = (1 - share) * (toBegin[row] as number) + share * (toEnd[row] as number);
      return this.#mostAlike(likenesses, count, without);
    };
  }

  #mostAlike(likenesses: Float32Array, count: number, without: SetOrUnion<SongId>): readonly Neighbour[] {
    // Looking each row up in `without` would take longer than all the rest.
    const recordings = this.#recordings();
    const { parts, exceptions } = new SetUnion(without);
    if (exceptions) {
      const encodings = exceptions.values().flatMap((song) => [song, ...recordings.storedIds(song)]);
      const rows = this.#rowsOf(exceptions, encodings);
      const kept = Float32Array.from(rows, (row) => likenesses[row] as number);
      likenesses.fill(-Infinity);
      for (const [i, row] of rows.entries()) likenesses[row] = kept[i] as number;
    }
    for (const songs of parts) for (const row of this.#rowsOf(songs)) likenesses[row] = -Infinity;

    // Other encodings of the recordings that are left out may use up the first rows.
    for (let rows = ROWS_PER_RECORDING * count; ; rows *= 4) {
      const found = new Map<SongId, Neighbour>();
      for (const row of highestRows(likenesses.subarray(0, this.size), rows)) {
        if (found.size === count) break;
        const song = recordings.idOf(this.#songs[row] as SongId);
        if (!without.has(song) && !found.has(song)) found.set(song, { song, likeness: likenesses[row] as number });
      }
      if (found.size === count || rows >= this.size) return [...found.values()];
    }
  }

  /** @param songs may have grown since the last call, but must not have changed otherwise */
  #rowsOf(songs: ReadonlySet<SongId>, encodings: Iterable<SongId> = songs): Uint32Array {
    const state = `${songs.size} ${this.size}`;
    const known = this.#rowsOfSets.get(songs);
    if (known?.state === state) return known.rows;

    const found: number[] = [];
    for (const song of encodings) {
      const row = this.#rows.get(song);
      if (row !== undefined) found.push(row);
    }
    const rows = new Uint32Array(found);
    this.#rowsOfSets.set(songs, { state, rows });
    return rows;
  }

  /** @param song not a slice of a longer string, which would then stay in memory */
  put(song: SongId, sound: Sound): void {
    let row = this.#rows.get(song);
    if (row === undefined) {
      row = this.#songs.push(song) - 1;
      this.#rows.set(song, row);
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
export function centroid(sounds: Iterable<readonly [Direction, number]>): Direction | undefined {
  const sum = new Float32Array(SOUND_NUMBERS);
  for (const [sound, weight] of sounds)
    for (let i = 0; i < SOUND_NUMBERS; i++) (sum[i] as number) += weight * (sound[i] as number);
  const length = Math.hypot(...sum);
  return length < 1e-6 ? undefined : sum.map((number) => number / length);
}
