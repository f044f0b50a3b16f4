// The interface of a scrobbling service. A service's error texts are never passed on, because they may quote the token.
import { SCROBBLE_RESPONSE_BYTES_MAX } from '../../../lib/limits.ts';
import type { Millis } from '../../../lib/time.ts';
import type { Internet } from '../../internet/internet.ts';
import type { Track } from './track.ts';

export interface Credentials {
  /** Without a trailing slash. */
  readonly url: string;
  /** The host and port of `url`, if it is a local address that an owner has entered. */
  readonly localHost?: string | undefined;
  /** ListenBrainz's user token, or Last.fm's session key. */
  readonly token: string;
  readonly apiKey: string;
  readonly apiSecret: string;
}

export type Endpoint = Credentials & { readonly internet: Internet; readonly signal: AbortSignal };
export type Listen = Track & { readonly atSeconds: number };

export interface Reply {
  /** `invalid` means that the request was refused because of a play in it. `error` may or may not be due to a play. */
  readonly problem?: 'invalid' | 'error' | 'token' | 'account' | 'rateLimit' | 'unreachable' | undefined;
  /** The outcome of each play; undefined for a play that has to be sent again. */
  readonly outcomes?: readonly ('sent' | 'skipped' | undefined)[];
  /** The least time before the next request. */
  readonly waitMs?: Millis;
}

export interface Service {
  readonly url: string;
  /** The most plays for which the server at this address can be trusted to answer in one response. */
  batchSizeAt(url: string): number;
  accepts(track: Track): boolean;
  submit(to: Endpoint, listens: readonly Listen[]): Promise<Reply>;
  nowPlaying(to: Endpoint, track: Track): Promise<Reply>;
}

/** For a status that the service's API gives no meaning. Those above 500 come from a proxy or an overloaded server. */
export const problemOfStatus = (status: number): Reply['problem'] =>
  status >= 400 && status <= 500 ? 'error' : 'unreachable';

/** @throws PeerError INTERNET_FAILED, LOCAL_ADDRESS */
export async function request(to: Endpoint, path: string, options: { headers: Record<string, string>; body?: string }) {
  const { internet, url, localHost, signal } = to;
  const { status, headers, bytes } = await internet.send(new URL(url + path), { ...options, localHost, signal });
  const json = await bytes(SCROBBLE_RESPONSE_BYTES_MAX)
    .then((body) => JSON.parse(String(body)) ?? {})
    .catch(() => ({}));
  const isSpent = status === 429 || headers['x-ratelimit-remaining'] === '0';
  const seconds = Number((isSpent && headers['x-ratelimit-reset-in']) || headers['retry-after']);
  return { status, json, waitMs: seconds > 0 ? seconds * 1_000 : 0 };
}
