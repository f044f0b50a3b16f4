// Relates artists to the credits that name them, and counts the tracks of each credit. A credit is the list of artists
// in a song's artist or album artist tag, and is passed around as its number in the song table. An artist is described
// from these counts, so that takes no longer for Various Artists than for anyone else.
import type { Artist, Credited } from './album-artist-genre.ts';
import { mostUsed, tally } from '../../lib/music/most-used.ts';
import type { NamedTable } from './named-table.ts';
import { artistIdOf, isVarious, namesakeIdOf } from './names.ts';
import type { Archive } from './snapshot/archive.ts';
import { Links } from './table/links.ts';
import type { Description } from './table/named-rows.ts';
import { NumberColumn } from './table/number-column.ts';
import type { PackedValues } from './table/packed-values.ts';
import { Recent } from './table/recent.ts';
import type { Credit } from './table/shared-tags.ts';
import { type Mention, type Move, Namesakes } from './namesakes.ts';

/** Decodes the name only on demand, as a pass over many songs seldom needs it. */
class CreditedArtist implements Credited {
  readonly of: Artist;
  readonly #credit: number;
  readonly #position: number;

  constructor(of: Artist, credit: number, position: number) {
    this.of = of;
    this.#credit = credit;
    this.#position = position;
  }

  get text(): string {
    return this.of.listings.columns.credits.at(this.#credit).names[this.#position - 1] as string;
  }
}

/** The ids that one artist of a credit had before. Those from before a retagging go to the main artist. */
function formerIdsAt({ former = [], renamed }: Credit, position: number): string[] {
  return [...(position === 1 ? former : []), ...(renamed?.[position - 1] ?? [])].map((id) => `ar-${id}`);
}

export class Credits {
  /** The number of tracks that have each credit as their artist, and as their album artist. */
  readonly songs = new NumberColumn();
  readonly albumSongs = new NumberColumn();
  readonly #values: PackedValues<Credit>;
  readonly #artists: NamedTable<Artist>;
  /** From a credit to its artists, each with the position of their first mention, counted from 1. */
  readonly #links = new Links();
  readonly #namesakes: Namesakes;
  readonly #recent = new Recent<readonly Credited[]>();

  constructor(values: PackedValues<Credit>, artists: NamedTable<Artist>) {
    this.#values = values;
    this.#artists = artists;
    this.#namesakes = new Namesakes(artists.rows);
  }

  /** Links a credit to its artists, unless that was done before. */
  link(credit: number): void {
    if (credit === 0 || this.artistsOf(credit).length > 0) return;
    const { names, ids = [] } = this.#values.at(credit);
    const rows = names.map((name) => this.#artists.rows.rowOf(artistIdOf(name)));
    for (const row of new Set(rows)) this.#links.add({ from: credit, to: row }, rows.indexOf(row) + 1);
    for (const [i, id] of ids.entries())
      if (id !== '' && !isVarious(names[i] ?? '')) this.#namesakes.note(rows[i] as number, id);
    this.#recent.delete(credit);
  }

  /** The links that have to change because these artists have gained or lost a namesake: another artist with the
   *  same name and a different MusicBrainz id. */
  movesFor(artists: Iterable<Artist>): Move[] {
    const names = new Set([...artists].flatMap(({ row }) => this.#namesakes.nameOf(row) ?? []));
    return [...names].flatMap((name) => this.#namesakes.movesFor(name, (artist) => this.#mentionsOf(artist)));
  }

  /** Links one name in a credit to another artist. No track with this credit may be listed meanwhile. */
  move({ credit, position, artist, to }: Move): void {
    this.#links.add({ from: credit, to: artist }, -position);
    this.#links.add({ from: credit, to }, position);
    this.#recent.delete(credit);
  }

  #mentionsOf(artist: number): Mention[] {
    return this.#links.to(artist).map(({ row: credit, value: position }) => ({
      credit,
      position,
      artist,
      musicBrainzId: this.#values.at(credit).ids?.[position - 1],
      songs: this.songs.get(credit) + this.albumSongs.get(credit),
    }));
  }

  artistsOf(credit: number): readonly Credited[] {
    const known = this.#recent.get(credit);
    if (known) return known;
    const links = this.#links.from(credit);
    if (links.length > 1) links.sort((a, b) => a.value - b.value);
    const artists = links.map(({ row, value }) => new CreditedArtist(this.#artists.at(row), credit, value));
    return this.#recent.set(credit, artists);
  }

  /** The credits that name an artist. */
  naming(artist: Artist): number[] {
    return this.#links.to(artist.row).map(({ row }) => row);
  }

  /** How many of an artist's credits on songs and albums were once this other artist's. */
  takenOver(artist: Artist, former: string): number {
    let count = 0;
    for (const { row, value: position } of this.#links.to(artist.row))
      if (formerIdsAt(this.#values.at(row), position).includes(former))
        count += this.songs.get(row) + this.albumSongs.get(row);
    return count;
  }

  describe(artist: Artist): Description {
    const names = new Map<string, number>();
    const sorts = new Map<string, number>();
    const ids = new Map<string, number>();
    const formerIds = new Set<string>();
    // `name` is the row for the artist's name alone. It is another row if the artist has a namesake's id.
    const name = this.#namesakes.nameOf(artist.row) ?? artist.row;
    if (name !== artist.row && !artist.isEmpty) formerIds.add(this.#artists.rows.idOf(name));
    for (const { row, value: position } of this.#links.to(artist.row)) {
      const credit = this.#values.at(row);
      const songs = this.songs.get(row);
      tally(names, credit.names[position - 1], songs + this.albumSongs.get(row));
      tally(sorts, credit.sorts?.[position - 1], songs + this.albumSongs.get(row));
      if (credit.ids && credit.ids.length === this.artistsOf(row).length) tally(ids, credit.ids[position - 1], songs);
      const own = songs + this.albumSongs.get(row) > 0 && credit.ids?.[position - 1];
      if (own && name === artist.row) formerIds.add(namesakeIdOf(artist.id, own));
      if (songs + this.albumSongs.get(row) > 0) for (const id of formerIdsAt(credit, position)) formerIds.add(id);
    }
    return {
      name: mostUsed(names),
      sortName: mostUsed(sorts),
      musicBrainzId: mostUsed(ids),
      formerIds: [...formerIds],
    };
  }

  persist(archive: Archive): void {
    for (const part of [this.songs, this.albumSongs, this.#links, this.#namesakes]) part.persist(archive);
  }
}
