// Estimates how long a backup or restore will take, from its speed since the work last grew.
import type { Millis } from './time.ts';

export class TimeLeft {
  #start = { atMs: 0, bytesLeft: 0 };
  #latest = this.#start;

  /** Undefined until something has been copied, and when nothing is left. */
  get seconds(): number | undefined {
    const { atMs, bytesLeft } = this.#latest;
    const copiedBytes = this.#start.bytesLeft - bytesLeft;
    if (copiedBytes === 0 || bytesLeft === 0) return undefined;
    return Math.ceil(((atMs - this.#start.atMs) / 1_000) * (bytesLeft / copiedBytes));
  }

  /** @param bytesLeft 0 while nothing is being copied, so that a pause doesn't count */
  update(atMs: Millis, bytesLeft: number): void {
    if (bytesLeft > this.#latest.bytesLeft) this.#start = { atMs, bytesLeft };
    this.#latest = { atMs, bytesLeft };
  }
}
