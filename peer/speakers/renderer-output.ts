// Plays songs on a renderer (a network speaker). Commands only record what is wanted. One loop polls the device and
// brings it in line, because devices handle overlapping requests badly, and many never send events.
// A request to play or seek passes through three stages: it is a Jump until the device has been told, an Aim until the
// device reports that position, and then ordinary playback, which is watched for its end, stalls and button presses.
import type { SongJson } from '../../lib/api/songs.ts';
import { codeOf } from '../../lib/errors.ts';
import { RENDERER_START_MS_MAX, RENDERER_TIMEOUT_MS } from '../../lib/limits.ts';
import { FAILURES_IN_ROW_MAX } from '../../lib/playback/failures.ts';
import { type Clock, type Millis, sleep, systemClock } from '../../lib/time.ts';
import type { Output, OutputEvent, Place } from './output.ts';
import { NOT_REQUESTED, NOT_STARTED, type Problem, problemOf, songProblemOf, STALLED } from './problem.ts';
import { Position } from './renderer-position.ts';
import { isBuffering, isUrlOf, type Loss, SETTLE_MS, type SongMedia, Startup } from './renderer-startup.ts';
import type { Renderer, RendererStatus } from './renderer.ts';

export interface RendererOutputOptions {
  readonly renderer: Renderer;
  readonly clock?: Clock;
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

/** A song and position that the device has yet to be told about. */
interface Jump {
  readonly song: SongJson;
  readonly seconds: number;
  /** Seeking or resuming has failed. */
  readonly needsLoad?: boolean;
}

/** A position that the device is to reach. */
interface Aim {
  readonly seconds: number;
  /** The time of the first command. A device may be playing long before it answers. */
  readonly sentAt: Millis;
  /** The time of the answer. */
  readonly since: Millis;
  /** Whether the stream was loaded for it, so that loading again would not help. */
  readonly isFresh: boolean;
  seekedAt: Millis;
}

/** Not a whole second, so that positions in whole seconds reveal their fractions over time. */
const POLL_MS: Millis = 870;
/** The polling interval while a song is starting or ending. */
const QUICK_POLL_MS: Millis = 150;
/** A song may end this long before its stated length, which is an estimate for some formats. */
const END_SECONDS = 3;
/** A song with less than this left is not worth starting. */
const REMAINING_SECONDS_MIN = 0.5;
/** A driver is replaced within this time, so a later position belongs to the song that is ending. */
const OVERRUN_SECONDS_MAX = 4;
/** Devices ignore a seek that comes too soon after Play, so it is repeated. */
const SEEK_AGAIN_MS: Millis = 1_000;
const SEEK_MS_MAX: Millis = 3_500;
/** The interval at which the queue is held back while the device is loading. */
const HOLD_MS: Millis = 1_000;
/** A device whose stream has dried up keeps saying that it is playing. */
const STALLED_MS: Millis = 3_000;
const STALLED_MS_MAX: Millis = 20_000;
/** Requests may fail for this long, which is enough for a lost packet or two on Wi-Fi. */
const FAILING_MS_MAX: Millis = 5_000;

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
  readonly #clock: Clock;
  readonly #position = new Position();
  readonly #running: Promise<void>;
  #wakeUp = new AbortController();
  #isClosed = false;
  #isTakingOver: boolean;

  // The desired state
  #jump: Jump | undefined;
  #next: SongJson | undefined;
  #isPaused = false;

  // The device's actual state
  #stream: Stream | undefined;
  #state: 'playing' | 'paused' | 'stopped' = 'stopped';
  /** Until this time, sound after a pause comes from an earlier command, not from the device's play button. */
  #silencedUntil: Millis = 0;
  #pausedAt: Millis = 0;
  /** A device that has yet to start its stream may be waking up, and not answer until this time. */
  #wakingUntil: Millis = 0;
  #aim: Aim | undefined;
  /** The next song as it was offered to the device. It has a stream if the device took it. */
  #offered: { readonly song: SongJson; readonly stream: Stream | undefined } | undefined;
  /** The device has reported a stop once, which may only be the gap between two tracks. */
  #isStopUnconfirmed = false;
  /** The device may report these until the current stream has started. */
  readonly #replacedUrls = new Set<string>();
  #failedSongs = 0;

  constructor(options: RendererOutputOptions) {
    this.#options = options;
    this.#renderer = options.renderer;
    this.#clock = options.clock ?? systemClock;
    this.#isTakingOver = options.isTakeover ?? false;
    this.#running = this.#run();
    this.#holdQueue(false);
  }

  get isLoading(): boolean {
    return this.#jump !== undefined || this.#aim !== undefined;
  }

  /** Whether the device has reported that it is playing what it was last asked to. */
  get isPlaying(): boolean {
    return this.#stream !== undefined && this.#state === 'playing' && !this.isLoading;
  }

  play(song: SongJson, { atSeconds, paused }: { readonly atSeconds: number; readonly paused: boolean }): void {
    this.#jump = { song, seconds: atSeconds };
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
    this.#wakeUp.abort();
  }

  async place(): Promise<Place | undefined> {
    const atMs = this.#clock.now();
    const seconds = (this.#jump ?? this.#aim)?.seconds ?? (this.#stream && this.#position.at(atMs));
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

  /** Keeps resetting the queue's position while the device is loading. It would otherwise run on in silence, past the
   *  start of the song or past all of a short one. */
  #holdQueue(wasWaiting: boolean): void {
    if (this.#isClosed) return;
    const isWaiting = this.isLoading && !this.#isPaused;
    if (isWaiting && wasWaiting) this.#options.onEvent({ kind: 'moved' });
    this.#clock.after(HOLD_MS, () => this.#holdQueue(isWaiting), { ref: false });
  }

  async #run(): Promise<void> {
    let failingSince: Millis | undefined;
    while (!this.#isClosed) {
      const wakeUp = new AbortController();
      this.#wakeUp = wakeUp;
      const startedAt = this.#clock.now();
      try {
        await this.#step();
        failingSince = undefined;
      } catch (error) {
        failingSince ??= Math.max(startedAt, this.#clock.now() - RENDERER_TIMEOUT_MS);
        const isFinal = codeOf(error) === 'FORBIDDEN' || this.#clock.now() - failingSince > FAILING_MS_MAX;
        const mayBeWaking = codeOf(error) === 'TIMED_OUT' && this.#clock.now() < this.#wakingUntil;
        if (isFinal && !mayBeWaking) this.#lose({ kind: 'failed', ...problemOf(error) });
      }

      const isUrgent =
        this.#aim !== undefined || this.#isStopUnconfirmed || (this.#state === 'playing' && this.#isNearEnd);
      await sleep(this.#clock, isUrgent ? QUICK_POLL_MS : POLL_MS, wakeUp.signal).catch(() => undefined);
    }
  }

  /** Looks before it acts: someone else may have taken the device over, for example while this computer slept. */
  async #step(): Promise<void> {
    if (this.#stream) await this.#observe(this.#stream, await this.#renderer.status());
    if (this.#isClosed) return;
    if (this.#isPaused) return this.#state === 'playing' ? this.#pauseDevice() : undefined;

    if (this.#stream && this.#state !== 'playing')
      this.#jump ??= { song: this.#stream.song, seconds: this.#position.at(this.#clock.now()) };
    if (this.#jump) await this.#goTo(this.#jump);
    else if (this.#stream && !this.#aim && this.#next?.id !== this.#offered?.song.id) await this.#offerNext();
  }

  #isOwn(url: string): boolean {
    const streams = [this.#stream, this.#offered?.stream];
    return url === '' || this.#replacedUrls.has(url) || streams.some((stream) => isUrlOf(stream?.media, url));
  }

  get #isNearEnd(): boolean {
    if (this.#stream?.song.isStation) return false;
    return this.#position.at(this.#clock.now()) > (this.#stream?.song.durationMs ?? 0) / 1_000 - END_SECONDS;
  }

  // --- commands

  /** Resumes or seeks within the current stream if possible, and loads a new one otherwise. */
  async #goTo(jump: Jump): Promise<void> {
    const { song, seconds, needsLoad } = jump;
    const stream = this.#stream;
    const sentAt = this.#clock.now();
    const position = this.#position.at(this.#clock.now());
    const isLoaded = stream?.song.id === song.id && this.#state !== 'stopped' && seconds >= stream.media.startSeconds;
    const isStillStarting = this.#aim?.isFresh || this.#replacedUrls.size > 0;
    if (!isLoaded || song.isStation || needsLoad || isStillStarting) return this.#load(jump);

    const wasPaused = this.#state === 'paused';
    this.#state = 'playing';
    if (wasPaused && !(await accepts(this.#renderer.play()))) return this.#load(jump);

    const isAtPosition = wasPaused && !this.#aim && Math.abs(position - seconds) < this.toleranceSeconds;
    if (!isAtPosition && !(await accepts(this.#renderer.seek(seconds - stream.media.startSeconds))))
      return this.#load(jump);
    this.#aimAt(isAtPosition ? position : seconds, { isFresh: false, sentAt });
    if (this.#jump === jump) this.#jump = undefined;
  }

  /** Starts a new stream on the device. The jump stays pending if this is cancelled or fails. */
  async #load(jump: Jump): Promise<void> {
    const { song, seconds } = jump;
    const isCancelled = (): boolean => this.#isClosed || this.#isPaused || this.#jump !== jump;

    const isAtEnd = seconds > 0 && song.durationMs > 0 && seconds > song.durationMs / 1_000 - REMAINING_SECONDS_MIN;
    if (isAtEnd) {
      const overrun = this.#isTakingOver && seconds >= song.durationMs / 1_000 ? await this.#secondsIntoNextSong() : 0;
      return isCancelled() ? undefined : this.#endSong(overrun);
    }

    // A song that has only just begun starts from its beginning, as the original file, unless that has been heard.
    const fromSeconds = seconds < this.toleranceSeconds && !this.#isTakingOver ? 0 : seconds;
    this.#isTakingOver = false;

    let media: SongMedia;
    try {
      media = await this.#options.mediaOf(song, fromSeconds);
    } catch (error) {
      const problem = songProblemOf(error);
      if (!problem) throw error;
      return isCancelled() ? undefined : this.#failSong(problem);
    }
    if (isCancelled()) return;

    this.#replaceStream({ song, media });
    const renderer = this.#renderer;
    const clock = this.#clock;
    const replacedUrls = this.#replacedUrls;
    const sentAt = this.#clock.now();
    this.#aimAt(fromSeconds, { isFresh: true, sentAt });
    this.#wakingUntil = sentAt + RENDERER_START_MS_MAX;

    const outcome = await new Startup({ renderer, media, clock, replacedUrls, isCancelled }).run();
    if (outcome.kind === 'cancelled' || isCancelled()) return;
    if (outcome.kind === 'badSong') return this.#failSong(outcome);
    // A device that wakes up even later must not start by itself.
    if (outcome.kind === 'failed') await renderer.stop().catch(() => undefined);
    if (outcome.kind !== 'playing') return this.#lose(outcome);

    replacedUrls.clear();
    this.#wakingUntil = 0;
    this.#jump = undefined;
    await this.#observeAim({ song, media }, this.#aimAt(fromSeconds, { isFresh: true, sentAt }), outcome.status);
    this.#wakeUp.abort();
  }

  #replaceStream(stream: Stream | undefined): void {
    for (const replaced of [this.#stream, this.#offered?.stream])
      if (replaced) this.#replacedUrls.add(replaced.media.url);
    this.#stream = stream;
    this.#offered = this.#aim = undefined;
  }

  #aimAt(seconds: number, { isFresh, sentAt }: Pick<Aim, 'isFresh' | 'sentAt'>): Aim {
    const since = this.#clock.now();
    this.#state = 'playing';
    this.#silencedUntil = 0;
    this.#position.start(seconds, since);
    this.#position.halt(since);
    return (this.#aim = { seconds, sentAt, since, isFresh, seekedAt: isFresh ? Number.NEGATIVE_INFINITY : since });
  }

  /** Pauses the device, or else stops it: Pause is optional in UPnP, and a paused station would go on downloading. */
  async #pauseDevice(): Promise<void> {
    const canPause = !this.isLoading && !this.#stream?.song.isStation && (await accepts(this.#renderer.pause()));
    if (!canPause) await accepts(this.#renderer.stop());
    this.#state = canPause ? 'paused' : 'stopped';
    this.#pausedAt = this.#clock.now();
    if (this.#aim) this.#silencedUntil = this.#clock.now() + RENDERER_START_MS_MAX;
    this.#aim = undefined;
    this.#position.halt(this.#clock.now());
  }

  /** Preloads the next song. A failure only costs a gap, because the song is loaded again when its turn comes. */
  async #offerNext(): Promise<void> {
    const song = this.#next;
    const media = song && (await this.#options.mediaOf(song, 0).catch(() => undefined));
    // This is recorded first, because a request that times out may still take effect.
    this.#offered = song && { song, stream: media && { song, media } };
    if (!(await accepts(this.#renderer.loadNext(media)))) this.#offered = song && { song, stream: undefined };
  }

  // --- observations

  async #observe(stream: Stream, status: RendererStatus): Promise<void> {
    const { state, url } = status;
    // After a failed request, it may still be unknown which URL the first stream replaces.
    const isUntouched = this.#jump !== undefined && this.#aim?.isFresh && this.#replacedUrls.size === 0;
    if (!this.#isOwn(url) && !isUntouched) return this.#lose({ kind: 'taken', url });

    const next = this.#offered?.stream;
    if (next && isUrlOf(next.media, url)) return this.#observeNext(next, status);
    // A listener's command is about to replace whatever the device is doing.
    const isCommandPending = this.#isPaused ? this.#aim !== undefined : this.#jump !== undefined;
    if (isCommandPending) return;
    if (this.#aim) return this.#observeAim(stream, this.#aim, status);

    // Between two tracks, a device may report STOPPED for a moment.
    const hasStopped = state === 'stopped' && (this.#isStopUnconfirmed || !next);
    this.#isStopUnconfirmed = state === 'stopped' && this.#state === 'playing' && !hasStopped;
    if (this.#state !== 'playing') return this.#observeSilence(stream, status);
    return this.#observePlayback(stream, status, hasStopped);
  }

  /** Watches a paused or stopped device for a press of its play button. */
  #observeSilence(stream: Stream, { state, seconds }: RendererStatus): Promise<void> | void {
    if (state === 'stopped') this.#state = 'stopped';
    if (state !== 'playing' || this.#clock.now() - this.#pausedAt <= SETTLE_MS) return;

    const isLateStart = this.#clock.now() < this.#silencedUntil;
    return isLateStart ? this.#pauseDevice() : this.#followPlay(stream, seconds);
  }

  /** Watches a device that should be playing for the end of the song, a stall, a pause or a drift. */
  #observePlayback(stream: Stream, { state, seconds }: RendererStatus, hasStopped: boolean): Promise<void> | void {
    // This comes first, because no reports arrive during a slow command.
    if (state === 'playing') this.#position.report(seconds, stream.media.startSeconds, this.#clock.now());
    if (stream.media.hasDropout?.()) return this.seek(0);

    const stalledMs = this.#position.stalledMs(this.#clock.now());
    const isOverdue = this.#position.at(this.#clock.now()) > stream.song.durationMs / 1_000 + STALLED_MS_MAX / 1_000;
    const seemsFinished = stream.song.durationMs > 0 && (isOverdue || stalledMs > STALLED_MS);
    if (this.#isNearEnd && (hasStopped || seemsFinished)) return this.#endSong();

    // A stop after a stall means that the stream broke off. Without a stall, someone has pressed the stop button.
    const hasFailed = hasStopped
      ? stalledMs > STALLED_MS
      : stalledMs > STALLED_MS_MAX && !isBuffering(stream.media, stalledMs);
    if (hasFailed)
      return stream.media.wasRequested() ? this.#failSong(STALLED) : this.#lose({ kind: 'failed', ...NOT_REQUESTED });
    if (hasStopped || state === 'paused') return this.#followPause(hasStopped ? 'stopped' : 'paused');

    if (state !== 'playing') return;
    if (this.#position.at(this.#clock.now()) > stream.media.startSeconds + END_SECONDS) this.#failedSongs = 0;
    if (this.#position.takeCorrection(this.#clock.now())) this.#options.onEvent({ kind: 'moved' });
  }

  /** Waits for the device to reach a position. Repeats the seek, and then loads the song again, if it doesn't. */
  async #observeAim({ song, media }: Stream, aim: Aim, { state, seconds }: RendererStatus): Promise<void> {
    const waitedMs = this.#clock.now() - aim.since;
    const loadAgain = (): void => void (this.#jump = { song, seconds: aim.seconds, needsLoad: true });

    if (state === 'paused' && aim.isFresh && waitedMs > SETTLE_MS) return this.#followPause('paused');
    if (state !== 'playing') {
      const timeoutMs = aim.isFresh || state === 'loading' ? RENDERER_START_MS_MAX : SETTLE_MS;
      if (waitedMs < timeoutMs) return;
      if (aim.isFresh) return this.#failSong(NOT_STARTED);
      // A device that is slow to answer may have played the rest of the song meanwhile.
      const reached = aim.seconds + (aim.since - aim.sentAt) / 1_000;
      const isOver = state === 'stopped' && song.durationMs > 0 && reached > song.durationMs / 1_000 - END_SECONDS;
      return isOver ? this.#endSong() : loadAgain();
    }

    const actual = media.startSeconds + (seconds ?? 0);
    const latest = aim.seconds + (this.#clock.now() - aim.sentAt) / 1_000;
    const isAtPosition =
      song.isStation || (actual > aim.seconds - this.toleranceSeconds && actual < latest + this.toleranceSeconds);
    if (!isAtPosition && waitedMs < SEEK_MS_MAX) {
      if (this.#clock.now() - aim.seekedAt < SEEK_AGAIN_MS) return;
      if (await accepts(this.#renderer.seek(aim.seconds - media.startSeconds))) aim.seekedAt = this.#clock.now();
      return;
    }
    if (!isAtPosition && !aim.isFresh) return loadAgain();

    this.#aim = undefined;
    this.#position.start(isAtPosition ? Math.max(aim.seconds, actual) : actual, this.#clock.now());
    this.#options.onEvent({ kind: isAtPosition ? 'playing' : 'moved' });
  }

  /** Follows a device that has moved on to the preloaded song. */
  #observeNext(next: Stream, { state, seconds = 0 }: RendererStatus): void {
    const position = this.#position.at(this.#clock.now());
    // gmediarender names the next track a second early, with the position in the former one.
    const isEarly = seconds > 1 && Math.abs(seconds + (this.#stream?.media.startSeconds ?? 0) - position) < END_SECONDS;
    if (isEarly && state === 'playing' && !this.#jump && !this.#isPaused) return;

    this.#stream = next;
    this.#offered = this.#aim = undefined;
    this.#isStopUnconfirmed = false;
    this.#position.start(isEarly ? 0 : seconds, this.#clock.now());
    if (state === 'playing') this.#state = 'playing';
    else this.#aimAt(0, { isFresh: false, sentAt: this.#clock.now() });
    if (this.#jump) return;

    // If the queue's next song has changed since the device was told, `ended` makes the queue name the right one.
    const isWanted = this.#next?.id === next.song.id;
    this.#next = undefined;
    this.#options.onEvent({ kind: isWanted ? 'next' : 'ended' });
  }

  #followPause(state: 'paused' | 'stopped'): void {
    this.#state = state;
    this.#aim = undefined;
    this.#isPaused = true;
    this.#position.halt(this.#clock.now());
    this.#options.onEvent({ kind: 'paused' });
  }

  #followPlay({ media }: Stream, seconds: number | undefined): void {
    this.#position.start(
      this.#state === 'stopped' ? media.startSeconds : this.#position.at(this.#clock.now()),
      this.#clock.now(),
    );
    this.#position.report(seconds, media.startSeconds, this.#clock.now());
    this.#state = 'playing';
    this.#isPaused = false;
    this.#options.onEvent({ kind: 'resumed' });
  }

  // --- endings

  /** The device's position in the next song, which the former driver gave it. The queue can't tell. */
  async #secondsIntoNextSong(): Promise<number> {
    const { state, seconds } = await this.#renderer.status();
    if (state !== 'playing' || seconds === undefined || seconds > OVERRUN_SECONDS_MAX) return 0;
    return Number.isInteger(seconds) ? seconds + 0.5 : seconds;
  }

  /** The song is over, and the device has not gone on with a stream of ours. */
  async #endSong(nextFromSeconds = 0): Promise<void> {
    const next = this.#next;
    const jump = this.#jump;
    if (!next && this.#state !== 'stopped') await accepts(this.#renderer.stop());

    this.#replaceStream(undefined);
    this.#state = 'stopped';
    this.#isStopUnconfirmed = false;
    if (this.#jump !== jump) return;

    this.#next = undefined;
    this.#jump = next && { song: next, seconds: nextFromSeconds };
    this.#wakeUp.abort();
    this.#options.onEvent({ kind: next ? 'next' : 'ended' });
  }

  async #failSong({ why, code }: Problem): Promise<void> {
    // The speaker tries a station again. For songs, the driver steps in first, as another computer may do better.
    if (!(this.#jump ?? this.#stream)?.song.isStation) this.#failedSongs += 1;
    if (this.#failedSongs >= FAILURES_IN_ROW_MAX)
      return this.#lose({
        kind: 'failed',
        why: `${FAILURES_IN_ROW_MAX} songs in a row could not be played: ${why}`,
        code,
      });

    this.#options.onEvent({ kind: 'trouble', why, code });
    await this.#endSong();
  }

  /** Closes the output because the device has failed or someone else has taken it. */
  #lose(loss: Loss): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#stream = undefined;
    this.#wakeUp.abort();
    this.#options.onLoss(loss);
  }
}
