// Reads and saves a person's places in books and other long recordings. The rules are in lib/playback/progress.ts.
import { inTurns, type Steps, visiting } from '../../lib/async/in-turns.ts';
import type { SongId } from '../../lib/ids.ts';
import { type Bookmark, type Marks, openBookmark, stampOf } from '../../lib/playback/marks.ts';
import { Progress, type StoredProgress } from '../../lib/playback/progress.ts';
import { type Recording, recordingWith } from '../../lib/playback/resumable.ts';
import type { Millis, WallClock } from '../../lib/time.ts';
import type { LibrarySong } from '../../storage/library/album-artist-genre.ts';
import { isAudiobook } from '../../storage/library/audiobooks.ts';
import type { Library } from '../../storage/library/library.ts';
import { positionInChapter } from '../../storage/library/spoken/cue-chapters.ts';
import { inPlayingOrder } from '../../storage/library/track-order.ts';
import type { Acknowledgement } from '../replication/acknowledgement.ts';
import type { Change } from '../replication/transaction.ts';
import type { NamedProfile, Profile } from '../user-data/base/profile.ts';
import { BOOKMARK } from '../user-data/bookmark.ts';
import type { People } from '../user-data/user-data.ts';
import { marksOfChapters } from './chapter-places.ts';

type Places = Pick<People, 'bookmarks' | 'finished' | 'recordings'>;
type Songs = Pick<Library, 'album' | 'recordings' | 'song'>;

export interface Stores {
  readonly people: Places;
  readonly library: Songs;
}

export function toRecording(song: LibrarySong, library: Pick<Library, 'recordings'>): Recording {
  const album = song.album?.of;
  return recordingWith({
    id: library.recordings.idOf(song.id),
    durationMs: song.durationMs,
    isSpoken: isAudiobook(song),
    genres: song.genres.map(({ text }) => text),
    album: album?.isOthers ? undefined : album?.id,
  });
}

/** A cue track of a book gives the book's file. See chapter-places.ts for positions in it.
 *  @returns undefined for a station, and for a song that the library doesn't have */
export function recordingOf(id: SongId | undefined, library: Songs): Recording | undefined {
  const song = id && library.song(library.recordings.chapterOf(id)?.file ?? id);
  return song && toRecording(song, library);
}

/** Finishing a recording removes its bookmark, and hearing it again removes its finish. Such a removal has no stamp,
 *  so it may have covered something that was heard later on another computer. That still counts, unless both marks
 *  were removed. */
function storedMarksOf({ bookmarks, finished }: Places, profile: Profile, song: SongId): Marks {
  const bookmark = bookmarks.greatest(profile, song);
  const finish = finished.greatest(profile, song);
  const counts = (one: typeof bookmark | typeof finish, other: typeof one): boolean =>
    one !== undefined && (!one.isRemoved || (other?.isRemoved === false && one.stamp > other.stamp));

  const fields = counts(bookmark, finish) ? bookmark?.fields : undefined;
  return {
    bookmark: fields && {
      positionMs: fields.positionMs,
      at: fields.changedAt,
      jump: BOOKMARK.readLater(fields, 'jump'),
    },
    finishedAt: counts(finish, bookmark) ? finish?.stamp : undefined,
    removedAt: Math.max(bookmark?.stamp ?? 0, finish?.stamp ?? 0),
  };
}

/** The marks of a recording. Those on a book's cue tracks count until its file has a later one. */
export function marksOf(people: Places, profile: Profile, song: SongId): Marks {
  let marks = storedMarksOf(people, profile, song);
  for (const chapters of people.recordings().chaptersOf(song)) {
    const ofChapters = marksOfChapters(chapters, (id) => storedMarksOf(people, profile, id));
    if (stampOf(ofChapters) > stampOf(marks)) marks = { ...ofChapters, removedAt: marks.removedAt };
  }
  return marks;
}

/** The position of a song's open bookmark. A cue track of a book has one while the book's place is in it. */
export function bookmarkedMsOf(people: Places, profile: Profile, song: SongId): Millis | undefined {
  const chapter = people.recordings().chapterOf(song);
  const positionMs = openBookmark(marksOf(people, profile, chapter?.file ?? song))?.positionMs;
  return chapter && positionMs !== undefined ? positionInChapter(chapter, positionMs) : positionMs;
}

const chapterIdsOf = (people: Places, song: SongId): SongId[] =>
  people
    .recordings()
    .chaptersOf(song)
    .flatMap((chapters) => chapters.map(({ id }) => id));

type VersionedPlaces = Places & Pick<People, 'versionOf'>;

/** A text that changes whenever a person's marks may have, or the recordings that they belong to. */
export const marksStateOf = (people: VersionedPlaces, profile: Profile): string =>
  [profile, people.versionOf('bookmarks'), people.versionOf('finished'), people.recordings().version].join();

export type MarkedRecordings = readonly { readonly song: SongId; readonly marks: Marks }[];

const latestMarked = new WeakMap<
  VersionedPlaces,
  { readonly state: string; readonly all: Promise<MarkedRecordings> }
>();

const RECORDINGS_PER_STEP = 512;

function* findMarked(people: Places, profile: Profile): Steps<MarkedRecordings> {
  const stored = [...people.bookmarks.of(profile), ...people.finished.of(profile)];
  yield;

  const marks = new Map<SongId, Marks>();
  yield* visiting(stored, RECORDINGS_PER_STEP, ({ song }) => {
    const id = people.recordings().idOf(song);
    if (!marks.has(id)) marks.set(id, marksOf(people, profile, id));
  });
  return Array.from(marks, ([song, own]) => ({ song, marks: own })).sort((a, b) => stampOf(b.marks) - stampOf(a.marks));
}

/** The recordings that have a bookmark or a finish, the greatest stamp first. The latest result is kept. */
export function markedRecordings(people: VersionedPlaces, profile: Profile): Promise<MarkedRecordings> {
  const state = marksStateOf(people, profile);
  const kept = latestMarked.get(people);
  const all = kept?.state === state ? kept.all : inTurns(findMarked(people, profile));
  latestMarked.set(people, { state, all });
  return all;
}

export type OpenBookmark = Bookmark & {
  readonly song: SongId;
  readonly comment: string;
  readonly createdAt: WallClock;
};

/** The bookmarks that no finish has replaced, the greatest stamp first. */
export function openBookmarks(people: Places, profile: Profile, marked: MarkedRecordings): OpenBookmark[] {
  return marked.flatMap(({ song, marks }) => {
    const bookmark = openBookmark(marks);
    if (!bookmark) return [];

    const stored = [song, ...chapterIdsOf(people, song)].flatMap((id) => people.bookmarks.greatest(profile, id) ?? []);
    const { comment = '', createdAt = bookmark.at } = stored.sort((a, b) => b.stamp - a.stamp)[0]?.fields ?? {};
    return { ...bookmark, song, comment, createdAt };
  });
}

/** Remembers what it reads, so it is only good for one request. */
class StoredPlaces implements StoredProgress {
  readonly #profile: Profile;
  readonly #stores: Stores;
  readonly #marks = new Map<string, Marks>();
  readonly #parts = new Map<string, readonly Recording[]>();

  constructor(profile: Profile, stores: Stores) {
    this.#profile = profile;
    this.#stores = stores;
  }

  marksOf(id: string): Marks {
    return this.#marks.getOrInsertComputed(id, () => marksOf(this.#stores.people, this.#profile, id as SongId));
  }

  partsOf(recording: Recording): readonly Recording[] {
    const { library } = this.#stores;
    const album = recording.book === undefined ? undefined : library.album(recording.book);
    if (album === undefined) return [recording];

    return this.#parts.getOrInsertComputed(album.id, () =>
      inPlayingOrder(album.songs)
        .map((song) => toRecording(song, library))
        .filter(({ book }) => book !== undefined),
    );
  }
}

export const progressOf = (profile: Profile, stores: Stores): Progress =>
  new Progress(new StoredPlaces(profile, stores), stores.people.bookmarks.now());

/** The writes for what has changed in a person's progress. Removals go first, so that two computers can't each cover
 *  the other's new mark. @param comment a music app's comment for the bookmarks */
export async function changesOf(
  profile: Profile,
  progress: Progress,
  { people, comment }: { readonly people: Places; readonly comment?: string | undefined },
): Promise<readonly Change[]> {
  const { bookmarks, finished } = people;
  const changes: Change[] = [];

  for (const [id, { bookmark, finishedAt }] of progress.changed) {
    const song = id as SongId;
    if (finishedAt !== finished.timeOf(profile, song))
      changes.push(...(await finished.changesFor(profile, song, finishedAt ?? null)));
    if (bookmark?.at !== bookmarks.get(profile, song)?.changedAt)
      changes.push(...(await bookmarks.changesFor(profile, song, bookmark ? { ...bookmark, comment } : null)));

    // Marks on cue tracks stay for the computers that list those, unless they would undo this change.
    for (const chapter of chapterIdsOf(people, song)) {
      if (stampOf(storedMarksOf(people, profile, chapter)) <= stampOf({ bookmark, finishedAt })) continue;
      changes.push(...(await finished.changesFor(profile, chapter, null)));
      changes.push(...(await bookmarks.changesFor(profile, chapter, null)));
    }
  }
  return [...changes.filter(({ value }) => value === null), ...changes.filter(({ value }) => value !== null)];
}

/** Changes a person's progress in one write. */
export function saveProgress(
  who: NamedProfile,
  stores: Stores & { readonly comment?: string | undefined },
  change: (progress: Progress) => void,
): Promise<Acknowledgement> {
  return stores.people.bookmarks.update(who, () => {
    const progress = progressOf(who.profile, stores);
    change(progress);
    return changesOf(who.profile, progress, stores);
  });
}
