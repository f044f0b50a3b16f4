// Implements "Add to playlist" in two steps: it looks for duplicates, and then adds the chosen songs with an Undo.
import type { SongJson } from '../../../lib/api/songs.ts';
import { api, inGroups, isNotFound } from '../../api/client.ts';
import { NoResponseError } from '../../api/machines.ts';
import { showToast } from '../../components/toast.tsx';
import { savedId } from '../../storage/outbox.ts';
import { additionOf, editLater, knownSongs, withdraw } from '../downloads/playlist-changes.ts';
import { type Owner, owner as deviceOwner } from '../downloads/owner.ts';
import { recordingOf } from '../library/marks.ts';
import { lastUsed, setLastUsed } from './last-used.ts';
import { addSongs, mustWait, removeItems, type Target } from './playlist-songs.ts';
import { playlists as words } from '../../locales/later-texts.ts';

async function duplicatesIn(id: string, songs: readonly string[]): Promise<ReadonlySet<string>> {
  const found: string[] = [];
  try {
    for (const some of inGroups(songs))
      found.push(
        ...(await api('POST /api/playlists/:id/duplicates', { params: { id: savedId(id) }, body: { songs: some } }))
          .songs,
      );
  } catch (error) {
    // If the playlist is gone, adding reports that.
    if (!isNotFound(error as Error)) throw error;
  }
  return new Set(found);
}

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
  const owner = deviceOwner.peek();
  if (owner && mustWait(owner, playlist)) return prepareOfflineAddition(owner, playlist, songs);
  let duplicates: ReadonlySet<string>;
  try {
    duplicates = await duplicatesIn(
      playlist.id,
      songs.map(({ id }) => id),
    );
  } catch (error) {
    if (owner && error instanceof NoResponseError) return prepareOfflineAddition(owner, playlist, songs);
    throw error;
  }
  const others = songs.filter(({ id }) => !duplicates.has(id));
  return { name: playlist.name, songs, others, add: (chosen) => addWithUndo(playlist, chosen) };
}

async function prepareOfflineAddition(
  owner: Owner,
  playlist: Target,
  songs: readonly SongJson[],
): Promise<PreparedAddition> {
  const present = new Set((await knownSongs(owner, playlist.id)).map(recordingOf));
  const others = songs.filter((song) => !present.has(recordingOf(song)));
  const add = async (chosen: readonly SongJson[]): Promise<void> => {
    const additions = editLater(owner, playlist, chosen.map(additionOf));
    setLastUsed(playlist);
    showToast(words.added(chosen.length, playlist.name), () => {
      // Undo withdraws the additions that are still waiting, and removes those that have been sent.
      const sent = additions.flatMap((one) => ('item' in one && !owner.outbox.has(one) ? one.item : []));
      withdraw(owner, additions);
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
