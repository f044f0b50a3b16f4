// Remembers where the person has got to in each book while offline. Once the house has those places, this page offers
// the ones at which the house doesn't continue. lib/playback/trips.ts has the house's rule.
import { computed, signal } from '@preact/signals';
import type { QueueJson } from '../../../lib/api/playback.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { marksById } from '../../../lib/playback/known-progress.ts';
import { isFinished, type Marks, openBookmark, stampOf } from '../../../lib/playback/marks.ts';
import { bookKeyOf, type Progress } from '../../../lib/playback/progress.ts';
import { START_MS } from '../../../lib/playback/resumable.ts';
import { api } from '../../api/client.ts';
import { isConnected } from '../../api/connection.ts';
import { downloaded } from '../../api/offline.ts';
import { profile } from '../../api/session.ts';
import { store, storedJson } from '../../api/stored.ts';
import { device } from '../../api/this-device.ts';
import { savePlaces, toRecording } from '../player/bookmarks.ts';
import { isAtGuessedPlace } from '../player/moves.ts';
import { current, isPlaying } from '../player/now.ts';
import { post } from '../player/queue-updates.ts';
import { isMine, playsHere } from '../player/shared-queue.ts';
import { owner } from './owner.ts';

const STORED = 'trips';

/** A person's offline listening in one book. */
export interface Trip {
  /** The name of the person's `DownloadStore`. */
  readonly owner: string;
  readonly book: string;
  /** The files that were finished before the last one, each with its length as the position. */
  readonly finished: readonly { readonly song: string; readonly positionMs: number }[];
  readonly song: string;
  readonly title: string;
  readonly positionMs: number;
  readonly isOver: boolean;
  readonly isOffered?: boolean;
}

const read = (): readonly Trip[] => storedJson(STORED) ?? [];
const trips = signal(read());

const isOwn = (trip: Trip): boolean => trip.owner === owner.value?.store.name;
const bookOf = (song: SongJson): string => bookKeyOf(toRecording(song));

export const offeredTrips = computed(() => trips.value.filter((trip) => trip.isOffered && isOwn(trip)));

/** Reads the stored trips again, because another tab may have changed them. */
function replace(book: string, trip: Trip | undefined): void {
  trips.value = [...read().filter((one) => !isOwn(one) || one.book !== book), ...(trip ? [trip] : [])];
  store(STORED, JSON.stringify(trips.peek()));
}

export const dismissTrip = ({ book }: Trip): void => replace(book, undefined);

function notePlace(song: SongJson, marks: Marks): void {
  const book = bookOf(song);
  const known = read().find((one) => isOwn(one) && one.book === book);
  const before = known?.isOffered ? undefined : known;
  const bookmark = openBookmark(marks);

  // A page that goes on listening at home reports a later place, and Mark as unfinished leaves none.
  const name = owner.peek()?.store.name;
  if (name === undefined || isConnected.peek() || !(bookmark ?? isFinished(marks)))
    return before && replace(book, undefined);

  const earlier = before?.isOver
    ? [...before.finished, { song: before.song, positionMs: before.positionMs }]
    : before?.finished;
  const finished = earlier?.filter((one) => one.song !== song.id) ?? [];
  const positionMs = bookmark?.positionMs ?? song.durationMs;
  replace(book, { owner: name, book, finished, song: song.id, title: song.title, positionMs, isOver: !bookmark });
}

/** Call this with every change that the page makes to its own copy of the places. */
export function noteTrips({ changed }: Progress, songs: readonly SongJson[]): void {
  for (const [id, marks] of changed) {
    const song = songs.find((one) => one.id === id);
    if (song) notePlace(song, marks);
  }
}

const isPlayingBook = (queue: QueueJson, { book }: Trip): boolean =>
  isMine(queue) && queue.playing && queue.song !== null && bookOf(queue.song) === book;

/** Whether the house continues the book where the trip has ended. */
function hasPlaceOf({ book, song, isOver, positionMs }: Trip, marks: ReadonlyMap<string, Marks>): boolean {
  const own = marks.get(song) ?? {};
  if (isOver) return isFinished(own);

  const bookmark = openBookmark(own);
  if (!bookmark || Math.abs(bookmark.positionMs - positionMs) >= START_MS) return false;
  const isLater = (file: SongJson): boolean => stampOf(marks.get(file.id) ?? {}) > bookmark.at && bookOf(file) === book;
  return ![...downloaded.peek().songs.values()].some(isLater);
}

/** Call this once the house has received all places. */
export async function settleTrips(): Promise<void> {
  const waiting = read().filter((trip) => isOwn(trip) && !trip.isOffered);
  if (waiting.length === 0) return;

  // A book that is playing here stays where it is, and its next report makes that the house's place.
  const song = current.peek();
  const heard = song && isPlaying.peek() && playsHere.peek() && !isAtGuessedPlace() ? bookOf(song) : undefined;

  const { bookmarks, finished } = await api('GET /api/bookmarks', { query: { profile: profile.peek() } });
  const queues = await api('GET /api/queues');
  const marks = marksById(bookmarks, finished);
  const unchanged = new Set(read().map((trip) => JSON.stringify(trip)));

  for (const trip of waiting.filter((one) => isOwn(one) && unchanged.has(JSON.stringify(one)))) {
    // Another device that is playing the book isn't moved either, so it is about to replace the trip's place.
    const isPlayingElsewhere = queues.some(
      (one) => isPlayingBook(one, trip) && one.devices.some((id) => id !== device),
    );
    const isKept = trip.book === heard || (hasPlaceOf(trip, marks) && !isPlayingElsewhere);
    replace(trip.book, isKept ? undefined : { ...trip, isOffered: true });
  }
}

/** Makes the trip's place the person's place. The devices that are playing the book continue from there. */
export async function continueTrip(trip: Trip): Promise<void> {
  const { finished, song, positionMs, isOver } = trip;
  const playing = (await api('GET /api/queues')).filter((queue) => isPlayingBook(queue, trip));
  for (const { person, id } of playing) await post({ person, id }, { playing: false });

  await savePlaces([...finished, { song, positionMs }]);
  dismissTrip(trip);
  for (const { person, id } of isOver ? [] : playing) await post({ person, id }, { playing: true });
}
