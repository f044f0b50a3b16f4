// Music that plays goes before everything that can wait: scanning, reading the cache again, copying. This knows whether any is read for
// somebody, here or elsewhere.
import type { Clock, Millis } from '../../lib/time.ts';

/** Players read ahead and pause; shorter than this is no end. */
export const QUIET_MS: Millis = 2_000;

export class PlaybackGuard {
  readonly #listeners = new Set<(playing: boolean) => void>();
  readonly #clock: Clock;
  /** Undefined while nothing is playing. */
  #touchedAt: Millis | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Tells how it is now, too: whoever comes when a network is changed comes while music plays. @returns what ends it */
  onChange(listener: (playing: boolean) => void): () => void {
    this.#listeners.add(listener);
    listener(this.isPlaying);
    return () => this.#listeners.delete(listener);
  }

  get isPlaying(): boolean {
    return this.#touchedAt !== undefined;
  }

  /** Some music was read just now. */
  touch(): void {
    const wasPlaying = this.isPlaying;
    this.#touchedAt = this.#clock.now();
    if (wasPlaying) return;
    this.#tell(true);
    this.#checkQuiet();
  }

  readonly #checkQuiet = (): void => {
    const leftMs = (this.#touchedAt ?? 0) + QUIET_MS - this.#clock.now();
    if (leftMs > 0) {
      this.#clock.after(leftMs, this.#checkQuiet, { ref: false });
      return;
    }
    this.#touchedAt = undefined;
    this.#tell(false);
  };

  #tell(playing: boolean): void {
    for (const listener of [...this.#listeners]) listener(playing);
  }
}
