// The player's state, and the wiring that keeps the audio engine and the shared queue in sync with it.
// The commands behind the buttons are in player.ts.
import { batch, computed, effect, signal, untracked } from '@preact/signals';
import type { QueueJson } from '../../../lib/api/playback.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { afterFailure, type Streak } from '../../../lib/playback/failures.ts';
import { actionFor, isPrimary, reportDelayMs, turnOf } from '../../../lib/playback/follower.ts';
import { type Move, movePlayhead } from '../../../lib/playback/playhead.ts';
import { NORMAL_SPEED } from '../../../lib/playback/speed.ts';
import { handover } from '../../api/machines.ts';
import { needsLogin } from '../../api/session.ts';
import { device } from '../../api/this-device.ts';
import { store, stored } from '../../api/stored.ts';
import { keepTime } from '../../api/time.ts';
import { isVisible } from '../../api/visibility.ts';
import { lazyModule } from '../../components/lazy-module.ts';
import { showToast } from '../../components/toast.tsx';
import { errorText } from '../../locales/error-text.ts';
import { openEngine } from '../engine/engine.ts';
import { QUALITIES, type Quality } from '../engine/quality.ts';
import type { Conversion, EngineEvent, Playable, PlayOptions, State } from '../engine/types.ts';
import {
  isAudiobook,
  isResumable,
  notePlaces,
  progressIn,
  queuePlaces,
  syncBookmarks,
  toRecording,
} from './bookmarks.ts';
import { crossfadeInto } from './crossfade.ts';
import { followMeasurements, gainAt, isLevelled, learnLoudness } from './levelling.ts';
import { PlayTracker } from './play-tracker.ts';
import { keepPlace } from './place.ts';
import { isSkipped } from './playable.ts';
import * as queues from './queue.ts';
import type { Update } from './queue-updates.ts';
import type { PlayerPosition, ReportOptions } from './position-reports.ts';
import { QueueSync, type RemoteQueue } from './queue-sync.ts';
import { activeDevices, isMine, playsHere, playsInGroup, shown } from './shared-queue.ts';
import { reportSyncError } from './report-sync-error.ts';
import { bookSpeed, followSpeed } from './speed.ts';
import { StandstillWatch } from './standstill.ts';

export const queue = signal<queues.Queue>(queues.EMPTY);
export const repeat = signal<queues.Repeat>('off');
/** The sleep timer, or null. If its `atMs` is null, playback stops after the current song. */
export const sleep = signal<QueueJson['sleep']>(null);
export const state = signal<State>('idle');
/** The position in the song, in seconds. It is updated four times a second. */
export const position = signal(0);
/** Incremented with each jump, and with each song that begins. */
export const jumps = signal(0);
export const buffered = signal(0);
export const volume = signal(Number(stored('volume') ?? 1));
export const quality = signal<Quality>(QUALITIES.find((each) => each === stored('quality')) ?? 'automatic');
/** The format that is heard, if it isn't the song's own. */
export const conversion = signal<Conversion | undefined>(undefined);

export const current = computed(() => queues.currentOf(queue.value)?.song);
/** True while a song is playing, loading or buffering. */
export const isPlaying = computed(
  () => state.value === 'playing' || state.value === 'loading' || state.value === 'waiting',
);
export const isBook = computed(() => isAudiobook(current.value));
export const speed = computed(() => (isBook.value ? bookSpeed.value : NORMAL_SPEED));

const stations = lazyModule(() => import('./tune-in.ts'));
export const engine = openEngine(async (tuning) => (await stations()).tuneIn(tuning));
engine.quality = quality.peek();
export const playTracker = new PlayTracker();
const standstill = new StandstillWatch();
export const queueSync = new QueueSync({
  position: placeNow,
  pauseAfterSleep,
  follow: (remote) =>
    quietly(() => {
      if (remote) return applyQueue(remote);
      queue.value = queues.EMPTY;
      engine.stop();
    }),
});

const POLL_MS = 250;
/** Polling continues for this long after a pause, because the song keeps loading, which the seek bar shows. */
const POLL_WHILE_PAUSED_MS = 10_000;
let failures: Streak | undefined;
/** The gain that the current song began with. It keeps it, whatever is measured or queued meanwhile. */
let currentGainDb = 0;
/** The last known position, also in a hidden page. The engine forgets its own when a song fails. */
let lastSeconds = 0;
/** Whether playback has got to `lastSeconds`, as opposed to starting there. */
let hasSounded = false;
let lastHeardAt = 0;

const playable = (song: SongJson, gainDb: number): Playable => ({
  id: song.id,
  codec: song.codec,
  ...(song.suffix !== undefined && { suffix: song.suffix }),
  ...(song.versions !== undefined && { versions: song.versions }),
  isStation: song.isStation,
  isBook: isAudiobook(song),
  bitrate: song.bitrate,
  durationMs: song.durationMs,
  gainDb,
});

const upcomingIndex = computed(() =>
  sleep.value?.atMs === null ? undefined : queues.indexAfter(queue.value, repeat.value, { isSkipped }),
);
/** The song that follows by itself. */
const upcoming = computed(() => queue.value.entries[upcomingIndex.value ?? -1]?.song);
const upcomingGainDb = computed(() =>
  upcomingIndex.value === undefined ? 0 : gainAt(queue.value, upcomingIndex.value),
);
const upcomingFade = computed(() => crossfadeInto(upcoming.value, queue.value));
const upcomingPlayable = (): Playable | undefined =>
  upcoming.value && { ...playable(upcoming.value, upcomingGainDb.value), crossfadeSeconds: upcomingFade.value };

/** Shows a position that the player has jumped to. It doesn't move the engine. */
export const showPosition = (seconds: number): void =>
  batch(() => {
    // A song that follows another one is a little before its start.
    position.value = lastSeconds = Math.max(0, seconds);
    hasSounded = false;
    jumps.value += 1;
  });

interface BeginOptions extends Pick<PlayOptions, 'isRunning' | 'paused'> {
  /** True if the song has begun already, and only moves to another position or format. */
  readonly keepsGain?: boolean;
}

/** Plays the current song of the queue. */
export function begin(atSeconds: number, { keepsGain, ...how }: BeginOptions = {}): void {
  const song = current.value;
  failures = undefined;
  if (song === undefined) return engine.stop();
  if (!keepsGain) currentGainDb = gainAt(queue.value, queue.value.index);
  engine.play(playable(song, currentGainDb), { ...how, atSeconds, next: upcomingPlayable() });
  showPosition(atSeconds);
}

let isQuiet = false;

/** Changes the player without reporting what the engine does on the way: the peer knows, or is told afterwards. */
export function quietly(change: () => void): void {
  isQuiet = true;
  try {
    change();
  } finally {
    isQuiet = false;
  }
}

/** Turns volume levelling on or off, also for the song that is playing. */
export function setLevelling(isOn: boolean): void {
  isLevelled.value = isOn;
  store('levelling', isOn ? 'on' : 'off');
  reload({ keepsGain: false });
}

/** Sets the streaming quality, also for the song that is playing. */
export function setQuality(chosen: Quality): void {
  engine.quality = quality.value = chosen;
  store('quality', chosen);
  reload({ keepsGain: true });
}

function reload(how: BeginOptions): void {
  if (state.peek() === 'idle') return;
  quietly(() => begin(engine.position, { ...how, isRunning: true, paused: !isPlaying.peek() }));
}

/** The exact position. The engine has none until a song is loaded. */
export const secondsNow = (): number => (state.peek() === 'idle' ? position.peek() : engine.position);

export function placeNow(): PlayerPosition | undefined {
  const entry = queues.currentOf(queue.peek());
  return entry && { entry, seconds: secondsNow(), isPlaying: isPlaying.peek() };
}

interface MoveOptions extends Partial<Pick<Move<queues.Entry>, 'playing' | 'positionMs'>> {
  /** The list afterwards. Default: the same. */
  readonly list?: queues.Queue;
  /** The position at which the current song is left. Default: the engine's. */
  readonly fromSeconds?: number;
  /** Default: now. */
  readonly heardAt?: number | undefined;
}

/** Every move in the queue goes through this. The core decides where it starts, and which places the page notes. The
 *  peers decide again when it is reported, because they may know of a later place.
 *  @returns the position to start at, in seconds */
export function moveInQueue(cause: Move<queues.Entry>['cause'], options: MoveOptions = {}): number {
  const { list = queue.peek(), playing = isPlaying.peek(), positionMs, fromSeconds = secondsNow(), heardAt } = options;
  const song = current.peek();
  const isOwn = isMine(shown.peek());
  const songs = [...new Map([...list.entries, ...queue.peek().entries].map((one) => [one.song.id, one.song])).values()];
  const progress = isOwn || cause === 'list' || cause === 'pick in list' ? progressIn(songs) : undefined;

  const before = {
    recording: song && toRecording(song),
    positionMs: fromSeconds * 1000,
    playing: isPlaying.peek(),
    isHeard: isOwn,
  };
  const context = { progress, recordingOf: (entry: queues.Entry) => toRecording(entry.song) };
  const { index, reached, elsewhere, ...start } = movePlayhead(before, { list, cause, positionMs, playing }, context);

  const isCertain = positionMs !== undefined || queueSync.isDetached;
  if (reached && isCertain && !elsewhere) progress?.add(reached);
  if (progress) notePlaces(progress, songs, heardAt);
  if (queueSync.isDetached) queuePlaces();

  if (list !== queue.peek() || index !== list.index) queue.value = { ...list, index };
  return start.positionMs / 1000;
}

/** Notes the position that is being heard here, or at which the sound has just stopped. */
export function noteHeard(heardAt?: number): void {
  const song = current.peek();
  if (song && isResumable(song) && playsHere.peek()) moveInQueue('none', { positionMs: secondsNow() * 1000, heardAt });
}

export function saveInBrowser(): void {
  const seconds = placeNow()?.seconds ?? 0;
  keepPlace({ owner: shown.peek(), queue: queue.peek(), seconds, repeat: repeat.peek(), sleep: sleep.peek() });
}

/** Saves the position in this browser and reports it to the peers, so that any device can continue from it.
 *  @param start a new list, which the current entry belongs to */
export function reportPosition(how: ReportOptions = {}, start?: Update): void {
  const place = placeNow();
  if (isQuiet || place === undefined) return;
  saveInBrowser();
  queueSync.report(place, how, start);
}

/** Saves the position after a change that nobody asked for, unless another device of the queue does so first. */
function reportPositionInTurn(how: ReportOptions = {}): void {
  const delayMs = reportDelayMs(activeDevices.peek(), device);
  if (!playsHere.peek() || delayMs === undefined) return;
  if (delayMs === 0) return reportPosition(how);
  const song = current.peek();
  setTimeout(() => {
    if (current.peek() === song && playsHere.peek() && engine.wanted() === undefined) reportPosition(how);
  }, delayMs);
}

type EventOf<Kind> = Extract<EngineEvent, { readonly kind: Kind }>;

function onStateChange(event: EventOf<'state'>): void {
  const wasPlaying = isPlaying.value;
  state.value = event.state;
  if (event.state === 'playing') {
    failures = undefined;
    playTracker.goOn(engine.position);
  }
  if (wasPlaying && event.state === 'paused' && !isQuiet) noteHeard();
  // A group isn't told, because a browser that blocks autoplay must not pause the other rooms.
  if (isPlaying.value !== wasPlaying && event.state !== 'idle' && !playsInGroup.peek()) reportPositionInTurn();
}

/** The position at which the engine has left the current song. */
const secondsAtEnd = (): number => (failures ? lastSeconds : (current.peek()?.durationMs ?? 0) / 1000);

/** Moves the queue on when the engine has started the next song by itself. */
function onNextSong(event: EventOf<'song'>): void {
  currentGainDb = event.song.gainDb;
  if (playsHere.peek()) playTracker.end(event.overlapSeconds);
  // The connection may have changed since the engine was given this song.
  const index = queues.indexAfter(queue.value, repeat.value, {
    isSkipped: (song) => song.id !== event.song.id && isSkipped(song),
  });
  const list = { ...queue.value, index: index ?? queue.value.index };
  const seconds = moveInQueue('next', { list, fromSeconds: secondsAtEnd() });
  playTracker.begin(current.value, false);
  if (seconds > 0 || queue.value.index !== list.index) quietly(() => begin(seconds));
  else showPosition(0);
  reportPositionInTurn({ isNext: true });
}

function onQueueEnd(): void {
  if (playsHere.peek()) {
    playTracker.end();
    moveInQueue('none', { fromSeconds: secondsAtEnd(), positionMs: secondsAtEnd() * 1000 });
  }
  showPosition(0);
  // The peer decides what follows: a song that was added at the last moment, or a pause.
  const ended = queues.currentOf(queue.peek())?.id;
  if (playsHere.peek() && isPrimary(activeDevices.peek(), device) && ended !== undefined)
    void queueSync.update({ ended });
}

/** Reports a song that can't be played. The engine skips to the next one unless it is stopped here. */
function onSongFailure(event: EventOf<'trouble'>): void {
  // The rest of this song must not count as listened to.
  playTracker.goOn(Infinity);
  showToast(errorText(event));
  const entry = queues.currentOf(queue.peek());
  if (!entry) return engine.stop();

  const { id, song } = entry;
  // The engine has already tried other encodings, and waited for a station.
  const isFinal = event.code === 'FORBIDDEN' || song.isStation;
  const turn = playsHere.peek() ? turnOf(activeDevices.peek(), device) : undefined;
  const failure = { song, entry: id, atMs: performance.now(), hasNext: !!upcoming.peek(), isFinal, turn };
  const { reaction, streak } = afterFailure(failure, failures);
  failures = streak;
  if (reaction === 'skip') return;

  const isLate = !hasSounded;
  engine.stop();
  showPosition(lastSeconds);
  if (reaction === 'pause') reportPositionInTurn({ isLate });
}

engine.on((event) => {
  if (event.kind === 'state') onStateChange(event);
  else if (event.kind === 'song') onNextSong(event);
  else if (event.kind === 'ended') onQueueEnd();
  else onSongFailure(event);
});

// The page that asks for a login has no button to stop the music.
needsLogin.subscribe((isLoggedOut) => isLoggedOut && engine.pause());

effect(() => {
  // The engine forgets the next song when a new one begins, even if that is the same song again.
  void [current.value, jumps.value];
  engine.next(upcomingPlayable());
});

followMeasurements(
  () => queue.peek(),
  () => isPlaying.value && playsHere.value,
);

effect(() => {
  engine.volume = volume.value;
  store('volume', String(volume.value));
});

effect(() => {
  const wanted = bookSpeed.value;
  untracked(() => (engine.speed = wanted));
});
speed.subscribe((now) => playTracker.changeSpeed(now, secondsNow()));

effect(() => {
  void [isPlaying.value, playsHere.value, jumps.value];
  standstill.restart(secondsNow());
});
effect(() => {
  if (isPlaying.value && playsHere.value && current.value && isResumable(current.value)) standstill.compareClocks();
});

/** Keeps a long recording from playing on by itself when the device wakes up. This isn't about the sleep timer. */
function pauseAfterSleep(): void {
  const song = current.peek();
  if (!song || !isPlaying.peek() || !playsHere.peek()) return;
  const hasSlept = standstill.hasSlept(engine.position, speed.peek());
  if (!hasSlept || !isResumable(song)) return;

  // The pause isn't reported yet, because someone may have listened further on another device.
  quietly(() => engine.pause());
  noteHeard(lastHeardAt);
  queuePlaces();
  syncBookmarks().catch(console.warn);
  saveInBrowser();
  queueSync.checkAfterSleep();
  if (hasSlept !== 'maybe') return;
  void standstill.hasStayedAwake().then((isAwake) => isAwake && playsHere.peek() && engine.resume());
}

function showProgress(): void {
  if (!isVisible.peek() || state.peek() === 'idle') return;
  position.value = Math.max(0, engine.position);
  buffered.value = engine.buffered;
  const format = engine.conversion;
  const before = conversion.peek();
  if (format?.codec !== before?.codec || format?.kbps !== before?.kbps) conversion.value = format;
}

/** Runs in a hidden page too, where plays are still counted and rooms stay in sync. */
function pollEngine(): void {
  pauseAfterSleep();
  if (state.peek() === 'playing' && playsHere.peek() && !current.peek()?.isStation) {
    hasSounded ||= engine.position > lastSeconds;
    lastSeconds = engine.position;
    lastHeardAt = Date.now();
    playTracker.look(engine.position);
    queueSync.correct(engine.position);
  }
  reportSyncError(engine.keepStep());
  showProgress();
}

const isIdle = computed(() => state.value === 'idle');
/** Undefined unless the song is paused. It changes with each seek or skip during the pause. */
const pausedAtJump = computed(() => (state.value === 'paused' ? jumps.value : undefined));
effect(() => {
  if (isIdle.value) return void (conversion.value = undefined);
  const timer = setInterval(pollEngine, POLL_MS);
  const stop = (): void => clearInterval(timer);
  const end = pausedAtJump.value === undefined ? undefined : setTimeout(stop, POLL_WHILE_PAUSED_MS);
  return () => {
    clearTimeout(end);
    stop();
  };
});
isVisible.subscribe(showProgress);

// After a failover, someone may reopen the page from the new computer, which may not know the position yet.
handover.subscribe((isNew) => isNew && !queueSync.isDetached && reportPosition());

addEventListener('pagehide', () => {
  if (isPlaying.peek()) noteHeard();
  queuePlaces();
  saveInBrowser();
});

// --- following the shared queue

effect(() => {
  engine.isSilent = !playsHere.value;
});

// A device that plays alone needs no exact time. The times in other responses are good enough.
effect(() => keepTime(playsInGroup.value && isPlaying.value));

engine.wanted = () => queueSync.target(queues.currentOf(queue.peek())?.id);

/** A song that has run for less than this plays from its start, which nobody wants to miss. */
const BEGINNING_SECONDS = 1;
const TOLERANCE_SECONDS = 0.3;

/** Makes the player match a queue that has changed on the peers. */
function applyQueue({ page, seconds, expectedSeconds }: RemoteQueue): void {
  const previous = current.peek()?.id;
  queue.value = queues.queueOf(page, queue.peek());
  learnLoudness(page, queue.peek());
  repeat.value = page.repeat;
  sleep.value = page.sleep;
  followSpeed(page);

  const hasSong = current.value?.id === previous && state.peek() !== 'idle';
  if (!hasSong) playTracker.begin(current.value, true);
  // Nothing has to be loaded until someone presses Play.
  if (!page.playing && state.peek() === 'idle') return showPosition(seconds);
  // A pause takes time to arrive, so every device returns to the position at which it was pressed.
  if (!page.playing || engine.isSilent)
    return begin(seconds, { isRunning: true, paused: !page.playing, keepsGain: hasSong });

  const player = { hasSong, isPaused: !isPlaying.peek(), seconds: engine.position, expectedSeconds };
  const action = actionFor({ ...player, toleranceSeconds: TOLERANCE_SECONDS }, seconds);
  const isRunning = seconds >= BEGINNING_SECONDS;
  if (action === 'resume') engine.resume();
  // Unlike a seek, a new start makes up for the time that the engine takes to load.
  else if (action !== 'none') begin(isRunning ? seconds : 0, { isRunning, paused: false, keepsGain: hasSong });
}
