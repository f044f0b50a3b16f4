// Creates, renames, deletes and restores playlists.
import type { PlaylistJson } from '../../../lib/api/playlists.ts';
import { api } from '../../api/client.ts';
import { isConnected } from '../../api/connection.ts';
import { profile } from '../../api/session.ts';
import { navigate } from '../../components/navigate.ts';
import { downloader } from '../downloads/downloads.ts';
import { createLater } from '../downloads/playlist-changes.ts';
import { isAtHome } from '../downloads/owner.ts';
import { lastUsed, setLastUsed } from './last-used.ts';
import { type Addable, addSongs } from './playlist-songs.ts';

interface NewPlaylist extends Pick<PlaylistJson, 'visibility'> {
  readonly name: string;
  readonly songs?: readonly Addable[];
  readonly rules?: object;
}

/** @returns the id of the new playlist */
export async function createPlaylist({ name, songs = [], rules, visibility }: NewPlaylist): Promise<string> {
  const { id } = await api('POST /api/playlists', { body: { profile: profile.value, name, rules, visibility } });
  await addSongs(id, songs);
  return id;
}

/** Creates an empty playlist, also offline if this device has downloads. @returns its id */
export async function createEmptyPlaylist(name: string, visibility?: PlaylistJson['visibility']): Promise<string> {
  const active = downloader.peek();
  const isAway = active?.lists.peek()?.length && !(isConnected.peek() && (await isAtHome(active.owner)));
  return isAway ? createLater(active, name, visibility) : createPlaylist({ name, visibility });
}

export async function renamePlaylist(id: string, name: string): Promise<void> {
  await api('POST /api/playlists/:id/rename', { params: { id }, body: { name } });
  if (lastUsed.peek()?.id === id) setLastUsed({ id, name });
}

export const removePlaylist = (id: string): Promise<unknown> =>
  api('POST /api/playlists/:id/delete', { params: { id }, body: { profile: profile.value } });

/** Restores a deleted playlist, and opens it. */
export async function restorePlaylist(id: string): Promise<void> {
  navigate(`/playlists/${(await api('POST /api/playlists/:id/restore', { params: { id } })).id}`);
}
