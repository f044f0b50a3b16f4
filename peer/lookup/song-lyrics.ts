// Chooses a song's lyrics: those of its files, or else looked-up ones that nobody has rejected.
import type { LyricsJson } from '../../lib/api/artwork.ts';
import { PeerError } from '../../lib/errors.ts';
import type { SongId } from '../../lib/ids.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Pictures } from '../library/artwork.ts';
import type { Acknowledgement } from '../replication/acknowledgement.ts';
import type { People } from '../user-data/user-data.ts';
import type { LyricsLookup, LyricsRequest } from './lyrics-lookup.ts';

interface SongLyricsOptions {
  readonly catalog: Pick<Catalog, 'songStartingWith' | 'settled' | 'recordings'>;
  readonly people: Pick<People, 'lookup'>;
  readonly files: Pick<Pictures, 'lyrics'>;
  readonly online: LyricsLookup;
}

export class SongLyrics {
  readonly #options: SongLyricsOptions;

  constructor(options: SongLyricsOptions) {
    this.#options = options;
  }

  /** @returns null if there is no such song, or it has no lyrics @throws PeerError NOT_LOOKED_UP, INTERNET_FAILED */
  async get(id: SongId, request: LyricsRequest, signal: AbortSignal): Promise<LyricsJson | null> {
    const { catalog, files, online } = this.#options;
    const song = await catalog.songStartingWith(id);
    if (!song) return null;
    const shown = song.shown.description;
    // A file's lyrics win even while its computer is off. Those of a cue image belong to no single track.
    if (!shown.excerpt && song.files.some(({ description }) => description.details.hasLyrics))
      return files.lyrics(song.id, signal);
    if (await this.#isRejected(song.id)) return null;
    const lyrics = await online.find(shown, request);
    return lyrics && { ...lyrics, source: 'lrclib' };
  }

  /** Marks a song's looked-up lyrics as wrong. It ignores the cache, so that it can't reveal whether anyone has looked
   *  the song up. @throws PeerError NOT_FOUND */
  async reject(id: SongId): Promise<Acknowledgement> {
    const { catalog, people } = this.#options;
    const song = await catalog.songStartingWith(id);
    if (!song) throw new PeerError('NOT_FOUND', 'there is no such song');
    await catalog.settled();
    return people.lookup.rejectLyrics(catalog.recordings.idToStore(song.id));
  }

  async #isRejected(id: SongId): Promise<boolean> {
    const { catalog, people } = this.#options;
    const rejected = people.lookup.rejectedLyrics();
    if (rejected.size === 0) return false;
    await catalog.settled();
    return catalog.recordings.storedIds(id).some((stored) => rejected.has(stored));
  }
}
