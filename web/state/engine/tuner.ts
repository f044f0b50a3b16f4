// Keeps an <audio> element connected to a station, through any computer that can relay it.
import { prepare } from '../../../lib/api/request.ts';
import { STATION_OUTAGE_MS_MAX } from '../../../lib/limits.ts';
import { ApiError, readApiError, urlOf } from '../../api/client.ts';
import { type FailoverRequest, fetchWithFailover, markUnresponsive } from '../../api/machines.ts';
import { isWebKit } from '../../components/platform.ts';
import { SIGN } from '../../api/requests.ts';
import { refusals } from './element.ts';
import type { Tuning } from './live.ts';

const WATCH_MS = 200;
/** The time that a relay has to respond once the sound has stopped. A pulled cable gives no error. */
const PROBE_MS = 600;
/** The time that a relay, the computer that passes the station on, gets to bridge a dropout if it still responds. */
const STALL_MS = 10_000;
/** At a low bitrate, a browser takes this long to fill its first buffer. */
const START_MS = 45_000;
const RETRY_MS = 1_000;
const RETRY_MS_MAX = 10_000;
/** Connections that fail although the station is sending, after which its format is blamed. */
const UNDECODED_MAX = 5;
/** Errors after which the station is given up without a retry. */
const FINAL_CODES = ['FORBIDDEN', 'LOCAL_ADDRESS', 'NEEDS_FFMPEG', 'UNSUPPORTED'];

interface Connection {
  readonly relay: string;
  readonly src: string;
}

const wait = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Asks each computer in turn, since one may lack ffmpeg or internet access. */
async function ask(path: string, request: FailoverRequest): Promise<Response> {
  let reason: ApiError | undefined;
  const isUnable = async (refusal: Response): Promise<boolean> => {
    if (!reason || reason.status === 404) reason = await readApiError(refusal);
    return true;
  };
  const response = await fetchWithFailover(path, { ...request, isStream: true, isUnable });
  if (!response.ok) throw reason;
  return response;
}

/** An element can't send a login to another computer, so it gets an address that needs none. */
async function addressOf({ id, signal }: Tuning, preferred?: string): Promise<Connection> {
  const { path, ...request } = prepare('POST /api/play', { body: { song: id } });
  const response = await ask(path, { ...request, headers: { 'content-type': 'application/json' }, signal, preferred });
  const { origin, href } = new URL(((await response.json()) as { readonly url: string }).url, response.url);
  return { relay: origin, src: href };
}

/** Passes a stream to an element. What has arrived is played to its end when the connection is lost. */
function mediaSourceUrl(body: ReadableStream<Uint8Array<ArrayBuffer>>, type: string): string {
  const source = new MediaSource();
  const feed = async (): Promise<void> => {
    const buffer = source.addSourceBuffer(type);
    const write = (part: Uint8Array<ArrayBuffer>): Promise<void> =>
      new Promise((resolve) => {
        buffer.onupdateend = () => resolve();
        buffer.appendBuffer(part);
      });
    await body.pipeTo(new WritableStream({ write })).finally(() => source.endOfStream());
  };
  source.addEventListener('sourceopen', () => void feed().catch(() => undefined), { once: true });
  return URL.createObjectURL(source);
}

/** Chromium buffers a plain stream for about five seconds before it plays, but starts a MediaSource at once. */
const canFeed = (type: string): boolean => !isWebKit() && window.MediaSource?.isTypeSupported(type);

/** A retry always fetches the stream first, because an element doesn't tell why a computer has refused. */
async function connect(tuning: Tuning, { isRetry = false, isPlain = false }): Promise<Connection> {
  if (!isRetry && !canFeed('audio/mpeg')) return addressOf(tuning);

  const { id, signal } = tuning;
  const { url, headers, body } = await ask(urlOf('GET /api/stations/:id/audio', { params: { id } }), { signal });
  const relay = new URL(url).origin;
  const type = headers.get('content-type') ?? '';

  if (body && !isPlain && canFeed(type)) return { relay, src: mediaSourceUrl(body, type) };
  await body?.cancel();
  return addressOf(tuning, relay);
}

const responds = (origin: string, timeoutMs: number): Promise<boolean> =>
  fetch(origin + SIGN, { cache: 'no-store', credentials: 'omit', signal: AbortSignal.timeout(timeoutMs) }).then(
    () => true,
    () => (markUnresponsive(origin), false),
  );

/** Plays one connection until it is lost. @returns false if the browser refuses to play without a tap */
async function listen(
  { audio, signal, onState, onInterrupt }: Tuning,
  { relay, src }: Connection,
  onSound: () => void,
): Promise<boolean> {
  signal.throwIfAborted();

  URL.revokeObjectURL(audio.src);
  audio.src = src;
  let isRefused = false;
  audio.play().catch(({ name }: Error) => {
    isRefused = name === 'NotAllowedError';
    if (isRefused) refusals.value += 1;
  });

  // A phone may stop this page's timers as soon as a call begins, so polling would miss it.
  audio.onpause = () => signal.aborted || !audio.paused || audio.ended || audio.error || onInterrupt();
  for (let seconds = 0, stalls = 0; stalls * WATCH_MS < (seconds > 0 ? STALL_MS : START_MS);) {
    await wait(WATCH_MS);
    if (signal.aborted || audio.error || audio.ended) break;
    if (isRefused) return false;

    stalls = audio.currentTime === seconds ? stalls + 1 : 0;
    seconds = audio.currentTime;
    onState(stalls === 0 ? 'playing' : 'waiting');
    if (stalls === 0) onSound();

    // The relay is probed as soon as the sound stalls, and again every `RETRY_MS` of the stall.
    const isProbeDue = (stalls * WATCH_MS) % RETRY_MS === WATCH_MS;
    if (isProbeDue && !(await responds(relay, seconds > 0 ? PROBE_MS : STALL_MS / 2))) break;
  }

  return true;
}

/** Resolves when the station is paused or stopped. @throws the reason for giving up */
export async function stayTuned(tuning: Tuning, onFailing: (isFailing: boolean) => void): Promise<void> {
  const { audio, signal, onState } = tuning;
  signal.addEventListener('abort', () => onFailing(false));

  let heardAt = Date.now();
  let attempts = 0;
  let undecoded = 0;
  const onSound = (): void => {
    [heardAt, attempts, undecoded] = [Date.now(), 0, 0];
    onFailing(false);
  };

  while (!signal.aborted) {
    try {
      // A MediaSource is stricter than an element, for example about a wrong content type.
      const connection = await connect(tuning, { isRetry: attempts++ > 0, isPlain: undecoded > 1 });
      if (!(await listen(tuning, connection, onSound))) return;
      if (audio.error) undecoded += 1;
    } catch (error) {
      if (error instanceof ApiError && FINAL_CODES.includes(error.code)) throw error;
    }

    if (signal.aborted) return;
    if (undecoded >= UNDECODED_MAX) throw new ApiError(0, 'FORMAT', "this browser can't decode the station");
    if (Date.now() - heardAt > STATION_OUTAGE_MS_MAX) throw new Error('the station has been silent for too long');

    onState('waiting');
    if (attempts < 2) continue;
    onFailing(true);
    await wait(Math.min(RETRY_MS * (attempts - 1), RETRY_MS_MAX));
  }
}
