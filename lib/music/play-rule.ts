// The rule for plays and skips, for the command line and the web app. Last.fm and ListenBrainz count plays alike,
// except that songs below half a minute count here too.
import type { Millis } from '../time.ts';

/** A song counts as played after half its length or after this long, whichever comes first. If its length is unknown,
 *  it counts after this long. */
const PLAYED_MS_MAX: Millis = 4 * 60_000;
/** Leaving a song sooner is not a skip: it was hardly heard, or its player could not play it. */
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

  /** Call this when the listener moves on to another song.
   *  @returns how long the song was heard if this is a skip, else 0. A song of unknown length may simply have ended, so
   *  it doesn't count as skipped. */
  leave(durationMs: Millis): Millis {
    return this.#plays === 0 && durationMs > 0 && this.#heardMs >= SKIPPED_MS_MIN ? this.#heardMs : 0;
  }
}
