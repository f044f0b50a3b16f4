// The only way to reach the lyrics and cover services, so that no caller can bypass the rate limits, or the setting
// that turns lookups off.
import { KeyedQueue } from '../../lib/async/keyed-queue.ts';
import { PeerError } from '../../lib/errors.ts';
import { LOOKUP_PAUSE_MS_MAX, LOOKUP_REQUESTS_MAX, LOOKUP_TIMEOUT_MS } from '../../lib/limits.ts';
import type { Clock, Millis, WallClock } from '../../lib/time.ts';
import { failure, type Internet, type InternetResponse } from '../internet/internet.ts';
import { type Service, SERVICES } from './services.ts';
import type { Turns } from './turns.ts';

/** The services use these statuses to slow a client down, often without saying for how long. */
const SLOW_DOWN: readonly number[] = [403, 429, 503];
const SLOW_DOWN_MS: Millis = 5_000;
/** A busy service refuses a share of all requests, so another try usually works. */
const RETRIES = 2;

export interface LookupClientOptions {
  readonly internet: Internet;
  readonly turns: Turns;
  readonly clock: Clock;
  /** The environment variables, which may name a mirror for each service. */
  readonly env: Readonly<Record<string, string | undefined>>;
}

export interface LookupState {
  readonly isOn: boolean;
  readonly isBackgroundComputer: boolean;
}

export interface LookupRequest {
  readonly bytesMax: number;
  readonly signal?: AbortSignal | undefined;
}

const turnedOff = (): PeerError => new PeerError('INTERNET_FAILED', 'looking up lyrics and covers is turned off');

/** The pause that a response asks for, through `Retry-After` or its status; 0 if it asks for none. */
function requestedPause({ status, headers }: InternetResponse, now: WallClock): Millis {
  const text = headers['retry-after'] ?? '';
  // A date is compared with the server's clock, because ours may be wrong.
  const ms = /^\d+$/.test(text) ? Number(text) * 1_000 : Date.parse(text) - (Date.parse(headers.date ?? '') || now);
  if (ms >= 0) return Math.min(Math.ceil(ms), LOOKUP_PAUSE_MS_MAX);
  return SLOW_DOWN.includes(status) ? SLOW_DOWN_MS : 0;
}

export class LookupClient {
  readonly #options: LookupClientOptions;
  readonly #queues = new KeyedQueue();
  readonly #requests = new Map<AbortController, Service>();
  readonly #listeners: (() => void)[] = [];
  #state: LookupState = { isOn: false, isBackgroundComputer: false };

  constructor(options: LookupClientOptions) {
    this.#options = options;
  }

  get isOn(): boolean {
    return this.#state.isOn;
  }

  /** Whether lookups are on, and this computer makes the requests that nobody is waiting for. */
  get isBackgroundComputer(): boolean {
    return this.isOn && this.#state.isBackgroundComputer;
  }

  /** Calls `listener` when `isOn` or `isBackgroundComputer` changes. */
  onChange(listener: () => void): void {
    this.#listeners.push(listener);
  }

  update(change: Partial<LookupState>): void {
    const { isOn, isBackgroundComputer } = this;
    this.#state = { ...this.#state, ...change };
    if (!this.isOn) for (const request of this.#requests.keys()) request.abort(turnedOff());
    if (isOn === this.isOn && isBackgroundComputer === this.isBackgroundComputer) return;
    for (const listener of this.#listeners) listener();
  }

  /** Retries a busy service. @param path starts with a slash @returns null for status 404 @throws PeerError */
  async get(service: Service, path: string, { bytesMax, signal }: LookupRequest): Promise<Buffer | null> {
    if (!this.isOn) throw turnedOff();
    signal?.throwIfAborted();
    const { url, localHost } = this.#addressOf(service, path);
    if ([...this.#requests.values()].filter((other) => other === service).length >= LOOKUP_REQUESTS_MAX)
      throw failure(url, 'has too many lookups waiting; try again later');

    const { internet, turns, clock } = this.#options;
    const request = new AbortController();
    const deadline = clock.now() + LOOKUP_TIMEOUT_MS;
    const send = async (retries = RETRIES): Promise<Buffer | null> => {
      await turns.begin(service, request.signal);
      let pauseMs: Millis = SERVICES[service].gapMs;
      try {
        const response = await internet.follow(url, {
          localHost,
          signal: request.signal,
          timeoutMs: LOOKUP_TIMEOUT_MS,
        });
        pauseMs = Math.max(pauseMs, requestedPause(response, clock.wall()));
        if (response.status === 200) return await response.bytes(bytesMax);
        response.close();
        if (response.status === 404) return null;
        const isBusy = response.status === 429 || response.status >= 500;
        if (!isBusy || retries === 0 || clock.now() + pauseMs >= deadline)
          throw failure(response.url, `answered with HTTP status ${response.status}`);
      } finally {
        turns.end(service, pauseMs);
      }
      return send(retries - 1);
    };

    const abort = (): void => request.abort(signal?.reason);
    signal?.addEventListener('abort', abort);
    const cancelTimeout = clock.after(LOOKUP_TIMEOUT_MS, () => request.abort(failure(url, 'is taking too long')));
    this.#requests.set(request, service);
    return new Promise<Buffer | null>((resolve, reject) => {
      request.signal.addEventListener('abort', () => reject(request.signal.reason));
      this.#queues.run(service, () => send()).then(resolve, reject);
    }).finally(() => {
      cancelTimeout();
      signal?.removeEventListener('abort', abort);
      this.#requests.delete(request);
    });
  }

  /** A mistyped mirror is an error, because whoever set it doesn't want the public service to be asked. */
  #addressOf(service: Service, path: string): { readonly url: URL; readonly localHost?: string } {
    const { origin, mirrorVariable } = SERVICES[service];
    const mirror = this.#options.env[mirrorVariable];
    if (!mirror) return { url: new URL(origin + path) };
    if (!/^https?:/i.test(mirror) || !URL.canParse(mirror))
      throw new PeerError('BAD_USAGE', `${mirrorVariable} must be an address that starts with http:// or https://`);
    const base = new URL(mirror);
    return { url: new URL(base.origin + path), localHost: base.host };
  }
}
