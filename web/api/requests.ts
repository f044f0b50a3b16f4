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
/** The path of a probe, which asks for a sign of life. It is the cheapest route that needs no login. */
export const SIGN = prepare('GET /api/session').path;

interface Asked extends RequestInit {
  readonly signal?: AbortSignal | undefined;
  readonly isStream?: boolean;
  /** Whether no other machine could answer. */
  readonly isLast?: boolean;
  /** Called when the computer begins to respond. */
  readonly onResponse?: (tookMs: number) => void;
}

const silence = (): DOMException => new DOMException('the machine is silent', 'TimeoutError');

const GATEWAY_TIMEOUT = 504;
/** Statuses that only a proxy or a Wi-Fi login page sends. */
const GATEWAY_STATUSES = [502, GATEWAY_TIMEOUT, 511];
/** Statuses with which a proxy or a Wi-Fi login sends its own HTML page. The API never responds with HTML. */
const PAGE_STATUSES = [200, 403, 404, 405, 503];

const isIntercepted = ({ status, headers }: Response): boolean =>
  GATEWAY_STATUSES.includes(status) ||
  (PAGE_STATUSES.includes(status) && (headers.get('content-type') ?? '').startsWith('text/html'));

const mayBeCached = ({ headers }: Response): boolean => /max-age=[1-9]/.test(headers.get('cache-control') ?? '');

/** The pending requests to one computer. */
class Waiting {
  /** Each request, with the number of failed probes that aborts it. */
  readonly open = new Map<AbortController, number>();
  /** Failed probes since the computer last responded. */
  missing = 0;
  heardAt = 0;
  /** Whether a probe is under way. */
  isChecked = false;

  hear(): void {
    this.heardAt = performance.now();
    this.missing = 0;
  }
}

export class RequestTracker {
  readonly #machines = new Map<string, Waiting>();
  readonly #onAlive: (url: string) => void;

  /** @param onAlive called when an address responds to a probe */
  constructor(onAlive: (url: string) => void) {
    this.#onAlive = onAlive;
  }

  /** Sends a request to one computer. Throws a TimeoutError if it doesn't respond. */
  async ask(
    url: string,
    path: string,
    { signal, isStream = false, isLast = false, onResponse, ...question }: Asked,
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
      // The caller judges the response to a probe, which may be a redirect that can't be read.
      if (path === SIGN && question.credentials === 'omit' && !answer.ok) return answer;
      if (isIntercepted(answer)) {
        // After a proxy's timeout, as after our own, the request may have been applied.
        end.abort(answer.status === GATEWAY_TIMEOUT ? silence() : new Error('a proxy or a login page responded'));
        throw end.signal.reason;
      }

      waiting.hear();
      // A response that may come from the browser's cache doesn't prove that the computer can be reached.
      if (!mayBeCached(answer)) onResponse?.(performance.now() - askedAt);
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
      ({ status }) => !GATEWAY_STATUSES.includes(status),
      () => false,
    );
    waiting.isChecked = false;

    if (isAlive) {
      waiting.hear();
      this.#onAlive(url);
    } else if (waiting.heardAt < from) waiting.missing += 1;
    for (const [question, signs] of waiting.open) if (waiting.missing >= signs) question.abort(silence());
  }
}
