// Keeps this page's player in sync with a queue on the peers: sends what the listener does here, and passes on to the
// player what others did. The rules that speakers follow too are in lib/playback.
import { batch, computed, effect } from '@preact/signals';
import type { QueueJson } from '../../../lib/api/playback.ts';
import { ALARM_QUEUE_PREFIX } from '../../../lib/playback/alarm-queue.ts';
import {
  anchorAt,
  correctionOf,
  isRenewalDue,
  RENEWAL_MS,
  secondsAt,
  targetSeconds,
  type Timeline,
} from '../../../lib/playback/follower.ts';
import { NORMAL_SPEED } from '../../../lib/playback/speed.ts';
import { api, isNotFound } from '../../api/client.ts';
import { changes, reconnections } from '../../api/live.ts';
import { oneAtATime } from '../../api/one-at-a-time.ts';
import { hasAccess, hasName, profile } from '../../api/session.ts';
import { device, isPlayerTab, latencyMs, playerTabChosen } from '../../api/this-device.ts';
import { applyTimeSample, isTimed, learnTime, networkNow } from '../../api/time.ts';
import { isAudiobook, isResumable } from './bookmarks.ts';
import type { Entry, QueuePage } from './queue.ts';
import { post, QueueUpdates, type Update } from './queue-updates.ts';
import {
  activeDevices,
  isMine,
  isSame,
  onlineDevices,
  type Owner,
  ownQueue,
  playsHere,
  playsInGroup,
  queues,
  selectedQueue,
  shown,
} from './shared-queue.ts';
import { bookSpeed, queueSpeed } from './speed.ts';

/** The time that a group of devices gets to prepare for a new position. */
const PREPARE_MS = 100;
/** A larger drift is reported, so that music that moves to another device continues at the right position. */
const DRIFT_SECONDS_MAX = 0.05;
/** At another speed the audio element tells its position less evenly. */
const STRETCHED_DRIFT_SECONDS_MAX = 0.25;
/** The music continues here for this long while the device that takes it over is starting. */
const HANDOFF_MS = 250;

export interface PlayerPosition {
  readonly entry: Entry;
  readonly seconds: number;
  readonly isPlaying: boolean;
}

export interface RemoteQueue {
  readonly page: QueuePage;
  readonly seconds: number;
  /** The position that this page was heading for, if it goes on playing the same song. */
  readonly expectedSeconds: number | undefined;
}

export interface ReportOptions {
  /** The devices that play from now on. Default: the same as before. */
  readonly devices?: readonly string[];
  /** True if all devices have to seek. */
  readonly isJump?: boolean;
  /** True if someone only paused or resumed. A remote control then leaves the position to the devices. */
  readonly isToggle?: boolean;
  /** True if the next song started by itself. A pause that someone has pressed meanwhile stays. */
  readonly isNext?: boolean;
}

interface Player {
  readonly position: () => PlayerPosition | undefined;
  /** Pauses a long recording if the device has just woken up. */
  readonly pauseAfterSleep: () => void;
  /** Called without an argument if the queue doesn't exist. */
  readonly follow: (remote?: RemoteQueue) => void;
}

const stateOf = ({ person, id, savedAtMs, entry, playing, devices }: QueueJson): string =>
  JSON.stringify([person, id, savedAtMs, entry, playing, devices]);
const isShown = (queue: Owner): boolean => isSame(queue, shown.peek());

export class QueueSync {
  readonly #player: Player;
  #timeline: (Timeline & Pick<QueueJson, 'renewedAtMs'>) | undefined;
  /** The queue as the player last followed it. */
  #applied: QueueJson | undefined;
  /** True from a pause after the device slept until the queue has been fetched or changed. */
  #hasSlept = false;
  /** The last response, and the state in it that the player was given. A local change clears the state. */
  #fetched: { readonly page: QueuePage; readonly state?: string } | undefined;
  #handoff: { readonly devices: readonly string[]; readonly timer: ReturnType<typeof setTimeout> } | undefined;
  /** True if someone else sent the shown queue to this device. */
  #wasSentHere = false;
  /** The state of a queue that was left playing on this device. The page may not be allowed to pause it. */
  #abandoned = '';
  #hasListed = false;
  /** Receives the updates instead of a peer, while the page is running the queue by itself. */
  #local: ((update: Update) => void) | undefined;
  readonly #refresh = oneAtATime(() => this.#fetchAll());
  readonly #updates = new QueueUpdates({
    isPlayer: () => playsHere.peek(),
    onSent: (hasDropped) => {
      // A press that failed is taken back, even if no peer answers any more.
      if (hasDropped && !this.#local && this.#fetched && isShown(this.#fetched.page)) this.#apply(this.#fetched.page);
      this.#refresh();
    },
  });

  constructor(player: Player) {
    this.#player = player;
    const deviceList = computed(() => onlineDevices.value?.join());
    effect(() => {
      void [changes.playing.value, reconnections.value, profile.value, deviceList.value];
      if (!hasAccess.value) return;
      if (this.#updates.isEmpty) this.#refresh();
      else void this.#updates.send();
    });
  }

  get isDetached(): boolean {
    return this.#local !== undefined;
  }

  /** The shown queue as a peer last sent it; undefined if this page has changed it since. */
  get confirmed(): QueueJson | undefined {
    return this.#fetched?.state === undefined ? undefined : this.#fetched.page;
  }

  get hasUnsent(): boolean {
    return !this.#updates.isEmpty;
  }

  /** Stops following the peers. @returns the updates of the shown queue that may not have reached them */
  detach(local: (update: Update) => void): readonly Update[] {
    this.#local = local;
    this.#setDevices(activeDevices.peek());
    return this.#updates.takeBack(shown.peek());
  }

  /** Follows the peers again. @param owner the queue that this page's music is about to be sent to */
  attach(owner?: Owner): void {
    this.#local = undefined;
    this.#invalidate();
    if (owner) selectedQueue.value = owner;
    else this.#refresh();
  }

  /** The position at which this entry should be heard now; undefined while this page is playing alone. */
  target(entry: number | undefined): number | undefined {
    if (!this.#timeline || !playsInGroup.peek() || !isTimed()) return undefined;
    return targetSeconds(this.#timeline, entry, networkNow() + latencyMs.peek());
  }

  /** Changes the queue that this page shows. */
  update(update: Update): Promise<void> {
    const owner = shown.peek();
    selectedQueue.value = owner;
    this.#hasSlept = false;
    this.#invalidate();
    if (update.devices) this.#handOff(update.devices);
    return this.#local ? Promise.resolve(this.#local(update)) : this.#updates.add(owner, update);
  }

  /** @param start a new list, which the current entry belongs to */
  report({ entry, seconds, isPlaying: playing }: PlayerPosition, options: ReportOptions = {}, start?: Update): void {
    const { devices, isJump, isToggle, isNext } = options;
    const delayMs = isJump && activeDevices.peek().length > 1 ? PREPARE_MS : 0;
    const { positionMs, placeAtMs } = anchorAt(seconds, networkNow() + delayMs);
    const renews = isResumable(entry.song) && isPlayerTab.peek() && (devices ?? activeDevices.peek()).includes(device);
    // After a missed renewal the queue may count as paused, which nobody asked for.
    const mayBeLost = placeAtMs - (this.#timeline?.renewedAtMs ?? Infinity) > RENEWAL_MS;

    const isBook = isAudiobook(entry.song);
    const speed = isBook ? bookSpeed.peek() : NORMAL_SPEED;
    this.#timeline = {
      entry: entry.id,
      positionMs,
      placeAtMs,
      playing,
      speed,
      ...(renews && { renewedAtMs: placeAtMs }),
    };

    // A peer that is given no time uses its own.
    const where = {
      ...(start ?? { entry: entry.id, song: entry.song.id }),
      positionMs,
      ...(isTimed() && { placeAtMs }),
    };
    const update =
      isToggle && !playsHere.peek() ? { playing } : { ...where, ...((!isNext || mayBeLost) && { playing }) };
    void this.update({
      ...update,
      ...(devices && { devices }),
      ...(renews && { renewedBy: device }),
      ...(isBook && this.#speedUpdate()),
    });
  }

  /** A queue at normal speed may be set to another one that doesn't apply for now, so that isn't overwritten. */
  #speedUpdate(): Pick<Update, 'speed'> {
    const speed = queueSpeed.peek();
    const isNormal = speed === NORMAL_SPEED && (this.#applied?.speed ?? NORMAL_SPEED) === NORMAL_SPEED;
    return isNormal ? {} : { speed };
  }

  /** Moves the queue to this page's position if it is playing alone and has drifted, as it does after buffering.
   *  It also renews the position in a long recording when that is due. */
  correct(seconds: number): void {
    const timeline = this.#timeline;
    if (!timeline?.playing || !isTimed() || !this.#updates.isEmpty || this.#handoff || this.#local) return;

    const now = networkNow();
    const expected = secondsAt(timeline, now);
    const driftMax =
      (timeline.speed ?? NORMAL_SPEED) === NORMAL_SPEED ? DRIFT_SECONDS_MAX : STRETCHED_DRIFT_SECONDS_MAX;
    const hasDrifted = !playsInGroup.peek() && Math.abs(expected - seconds) >= driftMax;
    const renews = isRenewalDue({ ...timeline, devices: activeDevices.peek() }, device, now);
    if (!hasDrifted && !renews) return;

    const actual = anchorAt(hasDrifted ? seconds : expected, now);
    this.#timeline = { ...timeline, ...actual, ...(renews && { renewedAtMs: now }) };
    // A response that is on its way still has the previous position.
    this.#updates.count += 1;
    // A renewal may fail, and the next one must then start from the queue's own timeline.
    if (renews) this.#invalidate();

    const update = { ...correctionOf(timeline, actual), ...(renews && { renewedBy: device }) };
    post(shown.peek(), update).then(this.#refresh, console.warn);
  }

  /** Finds out what happened to the queue while this device slept. The player has paused without reporting it. */
  checkAfterSleep(): void {
    this.#hasSlept = true;
    this.#invalidate();
    this.#refresh();
  }

  show({ person, id }: Owner): void {
    batch(() => {
      selectedQueue.value = { person, id };
      this.#setDevices(queues.peek().find((queue) => isSame(queue, { person, id }))?.devices ?? [device]);
    });
    this.#invalidate();
  }

  /** Shows what another queue is playing, and controls it. */
  async control(queue: Owner): Promise<void> {
    this.show(queue);
    this.#wasSentHere = false;
    await this.fetchShown();
  }

  /** Leaves someone else's queue for the listener's own. */
  showOwn(): void {
    if (isMine(shown.peek())) return;
    batch(() => {
      this.#setDevices(this.ownDevices());
      selectedQueue.value = null;
    });
    this.#invalidate();
  }

  /** The devices that would play if the listener started music of their own now: those of a queue that this page
   *  controls, or only this one if it was listening along. */
  ownDevices(): readonly string[] {
    return !isMine(shown.peek()) && (playsHere.peek() || this.#wasSentHere) ? [device] : activeDevices.peek();
  }

  /** Fetches the shown queue, and passes any change on to the player.
   *  @param isListed whether the peer is known to have it. Release 0.2 has the queue, but not this route. */
  async fetchShown(isListed = true): Promise<void> {
    if (this.#local) return;

    const owner = shown.peek();
    const count = this.#updates.count;
    const before = this.#fetched?.page;
    const request = { params: owner, query: { version: before?.version } };
    const response = await api('GET /api/queues/:person/:id/entries', request).catch((error: Error) => {
      if (!isNotFound(error)) throw error;
    });
    if (this.#hasChangedSince(count) || !isShown(owner)) return;
    if (response === undefined) return isListed ? undefined : this.#leave(owner);

    const page = { entries: before?.entries ?? [], ...response };
    const state = JSON.stringify([stateOf(page), page.version, page.length, page.source, page.next?.id, page.speed]);
    const isNew = state !== this.#fetched?.state;
    this.#fetched = { page, state };
    if (isNew) this.#apply(page);
  }

  async #fetchAll(): Promise<void> {
    await playerTabChosen;
    if (this.#local) return;

    // The shown queue is usually the one that has changed, and its devices should not have to wait.
    const hasFetched = this.#hasListed && queues.peek().some(isShown);
    if (hasFetched) await this.fetchShown();

    const count = this.#updates.count;
    const sentAt = performance.now();
    const all = await api('GET /api/queues');
    if (all[0]) applyTimeSample(all[0].placeAtMs, sentAt);
    else if (!isTimed()) await learnTime();
    if (this.#hasChangedSince(count)) return;

    queues.value = all;
    const present = all.find(isShown);
    const other = this.#queueToShow(all, present);
    const queue = other ?? present;

    // A press that came before this response has started the music already.
    const isUntouched = !this.#hasListed && this.#updates.count === 0;
    this.#hasListed = true;
    if (isUntouched && isPlayerTab.peek() && queue?.playing && queue.devices.includes(device))
      return this.#stayPaused(queue);

    if (other) {
      this.show(other);
      this.#wasSentHere = other.devices.includes(device);
    }

    const isNeeded = queue === undefined ? this.#player.position() !== undefined : other !== undefined || !hasFetched;
    if (isNeeded) await this.fetchShown(queue !== undefined);
  }

  /** Local changes take precedence over a response that was requested before them. */
  #hasChangedSince(count: number): boolean {
    return this.isDetached || !this.#updates.isEmpty || this.#updates.count !== count;
  }

  #invalidate(): void {
    this.#fetched &&= { page: this.#fetched.page };
  }

  /** This page's own position, if it knows better than the queue what was heard. */
  #positionOverruling(page: QueuePage): PlayerPosition | undefined {
    const own = this.#player.position();
    if (!playsHere.peek() || !page.devices.includes(device) || own?.entry.id !== page.entry) return undefined;

    const before = this.#applied;
    // The queue has missed its renewal, and nobody has paused it.
    if (!page.playing)
      return before?.playing && page.renewedAtMs && page.renewedAtMs === before.renewedAtMs ? own : undefined;
    if (page.devices.length > 1) return undefined;

    // An older computer that has taken over counts at normal speed.
    const hasLostSpeed =
      own.isPlaying && page.speed === undefined && (this.#timeline?.speed ?? NORMAL_SPEED) !== NORMAL_SPEED;
    return this.#hasSlept || hasLostSpeed ? own : undefined;
  }

  #apply(page: QueuePage): void {
    this.#player.pauseAfterSleep();
    const own = this.#positionOverruling(page);
    this.#applied = page;
    this.#hasSlept = false;
    if (own && own.isPlaying !== page.playing) return this.report(own);

    const before = this.#timeline;
    const now = networkNow();
    const continues =
      playsHere.peek() &&
      page.devices.includes(device) &&
      before?.playing === page.playing &&
      (before.entry === page.entry || this.#player.position()?.entry.song.id === page.song?.id);
    const expectedSeconds = continues ? secondsAt(before, now) : undefined;

    this.#timeline = page;
    // The devices change first, so that a page that only controls the music never tries to play it.
    if (!page.devices.includes(device)) this.#handOff(page.devices);
    batch(() => {
      this.#player.follow({ page, seconds: own?.seconds ?? secondsAt(page, now), expectedSeconds });
      this.#handOff(page.devices);
    });
  }

  #setDevices(devices: readonly string[]): void {
    clearTimeout(this.#handoff?.timer);
    this.#handoff = undefined;
    activeDevices.value = devices;
  }

  /** Sets the devices, after a short overlap if the music is leaving this page. */
  #handOff(devices: readonly string[]): void {
    const isLeaving = playsHere.peek() && devices.length > 0 && !devices.includes(device);
    if (!isLeaving || !this.#player.position()?.isPlaying) return this.#setDevices(devices);
    const finish = (): void => this.#setDevices(this.#handoff?.devices ?? devices);
    this.#handoff = { devices, timer: this.#handoff?.timer ?? setTimeout(finish, HANDOFF_MS) };
  }

  /** Stops following a queue that no longer exists, or is hidden from this listener since it left this device. */
  #leave(owner: Owner): void {
    this.#timeline = undefined;
    batch(() => {
      this.#player.follow();
      selectedQueue.value = null;
      if (!isSame(owner, ownQueue.peek())) this.#setDevices([device]);
    });
  }

  /** The queue that this page should switch to: music that someone has sent to this device, or else the listener's own
   *  music on another device while nothing is playing here. */
  #queueToShow(all: readonly QueueJson[], present: QueueJson | undefined): QueueJson | undefined {
    const others = all.filter((queue) => queue !== present && queue.playing && stateOf(queue) !== this.#abandoned);
    const sent = others.find(({ devices }) => devices.includes(device));
    if (sent && sent.chosen > (present?.chosen ?? 0)) return sent;
    // People who have not entered a name share one profile.
    const isIdle = hasName.peek() && isMine(shown.peek()) && !present?.playing;
    const isOnline = (id: string): boolean => onlineDevices.peek()?.includes(id) === true;
    return isIdle
      ? others.find(
          (queue) => isMine(queue) && !queue.id.startsWith(ALARM_QUEUE_PREFIX) && queue.devices.some(isOnline),
        )
      : undefined;
  }

  /** A page that was closed while playing could not report it, and must not start again by itself. */
  #stayPaused(queue: QueueJson): void {
    this.#abandoned = stateOf(queue);
    const others = queue.devices.filter((id) => id !== device);
    const position = this.#player.position();
    const isExact = others.length === 0 && position?.entry.id === queue.entry && isShown(queue);
    if (isExact) this.report({ ...position, isPlaying: false });
    else void this.#updates.add(queue, others.length > 0 ? { devices: others } : { playing: false });
  }
}
