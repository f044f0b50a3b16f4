// Decides from a speaker's reports whether an alarm can be heard on it, or whether the music or the speaker has failed.
import { ALARM_MUSIC_START_MS_MAX, ALARM_SPEAKER_START_MS_MAX } from '../../../lib/limits.ts';
import type { Clock, Millis, WallClock } from '../../../lib/time.ts';
import type { Sound } from '../../playback/open-devices.ts';

/** A speaker must be audible for this long. A single report may be about the music that played before, or from a device
 *  that is about to reject the stream. */
const HEARD_MS: Millis = 1_500;
/** Unmuting is repeated during this time, because some speakers only accept it once they are playing. */
const MUTED_MS_MAX: Millis = 4_000;

export type Verdict = 'heard' | 'waiting' | 'musicFailed' | 'speakerFailed';

export class Attempt {
  /** Identifies the ring. */
  readonly startMs: WallClock;
  readonly #clock: Clock;
  readonly #startedAt: Millis;
  /** The latest of the speaker's reports, and the times of the first and last one in a row that said so. */
  #report: { readonly sound: Sound; readonly from: Millis; readonly to: Millis } | undefined;
  #listening: Promise<void> | undefined;

  constructor(clock: Clock, startMs: WallClock) {
    this.startMs = startMs;
    this.#clock = clock;
    this.#startedAt = clock.now();
  }

  /** Asks the speaker, unless it has yet to answer the previous question. Never rejects. */
  listen(ask: (options: { readonly unmutes: boolean }) => Promise<Sound>): Promise<void> {
    const last = this.#report;
    return (this.#listening ??= ask({ unmutes: last !== undefined && last.sound !== 'silent' })
      .catch((): Sound => 'silent')
      .then((sound) => {
        const now = this.#clock.now();
        this.#report = { sound, from: last?.sound === sound ? last.from : now, to: now };
        this.#listening = undefined;
      }));
  }

  get isMuted(): boolean {
    return this.#report?.sound === 'muted';
  }

  verdict(): Verdict {
    const { sound = 'silent', from = 0, to = 0 } = this.#report ?? {};
    const waitedMs = this.#clock.now() - this.#startedAt;
    if (sound === 'audible') return to - from >= HEARD_MS ? 'heard' : 'waiting';
    if (waitedMs >= ALARM_SPEAKER_START_MS_MAX || (sound === 'muted' && to - from >= MUTED_MS_MAX))
      return 'speakerFailed';
    return sound === 'silent' && waitedMs >= ALARM_MUSIC_START_MS_MAX ? 'musicFailed' : 'waiting';
  }
}
