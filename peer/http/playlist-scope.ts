// Applies a person's limit to playlists. A `Viewer` has already decided which ones are private.
import { PeerError } from '../../lib/errors.ts';
import type { PlaylistId, SongId } from '../../lib/ids.ts';
import type { Totals } from '../library/playlist-totals.ts';
import { songWithin } from '../library/scope.ts';
import type { DeletedPlaylist, Playlist } from '../user-data/playlists/playlist.ts';
import type { Viewer } from '../user-data/viewer.ts';
import type { ScopedCall } from './shared.ts';

/** Leaves out other people's playlists that have songs, but none within the limit. */
export async function playlistsWithin(
  { core, scope: { limit, profile } }: ScopedCall,
  playlists: readonly Playlist[],
): Promise<readonly Playlist[]> {
  if (!limit) return playlists;

  const { catalog, playlistTotals } = await core.session();
  // A song that hasn't been loaded yet must not pass for one outside the limit.
  await catalog.settled();
  const ofOthers = playlists.filter((playlist) => playlist.profile !== profile);
  const totals = await playlistTotals.of(ofOthers, limit);
  return playlists.filter(({ id }) => !totals.get(id)?.isOutsideLimit);
}

/** The songs of a deleted playlist aren't looked up, so a person with a limit only gets those that they have known. */
export const isKnownTo = ({ limit, profile }: ScopedCall['scope'], playlist: DeletedPlaylist): boolean =>
  !limit || playlist.profile === profile || playlist.deletion.by === profile;

/** Returns a test of whether the limit lets the playlist with an id be named, which may have been deleted. */
export async function playlistLimitTest(call: ScopedCall, viewer: Viewer): Promise<(id: PlaylistId) => boolean> {
  if (!call.scope.limit) return () => true;

  const { playlists } = (await call.core.session()).people;
  const shown = new Set((await playlistsWithin(call, viewer.playlists())).map(({ id }) => id));
  return (id) => {
    const deleted = playlists.deleted(id);
    return deleted ? isKnownTo(call.scope, deleted) : shown.has(id);
  };
}

/** Like `viewer.playlist`. @throws PeerError NOT_FOUND, also for a playlist that the limit leaves out */
export async function openPlaylist(call: ScopedCall, viewer: Viewer, id: PlaylistId): Promise<Playlist> {
  const [playlist] = await playlistsWithin(call, [viewer.playlist(id)]);
  if (playlist) return playlist;
  throw new PeerError('NOT_FOUND', 'there is no such playlist; it may have been deleted');
}

/** @throws PeerError FORBIDDEN, NOT_FOUND */
export const openEditablePlaylist = async (call: ScopedCall, viewer: Viewer, id: PlaylistId): Promise<Playlist> =>
  viewer.editablePlaylist((await openPlaylist(call, viewer, id)).id);

/** @throws PeerError if a smart playlist has the rules of a newer version, for which totals are just empty */
export async function totalsWithin({ core, scope }: ScopedCall, playlist: Playlist): Promise<Totals> {
  const { playlistTotals, smartLists } = await core.session();
  const totals = await playlistTotals.ofOne(playlist, scope.limit);
  if (playlist.rules !== null && totals.songs.length === 0) await smartLists.songs(playlist.id);
  return totals;
}

/** The ids under which a person adds songs to a playlist. @throws PeerError NOT_FOUND for a song outside the limit */
export async function songsToAdd({ core, scope }: ScopedCall, songs: readonly SongId[]): Promise<readonly SongId[]> {
  if (!scope.limit) return songs;

  const library = await (await core.session()).catalog.library();
  return songs.map((song) => {
    const allowed = songWithin(library, scope.limit, song);
    if (allowed) return allowed;
    throw new PeerError('NOT_FOUND', `there is no song ${song} in the library`);
  });
}
