// Adds songs to a playlist and removes them. Edits of a downloaded playlist wait in the outbox while offline.
import type { ItemJson, PlaylistJson } from '../../../lib/api/playlists.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { api, type BodyOf, inGroups, SONGS_MAX } from '../../api/client.ts';
import { isConnected } from '../../api/connection.ts';
import { NoResponseError } from '../../api/machines.ts';
import { downloadStateOf } from '../../api/offline.ts';
import { profile } from '../../api/session.ts';
import { savedId } from '../../storage/outbox.ts';
import { additionOf, editLater, withdraw } from '../downloads/playlist-changes.ts';
import { type Owner, owner as deviceOwner } from '../downloads/owner.ts';

export type Target = Pick<PlaylistJson, 'id' | 'name'>;

/** A song by its id, or by its names if nobody has it yet. */
export type Addable = string | NonNullable<ItemJson['called']>;

/** The items that can be added again. A song that has left the library is lost unless its names are known. */
export const addable = (items: readonly ItemJson[]): Addable[] =>
  items.flatMap(({ songId, song, called, missing }) => called ?? (song === null ? (missing ?? []) : songId));

/** The most songs in one request that are known only by their names. */
const NAMES_MAX = 25;

/** Divides songs into requests, in order. A request holds either ids or names. */
function* requestsOf(songs: readonly Addable[]): Generator<BodyOf<'POST /api/playlists/:id/add'>> {
  for (let i = 0; i < songs.length;) {
    const kind = typeof songs[i];
    const some = songs.slice(i, i + (kind === 'string' ? SONGS_MAX : NAMES_MAX));
    const end = some.findIndex((song) => typeof song !== kind);
    if (end > 0) some.length = end;
    i += some.length;
    yield kind === 'string' ? { songs: some as string[] } : { called: some as object[] };
  }
}

interface AddOptions {
  /** Index of the first song. Default: the end. */
  readonly at?: number | undefined;
  /** Profile that adds them. Default: the listener of this browser. */
  readonly by?: string | null | undefined;
  /** When each song was first added, if this undoes a removal. */
  readonly times?: readonly number[] | undefined;
}

/** Puts songs into a playlist.
 *  @returns ids of the new items */
export async function addSongs(
  playlist: string,
  songs: readonly Addable[],
  { at, by, times }: AddOptions = {},
): Promise<readonly string[]> {
  const added: string[] = [];
  for (const request of requestsOf(songs)) {
    const addedAtMs = times?.slice(added.length, added.length + (request.songs ?? request.called ?? []).length);
    const { items } = await api('POST /api/playlists/:id/add', {
      params: { id: savedId(playlist) },
      body: {
        ...request,
        addedAtMs,
        at: at === undefined ? undefined : at + added.length,
        profile: by ?? profile.value,
      },
    });
    added.push(...items);
  }
  return added;
}

export const isDownloaded = ({ id }: Target): boolean => downloadStateOf(`/playlists/${id}`) !== undefined;

/** Whether an edit has to wait in the outbox: the page is offline, or no computer has the playlist yet. */
export const mustWait = ({ outbox }: Owner, { id }: Target): boolean => !isConnected.peek() || outbox.isUnsaved(id);

/** Adds a song now, or once a computer can take it. @returns ids of the new items */
export async function addSong(playlist: Target, song: SongJson): Promise<readonly string[]> {
  const owner = deviceOwner.peek();
  if (!owner || !isDownloaded(playlist) || !mustWait(owner, playlist)) return addSongs(playlist.id, [song.id]);
  const addition = additionOf(song);
  editLater(owner, playlist, [addition]);
  return [addition.item];
}

/** Removes items now, or once a computer can take that.
 *  @returns a function that cancels the removal, or returns false if it has been sent */
export async function removeItems(playlist: Target, items: readonly string[]): Promise<() => boolean> {
  const owner = isDownloaded(playlist) && deviceOwner.peek();
  if (!owner || !mustWait(owner, playlist)) {
    try {
      for (const some of inGroups(items))
        await api('POST /api/playlists/:id/remove', { params: { id: savedId(playlist.id) }, body: { items: some } });
      return () => false;
    } catch (error) {
      // If no computer responded, a downloaded playlist falls back on the outbox.
      if (!owner || !(error instanceof NoResponseError)) throw error;
    }
  }

  // The playlist is downloaded, and no computer can take the removal yet.
  const edits = inGroups(items).map((some) => ({ kind: 'removal', items: some }) as const);
  const removals = editLater(owner, playlist, edits);
  return () => {
    const areWaiting = removals.every((one) => owner.outbox.has(one));
    if (areWaiting) withdraw(owner, removals);
    return areWaiting;
  };
}
