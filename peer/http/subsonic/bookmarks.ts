// Calls by which apps save and read a person's position in a recording.
import { hasPlace, isInCredits } from '../../../lib/playback/resumable.ts';
import { placeInFile } from '../../library/chapter-places.ts';
import { bookmarkedMsOf, markedRecordings, openBookmarks, recordingOf, saveProgress } from '../../library/progress.ts';
import { songData } from '../shared.ts';
import type { Content } from './response.ts';
import { toSubsonicDate } from './format/date.ts';
import type { Call, Endpoints } from './endpoint.ts';
import { songIdOf } from './ids.ts';
import { unlessGone } from './queued.ts';
import { toSubsonicSongs } from './to-subsonic.ts';

/** Leaves out the bookmarks of songs that nobody has any more. */
async function getBookmarks(call: Call): Promise<Content> {
  const { peer, who } = call;
  const all = await songData(peer, async (people) =>
    openBookmarks(people, who.profile, await markedRecordings(people, who.profile)),
  );
  // Within a limit, a song may be found under the id of the same recording on another album.
  const songs = await call.scope.songs.getMany(all.map(({ song }) => song));
  const entries = await toSubsonicSongs(
    call,
    songs.filter((song) => song !== null),
  );
  const bookmark = all
    .filter((_, i) => songs[i] !== null)
    .map(({ positionMs, comment, createdAt, at }, i) => ({
      position: positionMs,
      username: who.name,
      comment: comment || undefined,
      created: toSubsonicDate(createdAt),
      changed: toSubsonicDate(at),
      entry: entries[i],
    }));
  return { bookmarks: { bookmark } };
}

/** Apps bookmark any song at any position. In a book or long recording, that is the person's place from now on. */
async function createBookmark({ peer, who, parameters }: Call): Promise<Content> {
  const song = songIdOf(parameters.text('id'));
  const positionMs = parameters.whole('position');
  const comment = parameters.maybeText('comment');
  const library = await (await peer.session()).catalog.library();

  await unlessGone(() =>
    peer.people((people) => {
      const recording = recordingOf(song, library);
      if (!recording || !hasPlace(recording)) return people.bookmarks.save(who, song, { positionMs, comment });
      const place = placeInFile({ recording, positionMs, chapter: library.recordings.chapterOf(song) });
      return saveProgress(who, { people, library, comment }, (progress) => progress.add(place));
    }),
  );
  return {};
}

/** Apps delete a bookmark both at the end and on request, so only one in the closing credits counts as finishing. */
async function deleteBookmark({ peer, who, parameters }: Call): Promise<Content> {
  const song = songIdOf(parameters.text('id'));
  // Some apps send this after every song, which must not leave a tombstone for each.
  const positionMs = await songData(peer, (people) => bookmarkedMsOf(people, who.profile, song));
  if (positionMs === undefined) return {};

  const library = await (await peer.session()).catalog.library();
  const recording = recordingOf(song, library);
  await peer.people((people) => {
    if (!recording || !hasPlace(recording)) return people.bookmarks.remove(who, song);

    const chapter = library.recordings.chapterOf(song);
    const isOver = isInCredits(positionMs, chapter ? chapter.endMs - chapter.startMs : recording.durationMs);
    return saveProgress(who, { people, library }, (progress) => {
      if (isOver) progress.add(placeInFile({ recording, positionMs, chapter, isOver }));
      // The earlier chapters stay heard.
      else if (chapter?.startMs) progress.add(placeInFile({ recording, positionMs: 0, chapter }));
      else progress.forget(recording);
    });
  });
  return {};
}

export const bookmarks: Endpoints = { getBookmarks, createBookmark, deleteBookmark };
