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
import type { Cut, RecutFile, Span } from '../../storage/library/spoken/cuts.ts';
import { inPlayingOrder } from '../../storage/library/track-order.ts';
import type { Acknowledgement } from '../replication/acknowledgement.ts';
import type { Change } from '../replication/transaction.ts';
import type { NamedProfile, Profile } from '../user-data/base/profile.ts';
import { StoredMarks, storedMarksOf, toPart } from '../user-data/stored-marks.ts';
import type { People } from '../user-data/user-data.ts';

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

/** The files of a book's former cut are a book of their own, whose id is that of the first. */
const formerPartOf = (span: Span, { files }: Cut): Recording => toPart(span, files[0]?.id);

/** A cue track of a book gives the book's file. See chapter-places.ts for positions in it. A deleted file still has
 *  places if its book was cut again, because phones and music apps go on playing it.
 *  @returns undefined for a station, and for any other song that the library doesn't have */
export function recordingOf(id: SongId | undefined, library: Songs): Recording | undefined {
  if (!id) return undefined;

  const file = library.recordings.chapterOf(id)?.file ?? id;
  const song = library.song(file);
  if (song) return toRecording(song, library);

  const former = library.recordings.recutFileOf(file);
  return former && formerPartOf(former, former.cut);
}

const marksOf = (people: Places, profile: Profile): StoredMarks =>
  new StoredMarks(people, profile, people.recordings());

/** The position of a song's open bookmark. A cue track of a book has one while the book's place is in it. */
export function bookmarkedMsOf(people: Places, profile: Profile, song: SongId): Millis | undefined {
  const chapter = people.recordings().chapterOf(song);
  const positionMs = openBookmark(marksOf(people, profile).of(chapter?.file ?? song))?.positionMs;
  return chapter && positionMs !== undefined ? positionInChapter(chapter, positionMs) : positionMs;
}

const chapterIdsOf = (people: Places, song: SongId): SongId[] =>
  people
    .recordings()
    .chaptersOf(song)
    .flatMap((chapters) => chapters.map(({ id }) => id));

/** The ids under which a book's other cuts may have marks. */
function idsInOtherCuts(people: Places, file: RecutFile | undefined): SongId[] {
  const others = file?.allCuts.flatMap((cut) => (cut === file.cut ? [] : cut.files)) ?? [];
  const own = new Set(file?.cut.files.map(({ id }) => id));
  return others.flatMap(({ id }) => (own.has(id) ? [] : [id, ...chapterIdsOf(people, id)]));
}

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
  const stored = marksOf(people, profile);

  const marks = new Map<SongId, Marks>();
  yield* visiting(stored.ids(), RECORDINGS_PER_STEP, (id) => {
    const own = marks.get(id) ?? stored.of(id);
    if (stampOf(own) >= 0) marks.set(id, own);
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

    const elsewhere = [...chapterIdsOf(people, song), ...idsInOtherCuts(people, people.recordings().recutFileOf(song))];
    const stored = [song, ...elsewhere].flatMap((id) => people.bookmarks.greatest(profile, id) ?? []);
    const { comment = '', createdAt = bookmark.at } = stored.sort((a, b) => b.stamp - a.stamp)[0]?.fields ?? {};
    return { ...bookmark, song, comment, createdAt };
  });
}

/** Remembers what it reads, so it is only good for one request. */
class StoredPlaces implements StoredProgress {
  readonly #stored: StoredMarks;
  readonly #stores: Stores;
  readonly #marks = new Map<string, Marks>();
  readonly #parts = new Map<string, readonly Recording[]>();

  constructor(profile: Profile, stores: Stores) {
    this.#stored = marksOf(stores.people, profile);
    this.#stores = stores;
  }

  marksOf(id: string): Marks {
    return this.#marks.getOrInsertComputed(id, () => this.#stored.of(id as SongId));
  }

  partsOf(recording: Recording): readonly Recording[] {
    const { library } = this.#stores;
    const file = library.recordings.recutFileOf(recording.id as SongId);
    if (file && file.cut !== file.current) return file.cut.files.map((span) => formerPartOf(span, file.cut));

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

/** Finds the cuts in which a removed mark would come back from another cut, and returns one file of each. */
function overruledFiles(profile: Profile, { changed }: Progress, people: Places): RecutFile[] {
  const stored = marksOf(people, profile);
  const files = new Map<Cut, RecutFile>();
  for (const [id, marks] of changed) {
    const file = people.recordings().recutFileOf(id as SongId);
    if (file && stampOf(stored.fromOtherCuts(file)) > stampOf(marks)) files.set(file.cut, file);
  }
  return [...files.values()];
}

/** The writes for what has changed in a person's progress. Removals go first, so that two computers can't each cover
 *  the other's new mark. @param comment a music app's comment for the bookmarks */
export async function changesOf(
  profile: Profile,
  progress: Progress,
  { people, comment }: { readonly people: Places; readonly comment?: string | undefined },
): Promise<readonly Change[]> {
  const { bookmarks, finished } = people;
  const changes: Change[] = [];

  // Marks in another cut stay unless they would undo this change. This cut then stores what they gave it.
  const changed = new Map(progress.changed);
  for (const file of overruledFiles(profile, progress, people)) {
    for (const id of idsInOtherCuts(people, file)) changed.getOrInsert(id, {});
    for (const { id } of file.cut.files) changed.getOrInsert(id, progress.marksOf(id));
  }

  for (const [id, { bookmark, finishedAt }] of changed) {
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
