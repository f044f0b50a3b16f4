// The genres of a library. There are few, so they are objects, and a snapshot only stores how many songs have each.
import { findableWords } from './matching.ts';
import { mostUsed } from '../../lib/music/most-used.ts';
import { sortText } from '../../lib/music/names.ts';
import { type GenreId, genreIdOf } from './names.ts';
import type { Archive } from './snapshot/archive.ts';
import type { SharedValues } from './table/shared-values.ts';
import { compareSortTexts } from '../../lib/music/collation.ts';

interface GenreSpelling {
  readonly of: Genre;
  readonly text: string;
}

export type GenreList = readonly GenreSpelling[];

const byName = (a: Genre, b: Genre): number => compareSortTexts(a.sort, b.sort) || (a.id < b.id ? -1 : 1);

export class Genre {
  readonly id: GenreId;
  songs = 0;
  /** The spelling that most songs use. */
  name = '';
  sort = '';
  words = '';
  readonly #spellings = new Map<string, number>();

  constructor(id: GenreId) {
    this.id = id;
  }

  get spellings(): string[] {
    return [...this.#spellings].flatMap(([text, songs]) => (songs > 0 ? text : []));
  }

  get isEmpty(): boolean {
    return this.songs === 0;
  }

  /** Adds `by` to the songs that use this spelling. @returns whether its place in the list of genres may have
   *  changed */
  count(text: string, by: number): boolean {
    this.songs += by;
    const name = mostUsed(this.#spellings.set(text, (this.#spellings.get(text) ?? 0) + by));
    if (name === this.name && name !== '') return false;
    [this.name, this.sort, this.words] = [name, sortText(name), findableWords(name)];
    return true;
  }
}

export class Genres {
  readonly #tags: SharedValues<readonly string[]>;
  readonly #byId = new Map<string, Genre>();
  readonly #byText = new Map<string, GenreSpelling>();
  /** The genres and the number of tracks for each value of the tag, by its number in the song table. */
  readonly #lists: GenreList[] = [];
  readonly #counts = new Map<number, number>();
  #sorted: readonly Genre[] | undefined;

  constructor(tags: SharedValues<readonly string[]>) {
    this.#tags = tags;
  }

  get all(): readonly Genre[] {
    return (this.#sorted ??= [...this.#byId.values()].filter(({ isEmpty }) => !isEmpty).sort(byName));
  }

  get(id: string): Genre | undefined {
    const genre = this.#byId.get(id);
    return genre?.isEmpty ? undefined : genre;
  }

  /** Each genre of a tag once, in its first spelling. */
  listAt(list: number): GenreList {
    return (this.#lists[list] ??= this.#tags
      .at(list)
      .map((text) => this.#byText.get(text) ?? this.#add(text))
      .filter(({ of }, i, all) => all.findIndex((other) => other.of === of) === i));
  }

  count(list: number, by: number): void {
    this.#counts.set(list, (this.#counts.get(list) ?? 0) + by);
    for (const { of, text } of this.listAt(list)) if (of.count(text, by)) this.#sorted = undefined;
  }

  persist(archive: Archive): void {
    for (const [list, songs] of archive.value([...this.#counts])) if (!this.#counts.has(list)) this.count(list, songs);
  }

  #add(text: string): GenreSpelling {
    const id = genreIdOf(text);
    const spelling = { text, of: this.#byId.get(id) ?? new Genre(id) };
    this.#byId.set(id, spelling.of);
    this.#byText.set(text, spelling);
    return spelling;
  }
}
