// Estimates a renderer's position between its reports, which often come in whole seconds, or not at all.
import type { Millis } from '../../lib/time.ts';

/** The queue is corrected at once for a jump, but only now and then for a drift, because each correction is a write. */
const JUMP_SECONDS = 2;
const DRIFT_SECONDS = 0.3;
const DRIFT_EVERY_MS: Millis = 5_000;

export class Position {
  #seconds = 0;
  /** The time at which the position was `#seconds`; undefined while paused. */
  #runningSince: Millis | undefined;
  /** The total correction of the estimate since the queue was last told. */
  #correctedSeconds = 0;
  #toldAt: Millis = Number.NEGATIVE_INFINITY;
  #lastReport: { readonly seconds: number; readonly since: Millis } | undefined;
  /** Whether the device has ever reported a position above zero. Some devices report zero forever. */
  #hasReports = false;

  at(now: Millis): number {
    return this.#seconds + (now - (this.#runningSince ?? now)) / 1_000;
  }

  start(seconds: number, now: Millis): void {
    this.#seconds = seconds;
    this.#runningSince = now;
    this.#correctedSeconds = 0;
    this.#lastReport = undefined;
  }

  halt(now: Millis): void {
    this.#seconds = this.at(now);
    this.#runningSince = undefined;
  }

  /** @param seconds as the device reports them, from the start of its stream
   *  @param startSeconds where in the song that stream starts */
  report(seconds: number | undefined, startSeconds: number, now: Millis): void {
    this.#hasReports ||= seconds !== undefined && seconds > 0;
    if (seconds === undefined || !this.#hasReports) return;
    if (seconds !== this.#lastReport?.seconds) this.#lastReport = { seconds, since: now };

    // A report in whole seconds may be up to a second behind, so an estimate within that second is kept.
    const earliest = startSeconds + seconds;
    const latest = Number.isInteger(seconds) ? earliest + 1 : earliest;
    const estimate = this.at(now);
    const correction = Math.min(Math.max(estimate, earliest), latest) - estimate;

    this.#seconds += correction;
    this.#correctedSeconds += correction;
  }

  /** The time for which the device has been reporting the same position. */
  stalledMs(now: Millis): Millis {
    return now - (this.#lastReport?.since ?? now);
  }

  /** Whether the queue should be told of the position now. */
  takeCorrection(now: Millis): boolean {
    const seconds = Math.abs(this.#correctedSeconds);
    if (seconds < (now - this.#toldAt < DRIFT_EVERY_MS ? JUMP_SECONDS : DRIFT_SECONDS)) return false;
    this.#correctedSeconds = 0;
    this.#toldAt = now;
    return true;
  }
}
