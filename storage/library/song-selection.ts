// Some songs of the catalog, chosen step by step: those that match words, without those that somebody has hidden, and
// so on. A selection takes one bit for each song.
import type { SongId } from '../../lib/ids.ts';
import { withRetries } from '../../lib/music/plainer-query.ts';
import { SongSet } from './search/song-set.ts';
import type { SongOrder, SongOrders } from './song-orders.ts';

export class SongSelection {
  readonly #orders: SongOrders;
  readonly #songs: SongSet;

  /** @param words as in a search; '' selects all songs */
  constructor(orders: SongOrders, words: string) {
    this.#orders = orders;
    this.#songs = new SongSet(orders.end);
    if (words === '') this.#songs.addUntil(orders.end);
    else
      withRetries(
        words,
        (wanted) => orders.index.findAll(wanted, this.#songs),
        (count) => count,
      );
  }

  only(ids: Iterable<SongId>): void {
    this.#songs.intersect(this.#setOf(ids));
  }

  onlyAmong(songs: SongSet): void {
    this.#songs.intersect(songs);
  }

  without(ids: Iterable<SongId>): void {
    this.#songs.removeAll(this.#setOf(ids));
  }

  /** The selected songs in the order of a list. */
  of({ songs, letters }: SongOrder): SongOrder {
    const kept = new Uint32Array(songs.length);
    const starts: number[] = [];
    let count = 0;
    for (let i = 0; i < songs.length; i++) {
      while (i === letters[starts.length]) starts.push(count);
      const song = songs[i] as number;
      if (this.#songs.has(song)) kept[count++] = song;
    }
    while (starts.length < letters.length) starts.push(count);
    return { songs: kept.slice(0, count), letters: starts };
  }

  #setOf(ids: Iterable<SongId>): SongSet {
    const songs = new SongSet(this.#orders.end);
    for (const id of ids) {
      const song = this.#orders.numberOf(id);
      if (song !== undefined) songs.add(song);
    }
    return songs;
  }
}
