// This person's positions in long recordings and audiobooks, and which of them are finished. The peers save them. Away
// from home this browser does, and sends them later. The API calls a position that is sent a "place".
import { computed, effect, signal } from '@preact/signals';
import type { BookmarkJson, FinishedJson } from '../../../lib/api/plays.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { isAudiobookGenre, LONG_MS, START_MS } from '../../../lib/playback/resumable.ts';
import { api } from '../../api/client.ts';
import { isConnected } from '../../api/connection.ts';
import { changes } from '../../api/live.ts';
import { offline } from '../../api/offline.ts';
import { oneAtATime } from '../../api/one-at-a-time.ts';
import { hasAccess, permanentName, profile, session } from '../../api/session.ts';
import { store, storedJson } from '../../api/stored.ts';

const STORED = 'bookmarks';

interface Entry {
  readonly songIds: readonly string[];
  /** True if it was made away from home. It applies until a computer has received it, or reports a newer one. */
  readonly isLocal?: boolean;
}

interface Bookmark extends Entry, Pick<BookmarkJson, 'audiobook' | 'changedAtMs' | 'resumeMs'> {
  /** True once a local bookmark has been put into the outbox, which release 0.8 and earlier didn't do. */
  readonly isQueued?: boolean;
}

type Finished = Entry & Pick<FinishedJson, 'finishedAtMs'>;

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
const finishes = computed(() => byId(own.value.finished));

const timeOf = (entry: Bookmark | Finished | undefined): number =>
  entry === undefined ? 0 : 'finishedAtMs' in entry ? entry.finishedAtMs : entry.changedAtMs;

const without = <T extends Entry>(all: readonly T[], ids: Pick<ReadonlySet<string>, 'has'>): T[] =>
  all.filter(({ songIds }) => !songIds.some((id) => ids.has(id)));

function save(all: readonly Bookmark[], finished: readonly Finished[]): void {
  saved.value = { listener: listener.peek(), all, finished };
  store(STORED, JSON.stringify(saved.peek()));
}

/** The time for a local entry, which must be the latest even if this device's clock is behind. */
const nextTime = (): number => Math.max(Date.now(), timeOf(own.peek().all[0]) + 1, timeOf(own.peek().finished[0]) + 1);

export const isResumable = (song: SongJson): boolean => isAudiobook(song) || song.durationMs >= LONG_MS;

/** Notes the position in a long recording or an audiobook while no peer can, by the rules that a peer follows. */
export function bookmarkLocally(song: SongJson, positionMs: number): void {
  const audiobook = isAudiobook(song);
  const hasBegun = positionMs >= START_MS;
  if (!isResumable(song) || !(hasBegun || audiobook)) return;

  const { all, finished } = own.peek();
  const ids = new Set([song.id]);
  const resumeMs = hasBegun ? positionMs : (bookmarks.peek().get(song.id)?.resumeMs ?? 0);
  const bookmark = { songIds: [song.id], resumeMs, audiobook, changedAtMs: nextTime(), isLocal: true };
  save([{ ...bookmark, isQueued: true }, ...without(all, ids)], hasBegun ? without(finished, ids) : finished);
  offline.places?.add({ song: song.id, positionMs: resumeMs, at: Date.now() });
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

/** Marks recordings as finished or unfinished. Either way they lose their bookmarks. */
export async function setFinished(songs: readonly SongJson[], isFinished: boolean): Promise<void> {
  const places = songs.filter(isResumable).map(({ id }) => ({ song: id, positionMs: 0, isFinished }));
  if (places.length === 0) return;
  if (isConnected.peek()) return void (await api('POST /api/bookmarks', { body: { profile: profile.peek(), places } }));

  const { all, finished } = own.peek();
  const ids = new Set(places.map(({ song }) => song));
  const added = isFinished ? [...ids].map((id) => ({ songIds: [id], finishedAtMs: nextTime(), isLocal: true })) : [];
  save(without(all, ids), [...added.reverse(), ...without(finished, ids)]);
  for (const place of places) offline.places?.add({ ...place, at: Date.now() });
}

/** Whether this person has heard a recording to its end. An effect that calls this follows the changes. */
export const isFinished = (song: SongJson): boolean => finishes.value.has(song.id);

/** A song's starting position for this person; 0 for ordinary songs. An effect that calls this follows the
 *  bookmarks. */
export const resumeSeconds = (song: SongJson): number => (bookmarks.value.get(song.id)?.resumeMs ?? 0) / 1000;

export const isAudiobook = (song: SongJson | undefined): boolean =>
  bookmarks.value.get(song?.id ?? '')?.audiobook ?? song?.genre.some(isAudiobookGenre) ?? false;

/** The part and position at which an audiobook continues: where the person stopped, or in the next unfinished part.
 *  Undefined for music, and for a book that isn't begun or is finished. Effects that call it follow the changes. */
export function resumeChapter(songs: readonly SongJson[]): { at: number; seconds: number } | undefined {
  const parts = new Map(songs.flatMap((song, i) => (isAudiobook(song) ? [[song.id, i] as const] : [])));
  const indexOf = (entry: Entry | undefined): number =>
    parts.get(entry?.songIds.find((id) => parts.has(id)) ?? '') ?? -1;
  const bookmark = own.value.all.find((entry) => indexOf(entry) >= 0);
  const finish = own.value.finished.find((entry) => indexOf(entry) >= 0);

  let at = indexOf(bookmark);
  if (timeOf(finish) > timeOf(bookmark)) {
    const last = indexOf(finish);
    const unfinished = songs.flatMap((song, i) => (isFinished(song) ? [] : i));
    at = unfinished.find((i) => i > last) ?? unfinished[0] ?? -1;
  }

  const song = songs[at];
  return song && { at, seconds: resumeSeconds(song) };
}

/** Sends the positions that were saved away from home, and then reads what the peers have. */
export async function syncBookmarks(): Promise<void> {
  if (!isConnected.peek()) return;
  const areAllSent = await offline.places?.send();
  const { bookmarks: all, finished = [] } = await api('GET /api/bookmarks', { query: { profile: profile.peek() } });
  const known = byId([...finished, ...all]);
  // A local entry that hasn't been sent yet overrides the computer's, unless that is newer.
  const isWaiting = (entry: Bookmark | Finished): boolean =>
    !areAllSent && entry.isLocal === true && timeOf(entry) > timeOf(known.get(entry.songIds[0] ?? ''));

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
  if (bookmarks.peek().size + finishes.peek().size > 0 && hasAccess.peek()) read();
});
