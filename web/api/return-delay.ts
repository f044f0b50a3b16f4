// Decides when a page that has failed over may return to its own computer. The computer has to answer for a while, which
// also lets it catch up with the others. Each return that doesn't last doubles that time, so the page doesn't flap.

/** The pause between checks of the page's own address. */
export const CHECK_MS = 5_000;
/** Checks in a row that an address has to answer, at first and at most. */
const CHECKS = { first: 3, max: 60 };
/** After a return has lasted this long, earlier failures are forgotten. */
const LASTING_MS = 5 * 60_000;

export class ReturnDelay {
  #answers = 0;
  #required = CHECKS.first;
  #returnedAt = -Infinity;

  /** Whether the address counts as online again. */
  get isSteady(): boolean {
    return this.#answers >= CHECKS.first;
  }

  get isOver(): boolean {
    return this.#answers >= this.#required;
  }

  noteFailover(nowMs: number): void {
    const hasLasted = nowMs - this.#returnedAt > LASTING_MS;
    // The time between the first and the last check is what doubles.
    this.#required = hasLasted ? CHECKS.first : Math.min(2 * this.#required - 1, CHECKS.max);
    this.#answers = 0;
  }

  noteCheck(hasAnswered: boolean): void {
    this.#answers = hasAnswered ? this.#answers + 1 : 0;
  }

  noteReturn(nowMs: number): void {
    this.#returnedAt = nowMs;
  }
}
