// One person's downloads from one network, in IndexedDB.
import { clear, createStore, delMany, get, promisifyRequest, set, update, type UseStore } from 'idb-keyval';
import type { AlbumJson } from '../../lib/api/library.ts';
import type { ItemJson, PlaylistJson } from '../../lib/api/playlists.ts';
import type { MixJson } from '../../lib/api/recommendations.ts';
import type { Output } from '../../lib/api/request.ts';
import type { ChapterJson, SongJson } from '../../lib/api/songs.ts';
import { reopening } from './reopening.ts';

/** An album, a playlist, a mix or Liked Songs. */
export interface Download {
  /** The address of its page. */
  readonly href: string;
  readonly name: string;
  readonly songs: readonly SongJson[];
  /** Set while the library no longer has it. */
  readonly isGone?: boolean;
  /** The id of an album that had to give up its address to another album. */
  readonly formerAlbumId?: string;
  /** The ids of songs that the list had before the house was rebuilt from a backup, and that the new house has yet to
   *  list in it. They stay downloaded meanwhile. */
  readonly awaited?: readonly string[];
  /** The files of books whose cue tracks are among `songs`. They are being downloaded to replace those. */
  readonly incoming?: readonly SongJson[];
  /** Release 0.4 stored none of the following. */
  readonly album?: AlbumJson;
  readonly playlist?: PlaylistJson;
  readonly mix?: MixJson;
  /** A playlist's item for each of `songs`. */
  readonly items?: readonly Pick<ItemJson, 'id' | 'addedAtMs' | 'addedBy' | 'index'>[];
}

/** What pages need besides the songs, as a computer last reported it. */
export interface Remembered {
  readonly hidden?: Output<'GET /api/hidden'>;
  readonly placements?: Output<'GET /api/playlists/placements'>;
  readonly playlists?: Output<'GET /api/playlists'>;
  readonly autoplay?: Output<'GET /api/autoplay'>;
  readonly genres?: Output<'GET /api/genres'>;
}

export interface StoredAudio {
  readonly blob: Blob;
  readonly etag: string | null;
  /** Set if it was converted to MP3. */
  readonly kbps: number | undefined;
  /** Whether it was only stored for the queue. */
  readonly isAhead: boolean;
}

interface Kinds {
  readonly list: Download;
  readonly audio: StoredAudio;
  readonly covers: Blob;
  /** Empty while the lyrics have yet to be looked up. */
  readonly lyrics: Blob;
  /** Empty for a recording that has none. */
  readonly chapters: readonly ChapterJson[];
  readonly liked: readonly string[];
  readonly remembered: Remembered;
  readonly wishlist: Output<'GET /api/wishlist'>;
}

/** A browser may delete a blob's file and keep its record. */
export const isReadable = ({ blob }: StoredAudio): Promise<boolean> =>
  blob
    .slice(-1)
    .arrayBuffer()
    .then(
      ({ byteLength }) => byteLength === 1,
      () => false,
    );

/** In IndexedDB's order of keys, an array comes after every string. */
const rangeOf = (kind: keyof Kinds): IDBKeyRange => IDBKeyRange.bound([kind], [kind, []]);

const idsIn = async (store: IDBObjectStore, kind: keyof Kinds): Promise<string[]> =>
  (await promisifyRequest(store.getAllKeys(rangeOf(kind)))).map((key) => (key as [string, string])[1]);

export class DownloadStore {
  readonly name: string;
  readonly #store: UseStore;

  constructor(name: string) {
    this.name = name;
    this.#store = reopening(() => createStore(`downloads/${name}`, 'downloads'));
  }

  get<Kind extends keyof Kinds>(kind: Kind, id: string): Promise<Kinds[Kind] | undefined> {
    return get([kind, id], this.#store);
  }

  set<Kind extends keyof Kinds>(kind: Kind, id: string, value: Kinds[Kind]): Promise<void> {
    return set([kind, id], value, this.#store);
  }

  /** Replaces the lists at these addresses, except those that were removed meanwhile. It takes one transaction, because
   *  a list may move to the address of another. */
  moveLists(moves: ReadonlyMap<string, readonly Download[]>): Promise<void> {
    return this.#store('readwrite', async (store) => {
      const stored = (await idsIn(store, 'list')).filter((href) => moves.has(href));
      for (const href of stored) store.delete(['list', href]);
      for (const list of stored.flatMap((href) => moves.get(href) ?? [])) store.put(list, ['list', list.href]);
      return promisifyRequest(store.transaction);
    });
  }

  setLiked(ids: readonly string[], isLiked: boolean): Promise<void> {
    const changed = new Set(ids);
    return update<readonly string[]>(
      ['liked', ''],
      (before = []) => [...(isLiked ? ids : []), ...before.filter((id) => !changed.has(id))],
      this.#store,
    );
  }

  ids(kind: keyof Kinds): Promise<string[]> {
    return this.#store('readonly', (store) => idsIn(store, kind));
  }

  /** Every record of a kind by its id, in one transaction. */
  all<Kind extends keyof Kinds>(kind: Kind): Promise<Map<string, Kinds[Kind]>> {
    return this.#store('readonly', async (store) => {
      const [ids, values] = await Promise.all([idsIn(store, kind), promisifyRequest(store.getAll(rangeOf(kind)))]);
      return new Map(ids.map((id, i) => [id, values[i] as Kinds[Kind]]));
    });
  }

  async lists(): Promise<Download[]> {
    return [...(await this.all('list')).values()].sort((a, b) => a.name.localeCompare(b.name));
  }

  /** Undefined unless the browser still has the bytes. */
  async audio(id: string): Promise<StoredAudio | undefined> {
    const audio = await this.get('audio', id).catch(() => undefined);
    return audio && (await isReadable(audio)) ? audio : undefined;
  }

  delete(kind: keyof Kinds, ids: readonly string[]): Promise<void> {
    return delMany(
      ids.map((id) => [kind, id]),
      this.#store,
    );
  }

  clear(): Promise<void> {
    return clear(this.#store);
  }
}
