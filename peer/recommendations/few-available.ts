// Remembers the available songs while there are only a few, for example because the computer with most of the music is
// offline. Otherwise every suggestion would search the whole library for them.
import type { SongId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';
import type { Track } from './collection.ts';
import type { Sources } from './ranking.ts';

/** The list expires, because a new copy can make a song available without changing the `state` that callers pass. */
const KEPT_MS: Millis = 10_000;

export class AvailableSongsCache {
  #kept: { readonly state: string; readonly until: Millis; readonly songs: readonly SongId[] } | undefined;

  /** Callers stop when they have enough songs, so the search only ends, and is only kept, if it finds few. */
  *songs({ library, isHere }: Pick<Sources, 'library' | 'isHere'>, state: string, now: () => Millis): Generator<Track> {
    if (this.#kept?.state === state && now() < this.#kept.until)
      return yield* this.#kept.songs.flatMap((id) => library.song(id) ?? []);
    const songs: SongId[] = [];
    for (const song of library.songs) {
      if (!isHere(song)) continue;
      songs.push(song.id);
      yield song;
    }
    this.#kept = { state, until: now() + KEPT_MS, songs };
  }
}
