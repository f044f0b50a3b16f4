// The queue of this page, as the whole house knows it. Any device can show it, control it and take it over. What the
// listener of this page does is told to the house, and what others did is told to the player.
import { batch, computed, effect, signal } from '@preact/signals';
import type { QueueJson, WholeQueueJson } from '../../lib/api/playback.ts';
import type { SongJson } from '../../lib/api/songs.ts';
import { api, type BodyOf, isGone, reasonOf } from '../api/client.ts';
import { tell } from '../components/toast.tsx';
import { changes, returns } from '../api/live.ts';
import { oneAtATime } from '../api/one-at-a-time.ts';
import { isIn, profile } from '../api/session.ts';
import { device, isPlayerTab, lateMs, tabsAsked } from '../api/this-device.ts';
import { hearTime, houseNow, isTimed, learnTime } from '../api/time.ts';
import type { Repeat } from './queue.ts';

/** A person and the device that began the queue. Together they name it. */
export type Owner = Pick<QueueJson, 'id' | 'person'>;

/** Queues of the house, the latest first. */
export const queues = signal<readonly QueueJson[]>([]);

type Timeline = Pick<QueueJson, 'placeAtMs' | 'playing' | 'positionMs'>;

/** Second of the song at which a queue is now. */
export const secondsOf = ({ positionMs, placeAtMs, playing }: Timeline): number =>
  (positionMs + (playing ? houseNow() - placeAtMs : 0)) / 1000;

const own = computed<Owner>(() => ({ person: profile.value, id: device }));
const other = signal<Owner | null>(null);
/** The queue that this page shows. */
export const shown = computed(() => other.value ?? own.value);
const isOwn = computed(() => other.value === null);

/** Devices that make the sound of that queue. */
export const sounding = signal<readonly string[]>([device]);
/** Devices that are on; undefined until the house has told them. */
export const devicesOn = signal<readonly string[] | undefined>(undefined);

/** True if the sound comes from this page. */
export const isHere = computed(() => isPlayerTab.value && sounding.value.includes(device));

export const isSameName = (a: string, b: string): boolean => a.toLowerCase() === b.toLowerCase();
export const isSame = (a: Owner, b: Owner): boolean => a.id === b.id && isSameName(a.person, b.person);

/** True if other devices play the same together with this page. */
export const isTogether = computed(() => isHere.value && sounding.value.length > 1);

/** The place of this page in its queue. */
export interface Place {
  readonly songs: readonly string[];
  readonly index: number;
  readonly seconds: number;
  readonly isPlaying: boolean;
  readonly repeat: Repeat;
}

/** Changes that others made to the queue. */
export interface Heard extends Place {
  /** True if this page knew of that place, and plays. Its sound may still be on the way there. */
  readonly isKnownPlace: boolean;
  /** The songs themselves, where their ids are others than before. */
  readonly found?: readonly SongJson[];
}

/** Time in which several devices get ready for a new place. */
const READY_MS = 100;

/** Place of the queue at a time of the house, as all its devices know it. */
let timeline: (Timeline & Pick<QueueJson, 'index'>) | undefined;

/** Second at which the song with this index should sound now; undefined while this page plays for itself. */
export function wantedSecond(index: number): number | undefined {
  if (!timeline?.playing || timeline.index !== index || !isTogether.peek() || !isTimed()) return undefined;
  return secondsOf(timeline) + lateMs.peek() / 1000;
}

/** Place in a song at a time of the house. The position is a whole number, and the rest of it is in the time. */
function placeAt(seconds: number, inMs = 0): Pick<Timeline, 'placeAtMs' | 'positionMs'> {
  const positionMs = Math.max(0, Math.floor(seconds * 1000));
  return { positionMs, placeAtMs: houseNow() + inMs + positionMs - seconds * 1000 };
}

/** Difference between two words about the same place. */
export const SAME_SECONDS = 0.3;

/** True if the house says of the queue what this page knew before, and the sound stays here. */
const isKnownPlace = (queue: WholeQueueJson): boolean =>
  isHere.peek() &&
  queue.devices.includes(device) &&
  timeline?.playing === queue.playing &&
  timeline.index === queue.index &&
  Math.abs(secondsOf(timeline) - secondsOf(queue)) < SAME_SECONDS;

/** Songs of the queue as the house knows them. They are told only when they change. */
let knownSongs = '';

/** @param isJump whether all devices have to find a new place */
function wishOf({ songs, index, seconds, isPlaying, repeat }: Place, isJump: boolean): Wish {
  const { positionMs, placeAtMs } = placeAt(seconds, isJump && sounding.peek().length > 1 ? READY_MS : 0);
  timeline = { index, positionMs, placeAtMs, playing: isPlaying };
  // A machine that is told no time takes its own.
  const place: Wish = {
    index,
    song: songs[index],
    positionMs,
    playing: isPlaying,
    ...(isTimed() && { placeAtMs }),
    repeat,
  };
  // Somebody may take back a change that is still on its way.
  const isKnown = untold?.wish.songs === undefined && songs.join() === knownSongs;
  return isKnown ? place : { ...place, songs };
}

type Wish = BodyOf<'POST /api/queues/:person/:id'>;

const updateQueue = (owner: Owner, body: Wish): Promise<unknown> =>
  api('POST /api/queues/:person/:id', { params: owner, body });

let isTelling = false;
/** Counts what was told. An answer that was asked for before says less than this page knows. */
let tells = 0;
/** Changes that the house does not know yet. Until it does, this page does not follow it. */
let untold: { readonly owner: Owner; readonly wish: Wish } | undefined;
/** The latest state of the queue that this page knows of. */
let known = '';
const stateOf = ({ person, id, savedAtMs, index, playing, devices }: QueueJson): string =>
  JSON.stringify([person, id, savedAtMs, index, playing, devices]);

async function tellAll(): Promise<void> {
  isTelling = true;
  // A press may tell several things.
  await Promise.resolve();
  try {
    for (let telling = untold; telling !== undefined; telling = untold) {
      await updateQueue(telling.owner, telling.wish);
      if (telling.wish.songs) knownSongs = telling.wish.songs.join();
      if (untold === telling) untold = undefined;
    }
    look();
  } catch (error) {
    console.warn(error);
    // Music that sounds here is told later. A press on a remote control counts now, or never.
    if (!isHere.peek() || isGone(error as Error)) {
      if (!isHere.peek()) tell(reasonOf(error));
      untold = undefined;
      known = '';
      look();
    }
  } finally {
    isTelling = false;
  }
}

export interface Told {
  /** Devices that sound from now on. Default: the same as before */
  readonly devices?: readonly string[];
  /** True if all devices have to find a new place. Default: false. */
  readonly isJump?: boolean;
  /** True if somebody only paused the music, or went on. A remote control leaves the place to the devices. */
  readonly isToggle?: boolean;
  /** True if the next song began by itself. A pause that somebody has pressed meanwhile stays. */
  readonly isNext?: boolean;
}

/** Tells the house what happened here. */
export function tellQueue(place: Place, { devices, isJump = false, isToggle = false, isNext = false }: Told = {}): void {
  tells += 1;
  const { playing, ...rest } = wishOf(place, isJump);
  const wish = isToggle && !isHere.peek() ? { playing } : { ...rest, ...(!isNext && { playing }) };
  if (devices) setSounding(devices);
  const owner = shown.peek();
  const before = untold && isSame(untold.owner, owner) ? untold.wish : {};
  untold = { owner, wish: { ...before, ...wish, ...(devices && { devices }) } };
  if (!isTelling) void tellAll();
}

/** Distance from which on the house has to know a new place. Music that moves to another device goes on there. */
const ASTRAY_SECONDS = 0.05;

/** Tells where the song is that sounds here alone, if it had to wait. Whatever somebody presses meanwhile stays. */
export function correctPlace(seconds: number): void {
  if (!timeline?.playing || isTogether.peek() || !isTimed() || isTelling || farewell !== undefined) return;
  if (Math.abs(secondsOf(timeline) - seconds) < ASTRAY_SECONDS) return;
  const ifBeganAtMs = timeline.placeAtMs - timeline.positionMs;
  const place = placeAt(seconds);
  timeline = { ...timeline, ...place };
  // An answer that is on its way tells of the place before.
  tells += 1;
  updateQueue(shown.peek(), { ...place, ifBeganAtMs }).then(look, console.warn);
}

/** Time in which music goes on here, until it sounds on the device that takes it over. */
const FAREWELL_MS = 250;
/** Ends the sound here a moment after another device took it over. */
let farewell: ReturnType<typeof setTimeout> | undefined;
let soundingNext: readonly string[] = [];

function soundNow(devices: readonly string[]): void {
  clearTimeout(farewell);
  farewell = undefined;
  sounding.value = devices;
}

function setSounding(devices: readonly string[]): void {
  const isLeaving = isHere.peek() && devices.length > 0 && !devices.includes(device) && timeline?.playing;
  if (!isLeaving) return soundNow(devices);
  soundingNext = devices;
  farewell ??= setTimeout(() => soundNow(soundingNext), FAREWELL_MS);
}

/** True if others brought their music here. */
let isLent = false;

/** Shows another queue of the house from now on, or the own one. */
export function show(owner: Owner): void {
  batch(() => {
    other.value = isSame(owner, own.peek()) ? null : owner;
    soundNow(queues.peek().find((queue) => isSame(queue, owner))?.devices ?? [device]);
  });
  known = knownSongs = '';
}

/** Leaves the queue of somebody else for music of one's own. It sounds where this page controlled the other queue, and
 *  here alone if this page listened along. */
export function showOwn(): void {
  if (isOwn.peek()) return;
  batch(() => {
    soundNow(isHere.peek() || isLent ? [device] : sounding.peek());
    other.value = null;
  });
  known = knownSongs = '';
}

interface Player {
  readonly place: () => Place;
  readonly hear: (heard: Heard) => void;
}
let player: Player | undefined;

export function followQueue(one: Player): void {
  player = one;
  effect(() => {
    void [changes.playing.value, returns.value, profile.value];
    if (!isIn.value) return;
    if (untold === undefined) look();
    else if (!isTelling && player) tellQueue(player.place());
  });
}

/** Stops following someone else's queue once it is hidden from this listener, for example because it left this device. */
function leaveHidden(owner: Owner): void {
  if (!isSame(owner, shown.peek())) return;
  timeline = undefined;
  batch(() => {
    player?.hear({ songs: [], found: [], index: 0, seconds: 0, isPlaying: false, repeat: 'off', isKnownPlace: false });
    show(own.peek());
  });
}

/** Asks for a queue, and has the player do what others did with it. */
async function followWhole(owner: Owner): Promise<void> {
  const asked = tells;
  const queue = await api('GET /api/queues/:person/:id', { params: owner }).catch((error: Error) => {
    if (isGone(error) && !isSame(owner, own.peek())) return undefined;
    throw error;
  });
  if (queue === undefined) return leaveHidden(owner);
  const isStale = (): boolean => untold !== undefined || tells !== asked || !isSame(queue, shown.peek());
  // Votes at a party change the order, and nothing else.
  if (isStale() || (stateOf(queue) === known && queue.songs.join() === knownSongs)) return;
  const { songs, index, playing: isPlaying, repeat, devices } = queue;
  const isNew = songs.join() !== player?.place().songs.join();
  const found = isNew ? await api('GET /api/queues/:person/:id/songs', { params: queue }) : undefined;
  if (isStale()) return;
  known = stateOf(queue);
  knownSongs = songs.join();
  const place = { songs, index, seconds: secondsOf(queue), isPlaying, repeat, isKnownPlace: isKnownPlace(queue) };
  timeline = queue;
  batch(() => {
    player?.hear({ ...place, ...(found && { found }) });
    setSounding(devices);
  });
}

/** Asks what others did. Whatever is told from here at the same time counts more. */
const look = oneAtATime(async () => {
  await tabsAsked;
  const isShown = (queue: Owner): boolean => isSame(queue, shown.peek());
  // The queue that is shown is mostly the one that has changed, and its devices should not have to wait.
  if (hasLooked && queues.peek().some(isShown)) await followWhole(shown.peek());
  const [asked, askedAt] = [tells, performance.now()];
  const all = await api('GET /api/queues');
  if (all[0]) hearTime(all[0].placeAtMs, askedAt);
  else if (!isTimed()) await learnTime();
  if (untold !== undefined || tells !== asked) return;
  queues.value = all;
  const present = all.find(isShown);
  const here = all.find((queue) => queue.playing && queue.devices.includes(device));
  // Somebody plays music on this device.
  const isTaken = here !== undefined && here !== present && here.chosen > (present?.chosen ?? 0);
  const queue = isTaken ? here : present;
  const isFirst = !hasLooked;
  hasLooked = true;
  if (queue === undefined || stateOf(queue) === known) return;
  // A press that came before this answer has begun the music already.
  const isUntouched = isFirst && tells === 0;
  const wasClosed = isUntouched && isPlayerTab.peek() && queue.playing && queue.devices.includes(device);
  if (wasClosed) return stayPaused(queue);
  if (isTaken) {
    show(queue);
    isLent = true;
  }
  await followWhole(queue);
});

let hasLooked = false;

/** The page was closed while it played, and nobody could tell. It does not start again by itself. */
async function stayPaused(queue: QueueJson): Promise<void> {
  // Until the house has it paused, another look would go on with it.
  known = stateOf(queue);
  const others = queue.devices.filter((one) => one !== device);
  const place = player?.place();
  if (others.length === 0 && place && isSame(queue, shown.peek())) return tellQueue({ ...place, isPlaying: false });
  await updateQueue(queue, others.length > 0 ? { devices: others } : { playing: false });
  look();
}

/** Shows what another queue plays, and controls it. */
export async function control(queue: QueueJson): Promise<void> {
  show(queue);
  isLent = false;
  await followWhole(queue);
}
