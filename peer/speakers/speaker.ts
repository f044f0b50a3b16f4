// Carries out the decisions of lib/playback on an output, so that a speaker follows its queue as the web app does.
// When the queue changes, the output is told to load, seek or pause. When the output starts, drifts, fails or reaches
// the next song, the queue is updated. Both kinds of work run one at a time.
import { once } from 'node:events';
import { setTimeout as pause } from 'node:timers/promises';
import type { QueueJson, QueuePageJson } from '../../lib/api/playback.ts';
import { codeOf, messageOf } from '../../lib/errors.ts';
import type { DeviceId, SongId } from '../../lib/ids.ts';
import type { EntryId } from '../../lib/music/queue-edits.ts';
import { outlastsShutdown } from '../../lib/playback/alarm-queue.ts';
import { afterFailure, type Streak } from '../../lib/playback/failures.ts';
import * as follower from '../../lib/playback/follower.ts';
import { NOT_HEARD_NOW } from '../../lib/playback/playhead.ts';
import { START_MS } from '../../lib/playback/resumable.ts';
import { NORMAL_SPEED } from '../../lib/playback/speed.ts';
import { SerialQueue } from '../../lib/async/serial-queue.ts';
import { type Millis, systemClock } from '../../lib/time.ts';
import { Listening, TICK_MS } from '../../lib/music/play-time.ts';
import type { ResolvedUpdate } from '../playback/remote-control.ts';
import { DriftCorrector } from './drift-corrector.ts';
import type { Output, OutputEvent, OutputSource } from './output.ts';
import type { Problem } from './problem.ts';
import type { QueueControl } from './queue-control.ts';
import { gainIn, type Levelled, nextEntryOf, type Playing } from './speaker-song.ts';
import { SpeakerTiming } from './speaker-timing.ts';

export interface SpeakerOptions<Track> {
  readonly queues: QueueControl;
  readonly device: DeviceId;
  readonly source: OutputSource<Track>;
  /** True for a network speaker, which other computers can take over. The caller lists it as a device, and decides
   *  whether its music stops when this computer lets go of it. It has no mixer, so it can't be kept in sync. */
  readonly isNetworkSpeaker?: boolean;
  /** Reads the shared clock. */
  readonly now: () => Millis;
  readonly onTrouble: (why: string, code?: Problem['code']) => void;
}

/** The pause before an output that has quit is opened again. */
const RETRY_OUTPUT_MS: Millis = 1_000;
/** Pause before the next try when mpv does not start, which usually lasts until somebody repairs it. */
const RETRY_MPV_MS: Millis = 10_000;
/** Pause before a station that has failed is tried again. */
const RETRY_STATION_MS: Millis = 3_000;
/** A smaller drift is inaudible when the music moves to another device. */
const DRIFT_SECONDS_MAX = 0.03;
/** The interval between readings of mpv's position while other devices are playing too. */
const SYNC_INTERVAL_MS: Millis = 200;
/** A song that stops this long before its end was cut off. The lengths of some formats are estimates. */
const CUT_OFF_SECONDS = 3;
/** Replacing the next track later than this before the end of a song could be heard. */
const RELOAD_NEXT_SECONDS = 3;

/** Identifies a queue's state, which changes with each update. */
const stateOf = ({ id, entry, savedAtMs }: QueueJson): string => `${id} ${entry} ${savedAtMs}`;

/** Whether the output has gone on to the next song by itself, and the queue hasn't caught up yet. */
const isAheadOfQueue = ({ queue, entry }: Playing): boolean => queue.entry !== entry;

export class Speaker<Track> {
  readonly #options: SpeakerOptions<Track>;
  #output: Output<Track> | undefined;
  /** Stops following changes and removes this speaker from the devices. Undefined while it isn't following. */
  #serving: AbortController | undefined;
  /** The song in the output, and its queue. Clearing this makes `#followQueue` load the queue's song afresh. */
  #playing: Playing | undefined;
  #isPaused = false;
  readonly #timing = new SpeakerTiming(() => this.#options.now());
  readonly #offsets = new follower.OffsetThrottle();
  /** Queue changes and output events are handled one at a time. */
  readonly #work = new SerialQueue();
  #isRefreshQueued = false;
  /** The output has finished the song, and that event is waiting to be handled. */
  #isSongOver = false;
  /** Counts the tracks that were loaded, to recognise events about an earlier one. */
  #loads = 0;
  #failures: Streak | undefined;
  /** The state of a group's queue that this speaker couldn't play. It stays silent until that changes. */
  #failedState: string | undefined;

  constructor(options: SpeakerOptions<Track>) {
    this.#options = options;
  }

  /** Follows the queues until `signal` aborts. */
  async run(signal: AbortSignal): Promise<void> {
    const ticks = setInterval(() => this.#tick(), TICK_MS);
    const { isNetworkSpeaker } = this.#options;
    const syncTimer = isNetworkSpeaker ? undefined : setInterval(() => void this.#keepInSync(), SYNC_INTERVAL_MS);

    let reported: string | undefined;
    while (!signal.aborted) {
      let pauseMs = RETRY_OUTPUT_MS;
      try {
        await this.#work.settled();
        await this.#openOutput();
        reported = undefined;
        await this.#serve(signal);
      } catch (error) {
        if (codeOf(error) === 'NO_PLAYER') pauseMs = RETRY_MPV_MS;
        if (!signal.aborted && messageOf(error) !== reported) this.#options.onTrouble(messageOf(error));
        reported = messageOf(error);
      }
      await pause(pauseMs, undefined, { signal }).catch(() => undefined);
    }

    clearInterval(ticks);
    clearInterval(syncTimer);
    await this.#work.settled();
    if (!isNetworkSpeaker && !outlastsShutdown(this.#playing?.queue.id)) await this.#pauseIfAlone();
    await this.#output?.close();
  }

  #tick(): void {
    if (!this.#playing || this.#isPaused || this.#output?.isLoading) return;

    const { device, now } = this.#options;
    this.#playing.listening.tick();
    if (follower.isRenewalDue(this.#playing.queue, device, now())) this.#enqueue(() => this.#reportPosition());
    if (this.#failures) this.#enqueueEvent(() => this.#forgetFailuresIfHeard());
  }

  // --- following the queue

  /** Lists this speaker as a device and follows changes, until `signal` aborts or the output cannot be reopened. */
  async #serve(signal: AbortSignal): Promise<void> {
    const { queues, device, isNetworkSpeaker } = this.#options;
    this.#serving = new AbortController();
    const ended = AbortSignal.any([signal, this.#serving.signal]);

    const unsubscribe = queues.onChange(() => this.#refresh());
    const disconnect = isNetworkSpeaker ? undefined : queues.connect(device);
    this.#refresh();
    if (!ended.aborted) await once(ended, 'abort');

    this.#serving = undefined;
    unsubscribe();
    disconnect?.();
  }

  /** Catches up with the queue, once for any number of changes. */
  #refresh(): void {
    if (this.#isRefreshQueued || !this.#serving) return;
    this.#isRefreshQueued = true;
    this.#enqueue(async () => {
      this.#isRefreshQueued = false;
      await this.#followQueue();
    });
  }

  #enqueue(work: () => Promise<void>): void {
    this.#work.run(work).catch((error: unknown) => this.#options.onTrouble(messageOf(error)));
  }

  /** Drops an event about a track if another one has been loaded meanwhile. */
  #enqueueEvent(work: () => Promise<unknown>): void {
    const loads = this.#loads;
    this.#enqueue(async () => {
      if (this.#loads === loads) await work();
    });
  }

  /** Brings the output in line with the queue: its settings, its song and position, and the next song. */
  async #followQueue(): Promise<void> {
    const { queues, device } = this.#options;
    const output = await this.#openOutput().catch(() => undefined);
    // run() tries again, and reports why the output does not open.
    if (!output) return this.#serving?.abort();

    const [queue, settings] = await Promise.all([queues.playingOn(device), queues.settingsOf(device)]);
    if (!queue?.song || queue.entry === null) {
      this.#failures = undefined;
      return this.#pause();
    }
    if (stateOf(queue) === this.#failedState) return;

    if (output.mixer) {
      output.mixer.volume = (settings.volume ?? 100) / 100;
      output.mixer.tempo = queue.speed ?? NORMAL_SPEED;
    }
    this.#timing.latencyMs = settings.lateMs;

    // The entry gets a new id when an app or an older computer saves the whole queue again.
    const before = this.#playing;
    const hasSong =
      before?.song.id === queue.song.id && (before.entry === queue.entry || before.queue.index === queue.index);
    const position = hasSong && !this.#isPaused && (await this.#measure(output, before, queue));
    const player = { hasSong, isPaused: this.#isPaused, toleranceSeconds: output.toleranceSeconds, ...position };
    // A station has no position to seek to, and a pause ends its stream.
    const stationAction = hasSong && !this.#isPaused ? 'none' : 'load';
    const action = queue.song.isStation ? stationAction : follower.actionFor(player, this.#timing.secondsOf(queue));

    const levelled = hasSong ? before : { song: queue.song, gainDb: gainIn(queue, queue.entry, queue.song) };
    if (action === 'load') await this.#load(levelled, queue, { paused: false });
    else if (action !== 'none') output.seek(this.#timing.recordSeek(queue));
    if (action === 'resume') output.resume();

    this.#isPaused = false;
    if (hasSong && this.#playing) Object.assign(this.#playing, { queue, entry: queue.entry });
    else this.#beginSong(queue, queue.entry, levelled);

    // Only a long recording can be played at another speed.
    if (queue.renewedAtMs !== undefined) this.#playing?.listening.playsAt(queue.speed ?? NORMAL_SPEED);
    await this.#prepareNext();
    if (queue.renewedAtMs === null && !output.isLoading) await this.#reportPosition();
  }

  /** The output's position, and the one that it should have if it is loading or reports none. */
  async #measure(output: Output<Track>, playing: Playing, queue: QueueJson): Promise<Partial<follower.PlayerState>> {
    const place = await output.place();
    // The output may already be in the next song. Seeking to the queue's position there would skip that song.
    if (this.#isSongOver) return {};
    if (place && !output.isLoading) return { seconds: place.seconds };

    // mpv has no position once it has begun to decode the next song. A small correction must not bring this one back.
    const { durationMs } = playing.song;
    const targets = [this.#timing.targetOf(playing) ?? -Infinity, this.#timing.secondsOf(queue)];
    if (durationMs > 0 && Math.min(...targets) > durationMs / 1_000 - CUT_OFF_SECONDS) return {};

    // The output has just begun this song, and the queue may have gone to the person's place in it.
    const isRedirected = isAheadOfQueue(playing) && queue.positionMs >= START_MS;
    return { seconds: place?.seconds, expectedSeconds: isRedirected ? 0 : this.#timing.targetOf(playing) };
  }

  async #load({ song, gainDb }: Levelled, queue: QueueJson, { paused }: { readonly paused: boolean }): Promise<void> {
    const track = await this.#options.source.trackOf(song, gainDb);
    this.#loads += 1;
    this.#output?.play(track, { atSeconds: this.#timing.recordSeek(queue), paused });
    if (this.#playing) this.#playing.next = undefined;
  }

  /** Keeps the output in sync with the other devices of the queue. */
  async #keepInSync(): Promise<void> {
    const playing = this.#playing;
    const output = this.#output;
    if (!output?.mixer || !playing || this.#isPaused || playing.queue.devices.length < 2) return;

    const { queue } = playing;
    const heard = await output.place();
    const seconds = this.#timing.targetOf(playing);
    if (!heard || queue !== this.#playing?.queue || playing !== this.#playing || seconds === undefined) return;

    const should = { seconds, atMs: systemClock.now() };
    const correction = playing.drift.correct({ should, heard });
    if (correction.kind === 'speed') output.mixer.speed = correction.speed;
    else output.seek(correction.seconds);

    const offMs = (heard.seconds - should.seconds) * 1_000 + should.atMs - heard.atMs;
    if (this.#offsets.shouldReport(offMs, should.atMs)) this.#options.queues.reportOffset(this.#options.device, offMs);
  }

  #pause(): void {
    this.#isPaused = true;
    this.#output?.pause();
  }

  async #openOutput(): Promise<Output<Track>> {
    this.#output ??= await this.#options.source.open((event) => this.#onEvent(event));
    return this.#output;
  }

  #beginSong(queue: QueuePageJson, entry: EntryId, { song, gainDb }: Levelled): void {
    const { queues, device } = this.#options;
    this.#playing?.listening.leave();
    const listening = new Listening({
      durationMs: song.durationMs,
      clock: systemClock,
      record: (kind, listened) => {
        // The primary device records the history for all of them.
        if (song.isStation || !follower.isPrimary(queue.devices, device)) return;
        queues.record(kind, queue.person, song.id as SongId, listened).catch(() => undefined);
      },
    });

    this.#playing = { queue, entry, song, gainDb, listening, drift: new DriftCorrector(), restarts: 0 };
  }

  /** Preloads the next song for gapless playback. */
  async #prepareNext(): Promise<void> {
    const playing = this.#playing;
    // The queue has to catch up before it can name the next song.
    if (playing === undefined || isAheadOfQueue(playing)) return;

    const next = nextEntryOf(playing.queue);
    const loaded = playing.next;
    const isSameSong = next?.song.id === loaded?.song.id;
    const isKept = isSameSong && (next?.gainDb === loaded?.gainDb || !this.#canRelevel(playing));

    playing.next = isKept && next && loaded ? { ...next, gainDb: loaded.gainDb } : next;
    if (!isKept) this.#output?.next(next && (await this.#options.source.trackOf(next.song, next.gainDb)));
  }

  /** Whether there is still time to give the next song another gain, as when it has just been measured. */
  #canRelevel(playing: Playing): boolean {
    const secondsLeft = playing.song.durationMs / 1_000 - (this.#timing.targetOf(playing) ?? Infinity);
    return this.#output?.mixer !== undefined && !this.#isSongOver && secondsLeft > RELOAD_NEXT_SECONDS;
  }

  // --- handling the output's events

  #onEvent(event: OutputEvent): void {
    switch (event.kind) {
      case 'playing':
      case 'moved':
        if (this.#playing?.song.isStation && event.kind === 'playing') this.#failures = undefined;
        return this.#enqueueEvent(() => this.#reportPosition(event.kind));
      case 'next':
      case 'ended':
        this.#isSongOver = true;
        this.#enqueue(async () => void (this.#isSongOver = false));
        return this.#enqueueEvent(() => this.#onTrackOver(event.kind));
      case 'paused':
      case 'resumed':
        return this.#enqueueEvent(() => this.#followButton(event.kind === 'resumed'));
      case 'trouble':
        this.#options.onTrouble(`${this.#playing?.song.title ?? 'a song'}: ${event.why}`, event.code);
        return this.#enqueueEvent(() => this.#onSongFailed());
      case 'mute':
        return this.#onNoSoundCard();
      case 'gone':
        return this.#onOutputGone(event.why);
    }
  }

  #onNoSoundCard(): void {
    this.#options.onTrouble(
      "mpv found no audio output; choose one on the computer's page in House, or with --sound-card",
    );
    this.#enqueue(async () => {
      await this.#pauseIfAlone();
      this.#playing = undefined;
    });
  }

  #onOutputGone(why: string): void {
    this.#options.onTrouble(why);
    // This waits its turn, or work that is under way would assume that the next output is already playing.
    this.#enqueue(async () => {
      this.#output = undefined;
      this.#playing = undefined;
    });
    setTimeout(() => this.#refresh(), RETRY_OUTPUT_MS);
  }

  /** Passes on a press of the device's own play or pause button. */
  async #followButton(playing: boolean): Promise<void> {
    this.#isPaused = !playing;
    // Work that was already under way may have undone the button.
    if (playing) this.#output?.resume();
    else this.#output?.pause();
    await this.#updateQueue({ ...(await this.#anchor()), playing });
  }

  /** Gives up without waiting for the end of the track, which only comes once the next one has started or failed. */
  async #onSongFailed(): Promise<void> {
    const playing = this.#playing;
    if (!playing) return;

    playing.hasFailed = true;
    const { reaction } = this.#afterFailure(playing);
    if (reaction === 'pause' || reaction === 'stop') await this.#onTrackOver('ended');
  }

  async #onTrackOver(kind: 'ended' | 'next'): Promise<void> {
    const playing = this.#playing;
    if (!playing) return;

    const { queue, song } = playing;
    const isFailure = playing.hasFailed || song.isStation || this.#isCutOff(playing);
    const { reaction, streak } = isFailure ? this.#afterFailure(playing) : {};
    this.#failures = streak;
    if (reaction === 'retry') return song.isStation ? this.#retryStation() : this.#restart(playing);
    if (reaction === undefined || reaction === 'skip')
      return kind === 'next' ? this.#advance(playing, { isSkip: isFailure }) : this.#endSong(playing);

    // The output may have gone on to the next track, whose events no longer count.
    this.#loads += 1;
    this.#pause();
    this.#playing = undefined;
    if (reaction === 'stop') return void (this.#failedState = stateOf(queue));

    const positionMs = isAheadOfQueue(playing) ? 0 : follower.lastStoredMs(queue);
    await this.#options.queues.update(queue, { playing: false, positionMs, ...NOT_HEARD_NOW });
  }

  #isCutOff(playing: Playing): boolean {
    return (this.#timing.targetOf(playing) ?? Infinity) < playing.song.durationMs / 1_000 - CUT_OFF_SECONDS;
  }

  #afterFailure(playing: Playing): ReturnType<typeof afterFailure> {
    const { queue, entry, song, next, restarts } = playing;
    // A stream never changes its encoding, so it breaks off when the only computer with that one goes offline.
    const hasOtherVersion = this.#isCutOff(playing) && restarts < (song.versions?.length ?? 0);
    const turn = follower.turnOf(queue.devices, this.#options.device);
    const facts = { hasNext: next !== undefined, isOffline: song.machines === 0, hasOtherVersion, turn };
    return afterFailure({ song, entry, atMs: systemClock.now(), ...facts }, this.#failures);
  }

  async #forgetFailuresIfHeard(): Promise<void> {
    const seconds = (await this.#output?.place())?.seconds ?? 0;
    if (seconds > CUT_OFF_SECONDS && !this.#playing?.hasFailed) this.#failures = undefined;
  }

  async #restart(playing: Playing): Promise<void> {
    await this.#load(playing, playing.queue, { paused: this.#isPaused });
    playing.restarts += 1;
    playing.hasFailed = false;
    await this.#prepareNext();
  }

  #retryStation(): void {
    const loads = this.#loads;
    const retry = async (): Promise<void> => {
      if (loads !== this.#loads || !this.#serving) return;
      this.#playing = undefined;
      await this.#followQueue();
    };
    setTimeout(() => this.#enqueue(retry), RETRY_STATION_MS).unref();
  }

  // --- updating the queue

  /** Follows the output into the preloaded song. In a group, the devices report that in turn until one has. */
  async #advance({ queue, next, listening }: Playing, { isSkip }: { readonly isSkip: boolean }): Promise<void> {
    if (next === undefined) return;
    listening.ended();
    this.#beginSong(queue, next.id, next);

    const report = async (): Promise<void> => {
      if (this.#playing?.entry !== next.id) return;
      // After a skip, the queue would take the position for the person's choice.
      const where = isSkip ? { cause: 'next' as const } : ((await this.#anchor()) ?? { positionMs: 0 });
      await this.#updateQueue({ entry: next.id, song: next.song.id as SongId, ...where });
    };
    const reportIfMissed = async (): Promise<void> =>
      this.#playing && isAheadOfQueue(this.#playing) ? report() : undefined;

    const delayMs = follower.reportDelayMs(queue.devices, this.#options.device);
    if (delayMs === 0) await report();
    else if (delayMs !== undefined) setTimeout(() => this.#enqueue(reportIfMissed), delayMs);
    await this.#prepareNext();
  }

  async #endSong({ queue, entry, listening }: Playing): Promise<void> {
    listening.ended();
    if (follower.isPrimary(queue.devices, this.#options.device)) await this.#updateQueue({ ended: entry });
    this.#playing = undefined;
  }

  /** Stores the position if it is due for renewal, or has drifted, as it does while an output starts. */
  async #reportPosition(event?: 'moved' | 'playing'): Promise<void> {
    const { queues, device, now } = this.#options;
    const playing = this.#playing;
    const output = this.#output;
    if (!playing || !output || this.#isPaused || playing.song.isStation || isAheadOfQueue(playing)) return;

    // mpv reports its former position until it has carried out a load or a seek. Passing that on would undo the seek.
    const { queue } = playing;
    const isFirstRenewal = !event && queue.renewedAtMs === null;
    const place = isFirstRenewal ? undefined : await output.place();
    if (!place && !isFirstRenewal) return;
    if (place && event === 'playing' && this.#timing.isFromBeforeSeek(place, queue, output.toleranceSeconds)) return;

    const heard = place && this.#timing.anchorOf(place);
    const update = follower.correctionFor(queue, { device, now: now(), heard, driftSecondsMax: DRIFT_SECONDS_MAX });
    // If this computer has slept, the queue has run on unheard (absence.ts), and that position must not be stored.
    if (update && (!update.renewedBy || (await queues.playingOn(device)))) await this.#updateQueue(update);
  }

  /** Pauses the queue if no other device is playing it. */
  async #pauseIfAlone(): Promise<void> {
    if (this.#isPaused || this.#playing?.queue.devices.length !== 1) return;
    await this.#updateQueue({ ...(await this.#anchor()), playing: false }).catch(() => undefined);
  }

  async #anchor(): Promise<follower.Anchor | undefined> {
    const place = await this.#output?.place();
    return place && this.#timing.anchorOf(place);
  }

  async #updateQueue(update: ResolvedUpdate): Promise<void> {
    const queue = this.#playing?.queue;
    if (queue) await this.#options.queues.update(queue, update);
  }
}
