// Tells a play that a service can't take from a service that is broken. Both can cause the same error: Maloja answers
// 500 for an artist that it ignores, and also when its database fails.
import { SCROBBLE_ATTEMPTS_MAX } from '../../../lib/limits.ts';
import type { WaitingPlay } from './waiting.ts';

export class FailedPlays {
  /** The marks (ids) of the failed plays, in the order in which they are tried again. */
  readonly #marks = new Set<string>();
  /** The failures that remain until a failed play is blamed. Zero unless the service has just accepted a play. */
  #attemptsLeft = 0;

  /** Moves the failed plays behind all others. */
  inOrder(waiting: readonly WaitingPlay[]): readonly WaitingPlay[] {
    if (this.#marks.size === 0) return waiting;
    const byMark = new Map(waiting.map((play) => [play.mark, play]));
    for (const mark of this.#marks) if (!byMark.has(mark)) this.#marks.delete(mark);
    const failed = [...this.#marks].flatMap((mark) => byMark.get(mark) ?? []);
    return [...waiting.filter(({ mark }) => !this.#marks.has(mark)), ...failed];
  }

  noteAccepted(): void {
    this.#attemptsLeft = SCROBBLE_ATTEMPTS_MAX;
  }

  noteOutage(): void {
    this.#attemptsLeft = 0;
  }

  /** @returns whether the play is at fault: it failed before the service accepted another, and keeps failing after
   *  it */
  noteFailure(mark: string): boolean {
    if (this.#marks.has(mark) && this.#attemptsLeft > 0) return (this.#attemptsLeft -= 1) === 0;
    this.#attemptsLeft = 0;
    this.#marks.delete(mark);
    this.#marks.add(mark);
    return false;
  }
}
