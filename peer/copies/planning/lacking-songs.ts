// Finds the next songs that need copies, for the director (../director.ts), which assigns them to computers in rounds.
//
// Songs with the same holders (the computers with an original or a copy) need the same copies, so there is a cursor for
// each combination of holders, and a round only reads as many songs as it can hand out. A cursor that reaches the end
// starts another lap, which finds new songs and failed copies. Losing a cursor, as when another computer becomes the
// director, only costs time.
import { setImmediate } from 'node:timers/promises';
import type { SongId } from '../../../lib/ids.ts';
import { parseCopyKey, parseDescriptionKey, sizeOf } from '../../../lib/music/song.ts';
import { forgottenPeer, HERE_KEY } from '../../../lib/protocol/forget.ts';
import { UNREADABLE_PREFIX } from '../../../lib/protocol/unreadable.ts';
import type { Catalog } from '../../../storage/library/catalog.ts';
import type { Library } from '../../../storage/library/library.ts';
import type { Holders, Song } from '../../../storage/library/song-view.ts';
import type { HeldFile } from '../../../storage/library/table/holder-table.ts';

/** Songs that are read before the event loop gets its turn: some 5 ms. */
const SONGS_PER_TURN = 512;
/** With more changes than this between two rounds, the sizes of all songs are read again instead. */
const CHANGES_MAX = 4_096;

/** Turns a song into something to hand out, or passes over it. */
type Select<T> = (song: Song<HeldFile>) => T | undefined;

/** The position among the songs of one combination of holders. */
class Place {
  cursor: Iterator<Song<HeldFile>> | undefined;
  /** The songs of the last round. They come first again, in case nobody took them. */
  offered: readonly SongId[] = [];
  /** No song with these holders is smaller. */
  smallestBytes = 0;
  /** The smallest size in the current lap, which becomes `smallestBytes` when the lap ends. */
  smallestOfLapBytes = 0;

  measure({ files }: Song<HeldFile>): void {
    const bytes = Math.min(...files.map(({ description }) => sizeOf(description)));
    this.smallestBytes = Math.min(this.smallestBytes, bytes);
    this.smallestOfLapBytes = Math.min(this.smallestOfLapBytes, bytes);
  }
}

export const holdersKey = ({ owners, copiers, unreadable = [] }: Holders): string =>
  `${owners}/${copiers}/${unreadable}`;

export class LackingSongs {
  readonly #catalog: Pick<Catalog, 'complete' | 'library'>;
  readonly #signal: AbortSignal;
  #library: Library | undefined;
  readonly #places = new Map<string, Place>();
  /** The keys of the registers that have changed since the last round. */
  #changed: string[] | 'all' = 'all';
  #read = 0;

  constructor(catalog: Pick<Catalog, 'complete' | 'library'>, signal: AbortSignal) {
    this.#catalog = catalog;
    this.#signal = signal;
  }

  refresh(changed: readonly { readonly key: string }[]): void {
    for (const { key } of changed) {
      if (this.#changed === 'all') return;
      // Unreadable files, and a computer that is forgotten or returns, can change the holders of many songs at once.
      const isSweeping = key.startsWith(UNREADABLE_PREFIX) || key === HERE_KEY || forgottenPeer(key) !== undefined;
      if (parseCopyKey(key) ?? parseDescriptionKey(key)) this.#changed.push(key);
      if (isSweeping || this.#changed.length > CHANGES_MAX) this.#changed = 'all';
    }
  }

  /** Begins a round. @returns every combination of holders in the library */
  async groups(): Promise<Holders[]> {
    await this.#catalog.complete();
    const changed = this.#changed;
    this.#changed = [];
    const library = await this.#catalog.library();

    const groups = library.holderCounts.map(([holders]) => holders);
    const keys = new Set(groups.map(holdersKey));
    for (const [key, place] of this.#places) {
      if (library !== this.#library || !keys.has(key)) this.#places.delete(key);
      else if (changed === 'all') place.smallestBytes = place.smallestOfLapBytes = 0;
    }
    this.#library = library;

    for (const key of changed === 'all' ? [] : changed) {
      const payload = parseCopyKey(key);
      for (const audio of payload ? library.holders.audiosOf(payload) : [parseDescriptionKey(key)?.song as SongId]) {
        const place = this.#places.get(this.#groupOf(audio));
        const song = place && this.#songOf(audio);
        if (song) place.measure(song);
      }
      await this.#pace();
    }

    return groups;
  }

  /** A lower bound on the size of these songs, so that none has to be read while the caches are full. */
  smallestBytes(holders: Holders): number {
    return this.#places.get(holdersKey(holders))?.smallestBytes ?? 0;
  }

  /** The next songs with these holders. If there are fewer than `count`, every song was considered. */
  async next<T>(holders: Holders, count: number, select: Select<T>): Promise<T[]> {
    const key = holdersKey(holders);
    const place = this.#places.getOrInsertComputed(key, () => new Place());

    const found = new Map<SongId, T>();
    const consider = (song: Song<HeldFile> | undefined): void => {
      const selected = song && select(song);
      if (song && selected) found.set(song.id, selected);
    };

    for (const audio of place.offered) if (this.#groupOf(audio) === key) consider(this.#songOf(audio));
    for (let isNewLap = false; this.#library && found.size < count; await this.#pace()) {
      if (!place.cursor) {
        if (isNewLap) break;
        isNewLap = true;
        place.cursor = this.#library.encodings((each) => holdersKey(each) === key);
        place.smallestOfLapBytes = Infinity;
      }

      const { done, value: song } = place.cursor.next();
      if (done) {
        place.cursor = undefined;
        place.smallestBytes = place.smallestOfLapBytes;
      } else {
        place.measure(song);
        consider(song);
      }
    }

    place.offered = [...found.keys()];
    return [...found.values()];
  }

  /** The favourites that have any of these holders, the heaviest first. */
  async favourites<T>(
    weights: ReadonlyMap<SongId, number>,
    { groups, count }: { readonly groups: readonly Holders[]; readonly count: number },
    select: Select<T>,
  ): Promise<T[]> {
    const keys = new Set(groups.map(holdersKey));
    const lacking: (readonly [SongId, number])[] = [];
    for (const favourite of weights) {
      if (keys.has(this.#groupOf(favourite[0]))) lacking.push(favourite);
      await this.#pace();
    }

    const found: T[] = [];
    for (const [audio] of lacking.sort((a, b) => b[1] - a[1])) {
      const song = this.#songOf(audio);
      const selected = song && select(song);
      if (selected && found.push(selected) === count) break;
      await this.#pace();
    }
    return found;
  }

  #groupOf(audio: SongId): string {
    const entry = this.#library?.entry(audio);
    return entry?.exists ? holdersKey(entry.holders) : '';
  }

  #songOf(audio: SongId): Song<HeldFile> | undefined {
    const entry = this.#library?.entry(audio);
    return entry && this.#library?.filesOf(entry);
  }

  #pace(): Promise<void> | undefined {
    return ++this.#read % SONGS_PER_TURN === 0 ? setImmediate(undefined, { signal: this.#signal }) : undefined;
  }
}
