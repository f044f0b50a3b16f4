// Records where the player goes: it notes the listener's places, and reports to the peers.
import { computed, effect } from '@preact/signals';
import { type EntryId, type EntryList, playedAddedAfter } from '../../../lib/music/queue-edits.ts';
import { type Move, movePlayhead } from '../../../lib/playback/playhead.ts';
import { START_MS } from '../../../lib/playback/resumable.ts';
import { editsOfAdded } from '../../../lib/playback/update-list.ts';
import { handover } from '../../api/machines.ts';
import { isResumable, notePlaces, progressIn, queuePlaces, syncBookmarks, toRecording } from './bookmarks.ts';
import { knownAdded, noteAdded } from './known-added.ts';
import { keepPlace } from './place.ts';
import * as queues from './queue.ts';
import type { Update } from './queue-updates.ts';
import type { ReportOptions } from './position-reports.ts';
import { QueueSync } from './queue-sync.ts';
import { isMine, playsHere, shown } from './shared-queue.ts';
import { StandstillWatch } from './standstill.ts';
import {
  queue,
  repeat,
  sleep,
  jumps,
  current,
  isPlaying,
  speed,
  engine,
  isQuiet,
  quietly,
  secondsNow,
  placeNow,
} from './now.ts';
import { applyQueue } from './follow-queue.ts';

const standstill = new StandstillWatch();
let lastHeardAt = 0;
/** The position at which this page has continued a book without a computer, which may know of a later place. */
let guessedSeconds: number | undefined;

export const queueSync = new QueueSync({
  position: placeNow,
  pauseAfterSleep,
  follow: (remote) =>
    quietly(() => {
      if (remote) applyQueue(remote);
      else {
        queue.value = queues.EMPTY;
        engine.stop();
      }
      knownAdded.clear();
      noteAdded(queue.peek());
    }),
});

queue.subscribe(noteAdded);

engine.wanted = () => queueSync.target(queues.currentOf(queue.peek())?.id);

interface MoveOptions extends Partial<Pick<Move<queues.Entry>, 'playing' | 'positionMs'>> {
  /** The list afterwards. Default: the same. */
  readonly list?: queues.Queue;
  /** The position at which the current song is left. Default: the engine's. */
  readonly fromSeconds?: number;
  /** Default: now. */
  readonly heardAt?: number | undefined;
}

/** Songs that were added by hand play once, so they go when the list starts over. */
function dropPlayed(remove: readonly EntryId[]): void {
  queue.value = queues.withUpdate(queue.peek(), { remove });
  // A peer does the same, but only hears of the last move that was made offline. That move has to be noted first.
  if (queueSync.isDetached) queueMicrotask(() => void queueSync.update({ remove }));
}

/** A book that continues in another file has moved or dropped added songs. A peer that only hears where this page has
 *  landed would pass them or play them again, so these edits follow the report of the move. */
function reportAdded(before: EntryList<queues.Entry>, after: EntryList<queues.Entry>): void {
  const updates = editsOfAdded(before, after);
  queueMicrotask(() => updates.forEach((update) => void queueSync.update(update)));
}

/** Every move in the queue goes through this. The core decides where it starts, and which places the page notes. The
 *  peers decide again when it is reported, because they may know of a later place.
 *  @returns the position to start at, in seconds */
export function moveInQueue(cause: Move<queues.Entry>['cause'], options: MoveOptions = {}): number {
  const { list = queue.peek(), playing = isPlaying.peek(), positionMs, fromSeconds = secondsNow(), heardAt } = options;
  const song = current.peek();
  const startsOver = (cause === 'next' || cause === 'end') && list.entries === queue.peek().entries;
  const played = startsOver ? playedAddedAfter(queue.peek(), list.index) : [];
  const isOwn = isMine(shown.peek());
  const songs = [...new Map([...list.entries, ...queue.peek().entries].map((one) => [one.song.id, one.song])).values()];
  const progress = isOwn || cause === 'list' || cause === 'pick in list' ? progressIn(songs) : undefined;

  const before = {
    recording: song && toRecording(song),
    positionMs: fromSeconds * 1000,
    playing: isPlaying.peek(),
    isHeard: isOwn && playsHere.peek(),
  };
  const context = { progress, recordingOf: (entry: queues.Entry) => toRecording(entry.song) };
  const start = movePlayhead(before, { list, cause, positionMs, playing }, context);
  const { entries, index, reached, elsewhere } = start;

  const isCertain = positionMs !== undefined || queueSync.isDetached;
  if (reached && isCertain && !elsewhere) progress?.add(reached);
  if (progress) notePlaces(progress, songs, heardAt);
  if (queueSync.isDetached) queuePlaces();

  const isGuess = queueSync.isDetached && positionMs === undefined && (cause === 'none' || cause === 'list');
  guessedSeconds = isGuess ? start.positionMs / 1000 : undefined;

  if (list !== queue.peek() || index !== list.index) queue.value = { ...list, entries, index };
  if (entries !== list.entries) reportAdded(list, start);
  if (played.length > 0) dropPlayed(played);
  return start.positionMs / 1000;
}

/** Whether a book has only just started at this page's own idea of the place. That happens if someone presses Play
 *  before a page that has been opened has connected. */
export function isAtGuessedPlace(): boolean {
  const song = current.peek();
  const heardMs = (secondsNow() - (guessedSeconds ?? -Infinity)) * 1000;
  return song !== undefined && isResumable(song) && isPlaying.peek() && heardMs < START_MS;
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
  if (isQuiet() || place === undefined) return;
  saveInBrowser();
  queueSync.report(place, how, start);
}

effect(() => {
  void [isPlaying.value, playsHere.value, jumps.value];
  standstill.restart(secondsNow());
});
const pausesOnSleep = computed(() => isPlaying.value && playsHere.value && current.value && isResumable(current.value));
pausesOnSleep.subscribe((pauses) => pauses && standstill.compareClocks());

/** Keeps a long recording from playing on by itself when the device wakes up. This isn't about the sleep timer. */
export function pauseAfterSleep(): void {
  const song = current.peek();
  if (!song || !isPlaying.peek() || !playsHere.peek()) return;
  const hasSlept = standstill.hasSlept(engine.position, speed.peek());
  if (!hasSlept || !isResumable(song)) return void (lastHeardAt = Date.now());

  // The pause isn't reported yet, because someone may have listened further on another device.
  quietly(() => engine.pause());
  noteHeard(lastHeardAt);
  queuePlaces();
  syncBookmarks().catch(console.warn);
  saveInBrowser();
  queueSync.checkAfterSleep();
  if (hasSlept === 'maybe') void resumeIfAwake();
}

async function resumeIfAwake(): Promise<void> {
  const place = (await standstill.hasStayedAwake()) && playsHere.peek() && placeNow();
  if (!place) return;

  quietly(() => engine.resume());
  // An audio element only says later that it is playing, by which time the pause would have been reported.
  queueSync.report({ ...place, isPlaying: true }, { isChosen: true });
}

// After a failover, someone may reopen the page from the new computer, which may not know the position yet.
handover.subscribe((isNew) => {
  if (!isNew || queueSync.isDetached || !playsHere.peek()) return;

  // That computer may lack the queue too, and then can't tell which place an update has left.
  queuePlaces();
  // A queue that has just ended stands at the start of its last file, which is no place.
  reportPosition({ isUnheard: !isPlaying.peek() && secondsNow() === 0 });
});

addEventListener('pagehide', () => {
  if (isPlaying.peek()) noteHeard();
  queuePlaces();
  saveInBrowser();
});
