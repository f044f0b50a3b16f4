// The player's state, and the loading of its current and next song into the audio engine.
// The commands behind the buttons are in player.ts.
import { batch, computed, effect, signal, untracked } from '@preact/signals';
import type { QueueJson } from '../../../lib/api/playback.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { NORMAL_SPEED } from '../../../lib/playback/speed.ts';
import { lazyModule } from '../../components/lazy-module.ts';
import { openEngine } from '../engine/engine.ts';
import type { Conversion, Playable, PlayOptions, State } from '../engine/types.ts';
import { isAudiobook } from './bookmarks.ts';
import { crossfadeInto } from './crossfade.ts';
import { followMeasurements, gainAt } from './levelling.ts';
import { PlayTracker } from './play-tracker.ts';
import { isSkipped } from './playable.ts';
import * as queues from './queue.ts';
import type { PlayerPosition } from './position-reports.ts';
import { playsHere } from './shared-queue.ts';
import { bookSpeed } from './speed.ts';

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
export const playTracker = new PlayTracker();
/** The gain that the current song began with. It keeps it, whatever is measured or queued meanwhile. */
let currentGainDb = 0;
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
export const upcoming = computed(() => queue.value.entries[upcomingIndex.value ?? -1]?.song);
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
    position.value = Math.max(0, seconds);
    jumps.value += 1;
  });

export interface BeginOptions extends Pick<PlayOptions, 'isRunning' | 'paused'> {
  /** True if the song has begun already, and only moves to another position or format. */
  readonly keepsGain?: boolean;
}

/** Plays the current song of the queue. */
export function begin(atSeconds: number, { keepsGain, ...how }: BeginOptions = {}): void {
  const song = current.value;
  if (song === undefined) return engine.stop();
  if (!keepsGain) currentGainDb = gainAt(queue.value, queue.value.index);
  engine.play(playable(song, currentGainDb), { ...how, atSeconds, next: upcomingPlayable() });
  showPosition(atSeconds);
}

let isInQuietChange = false;
export const isQuiet = (): boolean => isInQuietChange;

/** Changes the player without reporting what the engine does on the way: the peer knows, or is told afterwards. */
export function quietly(change: () => void): void {
  isInQuietChange = true;
  try {
    change();
  } finally {
    isInQuietChange = false;
  }
}

/** The exact position. The engine has none until a song is loaded. */
export const secondsNow = (): number => (state.peek() === 'idle' ? position.peek() : engine.position);

export function placeNow(): PlayerPosition | undefined {
  const entry = queues.currentOf(queue.peek());
  return entry && { entry, seconds: secondsNow(), isPlaying: isPlaying.peek() };
}

engine.on((event) => {
  if (event.kind === 'song') currentGainDb = event.song.gainDb;
});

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
  const wanted = bookSpeed.value;
  untracked(() => (engine.speed = wanted));
});
speed.subscribe((now) => playTracker.changeSpeed(now, secondsNow()));
