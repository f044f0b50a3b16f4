// The interface of a scrobbling service. A service's error texts are never passed on, because they may quote the token.
import type { SongJson } from '../../lib/api/songs.ts';
import { SCROBBLE_RESPONSE_BYTES_MAX } from '../../lib/limits.ts';
import type { Millis } from '../../lib/time.ts';
import type { Internet } from '../internet/internet.ts';

export interface Credentials {
  /** Without a trailing slash. */
  readonly url: string;
  readonly localHost?: string | undefined;
  /** ListenBrainz's user token, or Last.fm's session key. */
  readonly token: string;
  readonly apiKey: string;
  readonly apiSecret: string;
}

export type Endpoint = Credentials & { readonly internet: Internet; readonly signal: AbortSignal };
export type Track = Pick<SongJson, 'title' | 'artist' | 'album' | 'durationMs' | 'musicBrainzId'>;
export type Listen = Track & { readonly atSeconds: number };

export interface Reply {
  /** `invalid` means that the whole batch was refused because of something in it. */
  readonly problem?: 'invalid' | 'token' | 'rateLimit' | 'unreachable' | undefined;
  /** The outcome of each play; undefined for a play that has to be sent again. */
  readonly outcomes?: readonly ('sent' | 'skipped' | undefined)[];
  /** The least time before the next request. */
  readonly waitMs?: Millis;
}

export interface Service {
  readonly url: string;
  readonly batchSize: number;
  accepts(track: Track): boolean;
  submit(to: Endpoint, listens: readonly Listen[]): Promise<Reply>;
  nowPlaying(to: Endpoint, track: Track): Promise<Reply>;
}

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
