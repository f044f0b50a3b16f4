// The only way to learn which songs a playlist's items stand for. A `PlaylistContents` comes from awaiting
// `playlists.contents()`, which matches the late songs first, so no reader has to remember that. Call it for each job.
// A late song is an entry that was stored by name, because the library didn't have it.
import assert from 'node:assert/strict';
import type { ItemId, PlaylistId, SongId } from '../../../lib/ids.ts';
import type { Profile } from '../base/profile.ts';
import type { Writer } from '../base/writer.ts';
import type { LateSongs, SomePlaylists } from './late-songs.ts';
import { adderOf, ITEM, type ItemRecord } from './playlist-records.ts';

export interface Item extends ItemRecord {
  readonly id: ItemId;
}

export interface ShownItem extends Item {
  /** The id under which the library lists the song now. `song` is the stored id, which edits write back. */
  readonly track: SongId;
  readonly adder: Profile | undefined;
  /** Name of the profile that added it; null if unknown. */
  readonly addedBy: string | null;
}

export interface ContentsSource {
  readonly writer: Writer;
  readonly lateSongs: LateSongs;
  readonly storedItems: (playlist: PlaylistId) => readonly Item[];
}

export class PlaylistContents {
  readonly #source: ContentsSource;
  readonly #playlists: ReadonlySet<PlaylistId>;

  constructor(source: ContentsSource, playlists: SomePlaylists) {
    this.#source = source;
    this.#playlists = new Set(playlists.map(({ id }) => id));
  }

  /** For caches: increases whenever a late song of any playlist matches another song than before. */
  get lateVersion(): number {
    return this.#source.lateSongs.version;
  }

  /** Items in the order of the list. The library remembers the last song that it found, so a reader that takes them one
   *  at a time can look up each track for free. */
  *items(playlist: PlaylistId): Generator<ShownItem> {
    assert(this.#playlists.has(playlist), 'only the playlists that were asked for are up to date');
    const { writer, storedItems } = this.#source;
    // Checking a profile is slow, and a long playlist has only a few.
    const adders = new Map<string | undefined, Pick<ShownItem, 'adder' | 'addedBy'>>();
    for (const item of storedItems(playlist)) {
      const stored = ITEM.readLater(item, 'adder');
      let by = adders.get(stored);
      if (!by) {
        const adder = adderOf(item);
        by = { adder, addedBy: adder === undefined ? null : writer.nameOf(adder) };
        adders.set(stored, by);
      }
      const { id, song, position, addedAt, rest } = item;
      yield { id, song, position, addedAt, rest, track: this.#trackOf(item), adder: by.adder, addedBy: by.addedBy };
    }
  }

  /** The song that an item's stored id stands for: the match of a late song, or else that id. */
  songOf(stored: SongId): SongId {
    return this.#source.lateSongs.songOf(stored);
  }

  /** The recording that an item's stored id stands for. */
  recordingOf(stored: SongId): SongId {
    return this.#source.writer.recordings.idOf(this.songOf(stored));
  }

  /** An item stays on the album that it was picked from, for as long as that album has the recording. */
  #trackOf(item: ItemRecord): SongId {
    const { recordings } = this.#source.writer;
    const picked = ITEM.readLater(item, 'pickedTrack');
    const isSame = picked !== undefined && recordings.idOf(picked) === recordings.idOf(item.song);
    return recordings.playlistTrackOf(isSame ? picked : this.songOf(item.song));
  }
}
