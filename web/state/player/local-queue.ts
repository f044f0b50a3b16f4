// Does a peer's work on the queue while no peer is reachable. The player's commands make all other edits themselves.
import { computed, effect, untracked } from '@preact/signals';
import { newEntryId, removed } from '../../../lib/music/queue-edits.ts';
import { isConnected } from '../../api/connection.ts';
import { downloaded } from '../../api/offline.ts';
import { networkNow } from '../../api/time.ts';
import { isTurnedOff } from './explicit.ts';
import { autoplayDownloads, isRunningOut } from './local-autoplay.ts';
import { isAtGuessedPlace, moveInQueue, noteHeard, reportPosition, queueSync, saveInBrowser } from './moves.ts';
import { current, engine, playTracker, isPlaying, queue, repeat, sleep, showPosition, state } from './now.ts';
import { unsent } from './place.ts';
import { hiddenEntriesIn, isSkipped, sayNotDownloaded, shuffledDownloads } from './playable.ts';
import { next } from './player.ts';
import { indexAfter, withUpdate } from './queue.ts';
import type { Update } from './queue-updates.ts';
import { resumeAfterGap } from './resume-after-gap.ts';

/** The number of songs by which a shuffle of the library grows. */
const BATCH_SONGS = 250;
/** A phone may close the page without notice, so the position is saved this often. */
const SAVE_MS = 3_000;

/** Applies the parts of an update that a peer would handle, such as the sleep timer and shuffling.
 *  @returns true if the order is now a random one, which a peer could not repeat */
export function applyLocally({ insert, shuffle, songs, sleep: timer, ended }: Update): boolean {
  if (timer?.afterMs !== undefined) sleep.value = { atMs: Math.round(networkNow() + timer.afterMs) };
  else if (timer && !timer.afterSong && !timer.afterChapter) sleep.value = null;
  if (ended !== undefined && !isPlaying.peek()) stopAfterSong();

  const before = queue.peek();
  const { isShuffled, isLibrary, radio } = before.source;
  if (insert?.place === 'end' && insert.isAdded === false) {
    const known = insert.songs.flatMap((id) => downloaded.peek().songs.get(id) ?? []);
    const allowed = known.filter((song) => !isTurnedOff(song));
    queue.value = withUpdate(before, { insert }, allowed);
    return isShuffled;
  }

  // If part of the list is unknown here, the peer shuffles it later.
  if (shuffle === undefined || songs || isLibrary || radio || before.before + before.after > 0) return false;
  // The button has switched already, but the list still has its earlier order.
  const earlier = { ...before, source: { ...before.source, isShuffled: !shuffle } };
  queue.value = { ...withUpdate(earlier, { shuffle }), source: before.source };
  return shuffle;
}

/** Gets ready for the next song, or for the first one if the queue has run out. */
function stopAfterSong(): void {
  const list = queue.peek();
  const following = indexAfter(list, repeat.peek(), { isSkipped });
  const index = following ?? indexAfter(list, 'all', { isSkipped }) ?? list.index;
  const seconds = moveInQueue(following === undefined ? 'end' : 'next', { list: { ...list, index } });
  if (sleep.peek()?.atMs === null) sleep.value = null;
  playTracker.begin(current.peek(), false);
  showPosition(seconds);
  reportPosition();
}

const hasNext = computed(() => indexAfter(queue.value, repeat.value, { isSkipped, isAsked: true }) !== undefined);

function extendLibraryShuffle(): void {
  const queued = new Set(queue.peek().entries.map(({ song }) => song.id));
  const all = shuffledDownloads().map(({ id }) => id);
  const unheard = all.filter((id) => !queued.has(id));
  const songs = (unheard.length > 0 ? unheard : all.filter((id) => id !== current.peek()?.id)).slice(0, BATCH_SONGS);
  if (songs.length > 0)
    void queueSync.update({ insert: { songs, firstEntry: newEntryId(), place: 'end', isAdded: false } });
}

/** A hidden song that was picked plays only once, so it has to go when the queue has moved on from it. */
function dropHidden(): void {
  const list = queue.peek();
  queue.value = { ...list, ...removed(list, hiddenEntriesIn(list)) };
}

/** Moves on from a song that has run out of audio. */
function skipStalled(): void {
  if (hasNext.peek()) return next();
  engine.pause();
  resumeAfterGap();
  sayNotDownloaded();
}

/** Runs `work` whenever `isDue` holds away from home, but never in the middle of one of the player's commands. */
function whenAway(isDue: () => boolean, work: () => void): void {
  const check = (): boolean => !isConnected.value && isDue();
  effect(() => void (check() && queueMicrotask(() => untracked(check) && work())));
}

function savePosition(): void {
  unsent.value ??= 'place';
  saveInBrowser();
  if (!isAtGuessedPlace()) noteHeard();
}

/** Installs the offline work: saving the position, adding more songs, and skipping hidden and stalled ones. */
export function runLocalQueue(): void {
  effect(() => {
    if (isConnected.value || !isPlaying.value) return undefined;
    const timer = setInterval(savePosition, SAVE_MS);
    return () => clearInterval(timer);
  });

  whenAway(
    () =>
      queue.value.source.isLibrary && isPlaying.value && indexAfter(queue.value, 'off', { isSkipped }) === undefined,
    extendLibraryShuffle,
  );
  whenAway(() => hiddenEntriesIn(queue.value).size > 0, dropHidden);
  whenAway(isRunningOut, () => void autoplayDownloads());
  whenAway(
    () => isPlaying.value && state.value !== 'playing' && current.value !== undefined && isSkipped(current.value),
    skipStalled,
  );
}
