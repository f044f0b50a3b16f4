// Keeps this page's player in sync with a queue on the peers: sends what the listener does here, and passes on to the
// player what others did.
import { batch, computed, effect, signal } from '@preact/signals';
import type { QueueJson, QueuePageJson } from '../../../lib/api/playback.ts';
import { api, isNotFound } from '../../api/client.ts';
import { changes, reconnections } from '../../api/live.ts';
import { oneAtATime } from '../../api/one-at-a-time.ts';
import { hasName, hasAccess, profile } from '../../api/session.ts';
import { device, isPlayerTab, latencyMs, playerTabChosen } from '../../api/this-device.ts';
import { applyTimeSample, networkNow, isTimed, learnTime } from '../../api/time.ts';
import type { Entry } from './queue.ts';
import { isSame, isSameName, type Owner, QueueUpdates, type Update } from './queue-updates.ts';

export { isSame, isSameName };

/** Queues of the house, the latest first. */
export const queues = signal<readonly QueueJson[]>([]);

type Timeline = Pick<QueueJson, 'placeAtMs' | 'playing' | 'positionMs'>;

/** Second of the song at which a queue is now. */
export const secondsOf = ({ positionMs, placeAtMs, playing }: Timeline): number =>
  (positionMs + (playing ? networkNow() - placeAtMs : 0)) / 1000;

const own = computed<Owner>(() => ({ person: profile.value, id: device }));
const chosen = signal<Owner | null>(null);
/** The queue that this page shows. It stays the same if the listener enters a name while it plays. */
export const shown = computed(() => chosen.value ?? own.value);
export const isMine = ({ person }: Owner): boolean => isSameName(person, profile.peek());

/** Devices that make the sound of that queue. */
export const activeDevices = signal<readonly string[]>([device]);
/** Devices that are on; undefined until the house has told them. */
export const onlineDevices = signal<readonly string[] | undefined>(undefined);
const deviceList = computed(() => onlineDevices.value?.join());

/** True if the sound comes from this page. */
export const playsHere = computed(() => isPlayerTab.value && activeDevices.value.includes(device));

/** True if other devices play the same together with this page. */
export const playsInGroup = computed(() => playsHere.value && activeDevices.value.length > 1);

/** Where this page's player is. */
export interface Place {
  readonly entry: Entry;
  readonly seconds: number;
  readonly isPlaying: boolean;
}

/** A queue as the peers have it. */
export interface Followed {
  readonly page: Required<QueuePageJson>;
  readonly seconds: number;
  /** True if this page knew of that place, and plays. Its sound may still be on the way there. */
  readonly isKnownPlace: boolean;
}

/** Time in which several devices get ready for a new place. */
const READY_MS = 100;

/** Place of the queue at a time of the house, as all its devices know it. */
let timeline: (Timeline & Pick<QueueJson, 'entry'>) | undefined;

/** Second at which this entry should sound now; undefined while this page plays for itself. */
export function wantedSecond(entry: number | undefined): number | undefined {
  if (!timeline?.playing || timeline.entry !== entry || !playsInGroup.peek() || !isTimed()) return undefined;
  return secondsOf(timeline) + latencyMs.peek() / 1000;
}

/** Place in a song at a time of the house. The position is a whole number, and the rest of it is in the time. */
function placeAt(seconds: number, inMs = 0): Pick<Timeline, 'placeAtMs' | 'positionMs'> {
  const positionMs = Math.max(0, Math.floor(seconds * 1000));
  return { positionMs, placeAtMs: networkNow() + inMs + positionMs - seconds * 1000 };
}

/** Difference between two words about the same place. */
export const SAME_SECONDS = 0.3;

/** True if the house says of the queue what this page knew before, and the sound stays here. */
const isKnownPlace = (queue: QueueJson): boolean =>
  playsHere.peek() &&
  queue.devices.includes(device) &&
  timeline?.playing === queue.playing &&
  (timeline.entry === queue.entry || player?.place()?.entry.song.id === queue.song?.id) &&
  Math.abs(secondsOf(timeline) - secondsOf(queue)) < SAME_SECONDS;

/** The latest state of the queue that the player was given. */
let known = '';
const stateOf = ({ person, id, savedAtMs, entry, playing, devices }: QueueJson): string =>
  JSON.stringify([person, id, savedAtMs, entry, playing, devices]);
/** The queue as it was fetched last. Its entries need not be sent again. */
let fetched: Required<QueuePageJson> | undefined;

const updates = new QueueUpdates({
  isPlayer: () => playsHere.peek(),
  onSent(hasDropped) {
    // A press that failed is taken back, even if no peer answers any more.
    if (hasDropped && fetched && isSame(fetched, shown.peek())) follow(fetched);
    look();
  },
});

/** Changes the queue that this page shows. */
export function updateQueue(update: Update): Promise<void> {
  const owner = shown.peek();
  chosen.value = owner;
  known = '';
  if (update.devices) setSounding(update.devices);
  return updates.add(owner, update);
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

/** Sends where the player is. @param start a new list, which the current entry belongs to */
export function tellPlace(place: Place, how: Told = {}, start?: Update): void {
  const { entry, seconds, isPlaying: playing } = place;
  const { devices, isJump = false, isToggle = false, isNext = false } = how;
  const { positionMs, placeAtMs } = placeAt(seconds, isJump && activeDevices.peek().length > 1 ? READY_MS : 0);
  timeline = { entry: entry.id, positionMs, placeAtMs, playing };
  // A peer that is given no time uses its own.
  const where = { ...(start ?? { entry: entry.id, song: entry.song.id }), positionMs, ...(isTimed() && { placeAtMs }) };
  const update = isToggle && !playsHere.peek() ? { playing } : { ...where, ...(!isNext && { playing }) };
  void updateQueue({ ...update, ...(devices && { devices }) });
}

/** Distance from which on the house has to know a new place. Music that moves to another device goes on there. */
const ASTRAY_SECONDS = 0.05;

/** Tells where the song is that sounds here alone, if it had to wait. Whatever somebody presses meanwhile stays. */
export function correctPlace(seconds: number): void {
  if (!timeline?.playing || playsInGroup.peek() || !isTimed() || !updates.isEmpty || farewell !== undefined) return;
  if (Math.abs(secondsOf(timeline) - seconds) < ASTRAY_SECONDS) return;
  const ifBeganAtMs = timeline.placeAtMs - timeline.positionMs;
  const place = placeAt(seconds);
  timeline = { ...timeline, ...place };
  // An answer that is on its way tells of the place before.
  updates.count += 1;
  api('POST /api/queues/:person/:id', { params: shown.peek(), body: { ...place, ifBeganAtMs } }).then(
    look,
    console.warn,
  );
}

/** Time in which music goes on here, until it sounds on the device that takes it over. */
const FAREWELL_MS = 250;
/** Ends the sound here a moment after another device took it over. */
let farewell: ReturnType<typeof setTimeout> | undefined;
let soundingNext: readonly string[] = [];

function soundNow(devices: readonly string[]): void {
  clearTimeout(farewell);
  farewell = undefined;
  activeDevices.value = devices;
}

function setSounding(devices: readonly string[]): void {
  const isLeaving = playsHere.peek() && devices.length > 0 && !devices.includes(device) && player?.place()?.isPlaying;
  if (!isLeaving) return soundNow(devices);
  soundingNext = devices;
  farewell ??= setTimeout(() => soundNow(soundingNext), FAREWELL_MS);
}

/** True if others brought their music here. */
let isLent = false;

export function show({ person, id }: Owner): void {
  batch(() => {
    chosen.value = { person, id };
    soundNow(queues.peek().find((queue) => isSame(queue, { person, id }))?.devices ?? [device]);
  });
  known = '';
}

/** The devices that would play if the listener started music of their own now. That is where this page controls someone
 *  else's queue, or here alone if it was only listening along. */
export const ownDevices = (): readonly string[] =>
  !isMine(shown.peek()) && (playsHere.peek() || isLent) ? [device] : activeDevices.peek();

/** Leaves someone else's queue for the listener's own. */
export function showOwn(): void {
  if (isMine(shown.peek())) return;
  batch(() => {
    soundNow(ownDevices());
    chosen.value = null;
  });
  known = '';
}

interface Player {
  readonly place: () => Place | undefined;
  /** Without an argument, there is no such queue. */
  readonly follow: (followed?: Followed) => void;
}
let player: Player | undefined;

export function followQueue(one: Player): void {
  player = one;
  effect(() => {
    void [changes.playing.value, reconnections.value, profile.value, deviceList.value];
    if (!hasAccess.value) return;
    if (updates.isEmpty) look();
    else void updates.send();
  });
}

/** Stops following a queue that no longer exists, or is hidden from this listener since it left this device. */
function leave(owner: Owner): void {
  timeline = undefined;
  batch(() => {
    player?.follow();
    chosen.value = null;
    if (!isSame(owner, own.peek())) soundNow([device]);
  });
}

/** Fetches the queue that is shown, and has the player do what others did with it.
 *  @param isListed whether the peer is known to have it. Release 0.2 has the queue, but not this route. */
export async function followShown(isListed = true): Promise<void> {
  const [owner, asked, before] = [shown.peek(), updates.count, fetched];
  const query = { version: before?.version };
  const answer = await api('GET /api/queues/:person/:id/entries', { params: owner, query }).catch((error: Error) => {
    if (!isNotFound(error)) throw error;
  });
  if (!updates.isEmpty || updates.count !== asked || !isSame(owner, shown.peek())) return;
  if (answer === undefined) return isListed ? undefined : leave(owner);
  const page = { entries: before?.entries ?? [], ...answer };
  fetched = page;
  const state = JSON.stringify([stateOf(page), page.version, page.length, page.source, page.next?.id]);
  if (state === known) return;
  known = state;
  follow(page);
}

function follow(page: Required<QueuePageJson>): void {
  const followed = { page, seconds: secondsOf(page), isKnownPlace: isKnownPlace(page) };
  timeline = page;
  // First, so that a page that only controls the music never tries to play it.
  if (!page.devices.includes(device)) setSounding(page.devices);
  batch(() => {
    player?.follow(followed);
    setSounding(page.devices);
  });
}

/** The state of a queue that was left playing on this device. The page may not be allowed to pause it. */
let abandoned = '';

/** The queue that this page should switch to: music that someone has sent to this device, or else the listener's own
 *  music on another device while nothing is playing here. */
function queueToShow(all: readonly QueueJson[], present: QueueJson | undefined): QueueJson | undefined {
  const others = all.filter((queue) => queue !== present && queue.playing && stateOf(queue) !== abandoned);
  const sent = others.find(({ devices }) => devices.includes(device));
  if (sent && sent.chosen > (present?.chosen ?? 0)) return sent;
  // People who have not entered a name share one profile.
  const isIdle = hasName.peek() && isMine(shown.peek()) && !present?.playing;
  const isOn = (id: string): boolean => onlineDevices.peek()?.includes(id) === true;
  return isIdle ? others.find((queue) => isMine(queue) && queue.devices.some(isOn)) : undefined;
}

let hasLooked = false;

/** Asks what others did. Whatever is sent from here at the same time takes precedence. */
const look = oneAtATime(async () => {
  await playerTabChosen;
  const isShown = (queue: Owner): boolean => isSame(queue, shown.peek());
  // The queue that is shown is usually the one that has changed, and its devices should not have to wait.
  const hasFollowed = hasLooked && queues.peek().some(isShown);
  if (hasFollowed) await followShown();
  const [asked, askedAt] = [updates.count, performance.now()];
  const all = await api('GET /api/queues');
  if (all[0]) applyTimeSample(all[0].placeAtMs, askedAt);
  else if (!isTimed()) await learnTime();
  if (!updates.isEmpty || updates.count !== asked) return;
  queues.value = all;
  const present = all.find(isShown);
  const other = queueToShow(all, present);
  const queue = other ?? present;
  // A press that came before this answer has started the music already.
  const isUntouched = !hasLooked && updates.count === 0;
  hasLooked = true;
  if (isUntouched && isPlayerTab.peek() && queue?.playing && queue.devices.includes(device)) return stayPaused(queue);
  if (other) {
    show(other);
    isLent = other.devices.includes(device);
  }
  const isNeeded = queue === undefined ? player?.place() !== undefined : other !== undefined || !hasFollowed;
  if (isNeeded) await followShown(queue !== undefined);
});

/** The page was closed while it played, and could not say so. It does not start again by itself. */
function stayPaused(queue: QueueJson): void {
  abandoned = stateOf(queue);
  const others = queue.devices.filter((one) => one !== device);
  const place = player?.place();
  const isExact = others.length === 0 && place?.entry.id === queue.entry && isSame(queue, shown.peek());
  if (isExact) tellPlace({ ...place, isPlaying: false });
  else void updates.add(queue, others.length > 0 ? { devices: others } : { playing: false });
}

/** Shows what another queue is playing, and controls it. */
export async function control(queue: Owner): Promise<void> {
  show(queue);
  isLent = false;
  await followShown();
}
