// A person's bookmarks and finished recordings as the API shows and takes them.
import type { BookmarkJson, FinishedJson } from '../../lib/api/plays.ts';
import type { SongId } from '../../lib/ids.ts';
import { isFinished, openBookmark, resumeMsOf } from '../../lib/playback/marks.ts';
import type { Report } from '../../lib/playback/progress.ts';
import type { Millis, WallClock } from '../../lib/time.ts';
import { isAudiobook } from '../../storage/library/audiobooks.ts';
import type { Profile } from '../user-data/base/profile.ts';
import { allIdsOf } from '../user-data/base/song-relations.ts';
import { markedRecordings, openBookmarks, recordingOf, type Stores } from '../library/progress.ts';

export function bookmarksJson(
  profile: Profile,
  { people, library }: Stores,
): { readonly bookmarks: BookmarkJson[]; readonly finished: FinishedJson[] } {
  const bookmarks = openBookmarks(people, profile).map((bookmark): BookmarkJson => {
    const { song, positionMs, comment, at, jump } = bookmark;
    const recording = recordingOf(song, library);
    return {
      songIds: allIdsOf(song, library.recordings),
      positionMs,
      resumeMs: recording ? resumeMsOf(recording, { bookmark }) : 0,
      audiobook: isAudiobook(library.song(song)),
      comment,
      changedAtMs: at,
      ...(jump && { jump }),
    };
  });

  const finished = markedRecordings(people, profile).flatMap(({ song, marks }): FinishedJson | [] => {
    const { bookmark, finishedAt } = marks;
    if (finishedAt === undefined || !isFinished(marks)) return [];

    const place = bookmark && !openBookmark(marks) && { positionMs: bookmark.positionMs, changedAtMs: bookmark.at };
    return { songIds: allIdsOf(song, library.recordings), finishedAtMs: finishedAt, ...(place && { place }) };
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
export function reportsOf({ places, sentAt = Date.now() }: PlacesRequest, library: Stores['library']): Report[] {
  // A time in the future means that the client's clock was put back. Its latest place then counts as heard just now.
  const clientNow = places.reduce((latest, { at = 0 }) => Math.max(latest, at), sentAt);
  return places.flatMap(({ song, at, ...place }) => {
    const recording = recordingOf(song, library);
    return recording ? { ...place, recording, lateByMs: at === undefined ? undefined : clientNow - at } : [];
  });
}
