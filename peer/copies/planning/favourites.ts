// The songs that get spare copies first when there isn't room for all: those that anyone has liked, put in a playlist
// or played.
import type { SongId } from '../../../lib/ids.ts';
import { kindOf } from '../../../lib/protocol/kinds.ts';
import type { Operation } from '../../../lib/protocol/operation.ts';
import { type Clock, type Millis, restAfter } from '../../../lib/time.ts';
import type { Catalog } from '../../../storage/library/catalog.ts';
import type { Library } from '../../../storage/library/library.ts';
import { splitDisc } from '../../../lib/music/names.ts';
import { albumIdOf } from '../../../storage/library/names.ts';
import type { PlaylistContents } from '../../user-data/playlists/contents.ts';
import type { People } from '../../user-data/user-data.ts';

/** Plays and new files are frequent, and a pass over a long history is slow, so its result is reused for a while. */
const AGE_MS_MIN: Millis = 1_000;
const BUSY_SHARE = 1 / 1_000;
/** Puts liked and listed songs before those that were only played. */
const CHOSEN_WEIGHT = 1_000_000;
const CHOSEN_KINDS: ReadonlySet<string> = new Set(['star', 'item', 'playlist']);

export interface FavouritesOptions {
  readonly clock: Pick<Clock, 'now'>;
  readonly catalog: Pick<Catalog, 'current' | 'settled'>;
  readonly people: People;
}

/** Whether any of these changes is a like or an edit of a playlist. */
export const changesFavourites = (changed: readonly Operation[]): boolean =>
  changed.some(({ key }) => CHOSEN_KINDS.has(kindOf(key)));

function* chosenSongs(
  { profiles, stars, playlists }: People,
  library: Library,
  contents?: PlaylistContents,
): Generator<SongId> {
  for (const { profile } of profiles.all()) {
    for (const { song } of stars.of(profile)) yield song;
    for (const { id } of stars.albumsOf(profile)) for (const song of library.album(id)?.songs ?? []) yield song.id;
  }
  for (const { id } of playlists.all())
    for (const song of playlists.storedSongs(id)) yield contents?.songOf(song) ?? song;
}

const audioOf = (library: Library, song: SongId): SongId => library.song(library.recordings.idOf(song))?.audio ?? song;

export class Favourites {
  readonly #options: FavouritesOptions;
  #weights = new Map<SongId, number>();
  #expiresAt: Millis = -Infinity;
  /** The liked and listed songs that are included in the weights, each with its encoding. */
  readonly #chosen = new Map<SongId, SongId>();
  #areChoicesStale = false;
  /** Matches playlist entries that were stored by name to songs. `weights` can't await `playlists.contents()`, so the
   *  result from `load` is kept. It stays current, because a background task updates the matches that it reads. */
  #contents: PlaylistContents | undefined;
  #likedAlbums: ReadonlySet<string> = new Set();

  constructor(options: FavouritesOptions) {
    this.#options = options;
  }

  /** A weight for each favourite, by the id of its best encoding. Heavier ones are copied first. */
  get weights(): ReadonlyMap<SongId, number> {
    const { clock, catalog, people } = this.#options;
    const library = catalog.current;
    if (!library) return new Map();
    const startedAt = clock.now();
    if (startedAt >= this.#expiresAt) {
      this.#weights = new Map();
      this.#chosen.clear();
      for (const [song, plays] of people.plays.ofAll()) this.#add(audioOf(library, song), plays);
      this.#updateChoices(library);
      this.#expiresAt = clock.now() + Math.max(AGE_MS_MIN, restAfter(clock.now() - startedAt, BUSY_SHARE));
    } else if (this.#areChoicesStale) this.#updateChoices(library);
    return this.#weights;
  }

  /** Looks up only the songs that were liked or listed since the last time, and leaves the history alone. */
  #updateChoices(library: Library): void {
    const { people } = this.#options;
    const chosen = new Set(chosenSongs(people, library, this.#contents));
    for (const [song, audio] of this.#chosen) {
      if (chosen.delete(song)) continue;
      this.#chosen.delete(song);
      this.#add(audio, -CHOSEN_WEIGHT);
    }
    for (const song of chosen) {
      const audio = audioOf(library, song);
      this.#chosen.set(song, audio);
      this.#add(audio, CHOSEN_WEIGHT);
    }
    const albums = people.profiles.all().flatMap(({ profile }) => people.stars.albumsOf(profile));
    this.#likedAlbums = new Set(albums.map(({ id }) => id));
    this.#areChoicesStale = false;
  }

  #add(audio: SongId, weight: number): void {
    const total = (this.#weights.get(audio) ?? 0) + weight;
    if (total > 0) this.#weights.set(audio, total);
    else this.#weights.delete(audio);
  }

  /** Whether anyone likes this audio or its album, or has it in a playlist. This also works for deleted songs. */
  isLikedOrListed(audio: SongId): boolean {
    const { weights } = this;
    const library = this.#options.catalog.current;
    const isChosen = (id: SongId): boolean => (weights.get(id) ?? 0) >= CHOSEN_WEIGHT;
    return (library?.entriesOf(audio) ?? []).some(
      ({ id, albumCredit, albumTags }) =>
        [audio, id, ...(library?.recordings.storedIds(id) ?? [])].some(isChosen) ||
        this.#likedAlbums.has(albumIdOf(albumCredit.text, splitDisc(albumTags.name).album)),
    );
  }

  /** A like or a playlist has changed. */
  choicesChanged(): void {
    this.#areChoicesStale = true;
  }

  /** Resolves when the weights include all likes and playlists. */
  async load(): Promise<void> {
    const { people, catalog } = this.#options;
    await people.settled();
    await catalog.settled();
    this.#contents = await people.playlists.contents(people.playlists.all());
    this.#expiresAt = -Infinity;
  }
}
