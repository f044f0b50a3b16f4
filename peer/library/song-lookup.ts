// Finds songs by words or by id, within one scope, in whichever network this computer is in.
import type { SearchJson } from '../../lib/api/search.ts';
import type { SongJson } from '../../lib/api/songs.ts';
import { LazyList, type WithLazy } from '../../lib/collections/lazy-list.ts';
import { isId, type SongId } from '../../lib/ids.ts';
import { withRetries } from '../../lib/music/plainer-query.ts';
import { stationAsSong } from '../../lib/playback/station-id.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Library } from '../../storage/library/library.ts';
import type { Members } from '../members/members.ts';
import type { Station } from '../user-data/stations/station.ts';
import type { Page } from './browse.ts';
import { songsWithin } from './libraries.ts';
import { type Scope, songWithin, WHOLE_HOUSE } from './scope.ts';
import { listSongs, type SongDetail, toSongJson } from './song-json.ts';

export interface LookupSession {
  readonly catalog: Pick<Catalog, 'library' | 'soFar'>;
  readonly members: Pick<Members, 'isOnline'>;
  readonly people: { readonly stations: { get(id: SongId): Station | undefined } };
}

/** Finds the songs with some full ids, in the same order; null for a song that nobody has, or that is outside the
 *  limit. */
export type SongReader = (ids: readonly SongId[]) => Promise<readonly (SongJson | null)[]>;

/** Uses the library as loaded so far, but waits for it to catch up if a song isn't there, because callers act on a song
 *  being missing. */
const readerOf =
  (
    { catalog, members: { isOnline } }: LookupSession,
    { limit }: Scope,
    { withHolders = true }: SongDetail = {},
  ): SongReader =>
  async (ids) => {
    const read = (library: Library, id: SongId): SongJson | null => {
      const allowed = songWithin(library, limit, id);
      return (allowed && toSongJson(allowed, { library, isOnline, withHolders })) ?? null;
    };

    const soFar = await catalog.soFar();
    const songs = ids.map((id) => read(soFar, id));
    if (!songs.includes(null)) return songs;

    const whole = await catalog.library();
    return ids.map((id, i) => songs[i] ?? read(whole, id));
  };

export class SongLookup {
  readonly #session: () => Promise<LookupSession>;
  readonly #scope: Scope;

  constructor(session: () => Promise<LookupSession>, scope: Scope = WHOLE_HOUSE) {
    this.#session = session;
    this.#scope = scope;
  }

  within(scope: Scope): SongLookup {
    return new SongLookup(this.#session, scope);
  }

  /** @param words an empty string finds everything, ordered by artist and album */
  async search(words: string, page: Page): Promise<SearchJson> {
    const { total, songs } = await this.searchLazily(words, page);
    return { total, songs: await songs.toArray() };
  }

  async searchLazily(words: string, page: Page, detail?: SongDetail): Promise<WithLazy<SearchJson, 'songs'>> {
    const { catalog, members } = await this.#session();
    const library = await catalog.soFar();
    const only = this.#scope.listed && songsWithin(library, this.#scope.listed);
    const { total, ids } = withRetries(
      words,
      (wanted) => library.index.find(wanted, page, only),
      (found) => found.total,
    );
    return { total, songs: listSongs(ids, { catalog, isOnline: members.isOnline }, detail) };
  }

  /** @param id the full id, or its beginning */
  async get(id: SongId): Promise<SongJson | null> {
    const session = await this.#session();
    const fullId = isId(id) ? id : (await session.catalog.library()).idStartingWith(id);
    return (fullId && (await readerOf(session, this.#scope)([fullId]))[0]) ?? null;
  }

  /** For the slices of a long list. It stays with this network, even if the computer switches to another. */
  async reader(detail?: SongDetail): Promise<SongReader> {
    return readerOf(await this.#session(), this.#scope, detail);
  }

  /** The songs with these full ids, without those that nobody has. */
  async list(ids: readonly SongId[], detail?: SongDetail): Promise<LazyList<SongJson>> {
    const read = await this.reader(detail);
    return LazyList.from(ids).mapSlices(async (some) => (await read(some)).filter((song) => song !== null));
  }

  /** The songs with these full ids, in the same order; null for a song that nobody has. */
  async getMany(ids: readonly SongId[]): Promise<readonly (SongJson | null)[]> {
    return LazyList.from(ids)
      .mapSlices(await this.reader())
      .toArray();
  }

  /** Like `getMany`, for the entries of a queue, which may also be internet radio stations. */
  async getPlayable(ids: readonly SongId[]): Promise<readonly (SongJson | null)[]> {
    const songs = await this.getMany(ids);
    const { people } = await this.#session();
    return ids
      .map((id) => people.stations.get(id))
      .map((station, i) => (station ? stationAsSong(station) : (songs[i] ?? null)));
  }
}
