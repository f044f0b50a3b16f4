// A speaker plays its queue through an output, by the rules in lib/playback that the web app follows too.
// Changes flow both ways. When the queue changes, the output is told to load, seek or pause. When the output starts,
// drifts or reaches the next song, the queue is updated. Both kinds of work run one at a time.
//
// A long recording, such as an audiobook, is resumed where it was left. While it plays, its position is stored in the
// queue every minute, which the API calls a renewal.
import { once } from 'node:events';
import { setTimeout as pause } from 'node:timers/promises';
import type { QueueJson, QueuePageJson, QueueUpdate } from '../../lib/api/playback.ts';
import { codeOf, messageOf } from '../../lib/errors.ts';
import type { DeviceId, SongId } from '../../lib/ids.ts';
import { STATION_OUTAGE_MS_MAX } from '../../lib/limits.ts';
import type { EntryId } from '../../lib/music/queue-edits.ts';
import { outlastsShutdown } from '../../lib/playback/alarm-queue.ts';
import * as follower from '../../lib/playback/follower.ts';
import { pausesOnFailure } from '../../lib/playback/resumable.ts';
import { NORMAL_SPEED } from '../../lib/playback/speed.ts';
import { SerialQueue } from '../../lib/async/serial-queue.ts';
import { type Millis, systemClock } from '../../lib/time.ts';
import { Listening, TICK_MS } from '../../lib/music/play-time.ts';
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

/** Only the queue of a long recording has `renewedAtMs`. */
const isLongRecording = (queue: QueueJson): boolean => queue.renewedAtMs !== undefined;

/** Whether a long recording is playing whose position no device has stored yet. */
const awaitsFirstRenewal = (queue: QueueJson): boolean => queue.renewedAtMs === null;

/** The position of the last renewal, or else the one at which playback began. */
const lastStoredSeconds = (queue: QueueJson): number => follower.secondsAt(queue, queue.renewedAtMs ?? queue.placeAtMs);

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
  /** The entry of a station that keeps failing, and the time of its first failure. */
  #outage: { readonly entry: EntryId; readonly since: Millis } | undefined;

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

  // --- storing the position

  #tick(): void {
    if (this.#isPaused || this.#output?.isLoading) return;

    this.#playing?.listening.tick();
    if (this.#isRenewalDue()) this.#enqueue(() => this.#renewPositionIfDue());
  }

  #isRenewalDue(): boolean {
    const { device, now } = this.#options;
    const playing = this.#playing;
    if (!playing || isAheadOfQueue(playing) || this.#isPaused || this.#output?.isLoading) return false;

    return follower.isRenewalDue(playing.queue, device, now());
  }

  /** Stores the position in a long recording, so that a power cut leaves the queue there. */
  async #renewPositionIfDue(): Promise<void> {
    const { queues, device, now } = this.#options;
    const queue = this.#playing?.queue;
    if (!queue || !this.#isRenewalDue()) return;

    // If this computer has slept, the queue has run on unheard (absence.ts), and that position must not be stored.
    const isStillPlaying = (await queues.playingOn(device)) !== undefined;
    if (!isStillPlaying) return;

    // The queue's own position is stored the first time, when the output may still report its former position, and in a
    // group, whose devices all follow the queue.
    const followsQueue = awaitsFirstRenewal(queue) || queue.devices.length > 1;
    const place = followsQueue ? undefined : await this.#output?.place();
    if (!followsQueue && !place) return;

    const time = now();
    const anchor = place ? this.#timing.anchorOf(place) : follower.anchorAt(follower.secondsAt(queue, time), time);
    await this.#updateQueue({ ...follower.correctionOf(queue, anchor), renewedBy: device });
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

  /** Pauses the queue if no other device is playing it. */
  async #pauseIfAlone(): Promise<void> {
    if (this.#isPaused || this.#playing?.queue.devices.length !== 1) return;
    const place = await this.#output?.place();
    await this.#updateQueue({ ...(place && this.#timing.anchorOf(place)), playing: false }).catch(() => undefined);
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
    if (!queue?.song || queue.entry === null) return this.#pause();

    if (output.mixer) {
      output.mixer.volume = (settings.volume ?? 100) / 100;
      output.mixer.tempo = queue.speed ?? NORMAL_SPEED;
    }
    this.#timing.latencyMs = settings.lateMs;

    // The entry gets a new id when an app or an older computer saves the whole queue again.
    const before = this.#playing;
    const hasSong =
      before?.song.id === queue.song.id && (before.entry === queue.entry || before.queue.index === queue.index);
    const position = hasSong && !this.#isPaused && (await this.#measure(output, before));
    const player = { hasSong, isPaused: this.#isPaused, toleranceSeconds: output.toleranceSeconds, ...position };
    // A station has no position to seek to, and a pause ends its stream.
    const stationAction = hasSong && !this.#isPaused ? 'none' : 'load';
    const action = queue.song.isStation ? stationAction : follower.actionFor(player, this.#timing.secondsOf(queue));

    const levelled = hasSong ? before : { song: queue.song, gainDb: gainIn(queue, queue.entry, queue.song) };
    if (action === 'load') await this.#load(levelled, queue, { paused: false });
    else if (action !== 'none') output.seek(this.#timing.recordSeek(queue));
    if (action === 'resume') output.resume();

    this.#isPaused = false;
    if (hasSong && this.#playing) this.#playing = { ...this.#playing, queue, entry: queue.entry };
    else this.#beginSong(queue, queue.entry, levelled);

    // Only a long recording can be played at another speed.
    if (isLongRecording(queue)) this.#playing?.listening.playsAt(queue.speed ?? NORMAL_SPEED);
    await this.#prepareNext();
    await this.#renewPositionIfDue();
  }

  /** The output's position, and the one that it should have if it is loading or reports none. */
  async #measure(output: Output<Track>, playing: Playing): Promise<Partial<follower.PlayerState>> {
    const place = await output.place();
    // The output may already be in the next song. Seeking to the queue's position there would skip that song.
    if (this.#isSongOver) return {};
    return {
      seconds: place?.seconds,
      expectedSeconds: place && !output.isLoading ? undefined : this.#timing.targetOf(playing),
    };
  }

  async #load({ song, gainDb }: Levelled, queue: QueueJson, { paused }: { readonly paused: boolean }): Promise<void> {
    const track = await this.#options.source.trackOf(song, gainDb);
    this.#loads += 1;
    this.#output?.play(track, { atSeconds: this.#timing.recordSeek(queue), paused });
    this.#playing &&= { ...this.#playing, next: undefined };
  }

  /** Keeps the output in sync with the other devices of the queue. */
  async #keepInSync(): Promise<void> {
    const playing = this.#playing;
    const output = this.#output;
    if (!output?.mixer || !playing || this.#isPaused || playing.queue.devices.length < 2) return;

    const heard = await output.place();
    const seconds = this.#timing.targetOf(playing);
    if (!heard || playing !== this.#playing || seconds === undefined) return;

    const should = { seconds, atMs: systemClock.now() };
    const correction = playing.drift.correct({ should, heard });
    this.#reportOffset((heard.seconds - should.seconds) * 1_000 + should.atMs - heard.atMs);
    if (correction.kind === 'speed') output.mixer.speed = correction.speed;
    else output.seek(correction.seconds);
  }

  #reportOffset(offMs: Millis): void {
    if (!this.#offsets.shouldReport(offMs, systemClock.now())) return;
    this.#options.queues.reportOffset(this.#options.device, offMs);
  }

  #pause(): void {
    this.#outage = undefined;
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

    const drift = new DriftCorrector();
    this.#playing = { queue, entry, song, gainDb, next: undefined, listening, drift, restarts: 0 };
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

    this.#playing = { ...playing, next: isKept && next && loaded ? { ...next, gainDb: loaded.gainDb } : next };
    if (!isKept) this.#output?.next(next && (await this.#options.source.trackOf(next.song, next.gainDb)));
  }

  /** Whether there is still time to give the next song another gain, as when it has just been measured. */
  #canRelevel(playing: Playing): boolean {
    const secondsLeft = playing.song.durationMs / 1_000 - (this.#timing.targetOf(playing) ?? Infinity);
    return this.#output?.mixer !== undefined && !this.#isSongOver && secondsLeft > RELOAD_NEXT_SECONDS;
  }

  // --- handling the output's events

  #onEvent(event: OutputEvent): void {
    if (this.#playing?.song.isStation) {
      if (event.kind === 'playing') this.#outage = undefined;
      if (event.kind === 'playing' || event.kind === 'moved') return;
      if (event.kind === 'ended') return this.#retryStation(this.#playing.entry);
    }

    if (event.kind === 'next' || event.kind === 'ended') {
      this.#isSongOver = true;
      this.#enqueue(async () => void (this.#isSongOver = false));
    }

    switch (event.kind) {
      case 'playing':
        return this.#enqueue(() => this.#reportStart());
      case 'next':
        return this.#enqueueEvent(() => this.#recoverOrMoveOn(() => this.#advance()));
      case 'ended':
        return this.#enqueueEvent(() => this.#recoverOrMoveOn(() => this.#endSong()));
      case 'moved':
        return this.#enqueueEvent(() => this.#reportDrift());
      case 'paused':
      case 'resumed':
        return this.#enqueueEvent(() => this.#followButton(event.kind === 'resumed'));
      case 'trouble':
        return this.#onSongFailed(event);
      case 'mute':
        return this.#onNoSoundCard();
      case 'gone':
        return this.#onOutputGone(event.why);
    }
  }

  #onSongFailed({ why, code }: Problem): void {
    this.#options.onTrouble(`${this.#playing?.song.title ?? 'a song'}: ${why}`, code);
    this.#enqueueEvent(async () => (this.#playing &&= { ...this.#playing, hasFailed: true }));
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

  /** An output takes a moment to start. A device that takes over later needs the actual position. */
  async #reportStart(): Promise<void> {
    const queue = this.#playing?.queue;
    const place = await this.#output?.place();
    if (!queue || !place || queue.devices.length > 1) return;
    // mpv reports its former position until it has carried out a seek. Passing that on would undo the seek.
    if (this.#timing.isFromBeforeSeek(place, queue, this.#output?.toleranceSeconds ?? 0)) return;

    const late = this.#timing.secondsOf(queue) - place.seconds - (systemClock.now() - place.atMs) / 1_000;
    if (Math.abs(late) > DRIFT_SECONDS_MAX)
      await this.#updateQueue(follower.correctionOf(queue, this.#timing.anchorOf(place)));
  }

  /** Makes the queue follow the device's position, unless a group is playing it. The queue ignores a correction if
   *  someone has paused, sought or skipped in the meantime. */
  async #reportDrift(): Promise<void> {
    const queue = this.#playing?.queue;
    const place = await this.#output?.place();
    if (place && queue?.devices.length === 1)
      await this.#updateQueue(follower.correctionOf(queue, this.#timing.anchorOf(place)));
  }

  /** Passes on a press of the device's own play or pause button. */
  async #followButton(playing: boolean): Promise<void> {
    this.#isPaused = !playing;
    // Work that was already under way may have undone the button.
    if (playing) this.#output?.resume();
    else this.#output?.pause();
    const place = await this.#output?.place();
    await this.#updateQueue({ ...(place && this.#timing.anchorOf(place)), playing });
  }

  /** Handles the end of a track, which may be a failure rather than the end of its song. */
  async #recoverOrMoveOn(moveOn: () => Promise<void>): Promise<void> {
    const staysAtSong = await this.#recoverSong();
    if (!staysAtSong) await moveOn();
  }

  /** Handles a song that stopped early. A stream never changes its encoding, so it breaks off when the only computer
   *  with that encoding goes offline. A new stream gets another one. @returns whether the queue stays at this song */
  async #recoverSong(): Promise<boolean> {
    const playing = this.#playing;
    if (!playing) return false;
    const { queue, song, restarts } = playing;
    const isCutOff = (this.#timing.targetOf(playing) ?? Infinity) < song.durationMs / 1_000 - CUT_OFF_SECONDS;
    if (!isCutOff) return playing.hasFailed === true && this.#pauseUnlessSkippable(playing);
    const hasTriedAllVersions = restarts >= (song.versions?.length ?? 0);
    if (hasTriedAllVersions) return this.#pauseUnlessSkippable(playing);

    await this.#load(playing, queue, { paused: this.#isPaused });
    this.#playing &&= { ...this.#playing, restarts: restarts + 1, hasFailed: false };
    await this.#prepareNext();
    return true;
  }

  /** Pauses a book that can't be played, or long music with nothing after it, at its last stored position, because
   *  skipping it would lose the listener's place. @returns whether it paused; in a group, everything gets skipped */
  async #pauseUnlessSkippable({ queue, entry, song, next }: Playing): Promise<boolean> {
    if (queue.devices.length > 1 || !pausesOnFailure(song, { hasNext: next !== undefined })) return false;

    // The output may have gone on to the next track, whose events no longer count.
    this.#loads += 1;
    this.#pause();

    const seconds = queue.entry === entry ? lastStoredSeconds(queue) : 0;
    await this.#updateQueue({ playing: false, positionMs: Math.max(0, Math.round(seconds * 1_000)) });
    this.#playing = undefined;
    return true;
  }

  /** A station's stream only ends by failing, so it is loaded again until the outage has lasted too long. */
  #retryStation(entry: EntryId): void {
    const loads = this.#loads;
    if (this.#outage?.entry !== entry) this.#outage = { entry, since: systemClock.now() };
    const shouldGiveUp = systemClock.now() - this.#outage.since > STATION_OUTAGE_MS_MAX;

    const retry = async (): Promise<void> => {
      if (loads !== this.#loads || !this.#serving) return;
      if (shouldGiveUp) return this.#pauseIfAlone();
      this.#playing = undefined;
      await this.#followQueue();
    };
    setTimeout(() => this.#enqueue(retry), RETRY_STATION_MS).unref();
  }

  /** Follows the output into the preloaded song, and tells the queue. */
  async #advance(): Promise<void> {
    const playing = this.#playing;
    if (playing?.next === undefined) return;
    const { queue, next, listening } = playing;

    listening.ended();
    this.#beginSong(queue, next.id, next);

    // In a group, one device reports the new song at once. The others wait, and only report it if nobody has.
    const delayMs = follower.reportDelayMs(queue.devices, this.#options.device);
    if (delayMs === 0) await this.#reportSong();
    else if (delayMs !== undefined) setTimeout(() => this.#enqueue(() => this.#reportSongIfMissed()), delayMs);
    await this.#prepareNext();
  }

  async #reportSongIfMissed(): Promise<void> {
    if (this.#playing && isAheadOfQueue(this.#playing)) await this.#reportSong();
  }

  async #reportSong(): Promise<void> {
    const place = await this.#output?.place();
    const { entry, song } = this.#playing ?? {};
    await this.#updateQueue({
      entry,
      song: song?.id as SongId | undefined,
      ...(place ? this.#timing.anchorOf(place) : { positionMs: 0 }),
    });
  }

  async #endSong(): Promise<void> {
    this.#playing?.listening.ended();
    const { queue, entry } = this.#playing ?? {};
    if (queue && follower.isPrimary(queue.devices, this.#options.device)) await this.#updateQueue({ ended: entry });
    this.#playing = undefined;
  }

  async #updateQueue(place: QueueUpdate): Promise<void> {
    const queue = this.#playing?.queue;
    if (queue) await this.#options.queues.update(queue, place);
  }
}
