// Request timeouts. A killed peer refuses connections at once, but a pulled cable gives no error. So a computer that is
// slow to respond is probed. If the probe fails, all its requests fail together, and the page waits only once.
import { prepare } from '../../lib/api/request.ts';

/** Time without a response before a computer is probed. */
const PATIENCE_MS = 500;
/** The timeout of a probe. */
const SIGN_MS = 2_000;
/** Failed probes before the last remaining computer is given up. It may only be very busy. */
const SIGNS_OF_LAST = 3;
/** The timeout of a request to a computer that responds to probes. */
const ANSWER_MS = 30_000;
/** The cheapest route that needs no login. */
export const SIGN = prepare('GET /api/session').path;

interface Asked extends RequestInit {
  readonly signal?: AbortSignal | undefined;
  readonly isStream?: boolean;
  /** Whether no other machine could answer. */
  readonly isLast?: boolean;
}

const silence = (): DOMException => new DOMException('the machine is silent', 'TimeoutError');

/** The pending requests to one computer. */
class Waiting {
  /** Each request, with the number of failed probes that aborts it. */
  readonly open = new Map<AbortController, number>();
  /** Failed probes since the computer last responded. */
  missing = 0;
  heardAt = 0;
  isChecked = false;

  hear(): void {
    this.heardAt = performance.now();
    this.missing = 0;
  }
}

export class RequestTracker {
  readonly #machines = new Map<string, Waiting>();

  /** Sends a request to one computer. Throws a TimeoutError if it doesn't respond. */
  async ask(
    url: string,
    path: string,
    { signal, isStream = false, isLast = false, ...question }: Asked,
  ): Promise<Response> {
    signal?.throwIfAborted();
    const waiting = this.#machines.get(url) ?? new Waiting();
    this.#machines.set(url, waiting);
    const end = new AbortController();
    const stop = (): void => end.abort(signal?.reason);
    // AbortSignal.any is missing in browsers of 2023.
    signal?.addEventListener('abort', stop, { once: true });
    waiting.open.set(end, isLast ? SIGNS_OF_LAST : 1);
    const askedAt = performance.now();
    const watch = setInterval(() => {
      const now = performance.now();
      if (now - askedAt > ANSWER_MS) end.abort(silence());
      else if (now - Math.max(askedAt, waiting.heardAt) > PATIENCE_MS) void this.#check(url, waiting);
    }, PATIENCE_MS);
    try {
      const answer = await fetch(url === location.origin ? path : url + path, { ...question, signal: end.signal });
      waiting.hear();
      if (isStream) return answer;
      const whole = new Response(await answer.arrayBuffer(), answer);
      waiting.hear();
      return whole;
    } catch (error) {
      // Browsers report an aborted body with errors of their own.
      throw end.signal.aborted ? end.signal.reason : error;
    } finally {
      clearInterval(watch);
      waiting.open.delete(end);
      if (!isStream) signal?.removeEventListener('abort', stop);
    }
  }

  /** Probes a computer. A response to any other request also counts as success. */
  async #check(url: string, waiting: Waiting): Promise<void> {
    if (waiting.isChecked) return;
    waiting.isChecked = true;
    const from = performance.now();
    const isAlive = await fetch(url + SIGN, {
      cache: 'no-store',
      credentials: 'omit',
      signal: AbortSignal.timeout(SIGN_MS),
    }).then(
      () => true,
      () => false,
    );
    waiting.isChecked = false;
    if (isAlive) waiting.hear();
    else if (waiting.heardAt < from) waiting.missing += 1;
    for (const [question, signs] of waiting.open) if (waiting.missing >= signs) question.abort(silence());
  }
}
