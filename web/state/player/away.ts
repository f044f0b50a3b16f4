// Takes the queue over when no computer responds (`leave`), and hands it back when one does (`comeHome`). In between,
// `record` applies the listener's updates here and notes them for the peers. A "place" is a playback position.
import { computed, effect, untracked } from '@preact/signals';
import type { QueueJson } from '../../../lib/api/playback.ts';
import { SLEEP_MINUTES_MAX } from '../../../lib/limits.ts';
import { api } from '../../api/client.ts';
import { isConnected } from '../../api/connection.ts';
import { changes } from '../../api/live.ts';
import { connection } from '../../api/machines.ts';
import { offline } from '../../api/offline.ts';
import { oneAtATime } from '../../api/one-at-a-time.ts';
import { hasAccess } from '../../api/session.ts';
import { becomePlayerTab, device, isPlayerTab } from '../../api/this-device.ts';
import { applyTimeSample, networkNow } from '../../api/time.ts';
import { preloadModules } from '../../components/lazy-module.ts';
import { showToast } from '../../components/toast.tsx';
import { common } from '../../locales/texts.ts';
import { freeQueueId, isUsedElsewhere, snapshotOf } from '../../../lib/playback/homecoming.ts';
import { NOT_HEARD_NOW } from '../../../lib/playback/playhead.ts';
import { isResumable, queuePlaces, syncBookmarks } from './bookmarks.ts';
import { withoutLocalAutoplay } from './local-autoplay.ts';
import { applyLocally, runLocalQueue } from './local-queue.ts';
import { runLocalSleepTimer } from './local-sleep.ts';
import { isAtGuessedPlace, queueSync, reportPosition, saveInBrowser } from './moves.ts';
import * as now from './now.ts';
import { knownAdded } from './known-added.ts';
import { keptPlace, unsent } from './place.ts';
import { canPlay, hasDownloads } from './playable.ts';
import { areInOneBook } from './queue.ts';
import { isPlace, type Update } from './queue-updates.ts';
import { activeDevices, isMine, isSame, type Owner, ownQueue, playsHere, queues, shown } from './shared-queue.ts';
import { restoreSpeed } from './speed.ts';
import { followList, rememberList, withWholeList } from './whole-list.ts';

const { current, engine, isPlaying, queue, repeat, sleep } = now;

/** Replaying missed updates preserves other people's edits and long lists. Beyond this many, a snapshot is sent. */
const REPLAYED_UPDATES_MAX = 20;

/** The updates that the peers have missed. Undefined if they need a snapshot instead. */
let missed: Update[] | undefined = [];
/** Whether the listener chose what plays. Otherwise this page rejoins the devices that it was playing with. */
let hasChosen = false;

function isInResumable(): boolean {
  const song = current.peek();
  return song !== undefined && isResumable(song);
}

/** A peer would take a replayed move in a book for one that is being made now, and save its place. */
const forReplay = (update: Update): Update =>
  isInResumable() && (update.positionMs ?? update.playing) !== undefined
    ? { positionMs: 0, ...update, playing: false, ...NOT_HEARD_NOW }
    : update;

/** Applies an update locally, and notes it for replay. Its devices are left out, since someone may be using them by the
 *  time this page reconnects. */
function record({ devices: _devices, ...update }: Update): void {
  if (update.playing) becomePlayerTab();

  if (applyLocally(update)) missed = undefined;
  // The earlier updates may have been meant for someone else's queue.
  if (update.songs && !missed?.every(isPlace)) missed = undefined;
  // An update can't be replayed if it may name an entry that the peers lack.
  if (queue.peek().entries.some(({ id, isLocal }) => isLocal && (id === update.entry || !isPlace(update))))
    missed = undefined;

  hasChosen ||= update.playing !== undefined;
  // These fields needn't be replayed, because their final values are sent anyway.
  const isState = Object.keys(update).every((field) => ['sleep', 'repeat', 'ended'].includes(field));
  if (!isState && missed) {
    if (isPlace(update) && isPlace(missed.at(-1) ?? {})) missed.pop();
    if (missed.push(forReplay(update)) > REPLAYED_UPDATES_MAX) missed = undefined;
  }

  unsent.value = missed?.every(isPlace) ? 'place' : 'list';
  saveInBrowser();
}

/** A book that another device was playing may have stopped when the computers fell silent, and no word may be
 *  missed. */
function lastKnownSeconds(): number {
  const isInDoubt = isPlaying.peek() && isInResumable() && !connection.hasSlept;
  return engine.position - (isInDoubt ? (now.speed.peek() * connection.silentMs) / 1000 : 0);
}

/** Detaches from the peers, and takes over the updates that may not have reached them. */
function leave(): void {
  if (queueSync.isDetached) return;

  queuePlaces();
  const waiting = queueSync.detach(record);
  // A radio can't start without a computer, and a new list makes earlier updates pointless.
  const possible = waiting.filter(({ songs }) => songs?.length !== 0);
  const start = possible.findLastIndex(({ songs }) => songs !== undefined);

  const wasRemote = !playsHere.peek();
  const song = current.peek();
  const takesOver = isPlaying.peek() && possible.some(({ playing }) => playing) && song !== undefined && canPlay(song);
  const updates = wasRemote && !takesOver ? [] : possible.slice(Math.max(0, start));
  if (updates.length === 0 && waiting.some(({ source }) => !(source?.isLibrary && hasDownloads())))
    showToast(common.needsComputer);

  now.quietly(() => {
    if (wasRemote && now.state.peek() !== 'idle') {
      const pressedAtMs = updates.findLast(({ positionMs }) => positionMs !== undefined)?.positionMs;
      now.showPosition(pressedAtMs === undefined ? lastKnownSeconds() : pressedAtMs / 1000);
      engine.stop();
    }
    activeDevices.value = [device];
    if (wasRemote && takesOver) now.begin(now.position.peek());
  });

  if (hasDownloads()) queue.value = withWholeList(queue.peek());
  if (wasRemote || possible.some(({ insert }, i) => i < start && insert && insert.isAdded !== false))
    missed = undefined;
  updates.forEach(record);
}

function sleepUpdate(): NonNullable<Update['sleep']> {
  const timer = sleep.peek();
  if (timer === null) return {};
  if (timer.atMs === null) return timer.afterChapter ? { afterChapter: true } : { afterSong: true };
  return { afterMs: Math.min(Math.max(0, Math.round(timer.atMs - networkNow())), SLEEP_MINUTES_MAX * 60_000) };
}

/** Sends this page's music to a queue that no other device is using. */
function sendHome(all: readonly QueueJson[], home: QueueJson | undefined, timer: Update['sleep']): Promise<boolean> {
  const list = withoutLocalAutoplay(withWholeList(queue.peek()));
  const isSameList = list.entries.some(({ id }) => id === home?.entry) || missed?.some(({ songs }) => songs);
  const replay = isSameList && !isUsedElsewhere(home, device) ? missed : undefined;
  const snapshot = replay ? undefined : snapshotOf(list, knownAdded, areInOneBook);
  const owner: Owner = replay ? shown.peek() : { ...ownQueue.peek(), id: freeQueueId(all.filter(isMine), device) };

  queueSync.attach(owner);
  for (const update of replay ?? snapshot?.updates ?? []) void queueSync.update(update);

  const song = current.peek()?.id;
  const entry = snapshot ? { index: snapshot.index, song } : { entry: list.entries[list.index]?.id, song };
  // A book that has only just started is loaded and then resumed, which leaves its place to the peers.
  const isUnheard = isAtGuessedPlace();
  if (isUnheard) void queueSync.update({ ...entry, positionMs: 0, playing: false, ...NOT_HEARD_NOW });
  reportPosition({ devices: [device], isUnheard }, snapshot && entry);
  return queueSync.update({ repeat: repeat.peek(), sleep: timer });
}

/** Follows the peers again. The player's tab sends what it has played or changed, unless it rejoins their queue. */
const comeHome = oneAtATime(async () => {
  if (!queueSync.isDetached) return;
  // After a restart, the list is only complete once the downloads have been read.
  if (unsent.peek()) await (offline.ready ?? preloadModules().then(() => offline.ready));
  // The places are sent first, or the queue's position would make them look outdated.
  await syncBookmarks().catch(console.warn);

  const sentAt = performance.now();
  const all = await api('GET /api/queues');
  if (!isConnected.peek()) return;

  const timer = sleepUpdate();
  if (all[0]) applyTimeSample(all[0].placeAtMs, sentAt);
  queues.value = all;

  const home = all.find((one) => isSame(one, shown.peek()));
  const isStillThere = home?.playing === true && home.devices.includes(device);
  const rejoins = isStillThere && (unsent.peek() === undefined || (!hasChosen && isUsedElsewhere(home, device)));
  const hasChanged = isPlaying.peek() || unsent.peek() !== undefined;
  const hasNews = isPlayerTab.peek() && !rejoins && hasChanged;

  const sent = hasNews ? sendHome(all, home, timer) : queueSync.attach();
  [missed, hasChosen] = [[], false];
  await sent;

  if (queueSync.isDetached || unsent.peek() === undefined) return;
  unsent.value = undefined;
  saveInBrowser();
});

/** Gets ready to resume where this browser stopped. */
export function restorePlace(): void {
  const kept = keptPlace();
  if (kept === undefined || current.peek() !== undefined) return;

  queueSync.show(kept.owner);
  if (kept.unsent) leave();
  if (kept.unsent === 'list' || (queueSync.isDetached && kept.owner.id !== device)) missed = undefined;

  unsent.value = kept.unsent;
  for (const id of kept.spent ?? []) knownAdded.add(id);
  queue.value = kept.queue;
  restoreSpeed(current.peek());
  repeat.value = kept.repeat ?? 'off';
  sleep.value = kept.sleep && (kept.sleep.atMs ?? Infinity) > networkNow() ? kept.sleep : null;

  now.playTracker.begin(current.value, false);
  // The stored audio may not have been read yet, so it is loaded when someone presses Play.
  if (isConnected.peek()) now.begin(kept.seconds, { paused: true });
  else now.showPosition(kept.seconds);
  if (isConnected.peek()) comeHome();
}

effect(() => {
  void changes.playing.value;
  if (!isConnected.value) untracked(leave);
  else if (hasAccess.value) untracked(comeHome);
});

const entries = computed(() => queue.value.entries);
const canLeave = computed(hasDownloads);
const followShown = oneAtATime(() => followList(shown.peek(), () => queue.peek()));

effect(() => {
  if (entries.value.length === 0 || !canLeave.value || !isPlayerTab.value) return;
  const isAway = !isConnected.value;
  // The command that made this change has to finish first.
  queueMicrotask(() => {
    saveInBrowser();
    if (!isAway && !queueSync.isDetached) return followShown();
    const whole = (queue.value = withWholeList(queue.peek()));
    rememberList(whole.entries, whole.index);
  });
});

runLocalQueue();
runLocalSleepTimer();
