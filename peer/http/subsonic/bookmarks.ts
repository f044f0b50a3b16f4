// Calls by which apps save and read a person's position in a recording.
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

export const bookmarks: Endpoints = {
  getBookmarks,
  createBookmark: async ({ peer, who, parameters }) => {
    const song = songIdOf(parameters.text('id'));
    const place = { positionMs: parameters.whole('position'), comment: parameters.maybeText('comment') };
    await unlessGone(() => peer.people((people) => people.bookmarks.save(who, song, place)));
    return {};
  },
  deleteBookmark: async ({ peer, who, parameters }) => {
    const song = songIdOf(parameters.text('id'));
    // Some apps send this after every song, which must not leave a tombstone for each.
    const positionMs = await songData(peer, (people) => people.bookmarks.positionOf(who.profile, song));
    if (positionMs !== undefined) await peer.people((people) => people.bookmarks.remove(who, song));
    return {};
  },
};
