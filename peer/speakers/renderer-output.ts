// Plays songs on a renderer. Commands only record what is wanted. One loop polls the device and brings it in line,
// because devices handle overlapping requests badly, and many never send events.
import { setTimeout as sleep } from 'node:timers/promises';
import type { SongJson } from '../../lib/api/songs.ts';
import { codeOf, messageOf } from '../../lib/errors.ts';
import { type Millis, systemClock } from '../../lib/time.ts';
import type { Output, OutputEvent, Place } from './output.ts';
import { Position } from './renderer-position.ts';
import type { Media, Renderer, RendererStatus } from './renderer.ts';

export interface SongMedia extends Media {
  /** The position in the song at which the stream starts. */
  readonly startSeconds: number;
}

/** The reason that the output has stopped controlling the device. */
export type Loss =
  /** Something else is playing on it. */
  { readonly kind: 'taken'; readonly url: string } | { readonly kind: 'failed'; readonly why: string };

export interface RendererOutputOptions {
  readonly renderer: Renderer;
  /** Whether the device has already played the first song up to the position that is asked for. */
  readonly isTakeover?: boolean;
  /** The stream may start earlier than `fromSeconds`. */
  readonly mediaOf: (song: SongJson, fromSeconds: number) => Promise<SongMedia>;
  readonly onEvent: (event: OutputEvent) => void;
  readonly onLoss: (loss: Loss) => void;
}

interface Stream {
  readonly song: SongJson;
  readonly media: SongMedia;
}

/** A position that the device is to reach. */
interface Aim {
  readonly seconds: number;
  readonly since: Millis;
  /** Whether the stream was loaded for it, so that loading again would not help. */
  readonly isFresh: boolean;
  seekedAt: Millis;
}

/** Not a whole second, so that positions in whole seconds reveal their fractions over time. */
const POLL_MS: Millis = 870;
/** While a song is starting or ending. */
const QUICK_POLL_MS: Millis = 150;
/** The lengths of some formats are estimates. */
const END_SECONDS = 3;
/** Less than this is not worth starting. */
const REST_SECONDS = 0.5;
/** A driver is replaced within this time, so a later position belongs to the song that is ending. */
const OVERRUN_SECONDS_MAX = 4;
/** Devices ignore a seek that comes too soon after Play, so it is repeated. */
const SEEK_AGAIN_MS: Millis = 1_000;
const SEEK_MS_MAX: Millis = 3_500;
/** A device may still report its former track or state for this long after a command. */
const SETTLE_MS: Millis = 3_000;
const START_MS_MAX: Millis = 15_000;
/** A device whose stream has dried up keeps saying that it is playing. */
const STALLED_MS: Millis = 3_000;
const STALLED_MS_MAX: Millis = 20_000;
/** Long enough for a lost packet or two on Wi-Fi. */
const FAILING_MS_MAX: Millis = 5_000;
/** After this many songs in a row, the songs are not to blame. */
const FAILED_SONGS_MAX = 3;

const now = (): Millis => systemClock.now();
/** Devices rewrite the scheme or append parameters, but keep the path. */
const isUrlOf = (stream: Stream | undefined, url: string): boolean =>
  stream !== undefined && url.includes(new URL(stream.media.url).pathname);
const isRefusal = (error: unknown): boolean => codeOf(error) === 'UNSUPPORTED';

/** @returns false if the device refuses the action */
const accepts = (action: Promise<void>): Promise<boolean> =>
  action.then(
    () => true,
    (error: unknown) => (isRefusal(error) ? false : Promise.reject(error)),
  );

export class RendererOutput implements Output<SongJson> {
  /** Positions are coarse, and each seek can be heard. */
  readonly toleranceSeconds: number = 2;
  readonly #options: RendererOutputOptions;
  readonly #renderer: Renderer;
  readonly #position = new Position();
  readonly #running: Promise<void>;
  #wakeUp = new AbortController();
  #isClosed = false;
  #isTakingOver: boolean;

  // The desired state
  #jump: { readonly song: SongJson; readonly seconds: number } | undefined;
  #next: SongJson | undefined;
  #isPaused = false;

  // The device's actual state
  #stream: Stream | undefined;
  #state: 'playing' | 'paused' | 'stopped' = 'stopped';
  #commandedAt: Millis = 0;
  #aim: Aim | undefined;
  /** The next song as it was offered to the device. It has a stream if the device took it. */
  #offered: { readonly song: SongJson; readonly stream: Stream | undefined } | undefined;
  #wasStopped = false;
  /** The start position of a song that follows automatically, while it is loading. */
  #onwardSeconds: number | undefined;
  #failedSongs = 0;

  constructor(options: RendererOutputOptions) {
    this.#options = options;
    this.#renderer = options.renderer;
    this.#isTakingOver = options.isTakeover ?? false;
    this.#running = this.#run();
  }

  play(song: SongJson, { atSeconds, paused }: { readonly atSeconds: number; readonly paused: boolean }): void {
    this.#jump = { song, seconds: atSeconds };
    this.#onwardSeconds = undefined;
    this.#next = undefined;
    this.#isPaused = paused;
    this.#wakeUp.abort();
  }

  next(song: SongJson | undefined): void {
    this.#next = song;
    this.#wakeUp.abort();
  }

  pause(): void {
    if (this.#isPaused) return;
    this.#isPaused = true;
    this.#wakeUp.abort();
  }

  resume(): void {
    this.#isPaused = false;
    this.#wakeUp.abort();
  }

  seek(seconds: number): void {
    const song = (this.#jump ?? this.#stream)?.song;
    if (song) this.#jump = { song, seconds };
    this.#onwardSeconds = undefined;
    this.#wakeUp.abort();
  }

  async place(): Promise<Place | undefined> {
    const atMs = now();
    const seconds = !this.#stream || this.#jump || this.#aim ? this.#onwardSeconds : this.#position.at(atMs);
    return seconds === undefined ? undefined : { seconds, atMs };
  }

  /** Leaves the device as it is, so that another computer can take over while its buffer lasts. */
  close(): Promise<void> {
    this.#isClosed = true;
    this.#wakeUp.abort();
    return this.#running;
  }

  /** Closes the output and silences the device, unless something else is playing on it. */
  async stop(): Promise<void> {
    await this.close();
    if (this.#stream && this.#isOwn((await this.#renderer.status()).url)) await this.#renderer.stop();
  }

  async #run(): Promise<void> {
    let failingSince: Millis | undefined;
    while (!this.#isClosed) {
      const wakeUp = new AbortController();
      this.#wakeUp = wakeUp;
      const startedAt = now();
      try {
        await this.#step();
        failingSince = undefined;
      } catch (error) {
        failingSince ??= startedAt;
        const isFinal = codeOf(error) === 'FORBIDDEN' || now() - failingSince > FAILING_MS_MAX;
        if (isFinal) this.#lose({ kind: 'failed', why: messageOf(error) });
      }
      const isUrgent = this.#aim !== undefined || this.#wasStopped || (this.#state === 'playing' && this.#isNearEnd);
      await sleep(isUrgent ? QUICK_POLL_MS : POLL_MS, undefined, { signal: wakeUp.signal }).catch(() => undefined);
    }
  }

  /** Looks before it acts: someone else may have taken the device over, for example while this computer slept. */
  async #step(): Promise<void> {
    if (this.#stream) await this.#observe(this.#stream, await this.#renderer.status());
    if (this.#isClosed) return;
    const jump = this.#jump;
    if (this.#isPaused) {
      if (this.#state === 'playing') await this.#pauseDevice();
    } else if (jump) {
      await this.#goTo(jump.song, jump.seconds);
      if (this.#jump === jump) this.#jump = undefined;
    } else if (this.#stream && this.#state !== 'playing') await this.#goTo(this.#stream.song, this.#position.at(now()));
    else if (this.#stream && !this.#aim && this.#next?.id !== this.#offered?.song.id) await this.#offerNext();
  }

  #isOwn(url: string): boolean {
    return url === '' || isUrlOf(this.#stream, url) || isUrlOf(this.#offered?.stream, url);
  }

  get #isNearEnd(): boolean {
    return this.#position.at(now()) > (this.#stream?.song.durationMs ?? 0) / 1_000 - END_SECONDS;
  }

  // --- commands

  async #goTo(song: SongJson, seconds: number): Promise<void> {
    const stream = this.#stream;
    const isLoaded = stream?.song.id === song.id && this.#state !== 'stopped' && seconds >= stream.media.startSeconds;
    if (!isLoaded || this.#aim?.isFresh) return this.#load(song, seconds);
    if (this.#state === 'paused' && !(await accepts(this.#renderer.play()))) return this.#load(song, seconds);
    const position = this.#position.at(now());
    const isThere = this.#state === 'paused' && !this.#aim && Math.abs(position - seconds) < this.toleranceSeconds;
    if (!isThere && !(await accepts(this.#renderer.seek(seconds - stream.media.startSeconds))))
      return this.#load(song, seconds);
    this.#aimAt(isThere ? position : seconds, { isFresh: false });
  }

  async #load(song: SongJson, seconds: number): Promise<void> {
    if (seconds > 0 && song.durationMs > 0 && seconds > song.durationMs / 1_000 - REST_SECONDS)
      return this.#end(this.#isTakingOver && seconds >= song.durationMs / 1_000 ? await this.#overrun() : 0);
    // A song that has only just begun starts from its beginning, as the original file, unless that has been heard.
    const fromSeconds = seconds < this.toleranceSeconds && !this.#isTakingOver ? 0 : seconds;
    this.#isTakingOver = false;
    let media: SongMedia;
    try {
      media = await this.#options.mediaOf(song, fromSeconds);
    } catch (error) {
      if (!['NEEDS_FFMPEG', 'UNSUPPORTED', 'NOT_FOUND', 'SONG_UNAVAILABLE', 'BAD_FILE'].includes(codeOf(error) ?? ''))
        throw error;
      return this.#failSong(messageOf(error));
    }
    if (this.#isClosed) return;
    // The former next track would otherwise follow this one. Devices without gapless playback refuse the request.
    await accepts(this.#renderer.loadNext(undefined));
    await accepts(this.#renderer.stop());
    this.#stream = this.#offered = undefined;
    if (!(await accepts(this.#renderer.load(media)))) return this.#failSong('the speaker refused it');
    // Some devices start by themselves, and then refuse Play.
    await accepts(this.#renderer.play());
    this.#stream = { song, media };
    this.#aimAt(fromSeconds, { isFresh: true });
  }

  #aimAt(seconds: number, { isFresh }: Pick<Aim, 'isFresh'>): void {
    this.#state = 'playing';
    this.#commandedAt = now();
    this.#aim = { seconds, since: now(), isFresh, seekedAt: isFresh ? Number.NEGATIVE_INFINITY : now() };
    this.#position.start(seconds, now());
    this.#position.halt(now());
  }

  /** Pause is optional in UPnP. */
  async #pauseDevice(): Promise<void> {
    const canPause = !this.#aim && (await accepts(this.#renderer.pause()));
    if (!canPause) await accepts(this.#renderer.stop());
    this.#state = canPause ? 'paused' : 'stopped';
    this.#commandedAt = now();
    this.#aim = undefined;
    this.#position.halt(now());
  }

  /** Any failure only costs a gap, because the song is loaded again when its turn comes. */
  async #offerNext(): Promise<void> {
    const song = this.#next;
    const media = song && (await this.#options.mediaOf(song, 0).catch(() => undefined));
    const isTaken = await accepts(this.#renderer.loadNext(media));
    this.#offered = song && { song, stream: media && isTaken ? { song, media } : undefined };
  }

  // --- observations

  async #observe(stream: Stream, status: RendererStatus): Promise<void> {
    const { state, url, seconds } = status;
    const isSettled = now() - this.#commandedAt > SETTLE_MS;
    if (!this.#isOwn(url)) return !this.#aim?.isFresh || isSettled ? this.#lose({ kind: 'taken', url }) : undefined;
    const next = this.#offered?.stream;
    if (next && isUrlOf(next, url)) return this.#observeNext(next, status);
    // A listener's command is about to replace whatever the device is doing.
    if (this.#jump && !this.#isPaused) return;
    if (this.#aim) return this.#observeAim(stream, this.#aim, status);
    // Between two tracks, a device may report STOPPED for a moment.
    const hasStopped = state === 'stopped' && (this.#wasStopped || !next);
    this.#wasStopped = state === 'stopped' && this.#state === 'playing' && !hasStopped;
    if (this.#state !== 'playing') {
      if (state === 'stopped') this.#state = 'stopped';
      if (state === 'playing' && isSettled) this.#followPlay(stream, seconds);
      return;
    }
    const stalledMs = this.#position.stalledMs(now());
    const isOverdue = this.#position.at(now()) > stream.song.durationMs / 1_000 + STALLED_MS_MAX / 1_000;
    if (this.#isNearEnd && (hasStopped || (stream.song.durationMs > 0 && (isOverdue || stalledMs > STALLED_MS))))
      return this.#end();
    if (stalledMs > (hasStopped ? STALLED_MS : STALLED_MS_MAX)) return this.#failSong('the stream broke off');
    if (hasStopped || state === 'paused') return this.#followPause(hasStopped ? 'stopped' : 'paused');
    if (state !== 'playing') return;
    this.#position.report(seconds, stream.media.startSeconds, now());
    if (this.#position.at(now()) > stream.media.startSeconds + END_SECONDS) this.#failedSongs = 0;
    if (this.#position.takeCorrection(now())) this.#options.onEvent({ kind: 'moved' });
  }

  async #observeAim({ song, media }: Stream, aim: Aim, { state, seconds }: RendererStatus): Promise<void> {
    const waitedMs = now() - aim.since;
    if (state === 'paused' && waitedMs > SETTLE_MS) return this.#followPause('paused');
    if (state !== 'playing') {
      if (waitedMs < (state === 'stopped' ? SETTLE_MS : START_MS_MAX)) return;
      return aim.isFresh ? this.#failSong('the speaker could not load it') : this.#load(song, aim.seconds);
    }
    const actual = media.startSeconds + (seconds ?? 0);
    const isThere =
      actual > aim.seconds - this.toleranceSeconds && actual < aim.seconds + this.toleranceSeconds + waitedMs / 1_000;
    if (!isThere && waitedMs < SEEK_MS_MAX) {
      if (now() - aim.seekedAt < SEEK_AGAIN_MS) return;
      if (await accepts(this.#renderer.seek(aim.seconds - media.startSeconds))) aim.seekedAt = now();
      return;
    }
    if (!isThere && !aim.isFresh) return this.#load(song, aim.seconds);
    this.#aim = this.#onwardSeconds = undefined;
    this.#position.start(isThere ? Math.max(aim.seconds, actual) : actual, now());
    this.#options.onEvent({ kind: isThere ? 'playing' : 'moved' });
  }

  #observeNext(next: Stream, { state, seconds = 0 }: RendererStatus): void {
    const position = this.#position.at(now());
    // gmediarender names the next track a second early, with the position in the former one.
    const isEarly = seconds > 1 && Math.abs(seconds + (this.#stream?.media.startSeconds ?? 0) - position) < END_SECONDS;
    if (isEarly && state === 'playing' && !this.#jump && !this.#isPaused) return;
    this.#stream = next;
    this.#offered = this.#aim = undefined;
    this.#wasStopped = false;
    this.#position.start(isEarly ? 0 : seconds, now());
    if (state === 'playing') this.#state = 'playing';
    else this.#aimAt(0, { isFresh: true });
    if (this.#jump) return;
    // The queue may have changed since the device was told, and then it names the song again.
    const isWanted = this.#next?.id === next.song.id;
    this.#next = undefined;
    this.#options.onEvent({ kind: isWanted ? 'next' : 'ended' });
  }

  #followPause(state: 'paused' | 'stopped'): void {
    this.#state = state;
    this.#aim = undefined;
    this.#isPaused = true;
    this.#position.halt(now());
    this.#options.onEvent({ kind: 'paused' });
  }

  #followPlay({ media }: Stream, seconds: number | undefined): void {
    this.#position.start(this.#state === 'stopped' ? media.startSeconds : this.#position.at(now()), now());
    this.#position.report(seconds, media.startSeconds, now());
    this.#state = 'playing';
    this.#isPaused = false;
    this.#options.onEvent({ kind: 'resumed' });
  }

  // --- endings

  /** The device's position in the next song, which the former driver gave it. The queue can't tell. */
  async #overrun(): Promise<number> {
    const { state, seconds } = await this.#renderer.status();
    if (state !== 'playing' || seconds === undefined || seconds > OVERRUN_SECONDS_MAX) return 0;
    return Number.isInteger(seconds) ? seconds + 0.5 : seconds;
  }

  /** The song is over, and the device has not gone on with a stream of ours. */
  async #end(nextFromSeconds = 0): Promise<void> {
    const [next, jump] = [this.#next, this.#jump];
    if (!next && this.#state !== 'stopped') await accepts(this.#renderer.stop());
    this.#stream = this.#offered = this.#aim = undefined;
    this.#state = 'stopped';
    this.#wasStopped = false;
    if (this.#jump !== jump) return;
    this.#next = undefined;
    this.#jump = next && { song: next, seconds: nextFromSeconds };
    this.#onwardSeconds = next && nextFromSeconds;
    this.#wakeUp.abort();
    this.#options.onEvent({ kind: next ? 'next' : 'ended' });
  }

  async #failSong(why: string): Promise<void> {
    this.#failedSongs += 1;
    if (this.#failedSongs >= FAILED_SONGS_MAX) {
      const advice = 'check that no firewall keeps the speaker from reaching this computer';
      return this.#lose({
        kind: 'failed',
        why: `${FAILED_SONGS_MAX} songs in a row could not be played (${why}); ${advice}`,
      });
    }
    this.#options.onEvent({ kind: 'trouble', why });
    await this.#end();
  }

  #lose(loss: Loss): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#stream = undefined;
    this.#wakeUp.abort();
    this.#options.onLoss(loss);
  }
}
