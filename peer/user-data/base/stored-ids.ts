// Finds the ids under which a kind's data about one song, album or artist may be stored. A recording has the ids of all
// its files. An album or artist gets a new id when it is renamed, and keeps its former ones if the kind declares that.
import { isId, type SongId } from '../../../lib/ids.ts';
import type { KindDeclaration } from '../../../lib/user-data/kinds.ts';
import type { Writer } from './writer.ts';

export type ThingIds = Pick<StoredIds, 'all' | 'shown' | 'toStore'>;

export class StoredIds {
  readonly #writer: Writer;
  readonly #followsRenames: boolean;

  constructor(writer: Writer, { followsAlbumRenames }: Pick<KindDeclaration, 'followsAlbumRenames'>) {
    this.#writer = writer;
    this.#followsRenames = followsAlbumRenames;
  }

  /** All ids of a thing. Those of an album or artist start with the current one. A client may still use a former id. */
  all(id: string): readonly string[] {
    if (isId(id)) return this.#writer.recordings.storedIds(id as SongId);
    if (!this.#mayBeRenamed(id)) return [id];
    const current = this.shown(id);
    return [current, ...this.#writer.formerAlbums(current)];
  }

  /** The id under which the library shows a thing now. */
  shown(id: string): string {
    return isId(id) ? this.#writer.recordings.idOf(id as SongId) : (this.albumOrArtist(id)?.id ?? id);
  }

  /** The id under which new data about a thing is written. This waits for the catalog. */
  async toStore(id: string): Promise<string> {
    const recordings = await this.#writer.settledRecordings();
    return isId(id) ? recordings.idToStore(id as SongId) : this.shown(id);
  }

  /** The current id and name of an album or artist, if the library has it and the kind follows renames. */
  albumOrArtist(id: string): { readonly id: string; readonly name: string } | undefined {
    return this.#mayBeRenamed(id) ? this.#writer.albumOrArtist(id) : undefined;
  }

  #mayBeRenamed(id: string): boolean {
    return this.#followsRenames && (id.startsWith('al-') || id.startsWith('ar-'));
  }
}

/** The ids of bookmarks and finished marks. Unlike a like, one on a book's cue track doesn't hold for the book as it is. */
export const placeIdsOf = (writer: Writer): ThingIds => ({
  all: (id) => writer.recordings.placeIds(id as SongId),
  shown: (id) => writer.recordings.placeIdOf(id as SongId),
  toStore: async (id) => (await writer.settledRecordings()).idToStore(id as SongId),
});
