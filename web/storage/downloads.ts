// One person's downloads from one network, in IndexedDB.
import { clear, createStore, delMany, get, getMany, keys, set, type UseStore } from 'idb-keyval';
import type { SongJson } from '../../lib/api/songs.ts';

/** An album, a playlist or Liked Songs. */
export interface Download {
  /** The address of its page. */
  readonly href: string;
  readonly name: string;
  readonly songs: readonly SongJson[];
  /** Set while the library no longer has it. */
  readonly isGone?: boolean;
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
  readonly lyrics: Blob;
  readonly liked: readonly string[];
}

/** A browser may delete a blob's file and keep its record. */
const isReadable = ({ blob }: StoredAudio): Promise<boolean> =>
  blob
    .slice(-1)
    .arrayBuffer()
    .then(
      ({ byteLength }) => byteLength === 1,
      () => false,
    );

export class DownloadStore {
  readonly name: string;
  readonly #store: UseStore;

  constructor(name: string) {
    this.name = name;
    this.#store = createStore(`downloads/${name}`, 'downloads');
  }

  get<Kind extends keyof Kinds>(kind: Kind, id: string): Promise<Kinds[Kind] | undefined> {
    return get([kind, id], this.#store);
  }

  set<Kind extends keyof Kinds>(kind: Kind, id: string, value: Kinds[Kind]): Promise<void> {
    return set([kind, id], value, this.#store);
  }

  async ids(kind: keyof Kinds): Promise<string[]> {
    return (await keys<[string, string]>(this.#store)).flatMap(([each, id]) => (each === kind ? id : []));
  }

  async lists(): Promise<Download[]> {
    const lists = await getMany<Download | undefined>(
      (await this.ids('list')).map((id) => ['list', id]),
      this.#store,
    );
    return lists.flatMap((list) => list ?? []).sort((a, b) => a.name.localeCompare(b.name));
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
