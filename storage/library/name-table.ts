// Artists, albums or genres, found by id and by every way in which tags write them.
import { SortedList } from './sorted-list.ts';
import type { Spelling, Named } from './album-artist-genre.ts';

export class NameTable<Id extends string, T extends Named<Id>> {
  readonly things = new Map<Id, T>();
  readonly #spellings = new Map<string, Spelling<T>>();
  readonly #lists: SortedList<T>[] = [];
  readonly #make: new (id: Id) => T;

  constructor(make: new (id: Id) => T) {
    this.#make = make;
  }

  /** List of all things, which stays in this order. */
  inOrder(compare: (a: T, b: T) => number): SortedList<T> {
    const list = new SortedList<T>(() => this.things.values(), compare);
    this.#lists.push(list);
    return list;
  }

  /** Spelling that a song uses. Count a song for it before anything else reads the table.
   *  @param by keeps apart what is written alike: albums of two artists
   *  @param idOf is asked for new spellings alone */
  spell(
    text: string,
    { sort = '', by = '', idOf }: { readonly sort?: string | undefined; readonly by?: string; readonly idOf: () => Id },
  ): Spelling<T> {
    const key = `${text}\0${sort}\0${by}`;
    const known = this.#spellings.get(key);
    if (known !== undefined) return known;
    const id = idOf();
    const of = this.things.get(id) ?? new this.#make(id);
    const spelling: Spelling<T> = { key, text, sort, of, songs: 0 };
    this.things.set(id, of);
    return spelling;
  }

  changed(thing: T): void {
    thing.changed();
    for (const list of this.#lists) list.changed(thing);
  }

  /** Counts songs that use a spelling, or no longer do. A thing goes with its last song. */
  count(spelling: Spelling<T>, by: number): void {
    const { of, key } = spelling;
    const wasUsed = spelling.songs > 0;
    spelling.songs += by;
    this.changed(of);
    if (wasUsed && spelling.songs > 0) return;
    if (spelling.songs > 0) {
      of.spellings.add(spelling);
      this.#spellings.set(key, spelling);
    } else {
      of.spellings.delete(spelling);
      this.#spellings.delete(key);
    }
    if (of.isEmpty) this.things.delete(of.id);
    else this.things.set(of.id, of);
  }
}
