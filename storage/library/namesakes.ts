// Tells apart artists who have the same name and different MusicBrainz ids. Each gets an id of their own, and the id of the
// name becomes a former id of them all. Songs that name no id go to the one with the most songs.
import { mostUsed, tally } from '../../lib/music/most-used.ts';
import { hashOf, namesakeIdOf } from './names.ts';
import type { Archive } from './snapshot/archive.ts';
import { Links } from './table/links.ts';
import type { NamedRows } from './table/named-rows.ts';
import { NumberColumn } from './table/number-column.ts';

/** One name in a credit, and the artist that it is linked to. */
export interface Mention {
  readonly credit: number;
  readonly position: number;
  readonly artist: number;
  readonly musicBrainzId: string | undefined;
  readonly songs: number;
}

/** A mention, and the row of the artist that it should be linked to instead. */
export type Move = Mention & { readonly to: number };

export class Namesakes {
  readonly #rows: NamedRows;
  /** A hash of the first MusicBrainz id of each name. */
  readonly #firstId = new NumberColumn();
  /** From the row of a name that has had several ids, to itself and the rows of its artists. */
  readonly #artists = new Links();

  constructor(rows: NamedRows) {
    this.#rows = rows;
  }

  /** Records a MusicBrainz id for the row of a name. A second id marks the name as one that artists may share. */
  note(name: number, musicBrainzId: string): void {
    const hash = hashOf(musicBrainzId) >>> 0 || 1;
    if (this.#firstId.get(name) === 0) this.#firstId.set(name, hash);
    else if (this.#firstId.get(name) !== hash) this.#artists.add({ from: name, to: name }, 1);
  }

  /** The row of an artist's name; undefined unless that name has had several MusicBrainz ids. */
  nameOf(artist: number): number | undefined {
    return this.#artists.to(artist)[0]?.row;
  }

  /** The mentions of a name that are linked to the wrong artist. */
  movesFor(name: number, mentionsOf: (artist: number) => readonly Mention[]): Move[] {
    const mentions = this.#artists
      .from(name)
      .flatMap(({ row }) => mentionsOf(row))
      .filter(({ songs }) => songs > 0);
    const ids = new Map<string, number>();
    for (const { musicBrainzId, songs } of mentions) tally(ids, musicBrainzId, songs);
    const shared = this.#rows.idOf(name);
    const largest = mostUsed(ids);
    return mentions.flatMap((mention) => {
      const to = ids.size > 1 ? this.#rows.rowOf(namesakeIdOf(shared, mention.musicBrainzId || largest)) : name;
      if (this.nameOf(to) === undefined) this.#artists.add({ from: name, to }, 1);
      return to === mention.artist ? [] : { ...mention, to };
    });
  }

  persist(archive: Archive): void {
    for (const part of [this.#firstId, this.#artists]) part.persist(archive);
  }
}
