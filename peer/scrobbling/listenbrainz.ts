// The ListenBrainz API, which compatible servers offer too.
import { PeerError } from '../../lib/errors.ts';
import { failure } from '../internet/internet.ts';
import { type Endpoint, type Reply, request, type Service, type Track } from './service.ts';

const PROBLEMS: Record<number, Reply['problem']> = { 400: 'invalid', 401: 'token', 413: 'invalid', 429: 'rateLimit' };

const headersOf = ({ token }: Endpoint) => ({ Authorization: `Token ${token}`, 'Content-Type': 'application/json' });

async function post(to: Endpoint, type: string, tracks: readonly (Track & { atSeconds?: number })[]): Promise<Reply> {
  const payload = tracks.map((track) => ({
    listened_at: track.atSeconds,
    track_metadata: {
      artist_name: track.artist,
      track_name: track.title,
      release_name: track.album || undefined,
      additional_info: {
        duration_ms: track.durationMs || undefined,
        recording_mbid: track.musicBrainzId,
        submission_client: 'spotify-peer',
      },
    },
  }));
  const body = JSON.stringify({ listen_type: type, payload });
  const { status, json, waitMs } = await request(to, '/1/submit-listens', { headers: headersOf(to), body });
  if (status === 200 && json.status === 'ok') return { waitMs, outcomes: tracks.map(() => 'sent') };
  return { waitMs, problem: PROBLEMS[status] ?? 'unreachable' };
}

export const listenbrainz: Service = {
  url: 'https://api.listenbrainz.org',
  // The limit is 1,000, but a small server has to answer before the timeout.
  batchSize: 100,
  accepts: () => true,
  submit: (to, listens) => post(to, listens.length === 1 ? 'single' : 'import', listens),
  nowPlaying: (to, track) => post(to, 'playing_now', [track]),
};

/** @returns the user's name @throws PeerError BAD_USAGE, INTERNET_FAILED */
export async function validateToken(to: Endpoint): Promise<unknown> {
  const { status, json } = await request(to, '/1/validate-token', { headers: headersOf(to) });
  if (json.valid === true) return json.user_name;
  if (json.valid === false || status === 401)
    throw new PeerError('BAD_USAGE', 'the service rejected this token; copy it again from its settings');
  throw failure(new URL(to.url), `couldn't check the token (HTTP status ${status}); check the address, or try later`);
}
