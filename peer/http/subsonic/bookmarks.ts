// Calls by which apps save and read a person's position in a recording.
import { isAtEnd, isInCredits } from '../../../lib/playback/resumable.ts';
import { savePlaces } from '../../playback/progress.ts';
import { songData } from '../shared.ts';
import type { Content } from './response.ts';
import { toSubsonicDate } from './format/date.ts';
import type { Call, Endpoints } from './endpoint.ts';
import { songIdOf } from './ids.ts';
import { songsOf } from './lists.ts';
import { unlessGone } from './queued.ts';
import { toSubsonicSongs } from './to-subsonic.ts';

/** Leaves out the bookmarks of songs that nobody has any more. */
async function getBookmarks(call: Call): Promise<Content> {
  const { peer, who } = call;
  const all = await songData(peer, ({ bookmarks }) => bookmarks.of(who.profile));
  const songs = await songsOf(
    call,
    all.map(({ song }) => song),
  );
  const entries = await toSubsonicSongs(call, songs);
  const entryOf = new Map(songs.map(({ id }, i) => [id, entries[i]]));
  const bookmark = all
    .filter(({ song }) => entryOf.has(song))
    .map(({ song, positionMs, comment, createdAt, changedAt }) => ({
      position: positionMs,
      username: who.name,
      comment: comment || undefined,
      created: toSubsonicDate(createdAt),
      changed: toSubsonicDate(changedAt),
      entry: entryOf.get(song),
    }));
  return { bookmarks: { bookmark } };
}

/** Apps bookmark any song at any position. A bookmark also finishes a long recording, or restarts a finished one. */
async function createBookmark({ peer, who, parameters }: Call): Promise<Content> {
  const song = songIdOf(parameters.text('id'));
  const positionMs = parameters.whole('position');
  const comment = parameters.maybeText('comment');
  await unlessGone(() => peer.people((people) => people.bookmarks.save(who, song, { positionMs, comment })));

  const library = await (await peer.session()).catalog.library();
  await peer.people(async (people) => {
    const wasFinished = people.finished.timeOf(who.profile, song) !== undefined;
    if (wasFinished || isAtEnd(positionMs, library.song(song)?.durationMs ?? 0))
      await savePlaces(who, [{ song, positionMs }], { people, library });
  });
  return {};
}

/** Apps delete a bookmark both at the end and on request, so only one in the closing credits counts as finishing. */
async function deleteBookmark({ peer, who, parameters }: Call): Promise<Content> {
  const song = songIdOf(parameters.text('id'));
  // Some apps send this after every song, which must not leave a tombstone for each.
  const positionMs = await songData(peer, (people) => people.bookmarks.positionOf(who.profile, song));
  if (positionMs === undefined) return {};

  await peer.people((people) => people.bookmarks.remove(who, song));
  const library = await (await peer.session()).catalog.library();
  if (isInCredits(positionMs, library.song(song)?.durationMs ?? 0))
    await peer.people((people) => savePlaces(who, [{ song, positionMs, isFinished: true }], { people, library }));
  return {};
}

export const bookmarks: Endpoints = { getBookmarks, createBookmark, deleteBookmark };
