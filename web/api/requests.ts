// Questions to machines, and how long to wait. A machine that was killed refuses at once, but a pulled cable says
// nothing. So a machine that lets a question wait is asked for a sign of life. Without one, all questions to it end
// together, and the page waits once rather than once for each of its parts.
import { prepare } from '../../lib/api/request.ts';

/** Time without an answer after which a machine is asked for a sign of life. */
const PATIENCE_MS = 500;
/** Longest wait for that sign. */
const SIGN_MS = 2_000;
/** Missing signs after which a machine is given up although no other is left. It may only be very busy. */
const SIGNS_OF_LAST = 3;
/** Longest wait for an answer from a machine that lives. */
const ANSWER_MS = 30_000;
/** Quickest answer that every page of the house may read. */
const SIGN = prepare('GET /api/session').path;

interface Asked extends RequestInit {
  readonly signal?: AbortSignal | undefined;
  readonly isStream?: boolean;
  /** Whether no other machine could answer. */
  readonly isLast?: boolean;
}

const silence = (): DOMException => new DOMException('the machine is silent', 'TimeoutError');

/** Questions that wait for one machine. */
class Waiting {
  /** Each question with the missing signs that it outlives. */
  readonly open = new Map<AbortController, number>();
  /** Signs of life that did not come since the machine was heard. */
  missing = 0;
  heardAt = 0;
  isChecked = false;

  hear(): void {
    this.heardAt = performance.now();
    this.missing = 0;
  }
}

export class Questions {
  readonly #machines = new Map<string, Waiting>();

  /** Asks one machine. Throws a TimeoutError if it is silent. */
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
      // A browser may have words of its own for an answer that was cut off.
      throw end.signal.aborted ? end.signal.reason : error;
    } finally {
      clearInterval(watch);
      waiting.open.delete(end);
      if (!isStream) signal?.removeEventListener('abort', stop);
    }
  }

  /** Asks for a sign of life. An answer to any other question is one too. */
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
