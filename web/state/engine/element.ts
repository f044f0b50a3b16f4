// Plays a song through an <audio> element: for formats that can't be sliced for Web Audio, for books at another speed,
// and for phones that stop Web Audio when they are locked. Songs follow each other with a short gap.
import { prepare } from '../../../lib/api/request.ts';
import { ApiError, readApiError, urlOf } from '../../api/client.ts';
import { isLibraryHere, isUnresponsive, markUnresponsive } from '../../api/machines.ts';
import { Amplifier } from './amplifier.ts';
import type { Bitrates } from './bitrates.ts';
import { fetchAudio, needsConversion, storedAudioOf } from './conversion.ts';
import type { Wanted } from './in-step.ts';
import type { Conversion, Emit, Playable, PlayOptions, State, Backend } from './types.ts';
import { idsToTry } from './versions.ts';
import { signal } from '@preact/signals';
import { TRANSCODED_WHOLE_MS_MAX } from '../../../lib/limits.ts';
import { offline } from '../../api/offline.ts';
import { isWebKit } from '../../components/platform.ts';
import { prepareForIos } from './ios-audio.ts';

/** Time without progress after which another computer is asked. An element doesn't report that its server died. */
const STALL_MS = 2_500;
const WATCH_MS = 500;
/** Audio URLs that may fail without any sound, before #recover moves on to its next fallback. */
const ATTEMPTS_MAX = 4;
/** Audio URLs that may stall before the connection is blamed. Each one gets more time than the last. */
const STALLS_MAX = 4;
/** Unanswered requests for an address after which the song is given up. They take half a minute or more. */
const FAILED_REQUESTS_MAX = 12;
/** Errors after which a stored song counts as lost. WebKit sometimes fails to open one that is intact. */
const STORED_ERRORS_MAX = 3;

/** A larger distance to the other devices is closed by seeking, and a smaller one by changing the speed. */
const SYNC_SEEK_SECONDS = 0.3;
const SPEED_CHANGE = 0.02;

/** A transcoded stream that ends this much before the song does has broken off. */
const MISSING_SECONDS = 3;
/** Extra time for a transcoded stream's first bytes, on a small or busy computer. */
const FFMPEG_START_MS = 5_000;
/** WebKit needs byte ranges, so it waits for the whole transcoded file. */
const FFMPEG_WHOLE_MS = 60_000;

/** Counts the times that the browser refused to play without a tap. */
export const refusals = signal(0);

interface Stream {
  readonly kbps: number;
  readonly fromMs: number;
}

/** Requests an address that plays the song without a login, which an element can't send to another computer. */
async function requestAudioUrl(song: string, isConverted: boolean, stream?: Stream): Promise<string> {
  const { method, path, body } = prepare('POST /api/play', {
    body: stream ? { song, transcode: 'mp3', ...stream } : { song, format: isConverted ? 'wav' : undefined },
  });
  const response = await fetchAudio(path, { method, headers: { 'content-type': 'application/json' }, body });
  if (!response.ok) throw await readApiError(response);
  const { url } = (await response.json()) as { readonly url: string };
  return new URL(url, response.url).href;
}

export class ElementBackend implements Backend {
  readonly #emit: Emit;
  /** Plays a converted version of the song, from this second on. */
  readonly #convert: (song: Playable, atSeconds: number) => void;
  readonly #syncTarget: Wanted;
  readonly #bitrates: Bitrates;
  readonly #audio = new Audio();
  readonly #amplifier = new Amplifier(this.#audio);
  #song: Playable | undefined;
  /** The version of the song that is being tried, and those left to try. */
  #ids: readonly [string, ...string[]] = [''];
  #shouldPlay = false;
  /** Whether the system has paused the element. Pausing or loading it now would keep it from resuming. */
  #isInterrupted = false;
  #next: Playable | undefined;
  #state: State = 'idle';
  #volume = 1;
  /** Second at which the song has to begin, until the element is there. */
  #startAt = 0;
  /** False until `loadedmetadata`. The element looks ready a moment earlier, but is then at the start of the file. */
  #hasSeekedToStart = false;
  /** Set while the element plays a transcoded stream, whose time 0 is somewhere in the song. */
  #stream: Stream | undefined;
  /** Counts requests for an address, of which only the latest is used. */
  #requests = 0;
  #attempts = 0;
  #stalls = 0;
  #failedRequests = 0;
  #storedErrors = 0;
  /** The element's time when it last moved, and when that was. A later `atMs` postpones the check for a stall. */
  #lastProgress = { seconds: 0, atMs: 0 };
  #progressTimer: ReturnType<typeof setInterval> | undefined;

  constructor(emit: Emit, convert: (song: Playable, atSeconds: number) => void, wanted: Wanted, bitrates: Bitrates) {
    this.#bitrates = bitrates;
    this.#convert = convert;
    this.#emit = emit;
    this.#syncTarget = wanted;

    const audio = this.#audio;
    audio.preload = 'auto';
    // Without this, the browser sends no Origin header, and other computers refuse the request.
    audio.crossOrigin = 'anonymous';

    const on = (name: string, react: () => void): void => audio.addEventListener(name, () => this.#song && react());
    on('loadedmetadata', () => {
      const at = this.#syncTarget() ?? this.#startAt;
      if (at > 0 && (!this.#stream || isWebKit())) audio.currentTime = at;
      this.#hasSeekedToStart = true;
    });
    on('playing', () => {
      if (audio.paused) return;
      this.#shouldPlay = true;
      this.#isInterrupted = false;
      this.#setState('playing');
    });
    on('waiting', () => {
      if (this.#shouldSwitch()) void this.#recover({ isStalled: true });
      else if (this.#shouldPlay) this.#setState('waiting');
    });
    // The headphones were pulled, a call came in, or a key of the keyboard paused the element.
    on('pause', () => {
      if (!audio.paused || audio.ended || audio.error || !this.#shouldPlay) return;
      this.#shouldPlay = false;
      this.#isInterrupted = true;
      this.#setState('paused');
    });

    prepareForIos(audio, () => this.#next && this.#end());
    on('ended', () => this.#end());
    on('error', () => void this.#recover({ isStalled: audio.error?.code === MediaError.MEDIA_ERR_NETWORK }));
    // On a slow link, a large cover at the start of a file can take many seconds before the first sound.
    on('progress', () => (this.#lastProgress.atMs = Math.max(this.#lastProgress.atMs, performance.now())));
  }

  play(song: Playable, { atSeconds = 0, paused = false, next }: PlayOptions = {}): void {
    this.next(next);
    // Loading the same paused song again would keep the system from resuming it after the interruption.
    const staysInterrupted =
      this.#isInterrupted && paused && song.id === this.#song?.id && Math.abs(atSeconds - this.position) < 1;
    if (staysInterrupted) return;

    this.#isInterrupted = false;
    URL.revokeObjectURL(this.#audio.src);

    if (song !== this.#song) this.#storedErrors = 0;
    this.#song = song;
    this.#ids = idsToTry(song);
    this.#shouldPlay = !paused;
    this.#startAt = atSeconds;
    this.#stream = this.#streamOf(song);
    this.#requests += 1;
    this.#attempts = this.#stalls = this.#failedRequests = 0;

    this.volume = this.#volume;
    this.#setState(paused ? 'paused' : 'loading');

    const stored = storedAudioOf(song);
    if (stored) this.#open(URL.createObjectURL(stored.blob));
    else if (isLibraryHere.peek() && !needsConversion(song) && !this.#stream)
      this.#open(urlOf('GET /api/songs/:id/audio', { params: { id: this.#ids[0] } }));
    else {
      // Until the new address is known, the element would keep the sound and position of the previous song.
      this.#audio.removeAttribute('src');
      this.#audio.load();
      void this.#recover();
    }

    clearInterval(this.#progressTimer);
    this.#progressTimer = setInterval(() => this.#checkProgress(), WATCH_MS);
  }

  pause(): void {
    this.#shouldPlay = false;
    this.#audio.pause();
    if (this.#song) this.#setState('paused');
  }

  resume(): void {
    if (this.#song === undefined) return;
    this.#shouldPlay = true;
    this.#lastProgress.atMs = performance.now();
    this.#start();
  }

  seek(seconds: number): void {
    // A transcoded stream can't seek, so a new one starts at that second. WebKit gets the whole file instead.
    if (this.#song && !isWebKit() && (this.#stream || this.#bitrateOf(this.#song))) return this.#restart(seconds);
    this.#startAt = seconds;
    this.#lastProgress = { seconds: seconds, atMs: performance.now() };
    if (this.#audio.readyState > 0) this.#audio.currentTime = seconds;
  }

  get conversion(): Conversion | undefined {
    if (this.#stream) return { codec: 'mp3', kbps: this.#stream.kbps };
    return this.#song && needsConversion(this.#song) ? { codec: 'wav' } : undefined;
  }

  /** Restarts the song if a lower bitrate has been chosen for it. */
  lower(): void {
    const kbps = this.#song && this.#bitrateOf(this.#song);
    if (kbps && kbps < (this.#stream?.kbps ?? Infinity)) this.#restart(this.position);
  }

  /** The bitrate to transcode to, or undefined for the original. A group of devices plays the original, because staying
   *  in sync takes exact seeks, which an element can only make in a file. */
  #bitrateOf(song: Playable): number | undefined {
    if (isWebKit() && song.durationMs > TRANSCODED_WHOLE_MS_MAX) return undefined;
    return this.#syncTarget() === undefined ? this.#bitrates.of(song) : undefined;
  }

  #streamOf(song: Playable): Stream | undefined {
    const kbps = this.#bitrateOf(song);
    return kbps
      ? { kbps, fromMs: isWebKit() ? 0 : Math.min(song.durationMs, Math.round(this.#startAt * 1000)) }
      : undefined;
  }

  #restart(atSeconds: number): void {
    if (this.#song) this.play(this.#song, { atSeconds, paused: !this.#shouldPlay, next: this.#next });
  }

  /** An element can only be synchronised by changing its speed or seeking. */
  keepStep(): number | undefined {
    const wanted = this.#syncTarget();
    const audio = this.#audio;
    if (wanted === undefined || this.#state !== 'playing') {
      audio.playbackRate = audio.defaultPlaybackRate;
      return undefined;
    }

    const late = wanted - this.position;
    if (this.#stream) this.#restart(wanted);
    else if (Math.abs(late) > SYNC_SEEK_SECONDS) audio.currentTime = wanted;
    else audio.playbackRate = 1 + Math.max(-SPEED_CHANGE, Math.min(SPEED_CHANGE, late / 2));
    return late;
  }

  /** The engine starts the next song when this one is over. */
  next(song: Playable | undefined): void {
    this.#next = song;
  }

  stop(): void {
    clearInterval(this.#progressTimer);
    this.#song = this.#next = undefined;
    this.#shouldPlay = false;
    this.#audio.pause();
    this.volume = this.#volume;
    URL.revokeObjectURL(this.#audio.src);
    this.#audio.removeAttribute('src');
    this.#state = 'idle';
  }

  /** Stations play through this element too, because iOS permits sound for each element separately. */
  get audio(): HTMLAudioElement {
    return this.#audio;
  }

  get volume(): number {
    return this.#volume;
  }

  set volume(volume: number) {
    this.#volume = volume;
    const level = volume * 10 ** ((this.#song?.gainDb ?? 0) / 20);
    this.#audio.volume = Math.min(1, level);
    this.#amplifier.set(Math.max(1, level));
  }

  /** The element keeps the pitch by itself. It returns to its default rate whenever it loads a file. */
  set speed(speed: number) {
    if (speed !== this.#audio.defaultPlaybackRate) this.#audio.playbackRate = this.#audio.defaultPlaybackRate = speed;
  }

  get position(): number {
    return this.#hasSeekedToStart && this.#audio.readyState > 0
      ? this.#offset + this.#audio.currentTime
      : this.#startAt;
  }

  get #offset(): number {
    return (this.#stream?.fromMs ?? 0) / 1000;
  }

  get buffered(): number {
    const { buffered, currentTime } = this.#audio;
    for (let i = 0; i < buffered.length; i += 1) {
      if (buffered.start(i) <= currentTime && currentTime <= buffered.end(i)) return this.#offset + buffered.end(i);
    }
    return this.position;
  }

  get duration(): number {
    const { duration } = this.#audio;
    return Number.isFinite(duration) && !this.#stream ? duration : (this.#song?.durationMs ?? 0) / 1000;
  }

  #setState(state: State): void {
    if (state === this.#state) return;
    this.#state = state;
    this.#emit({ kind: 'state', state });
  }

  #open(address: string): void {
    const ffmpegMs = isWebKit() ? FFMPEG_WHOLE_MS : FFMPEG_START_MS;
    this.#lastProgress = {
      seconds: this.#startAt - this.#offset,
      atMs: performance.now() + (this.#stream ? ffmpegMs : 0),
    };
    this.#hasSeekedToStart = false;
    this.#audio.src = address;
    if (this.#shouldPlay) this.#start();
  }

  #start(): void {
    this.#audio.play().catch((error: unknown) => {
      // The browser refuses to play before the first tap or click. Other failures arrive as an event.
      if (!(error instanceof DOMException && error.name === 'NotAllowedError')) return;
      this.pause();
      refusals.value += 1;
    });
  }

  /** The address of the computer that sends the song. After a failover, that isn't the one that the page uses. */
  get #sender(): string | undefined {
    const { src } = this.#audio;
    return src.startsWith('http') ? new URL(src).origin : undefined;
  }

  /** Whether the element has played all that it has, and waiting for its computer is pointless. */
  #shouldSwitch(): boolean {
    const { readyState, HAVE_FUTURE_DATA } = this.#audio;
    const sender = this.#sender;
    if (!this.#song || sender === undefined || readyState === 0 || readyState >= HAVE_FUTURE_DATA) return false;
    const hasAsked = this.#lastProgress.atMs === Infinity || this.#failedRequests > 0;
    return storedAudioOf(this.#song) !== undefined || (isUnresponsive(sender) && !hasAsked);
  }

  /** Detects stalled playback. When a connection breaks, WebKit may send neither `error` nor `waiting`. */
  #checkProgress(): void {
    const { currentTime } = this.#audio;
    if (!this.#shouldPlay || currentTime !== this.#lastProgress.seconds) {
      if (this.#shouldPlay && this.#audio.readyState > 2) this.#attempts = this.#stalls = this.#failedRequests = 0;
      this.#lastProgress = { seconds: currentTime, atMs: performance.now() };
    } else if (this.#shouldSwitch()) {
      void this.#recover({ isStalled: true });
    } else if (performance.now() - this.#lastProgress.atMs > STALL_MS * (1 + this.#stalls)) {
      if (this.#sender !== undefined) markUnresponsive(this.#sender);
      void this.#recover({ isStalled: true });
    }
  }

  /** Continues at the same second, from whichever computer answers. If addresses keep failing, it tries the song's
   *  other versions, then the original instead of a transcoded stream, then a conversion, and finally gives up.
   *  @param options.isStalled the bytes stopped coming, which says nothing about whether the browser can decode them */
  async #recover({ isStalled = false } = {}): Promise<void> {
    const song = this.#song;
    if (song === undefined) return;

    this.#startAt = this.position;
    if (this.#audio.error && this.#audio.src.startsWith('blob:') && ++this.#storedErrors >= STORED_ERRORS_MAX)
      offline.audio.delete(song.id);
    if (storedAudioOf(song)) return this.#restart(this.#startAt);

    if (this.#shouldPlay) this.#setState('waiting');
    // This keeps #checkProgress from sending a second request before the first is answered.
    this.#lastProgress = { seconds: this.#audio.currentTime, atMs: Infinity };

    const [, other, ...rest] = this.#ids;
    if (this.#attempts >= ATTEMPTS_MAX && other !== undefined) {
      this.#ids = [other, ...rest];
      this.#attempts = 0;
    }

    const request = (this.#requests += 1);
    const stream = this.#streamOf(song);
    try {
      const address = await requestAudioUrl(stream ? song.id : this.#ids[0], needsConversion(song), stream);
      if (song !== this.#song || request !== this.#requests) return;

      this.#stream = stream;
      if (isStalled) this.#stalls += 1;
      else this.#attempts += 1;

      if (this.#stalls > STALLS_MAX) this.#giveUp(song, 'SLOW_CONNECTION', 'The connection is too slow.');
      else if (this.#attempts <= ATTEMPTS_MAX) this.#open(address);
      else if (stream) this.#playOriginal(song);
      else if (needsConversion(song)) this.#giveUp(song, 'FORMAT', 'This browser cannot play this song.');
      else this.#convert(song, this.#startAt);
    } catch (error) {
      if (song !== this.#song || request !== this.#requests) return;
      if (stream && error instanceof ApiError) return this.#playOriginal(song, error);

      this.#failedRequests += 1;
      this.#lastProgress.atMs = performance.now();
      if (error instanceof ApiError) this.#giveUp(song, error.code, error.message);
      else if (this.#failedRequests > FAILED_REQUESTS_MAX)
        this.#giveUp(song, 'UNREACHABLE', 'No machine of the house answers.');
    }
  }

  #playOriginal(song: Playable, error?: ApiError): void {
    this.#bitrates.failed(song, error);
    this.#restart(this.#startAt);
  }

  #giveUp(song: Playable, code: string, message: string): void {
    this.stop();
    this.#emit({ kind: 'trouble', song, code, message });
  }

  #end(): void {
    // A transcoded stream that breaks off looks to the element like the end of the song.
    if (this.#stream && this.position < this.duration - MISSING_SECONDS) return void this.#recover();
    if (!this.#next) this.stop();
    this.#emit({ kind: 'ended' });
  }
}
