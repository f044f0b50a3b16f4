// Finds songs by words or by id, in whichever network this computer is in.
import type { SearchJson } from '../../lib/api/search.ts';
import type { SongJson } from '../../lib/api/songs.ts';
import { LazyList, type WithLazy } from '../../lib/collections/lazy-list.ts';
import { isId, type SongId } from '../../lib/ids.ts';
import { stationAsSong } from '../../lib/playback/station-id.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Members } from '../members/members.ts';
import type { Station } from '../user-data/stations/station.ts';
import { type LibraryScope, songsWithin } from './libraries.ts';
import { listSongs, type SongDetail, toSongJson } from './song-json.ts';

export interface LookupSession {
  readonly catalog: Pick<Catalog, 'library' | 'soFar'>;
  readonly members: Pick<Members, 'isOnline'>;
  readonly people: { readonly stations: { get(id: SongId): Station | undefined } };
}

/** Finds the songs with some full ids, in the same order; null for a song that nobody has. */
export type SongReader = (ids: readonly SongId[]) => Promise<readonly (SongJson | null)[]>;

/** Uses the library as loaded so far, but waits for it to catch up if a song isn't there, because callers act on a song
 *  being missing. */
const readerOf =
  ({ catalog, members: { isOnline } }: LookupSession, { withHolders = true }: SongDetail = {}): SongReader =>
  async (ids) => {
    const soFar = { library: await catalog.soFar(), isOnline, withHolders };
    const songs = ids.map((id) => toSongJson(id, soFar) ?? null);
    if (!songs.includes(null)) return songs;

    const whole = { library: await catalog.library(), isOnline, withHolders };
    return ids.map((id, i) => songs[i] ?? toSongJson(id, whole) ?? null);
  };

interface SearchPage {
  readonly limit: number;
  readonly offset: number;
  readonly libraries?: LibraryScope | undefined;
}

export class SongLookup {
  readonly #session: () => Promise<LookupSession>;

  constructor(session: () => Promise<LookupSession>) {
    this.#session = session;
  }

  /** @param words an empty string finds everything, ordered by artist and album */
  async search(words: string, page: SearchPage): Promise<SearchJson> {
    const { total, songs } = await this.searchLazily(words, page);
    return { total, songs: await songs.toArray() };
  }

  async searchLazily(words: string, page: SearchPage, detail?: SongDetail): Promise<WithLazy<SearchJson, 'songs'>> {
    const { catalog, members } = await this.#session();
    const library = await catalog.soFar();
    const only = page.libraries && songsWithin(library, page.libraries);
    const { total, ids } = library.index.find(words, page, only);
    return { total, songs: listSongs(ids, { catalog, isOnline: members.isOnline }, detail) };
  }

  /** @param id the full id, or its beginning */
  async get(id: SongId): Promise<SongJson | null> {
    const session = await this.#session();
    const fullId = isId(id) ? id : (await session.catalog.library()).idStartingWith(id);
    return (fullId && (await readerOf(session)([fullId]))[0]) ?? null;
  }

  /** For the slices of a long list. It stays with this network, even if the computer switches to another. */
  async reader(detail?: SongDetail): Promise<SongReader> {
    return readerOf(await this.#session(), detail);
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
