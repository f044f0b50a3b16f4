// The rule for plays and skips, for the command line and the web app. Last.fm and ListenBrainz count plays alike,
// except that songs below half a minute count here too.
import type { Millis } from '../time.ts';

/** A play is half of the song, and never more than this. A song of unknown length needs all of it. */
const PLAYED_MS_MAX: Millis = 4 * 60_000;
/** A song that is left sooner was hardly heard, or its player could not play it. */
const SKIPPED_MS_MIN: Millis = 1_000;

/** Adds up how much of one song somebody heard, and says when that is a play and when it is a skip. */
export class HeardSong {
  #heardMs: Millis = 0;
  #plays = 0;

  /** @param ms heard since the last call
   *  @param durationMs length of the song, 0 when unknown
   *  @returns how long the song was heard when this makes a play, else 0. A song on repeat is a play each time. */
  add(ms: Millis, durationMs: Millis): Millis {
    this.#heardMs += ms;
    const hasLength = durationMs > 0;
    if (this.#plays > 0 && !hasLength) return 0;
    const thisTimeMs = this.#heardMs - this.#plays * durationMs;
    if (thisTimeMs < (hasLength ? Math.min(durationMs / 2, PLAYED_MS_MAX) : PLAYED_MS_MAX)) return 0;
    this.#plays += 1;
    return thisTimeMs;
  }

  /** For a listener who goes on to another song now.
   *  @returns how long the song was heard when this makes a skip, else 0. Without a length it may have come to its end. */
  leave(durationMs: Millis): Millis {
    return this.#plays === 0 && durationMs > 0 && this.#heardMs >= SKIPPED_MS_MIN ? this.#heardMs : 0;
  }
}
