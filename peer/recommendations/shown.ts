// Suggestions and mixes as clients see them: whole songs, with reasons that people can read.
import type { MixesJson, SuggestionJson } from '../../lib/api/recommendations.ts';
import type { SongJson } from '../../lib/api/songs.ts';
import type { PeerId, SongId } from '../../lib/ids.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Library } from '../../storage/library/library.ts';
import { genresWithin } from '../library/genres.ts';
import type { LibraryScope } from '../library/libraries.ts';
import { songWithin } from '../library/scope.ts';
import { toSongsJson } from '../library/song-json.ts';
import type { Profile } from '../user-data/base/profile.ts';
import type { People } from '../user-data/user-data.ts';
import type { Mix } from './mixes.ts';
import type { Suggested } from './radio.ts';
import type { Sounds } from './sounds.ts';
import { reasonJson, reasonText } from './words.ts';

const COVERS = 4;

export interface SuggestionViewsOptions {
  readonly catalog: Pick<Catalog, 'library' | 'songs'>;
  readonly people: Pick<People, 'profiles'>;
  readonly sounds: Sounds;
  readonly isOnline: (peer: PeerId) => boolean;
}

export class SuggestionViews {
  readonly #options: SuggestionViewsOptions;

  constructor(options: SuggestionViewsOptions) {
    this.#options = options;
  }

  namesOfPeople(): (profile: Profile) => string {
    const names = new Map(this.#options.people.profiles.all().map(({ profile, name }) => [profile, name]));
    return (profile) => names.get(profile) ?? profile;
  }

  async songs(ids: Iterable<SongId>): Promise<ReadonlyMap<SongId, SongJson>> {
    const { catalog, isOnline } = this.#options;
    const songs = toSongsJson([...new Set(ids)], { library: await catalog.library(), isOnline });
    return new Map(songs.map((song) => [song.id as SongId, song]));
  }

  /** @param limit no song outside it is suggested, or named in a reason
   *  @param begin song that the others are compared with */
  async suggestions(
    all: readonly Suggested[],
    limit: LibraryScope | undefined,
    begin?: SongId,
  ): Promise<SuggestionJson[]> {
    const library = await this.#options.catalog.library();
    const suggested = all.flatMap((one) => suggestedWithin(library, limit, one) ?? []);
    const sound = begin && this.#options.sounds.of(begin);
    const songs = await this.songs(
      suggested.flatMap(({ song, reason }) => ('song' in reason ? [song, reason.song] : [song])),
    );
    const knownNames = { titleOf: (song: SongId) => songs.get(song)?.title ?? '', nameOf: this.namesOfPeople() };
    return suggested.flatMap(({ song: id, reason }) => {
      const song = songs.get(id);
      if (song === undefined) return [];
      const shown = reasonJson(reason, song, knownNames);
      const likeness = (sound && this.#options.sounds.likeness(id, sound)) ?? null;
      return [{ song, why: reasonText(shown, song), reason: shown, likeness }];
    });
  }
}

function suggestedWithin(
  library: Library,
  limit: LibraryScope | undefined,
  { song: id, reason }: Suggested,
): Suggested | undefined {
  const song = songWithin(library, limit, id);
  if (song === undefined) return undefined;
  if (!('song' in reason)) return { song, reason };

  const named = songWithin(library, limit, reason.song);
  if (named) return { song, reason: { ...reason, song: named } };
  return { song, reason: { kind: library.song(song)?.genres.length ? 'genre' : 'rest' } };
}

/** Whether the artist or genre in a mix's title is known within a limit. A mix may be older than the limit. */
export function isTitleWithin({ kind, about, like }: Mix, library: Library, limit: LibraryScope | undefined): boolean {
  if (limit === undefined) return true;
  if (kind === 'genre') return genresWithin(library, limit).all.some(({ name }) => name === about);
  if (kind !== 'artist') return true;

  const seeds = like.flatMap((id) => songWithin(library, limit, id) ?? []);
  return seeds.some((id) => library.song(id)?.artists.some(({ of }) => of.name === about));
}

const TITLES: Readonly<Record<Mix['kind'], (name: string) => string>> = {
  artist: (name) => `More like ${name}`,
  forgotten: () => 'Forgotten favourites',
  together: (name) => `${name} and you`,
  new: () => 'New to you',
  genre: (name) => `${name} mix`,
};

export function mixJson(
  { kind, about, times, songs }: Mix,
  number: number,
  { library, nameOf }: { readonly library: Library; readonly nameOf: (profile: Profile) => string },
): MixesJson['mixes'][number] {
  const name = kind === 'together' ? nameOf(about as Profile) : about;
  const here = songs.flatMap((song) => library.song(song) ?? []);
  const covers = new Set(here.flatMap(({ cover, album }) => cover || album?.of.facts.cover || []));
  return {
    id: String(number),
    kind,
    name,
    times,
    title: TITLES[kind](name),
    songs: here.length,
    durationMs: here.reduce((sum, { durationMs }) => sum + durationMs, 0),
    covers: [...covers].slice(0, COVERS),
  };
}
