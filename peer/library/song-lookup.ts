// Finds songs by words or by id, in whichever network this computer is in.
import type { SearchJson } from '../../lib/api/search.ts';
import type { SongJson } from '../../lib/api/songs.ts';
import { isId, type SongId } from '../../lib/ids.ts';
import { stationAsSong } from '../../lib/playback/station-id.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Members } from '../members/members.ts';
import type { Station } from '../user-data/stations/station.ts';
import { type LibraryScope, songsWithin } from './libraries.ts';
import { type SongDetail, type SongJsonOptions, toSongJson, toSongsJson } from './song-json.ts';

export interface LookupSession {
  readonly catalog: Pick<Catalog, 'library' | 'soFar'>;
  readonly members: Pick<Members, 'isOnline'>;
  readonly people: { readonly stations: { get(id: SongId): Station | undefined } };
}

export class SongLookup {
  readonly #session: () => Promise<LookupSession>;

  constructor(session: () => Promise<LookupSession>) {
    this.#session = session;
  }

  /** @param words an empty string finds everything, ordered by artist and album */
  async search(
    words: string,
    page: { readonly limit: number; readonly offset: number; readonly libraries?: LibraryScope | undefined },
    detail?: SongDetail,
  ): Promise<SearchJson> {
    const view = await this.#view([], detail);
    const only = page.libraries && songsWithin(view.library, page.libraries);
    const { total, ids } = view.library.index.find(words, page, only);
    return { total, songs: toSongsJson(ids, view) };
  }

  /** @param id the full id, or its beginning */
  async get(id: SongId): Promise<SongJson | null> {
    const view = await this.#view([id]);
    const fullId = isId(id) ? id : view.library.idStartingWith(id);
    return (fullId && toSongJson(fullId, view)) ?? null;
  }

  /** The songs with these full ids, in the same order; null for a song that nobody has. */
  async getMany(ids: readonly SongId[], detail?: SongDetail): Promise<readonly (SongJson | null)[]> {
    const view = await this.#view(ids, detail);
    return ids.map((id) => toSongJson(id, view) ?? null);
  }

  /** Like `getMany`, for the entries of a queue, which may also be internet radio stations. */
  async getPlayable(ids: readonly SongId[]): Promise<readonly (SongJson | null)[]> {
    const songs = await this.getMany(ids);
    const { people } = await this.#session();
    return ids
      .map((id) => people.stations.get(id))
      .map((station, i) => (station ? stationAsSong(station) : (songs[i] ?? null)));
  }

  /** Uses the library as loaded so far, but waits for it to catch up if a `wanted` song isn't there, because callers
   *  act on a song being missing. */
  async #view(wanted: readonly SongId[], detail?: SongDetail): Promise<SongJsonOptions> {
    const { catalog, members } = await this.#session();
    const soFar = await catalog.soFar();
    const library = wanted.every((id) => soFar.song(id)) ? soFar : await catalog.library();
    return { library, isOnline: members.isOnline, ...detail };
  }
}
