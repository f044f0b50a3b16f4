// A late song is a playlist entry that was stored by name, because the library didn't have it. This view caches the
// song that each name matches now. It writes nothing, so an entry moves to a better match when one arrives.
// It is private to the playlists, whose readers get the matches through contents.ts.
import { EventEmitter } from 'node:events';
import type { PlaylistId, SongId } from '../../../lib/ids.ts';
import type { Writer } from '../base/writer.ts';
import type { CalledSong } from './playlist-records.ts';

/** Late songs by their stored ids. */
export type LateNames = ReadonlyMap<SongId, CalledSong>;

export type SomePlaylists = readonly { readonly id: PlaylistId }[];

/** About 100 ms of work. */
const QUICK_MATCHES_MAX = 500;

export class LateSongs extends EventEmitter<{ change: [] }> {
  /** Increases whenever a name matches another song than before. */
  version = 0;
  readonly #writer: Writer;
  readonly #namesIn: (playlist: PlaylistId) => LateNames;
  readonly #matches = new Map<SongId, { readonly song: SongId | undefined; readonly libraryVersion: number }>();

  constructor(writer: Writer, namesIn: (playlist: PlaylistId) => LateNames) {
    super();
    this.#writer = writer;
    this.#namesIn = namesIn;
  }

  /** The song that a stored id matched at the last update, or else that id. */
  songOf(stored: SongId): SongId {
    return this.#matches.get(stored)?.song ?? stored;
  }

  /** Matches the names in these playlists that are new, or were matched before the library last changed. */
  async update(playlists: SomePlaylists, signal?: AbortSignal): Promise<void> {
    // Ordinary playlists don't wait for the library.
    if (playlists.every(({ id }) => this.#namesIn(id).size === 0)) return;
    const recordings = await this.#writer.settledRecordings();
    const libraryVersion = recordings.version;
    const before = this.version;
    const outdated = this.#outdated(playlists);
    if (outdated.size === 0) return;
    for await (const [stored, match] of this.#writer.matchNames(this.#stillOutdated(outdated, libraryVersion))) {
      if (signal?.aborted) return;
      const known = this.#matches.get(stored);
      if (known && known.libraryVersion > libraryVersion) continue;
      // An entry from a backup also has its song's real id, which is more exact than its name.
      const song = recordings.playable(stored) ? undefined : match;
      this.#matches.set(stored, { song, libraryVersion });
      if (song !== known?.song) this.version += 1;
    }
    if (this.version !== before) this.emit('change');
  }

  /** Like `update`, but leaves the matching to the background task if there are many names, or if it would have to wait
   *  for the library. */
  async updateIfQuick(playlists: SomePlaylists): Promise<void> {
    if (this.#writer.isCatalogIndexing) return;
    const { size } = this.#outdated(playlists);
    if (size > 0 && size <= QUICK_MATCHES_MAX) await this.update(playlists);
  }

  #outdated(playlists: SomePlaylists): LateNames {
    const { version } = this.#writer.recordings;
    const names = new Map<SongId, CalledSong>();
    for (const { id } of playlists)
      for (const [stored, name] of this.#namesIn(id))
        if (this.#matches.get(stored)?.libraryVersion !== version) names.set(stored, name);
    return names;
  }

  /** Skips the names that another update has matched in the meantime, so that simultaneous readers share the work. */
  *#stillOutdated(names: LateNames, libraryVersion: number): Generator<[SongId, CalledSong]> {
    for (const [stored, name] of names)
      if (this.#matches.get(stored)?.libraryVersion !== libraryVersion) yield [stored, name];
  }
}
