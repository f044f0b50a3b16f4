// A person's bookmarks and finished recordings as the API shows and takes them.
import type { BookmarkJson, FinishedJson } from '../../lib/api/plays.ts';
import type { SongId } from '../../lib/ids.ts';
import { isFinished, openBookmark, resumeMsOf } from '../../lib/playback/marks.ts';
import { isSpoken } from '../../lib/playback/resumable.ts';
import type { Millis, WallClock } from '../../lib/time.ts';
import { positionInChapter } from '../../storage/library/spoken/cue-chapters.ts';
import type { ChapterReport } from '../library/chapter-places.ts';
import type { Profile } from '../user-data/base/profile.ts';
import { allIdsOf } from '../user-data/base/song-relations.ts';
import type { People } from '../user-data/user-data.ts';
import { markedRecordings, openBookmarks, recordingOf, type Stores } from '../library/progress.ts';

/** The ids for which a position in a recording holds. It doesn't for the cue tracks of a book. */
const songIdsOf = (song: SongId, { recordings }: Stores['library']): SongId[] =>
  allIdsOf(song, recordings).filter((id) => !recordings.chapterOf(id));

/** The same place in a book's cue track, which a phone may have downloaded. */
function cueTrackAt(song: SongId, positionMs: Millis, { recordings }: Stores['library']): BookmarkJson['cueTrack'] {
  for (const chapter of recordings.chaptersOf(song).flat()) {
    const resumeMs = positionInChapter(chapter, positionMs);
    if (resumeMs !== undefined) return { song: chapter.id, resumeMs };
  }
  return undefined;
}

export async function bookmarksJson(
  profile: Profile,
  { people, library }: Stores & { readonly people: People },
): Promise<{ readonly bookmarks: BookmarkJson[]; readonly finished: FinishedJson[] }> {
  const marked = await markedRecordings(people, profile);
  const bookmarks = openBookmarks(people, profile, marked).map((bookmark): BookmarkJson => {
    const { song, positionMs, comment, at, jump } = bookmark;
    const recording = recordingOf(song, library);
    const cueTrack = cueTrackAt(song, positionMs, library);
    return {
      songIds: songIdsOf(song, library),
      positionMs,
      resumeMs: recording ? resumeMsOf(recording, { bookmark }) : 0,
      audiobook: isSpoken(recording),
      comment,
      changedAtMs: at,
      ...(jump && { jump }),
      ...(cueTrack && { cueTrack }),
    };
  });

  const finished = marked.flatMap(({ song, marks }): FinishedJson | [] => {
    const { bookmark, finishedAt } = marks;
    if (finishedAt === undefined || !isFinished(marks)) return [];

    const place = bookmark && !openBookmark(marks) && { positionMs: bookmark.positionMs, changedAtMs: bookmark.at };
    return { songIds: songIdsOf(song, library), finishedAtMs: finishedAt, ...(place && { place }) };
  });
  return { bookmarks, finished: finished.sort((a, b) => b.finishedAtMs - a.finishedAtMs) };
}

export interface PlacesRequest {
  readonly places: readonly {
    readonly song: SongId;
    readonly positionMs: Millis;
    readonly isFinished?: boolean | undefined;
    /** When it was heard, by the client's clock. Default: now. */
    readonly at?: WallClock | undefined;
  }[];
  readonly sentAt?: WallClock | undefined;
}

/** Leaves out the songs that have gone. */
export function reportsOf({ places, sentAt = Date.now() }: PlacesRequest, library: Stores['library']): ChapterReport[] {
  // A time in the future means that the client's clock was put back. Its latest place then counts as heard just now.
  const clientNow = places.reduce((latest, { at = 0 }) => Math.max(latest, at), sentAt);
  return places.flatMap(({ song, at, ...place }) => {
    const recording = recordingOf(song, library);
    const chapter = library.recordings.chapterOf(song);
    return recording ? { ...place, recording, chapter, lateByMs: at === undefined ? undefined : clientNow - at } : [];
  });
}

/** A request that seems to have taken longer than this comes from a wrong clock. */
const DELAY_MS_MAX: Millis = 30_000;

/** Adds the time that a request has taken to the age of its late places, which would otherwise seem later than what
 *  was heard at home meanwhile. A clock that is slightly behind looks the same, and only makes them seem earlier. */
export function withDelay(reports: ChapterReport[], { sentAt }: PlacesRequest, now: WallClock): ChapterReport[] {
  const delayMs = now - (sentAt ?? now);
  if (delayMs <= 0 || delayMs > DELAY_MS_MAX) return reports;
  return reports.map((one) => (one.lateByMs === undefined ? one : { ...one, lateByMs: one.lateByMs + delayMs }));
}
