// This browser's copy of the person's places in books and long recordings. The peers save places from the queue's
// reports. This page notes them too, so that it is up to date at once, and sends those that no peer has heard of.
import { computed, effect, signal } from '@preact/signals';
import type { BookmarkJson, FinishedJson } from '../../../lib/api/plays.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { type KnownBookmark, knownProgress, marksById, recordingOfSong } from '../../../lib/playback/known-progress.ts';
import { isFinished, openBookmark } from '../../../lib/playback/marks.ts';
import type { Progress } from '../../../lib/playback/progress.ts';
import { hasPlace, isAudiobookGenre, type Recording } from '../../../lib/playback/resumable.ts';
import { api } from '../../api/client.ts';
import { isConnected } from '../../api/connection.ts';
import { changes } from '../../api/live.ts';
import { offline } from '../../api/offline.ts';
import { oneAtATime } from '../../api/one-at-a-time.ts';
import { hasAccess, permanentName, profile, session } from '../../api/session.ts';
import { store, storedJson } from '../../api/stored.ts';
import type { Place } from '../../storage/outbox.ts';

const STORED = 'bookmarks';

interface Entry {
  readonly songIds: readonly string[];
  /** True if this browser noted it. It applies until a computer has received it, or reports a newer one. */
  readonly isLocal?: boolean;
}

interface Bookmark extends Entry, Omit<KnownBookmark, 'songIds'>, Pick<BookmarkJson, 'audiobook'> {
  /** Missing from a local bookmark that release 0.8 or earlier has stored, and never sent. */
  readonly isQueued?: boolean;
}

type Finished = Entry & FinishedJson;

interface Saved {
  readonly listener: string;
  /** All bookmarks. Browsers have stored them under this name. */
  readonly all: readonly Bookmark[];
  /** Release 0.8 didn't store these. */
  readonly finished?: readonly Finished[];
}

const listener = computed(() => `${session.value?.networkTags?.[0]}/${permanentName.value}`);
const saved = signal(storedJson<Saved>(STORED));
/** Both lists have the latest first. */
const own = computed(() => ({ all: [], finished: [], ...(saved.value?.listener === listener.value && saved.value) }));

const byId = <T extends Entry>(all: readonly T[]): ReadonlyMap<string, T> =>
  new Map(all.flatMap((entry) => entry.songIds.map((id) => [id, entry] as const)));

const bookmarks = computed(() => byId(own.value.all));
const marks = computed(() => marksById(own.value.all, own.value.finished));
export const latestBookmarks = computed<readonly KnownBookmark[]>(() => own.value.all);

/** The places that were noted since the peers last had all of the queue's updates. */
const unconfirmed = new Map<string, Place>();

const timeOf = (entry: Bookmark | Finished | undefined): number =>
  entry === undefined ? 0 : 'finishedAtMs' in entry ? entry.finishedAtMs : entry.changedAtMs;

const without = <T extends Entry>(all: readonly T[], ids: Pick<ReadonlySet<string>, 'has'>): T[] =>
  all.filter(({ songIds }) => !songIds.some((id) => ids.has(id)));

function save(all: readonly Bookmark[], finished: readonly Finished[]): void {
  saved.value = { listener: listener.peek(), all, finished };
  store(STORED, JSON.stringify(saved.peek()));
}

export const isAudiobook = (song: SongJson | undefined): boolean =>
  bookmarks.value.get(song?.id ?? '')?.audiobook ?? song?.genre.some(isAudiobookGenre) ?? false;

export const toRecording = (song: SongJson): Recording => recordingOfSong(song, isAudiobook(song));

export const isResumable = (song: SongJson): boolean => hasPlace(toRecording(song));

/** The person's progress in these songs. An effect that calls this follows its changes. */
export function progressIn(songs: readonly SongJson[]): Progress {
  // The page may know only some files of a book, and its new places must beat the stamps of all of them.
  const { all, finished } = own.value;
  const now = Math.max(Date.now(), timeOf(all[0]) + 1, timeOf(finished[0]) + 1);
  return knownProgress(marks.value, songs.map(toRecording), now);
}

/** Stores what has changed in a `progressIn` these songs. */
function keep(progress: Progress, songs: readonly SongJson[]): void {
  const { changed } = progress;
  const all: Bookmark[] = [];
  const finished: Finished[] = [];

  for (const [id, marked] of [...changed].reverse()) {
    const entry = { songIds: [id], isLocal: true };
    const open = openBookmark(marked);
    if (open) {
      const audiobook = isAudiobook(songs.find((song) => song.id === id));
      const { positionMs: resumeMs, at: changedAtMs, jump } = open;
      all.push({ ...entry, resumeMs, changedAtMs, audiobook, isQueued: true, ...(jump && { jump }) });
    }

    const { bookmark, finishedAt } = marked;
    const place = bookmark && !open && { positionMs: bookmark.positionMs, changedAtMs: bookmark.at };
    if (finishedAt !== undefined) finished.push({ ...entry, finishedAtMs: finishedAt, ...(place && { place }) });
  }
  save([...all, ...without(own.peek().all, changed)], [...finished, ...without(own.peek().finished, changed)]);
  offline.noteTrips?.(progress, songs);
}

/** Notes the places that were added to a `progressIn` these songs. */
export function notePlaces(progress: Progress, songs: readonly SongJson[], heardAt = Date.now()): void {
  if (progress.changed.size === 0) return;

  keep(progress, songs);
  for (const [i, [song, marked]] of [...progress.changed].entries()) {
    const positionMs = openBookmark(marked)?.positionMs ?? songs.find(({ id }) => id === song)?.durationMs ?? 0;
    // The times only have to keep the order.
    unconfirmed.set(song, { song, positionMs, at: heardAt + i + 1 - progress.changed.size });
  }
}

/** Call this once the peers have all of the queue's updates, from which they save the same places. */
export const confirmPlaces = (): void => unconfirmed.clear();

/** Puts the noted places into the outbox, because their updates may never arrive. */
export function queuePlaces(): void {
  for (const place of unconfirmed.values()) offline.places?.add(place);
  unconfirmed.clear();
}

/** Queues the positions that an earlier release saved only in this browser. The next sync would otherwise take them for
 *  sent, and replace them with the computer's older ones. */
export function queueOldBookmarks(): void {
  const { all, finished } = own.peek();
  const old = all.filter(({ isLocal, isQueued }) => isLocal && !isQueued);
  if (old.length === 0) return;

  for (const { songIds, resumeMs, changedAtMs } of old)
    offline.places?.add({ song: songIds[0] as string, positionMs: resumeMs, at: changedAtMs });
  const marked = all.map((bookmark) => (old.includes(bookmark) ? { ...bookmark, isQueued: true } : bookmark));
  save(marked, finished);
}

/** Saves what the person has asked for outside the player, such as a mark. */
export async function savePlaces(places: readonly Omit<Place, 'at'>[], songs: readonly SongJson[] = []): Promise<void> {
  if (isConnected.peek()) return void (await api('POST /api/bookmarks', { body: { profile: profile.peek(), places } }));

  const progress = progressIn(songs);
  const recordings = new Map(songs.map((song) => [song.id, toRecording(song)]));
  progress.addAll(
    places.flatMap(({ song, ...place }) =>
      recordings.has(song) ? { ...place, recording: recordings.get(song) as Recording } : [],
    ),
  );
  keep(progress, songs);

  // A pause in the same moment came first.
  const at = Date.now() + 1;
  for (const place of places) offline.places?.add({ ...place, at });
}

/** @param book all files of their book, which keeps its place if that is in another file */
export const setFinished = (songs: readonly SongJson[], finished: boolean, book = songs): Promise<void> =>
  savePlaces(
    songs.filter(isResumable).map(({ id }) => ({ song: id, positionMs: 0, isFinished: finished })),
    book,
  );

/** An effect that calls this follows the changes. */
export const hasFinished = (song: SongJson): boolean => isFinished(marks.value.get(song.id) ?? {});

/** Sends the positions that were saved away from home, and then reads what the peers have. */
export async function syncBookmarks(): Promise<void> {
  if (!isConnected.peek()) return;
  const areAllSent = await offline.places?.send();
  const { bookmarks: all, finished = [] } = await api('GET /api/bookmarks', { query: { profile: profile.peek() } });
  const known = byId([...finished, ...all]);
  // A local entry that hasn't been sent yet overrides the computer's, unless that is newer.
  const isWaiting = (entry: Bookmark | Finished): boolean => {
    const [id = ''] = entry.songIds;
    return entry.isLocal === true && (!areAllSent || unconfirmed.has(id)) && timeOf(entry) > timeOf(known.get(id));
  };

  const local = own.peek().all.filter(isWaiting);
  const localFinished = own.peek().finished.filter(isWaiting);
  const merged = [...local, ...without(all, byId([...local, ...localFinished]))];
  if (local.length > 0) merged.sort((a, b) => b.changedAtMs - a.changedAtMs);
  save(merged, [...localFinished, ...without(finished, byId(localFinished))]);
}

const read = oneAtATime(syncBookmarks);

effect(() => {
  void [changes.ownBookmarks.value, changes.ownFinished.value, profile.value, listener.value];
  if (hasAccess.value) read();
});

// A bookmarked recording may have got a better file, or another genre.
effect(() => {
  void changes.catalog.value;
  if (marks.peek().size > 0 && hasAccess.peek()) read();
});
