// Creating, filling, deleting and restoring playlists.
import type { ItemJson, PlaylistJson } from '../../../lib/api/playlists.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { api, type BodyOf, inGroups, isNotFound, SONGS_MAX } from '../../api/client.ts';
import { isConnected } from '../../api/connection.ts';
import { NoResponseError } from '../../api/machines.ts';
import { downloadStateOf } from '../../api/offline.ts';
import { isGuest, profile } from '../../api/session.ts';
import { navigate } from '../../components/navigate.ts';
import { showToast } from '../../components/toast.tsx';
import { savedId } from '../../storage/outbox.ts';
import { downloader } from '../downloads/downloads.ts';
import { additionOf, createLater, editLater, knownSongs, withdraw } from '../downloads/playlist-changes.ts';
import { isAtHome, type Owner, owner as deviceOwner } from '../downloads/owner.ts';
import { recordingOf } from '../library/marks.ts';
import { lastUsed, setLastUsed } from './last-used.ts';
import { playlists as words } from '../../locales/later-texts.ts';

/** Releases before 0.3 don't send `editable`. */
export const canEdit = ({ editable }: PlaylistJson): boolean => editable ?? !isGuest.value;

/** Rules or a file choose the songs of some playlists, whose other details can still be edited. */
export const canEditSongs = (playlist: PlaylistJson): boolean =>
  canEdit(playlist) && playlist.rules === undefined && !playlist.isFollowing;

/** People who own or changed a playlist, its owner first. */
export const peopleOf = ({ owner, editors = [] }: PlaylistJson): readonly string[] => [...new Set([owner, ...editors])];

/** Whether only this person made a playlist. */
export const isOwn = (playlist: PlaylistJson): boolean => peopleOf(playlist).every((name) => name === profile.value);

/** A song by its id, or by its names if nobody has it yet. */
export type Addable = string | NonNullable<ItemJson['called']>;

/** The items that can be added again. A song that has left the library is lost unless its names are known. */
export const addable = (items: readonly ItemJson[]): Addable[] =>
  items.flatMap(({ songId, song, called, missing }) => called ?? (song === null ? (missing ?? []) : songId));

/** Songs of one request that are known by their names only. */
const NAMES_MAX = 25;

/** Requests of which each holds either ids or names. */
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

interface Adding {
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
  { at, by, times }: Adding = {},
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

const mustWait = ({ outbox }: Owner, { id }: Target): boolean => !isConnected.peek() || outbox.isUnsaved(id);

/** Adds a song now, or once a computer can take it. @returns ids of the new items */
export async function addSong(playlist: Target, song: SongJson): Promise<readonly string[]> {
  const who = deviceOwner.peek();
  if (!who || !isDownloaded(playlist) || !mustWait(who, playlist)) return addSongs(playlist.id, [song.id]);
  const addition = additionOf(song);
  editLater(who, playlist, [addition]);
  return [addition.item];
}

/** Removes items now, or once a computer can take that.
 *  @returns a function that cancels the removal, or returns false if it has been sent */
export async function removeItems(playlist: Target, items: readonly string[]): Promise<() => boolean> {
  const who = isDownloaded(playlist) && deviceOwner.peek();
  if (!who || !mustWait(who, playlist)) {
    try {
      for (const some of inGroups(items))
        await api('POST /api/playlists/:id/remove', { params: { id: savedId(playlist.id) }, body: { items: some } });
      return () => false;
    } catch (error) {
      if (!who || !(error instanceof NoResponseError)) throw error;
    }
  }
  const edits = inGroups(items).map((some) => ({ kind: 'removal', items: some }) as const);
  const removals = editLater(who, playlist, edits);
  return () => {
    const areWaiting = removals.every((one) => who.outbox.has(one));
    if (areWaiting) withdraw(who, removals);
    return areWaiting;
  };
}

interface NewPlaylist extends Pick<PlaylistJson, 'visibility'> {
  readonly name: string;
  readonly songs?: readonly Addable[];
  readonly rules?: object;
}

/** @returns the id of the new playlist */
export async function createPlaylist({ name, songs = [], rules, visibility }: NewPlaylist): Promise<string> {
  // Computers with an older version refuse fields that they don't know, so defaults are left out.
  const details = { visibility: visibility === 'collaborative' ? undefined : visibility };
  const { id } = await api('POST /api/playlists', { body: { profile: profile.value, name, rules, ...details } });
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

async function duplicatesIn(id: string, songs: readonly string[]): Promise<ReadonlySet<string>> {
  const found: string[] = [];
  try {
    for (const some of inGroups(songs))
      found.push(
        ...(await api('POST /api/playlists/:id/duplicates', { params: { id: savedId(id) }, body: { songs: some } }))
          .songs,
      );
  } catch (error) {
    // Releases before 0.3 lack this route. If the playlist itself is gone, adding reports that.
    if (!isNotFound(error as Error)) throw error;
  }
  return new Set(found);
}

type Target = Pick<PlaylistJson, 'id' | 'name'>;

export interface PreparedAddition {
  /** Name of the playlist. */
  readonly name: string;
  readonly songs: readonly SongJson[];
  /** The songs that the playlist doesn't have yet. */
  readonly others: readonly SongJson[];
  readonly add: (songs: readonly SongJson[]) => Promise<void>;
}

/** Finds out which of the songs the playlist lacks. Nothing changes until the caller calls `add`. */
export async function prepareAddition(playlist: Target, songs: readonly SongJson[]): Promise<PreparedAddition> {
  const who = deviceOwner.peek();
  if (who && mustWait(who, playlist)) return prepareOfflineAddition(who, playlist, songs);
  let duplicates: ReadonlySet<string>;
  try {
    duplicates = await duplicatesIn(
      playlist.id,
      songs.map(({ id }) => id),
    );
  } catch (error) {
    if (who && error instanceof NoResponseError) return prepareOfflineAddition(who, playlist, songs);
    throw error;
  }
  const others = songs.filter(({ id }) => !duplicates.has(id));
  return { name: playlist.name, songs, others, add: (chosen) => addWithUndo(playlist, chosen) };
}

async function prepareOfflineAddition(
  who: Owner,
  playlist: Target,
  songs: readonly SongJson[],
): Promise<PreparedAddition> {
  const present = new Set((await knownSongs(who, playlist.id)).map(recordingOf));
  const others = songs.filter((song) => !present.has(recordingOf(song)));
  const add = async (chosen: readonly SongJson[]): Promise<void> => {
    const additions = editLater(who, playlist, chosen.map(additionOf));
    setLastUsed(playlist);
    showToast(words.added(chosen.length, playlist.name), () => {
      const sent = additions.flatMap((one) => ('item' in one && !who.outbox.has(one) ? one.item : []));
      withdraw(who, additions);
      return removeItems(playlist, sent);
    });
  };
  return { name: playlist.name, songs, others, add };
}

async function addWithUndo(playlist: Target, chosen: readonly SongJson[]): Promise<void> {
  const { id, name } = playlist;
  const songs = chosen.map((song) => song.id);
  const items = await addSongs(id, songs).catch((error: Error) => {
    // Nobody can use a playlist that is gone.
    if (isNotFound(error) && lastUsed.peek()?.id === id) setLastUsed(null);
    throw error;
  });
  setLastUsed(playlist);
  showToast(words.added(songs.length, name), () => removeItems(playlist, items));
}
