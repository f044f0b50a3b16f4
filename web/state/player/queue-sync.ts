// Keeps this page's player in sync with a queue on the peers: sends what the listener does here, and passes on to the
// player what others did. The rules that speakers follow too are in lib/playback.
//
// Outgoing changes start at `report`, `correct` and `update`. Incoming ones go through #fetchAll, `fetchShown` and
// #apply. A response is ignored if the listener has changed the queue since it was requested.
import { batch, computed, effect } from '@preact/signals';
import type { QueueJson } from '../../../lib/api/playback.ts';
import { secondsAt, targetSeconds } from '../../../lib/playback/follower.ts';
import { api, isNotFound } from '../../api/client.ts';
import { changes, reconnections } from '../../api/live.ts';
import { oneAtATime } from '../../api/one-at-a-time.ts';
import { hasAccess, profile } from '../../api/session.ts';
import { device, isPlayerTab, latencyMs, playerTabChosen } from '../../api/this-device.ts';
import { applyTimeSample, isTimed, learnTime, networkNow } from '../../api/time.ts';
import { confirmPlaces, isResumable } from './bookmarks.ts';
import { Handoff } from './handoff.ts';
import {
  correctionReport,
  type PlayerPosition,
  type QueueTimeline,
  reportOf,
  type ReportOptions,
} from './position-reports.ts';
import type { QueuePage } from './queue.ts';
import { queueToShow, stateOf } from './queue-to-show.ts';
import { post, QueueUpdates, type Update } from './queue-updates.ts';
import {
  activeDevices,
  haveDevicesFailed,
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

export interface RemoteQueue {
  readonly page: QueuePage;
  readonly seconds: number;
  /** The position that this page was heading for, if it goes on playing the same song. */
  readonly expectedSeconds: number | undefined;
}

interface Player {
  readonly position: () => PlayerPosition | undefined;
  /** Pauses a long recording if the device has just woken up. */
  readonly pauseAfterSleep: () => void;
  /** Called without an argument if the queue doesn't exist. */
  readonly follow: (remote?: RemoteQueue) => void;
}

const isShown = (queue: Owner): boolean => isSame(queue, shown.peek());

export class QueueSync {
  readonly #player: Player;
  /** The shown queue's position over time, including this page's latest changes. */
  #timeline: QueueTimeline | undefined;
  /** The queue as the player last followed it. */
  #applied: QueueJson | undefined;
  /** True from a pause after the device slept until the queue has been fetched or changed. */
  #hasSlept = false;
  /** The last response, and the state in it that the player was given. A local change clears the state. */
  #fetched: { readonly page: QueuePage; readonly state?: string } | undefined;
  readonly #handoff = new Handoff(() => this.#player.position()?.isPlaying);
  /** True from sending a new list until the peers have said what is playing. The player's song may be an earlier one. */
  #isStarting = false;
  /** True if this page has paused the shown queue or chosen its devices, and it hasn't played since. */
  #hasPausedHere = false;
  /** True if someone else sent the shown queue to this device. */
  #wasSentHere = false;
  /** The `stateOf` a queue that was left playing on this device. That queue isn't switched to until it changes, because
   *  the page may not be allowed to pause it. */
  #abandoned = '';
  /** True once the list of all queues has been loaded. */
  #hasListed = false;
  /** Receives the updates instead of a peer, while the page is running the queue by itself. */
  #local: ((update: Update) => void) | undefined;
  readonly #refresh = oneAtATime(() => this.#fetchAll());
  readonly #updates = new QueueUpdates({
    isPlayer: () => playsHere.peek(),
    onSent: (hasDropped) => {
      confirmPlaces();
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
      // A paused queue follows its owner's place.
      void [changes.ownBookmarks.value, changes.ownFinished.value];
      // An edit may rename the queue's album or artist.
      void changes.corrections.value;
      if (!hasAccess.value) return;
      if (!this.#updates.isEmpty) void this.#updates.send();
      // Which queue to show depends on the devices that are online, so the first read waits for their list.
      else if (deviceList.value !== undefined || haveDevicesFailed.value) this.#refresh();
    });
    // A book may have been cut into other files. One that is playing finds out with its next report.
    changes.catalog.subscribe(() => {
      const { song, playing } = this.confirmed ?? {};
      if (song && !playing && isResumable(song)) this.#refresh();
    });
  }

  get isDetached(): boolean {
    return this.#local !== undefined;
  }

  /** The shown queue as a peer last sent it; undefined if this page has changed it since. */
  get confirmed(): QueueJson | undefined {
    return this.#fetched?.state === undefined ? undefined : this.#fetched.page;
  }

  get isStarting(): boolean {
    return this.#isStarting;
  }

  get hasPausedHere(): boolean {
    return this.#hasPausedHere;
  }

  get hasUnsent(): boolean {
    return !this.#updates.isEmpty;
  }

  /** Stops following the peers. @returns the updates of the shown queue that may not have reached them */
  detach(local: (update: Update) => void): readonly Update[] {
    this.#local = local;
    this.#isStarting = false;
    this.#handoff.switchNow(activeDevices.peek());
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

  /** Changes the queue that this page shows. @returns false if the change was refused */
  update(update: Update): Promise<boolean> {
    const owner = shown.peek();
    selectedQueue.value = owner;
    this.#hasSlept = false;
    this.#invalidate();
    if (update.playing === false || update.devices) this.#hasPausedHere = true;
    if (update.devices) this.#handoff.switchTo(update.devices);
    if (this.#local) {
      this.#local(update);
      return Promise.resolve(true);
    }

    if (update.songs) this.#isStarting = true;
    return this.#updates.add(owner, update);
  }

  /** Starts music that the peers choose, and passes it on to the player. @returns false if it was refused */
  async start(update: Update): Promise<boolean> {
    const isAccepted = await this.update(update);
    await this.fetchShown();

    // A later change, such as the choice of a speaker, has outdated that response.
    while (this.#isStarting) {
      if (this.hasUnsent) await this.#updates.send();
      if (this.hasUnsent) break;
      await this.fetchShown();
    }
    return isAccepted;
  }

  /** Moves the shown queue to other devices, and leaves its song and position to the peers. Without a queue, this only
   *  chooses where the next music will play. */
  setDevices(devices: readonly string[]): void {
    if (this.#isStarting || queues.peek().some(isShown)) void this.update({ devices });
    else this.#handoff.switchNow(devices);
  }

  /** Ends the overlap after a move, so that `activeDevices` are those that were chosen last. */
  finishHandoff(): void {
    this.#handoff.finish();
  }

  /** Sends the player's position to the peers. @param start a new list, which the current entry belongs to */
  report(position: PlayerPosition, options: ReportOptions = {}, start?: Update): void {
    const { timeline, update } = reportOf(position, options, {
      start,
      timeline: this.#timeline,
      applied: this.#applied,
    });
    this.#timeline = timeline;
    void this.update(update);
  }

  /** Moves the queue to this page's position if it is playing alone and has drifted, as it does after buffering.
   *  It also renews the position in a long recording when that is due. */
  correct(seconds: number): void {
    const isSettled = this.#updates.isEmpty && !this.#handoff.isPending && !this.#local;
    if (!this.#timeline?.playing || !isTimed() || !isSettled) return;
    const correction = correctionReport(this.#timeline, seconds);
    if (!correction) return;

    const { timeline, update } = correction;
    this.#timeline = timeline;
    // A response that is on its way still has the previous position.
    this.#updates.count += 1;
    // A renewal may fail, and the next one must then start from the queue's own timeline.
    if (correction.renews) this.#invalidate();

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
      this.#handoff.switchNow(queues.peek().find((queue) => isSame(queue, { person, id }))?.devices ?? [device]);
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
      this.#handoff.switchNow(this.ownDevices());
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
   *  @param isListed whether the peer is known to have it. */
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
    this.#isStarting = false;
    if (response === undefined) return isListed ? undefined : this.leave(!isSame(owner, ownQueue.peek()));

    const page = { entries: before?.entries ?? [], ...response };
    const { version, length, source, next, speed, playing, positionMs } = page;
    const state = JSON.stringify([stateOf(page), version, length, source, next?.id, speed, playing || positionMs]);
    const isNew = state !== this.#fetched?.state;
    this.#fetched = { page, state };
    if (isNew) this.#apply(page);
  }

  /** Fetches the list of queues, switches to another queue if one calls for it, and brings the player up to date. */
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
    const shownQueue = all.find(isShown);
    const replacement = queueToShow(all, shownQueue, this.#abandoned);
    const queue = replacement ?? shownQueue;

    // A press that came before this response has started the music already.
    const isUntouched = !this.#hasListed && this.#updates.count === 0;
    this.#hasListed = true;
    const wasLeftPlaying = isUntouched && isPlayerTab.peek() && queue?.playing && queue.devices.includes(device);
    if (wasLeftPlaying) return this.#stayPaused(queue);

    if (replacement) {
      this.show(replacement);
      this.#wasSentHere = replacement.devices.includes(device);
    }

    // A queue that isn't listed is fetched only if the player holds a song of it, to find out whether it is gone.
    const needsEntries =
      queue === undefined ? this.#player.position() !== undefined : replacement !== undefined || !hasFetched;
    if (needsEntries) await this.fetchShown(queue !== undefined);
  }

  /** Local changes take precedence over a response that was requested before them. */
  #hasChangedSince(count: number): boolean {
    return this.isDetached || !this.#updates.isEmpty || this.#updates.count !== count;
  }

  /** Makes the next response reach the player even if it equals the last one. */
  #invalidate(): void {
    this.#fetched &&= { page: this.#fetched.page };
  }

  /** This page's own position, if it knows better than the queue what was heard. */
  #positionOverruling(page: QueuePage): PlayerPosition | undefined {
    const own = this.#player.position();
    if (!playsHere.peek() || !page.devices.includes(device) || own?.entry.id !== page.entry) return undefined;

    const before = this.#applied;
    if (!page.playing) {
      // A queue that has missed its renewal counts as paused, although nobody has paused it.
      const hasMissedRenewal = before?.playing && page.renewedAtMs && page.renewedAtMs === before.renewedAtMs;
      return hasMissedRenewal && own.isPlaying ? own : undefined;
    }
    if (page.devices.length > 1) return undefined;
    return this.#hasSlept ? own : undefined;
  }

  /** Passes a fetched queue on to the player, or corrects the queue if this page knows better. */
  #apply(page: QueuePage): void {
    this.#player.pauseAfterSleep();
    const own = this.#positionOverruling(page);
    this.#applied = page;
    if (page.playing) this.#hasPausedHere = false;
    this.#hasSlept = false;
    if (own && own.isPlaying !== page.playing) return this.report(own, { hasSlept: !own.isPlaying });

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
    if (!page.devices.includes(device)) this.#handoff.switchTo(page.devices);
    batch(() => {
      this.#player.follow({ page, seconds: own?.seconds ?? secondsAt(page, now), expectedSeconds });
      this.#handoff.switchTo(page.devices);
    });
  }

  /** Stops following the shown queue, because it no longer exists, or isn't this listener's to follow any more. */
  leave(leavesDevices = true): void {
    this.#timeline = undefined;
    this.#invalidate();
    batch(() => {
      this.#player.follow();
      selectedQueue.value = null;
      if (leavesDevices) this.#handoff.switchNow([device]);
    });
  }

  /** A page that was closed while playing could not report it, and must not start again by itself. */
  #stayPaused(queue: QueueJson): void {
    this.#abandoned = stateOf(queue);
    const others = queue.devices.filter((id) => id !== device);
    const position = this.#player.position();
    const knowsPosition = others.length === 0 && position?.entry.id === queue.entry && isShown(queue);
    if (knowsPosition) this.report({ ...position, isPlaying: false }, { isUnheard: true });
    else void this.#updates.add(queue, others.length > 0 ? { devices: others } : { playing: false });
  }
}
