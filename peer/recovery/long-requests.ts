// Lets work outlast the HTTP request that started it, because browsers and proxies give up on slow answers.
// Repeating the request waits for the same work.
import { type Millis, systemClock, within } from '../../lib/time.ts';
import { done, type Outcome } from './outcome.ts';

const WAIT_MS: Millis = 5_000;
/** How long an unfetched result is kept. It expires so that a new request doesn't get a stale result. */
const RESULT_KEPT_MS: Millis = 10_000;

export class LongRequests {
  readonly #running = new Map<string, Promise<Outcome>>();

  /** @param request everything that the result depends on, including who asks */
  async run(request: unknown, start: () => Promise<Outcome>): Promise<Outcome> {
    const key = JSON.stringify(request);
    const work = this.#running.get(key) ?? start();
    const forget = (): void => void (this.#running.get(key) === work && this.#running.delete(key));
    if (!this.#running.has(key)) {
      this.#running.set(key, work);
      void work.catch(() => undefined).then(() => setTimeout(forget, RESULT_KEPT_MS).unref());
    }
    const hasEnded = await within(systemClock, WAIT_MS, Promise.allSettled([work]));
    if (!hasEnded) return { ...done(0, 0), state: 'running' };
    forget();
    return work;
  }
}
