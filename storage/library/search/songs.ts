// The columns of the catalog: for each song 16 bytes of id, its release, its artist, its place on the release, its
// length and the time when it was added, in typed arrays by a small dense number that stands for the song everywhere
// else in the index.
import { ID_BYTES, type SongId } from '../../../lib/ids.ts';
import { mix } from '../../../lib/mix.ts';
import type { Archive } from '../snapshot/archive.ts';
import { grown } from './arena.ts';
import { NumberTable } from './number-table.ts';

const PLACE_MAX = 0xffff;
const ID_WORDS = ID_BYTES / 4;

interface Columns {
  readonly release: number;
  readonly artist: number;
  readonly place: number;
  readonly durationMs: number;
  /** Unix time. */
  readonly addedSeconds: number;
}

export class Songs {
  #ids = new Uint32Array(256) as Uint32Array<ArrayBuffer>;
  #idBytes = Buffer.from(this.#ids.buffer);
  #releases = new Uint32Array(256) as Uint32Array;
  #artists = new Uint32Array(256) as Uint32Array;
  #places = new Uint32Array(256) as Uint32Array;
  #durations = new Uint32Array(256) as Uint32Array;
  #added = new Uint32Array(256) as Uint32Array;
  #count = 0;
  readonly #free: number[] = [];
  /** Number of deletions before that of each free number. */
  readonly #freedAt: number[] = [];
  #deletions = 0;
  #reusedUntil = 0;
  readonly #sought = new Uint32Array(ID_WORDS);
  readonly #soughtBytes = Buffer.from(this.#sought.buffer);
  readonly #table = new NumberTable((song) => mix(this.#ids[song * ID_WORDS] as number));
  readonly #isSought = (song: number): boolean => {
    for (let i = 0; i < ID_WORDS; i++) if (this.#ids[song * ID_WORDS + i] !== this.#sought[i]) return false;
    return true;
  };

  /** Moment for `areSame`. It grows with every deletion. */
  get deletions(): number {
    return this.#deletions;
  }

  /** Whether all numbers of an earlier moment still stand for the same songs, if for any. Those of deleted songs are
   *  given to new ones. */
  areSame(deletions: number): boolean {
    return this.#reusedUntil <= deletions;
  }

  get size(): number {
    return this.#count - this.#free.length;
  }

  /** One more than the greatest number of a song. */
  get end(): number {
    return this.#count;
  }

  /** The number of the song with this id, or -1. */
  find(id: SongId): number {
    this.#soughtBytes.write(id, 'hex');
    return this.#table.find(mix(this.#sought[0] as number), this.#isSought);
  }

  /** A number for the id that `find` has just looked for in vain. */
  addSought(): number {
    this.#reusedUntil = Math.max(this.#reusedUntil, this.#freedAt.pop() ?? 0);
    const song = this.#free.pop() ?? this.#count++;
    const ids = grown(this.#ids, this.#count * ID_WORDS) as Uint32Array<ArrayBuffer>;
    if (ids !== this.#ids) {
      this.#ids = ids;
      this.#idBytes = Buffer.from(ids.buffer);
    }
    this.#ids.set(this.#sought, song * ID_WORDS);
    this.#releases = grown(this.#releases, this.#count);
    this.#artists = grown(this.#artists, this.#count);
    this.#places = grown(this.#places, this.#count);
    this.#durations = grown(this.#durations, this.#count);
    this.#added = grown(this.#added, this.#count);
    this.#table.add(mix(this.#ids[song * ID_WORDS] as number), song);
    return song;
  }

  delete(song: number): void {
    this.#table.remove(mix(this.#ids[song * ID_WORDS] as number), song);
    this.#free.push(song);
    this.#deletions += 1;
    this.#freedAt.push(this.#deletions);
  }

  set(song: number, { release, artist, place, durationMs, addedSeconds }: Columns): void {
    this.#releases[song] = release;
    this.#artists[song] = artist;
    this.#places[song] = place;
    this.#durations[song] = durationMs;
    this.#added[song] = addedSeconds;
  }

  idOf(song: number): SongId {
    return this.#idBytes.toString('hex', song * ID_BYTES, (song + 1) * ID_BYTES) as SongId;
  }

  compareIds(a: number, b: number): number {
    return this.#idBytes.compare(this.#idBytes, b * ID_BYTES, (b + 1) * ID_BYTES, a * ID_BYTES, (a + 1) * ID_BYTES);
  }

  releaseOf(song: number): number {
    return this.#releases[song] as number;
  }

  artistOf(song: number): number {
    return this.#artists[song] as number;
  }

  placeOf(song: number): number {
    return this.#places[song] as number;
  }

  durationOf(song: number): number {
    return this.#durations[song] as number;
  }

  /** Unix time in seconds. */
  addedAt(song: number): number {
    return this.#added[song] as number;
  }

  persist(archive: Archive): void {
    this.#ids = archive.array(this.#ids);
    this.#idBytes = Buffer.from(this.#ids.buffer);
    this.#releases = archive.array(this.#releases);
    this.#artists = archive.array(this.#artists);
    this.#places = archive.array(this.#places);
    this.#durations = archive.array(this.#durations);
    this.#added = archive.array(this.#added);
    this.#count = archive.value(this.#count);
    this.#deletions = archive.value(this.#deletions);
    archive.list(this.#free);
    archive.list(this.#freedAt);
    this.#table.persist(archive);
  }
}

/** Disc and track in one number that sorts as they do. A disc that is not named is the first. */
export const placeOn = (disc: number, track: number): number =>
  Math.min(Math.max(disc, 1), PLACE_MAX) * (PLACE_MAX + 1) + Math.min(track, PLACE_MAX);
export const isFirstTrack = (place: number): boolean => place % (PLACE_MAX + 1) === 1;
