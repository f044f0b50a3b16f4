// Notices that the device has slept. Browsers don't say so, but the clock then moves on while playback doesn't.
// `performance.now()` misses the sleep on most systems. The wall clock counts it, but also jumps when it is corrected,
// and only a computer can tell the two apart.
import { api } from '../../api/client.ts';

/** A page that is merely busy or hidden checks late too, but its sound plays on meanwhile. */
const UNHEARD_MS_MAX = 15_000;
/** After a longer silence, a book that goes on by itself would be a surprise. */
const ANSWER_MS_MAX = 3_000;

/** The lead of a computer's steady clock over the page's, which grows if the page misses a sleep. NaN if unknown. */
const computersLeadMs = (): Promise<number> =>
  api('GET /api/time', { signal: AbortSignal.timeout(ANSWER_MS_MAX) }).then(
    ({ steadyMs }) => steadyMs - performance.now(),
    () => NaN,
  );

export class StandstillWatch {
  #last = { seconds: 0, wallMs: Infinity, steadyMs: Infinity };
  #leadMs: Promise<number> | undefined;

  /** Call this when playback starts or jumps. @param seconds the position in the recording */
  restart(seconds: number): void {
    this.#last = { seconds, wallMs: Date.now(), steadyMs: performance.now() };
  }

  /** Call this when something starts that sleep would pause. */
  compareClocks(): void {
    this.#leadMs = computersLeadMs();
  }

  /** Whether much more time has passed since the last call than was played. 'maybe' if only the wall clock says so. */
  hasSlept(seconds: number, speed: number): boolean | 'maybe' {
    const { seconds: before, wallMs, steadyMs } = this.#last;
    const limitMs = (1000 * Math.max(0, seconds - before)) / speed + UNHEARD_MS_MAX;
    this.restart(seconds);
    return performance.now() - steadyMs > limitMs || (Date.now() - wallMs > limitMs && 'maybe');
  }

  /** Whether a computer confirms that no time was missed, so that the wall clock has only been corrected. */
  async hasStayedAwake(): Promise<boolean> {
    const [before = NaN, now] = await Promise.all([this.#leadMs, computersLeadMs()]);
    return Math.abs(now - before) < UNHEARD_MS_MAX;
  }
}
