// Stores the chapters of downloaded books and long recordings, which the lists of songs don't include.
import type { SongJson } from '../../../lib/api/songs.ts';
import { askComputer, isNotFound } from '../../api/client.ts';
import type { DownloadStore } from '../../storage/downloads.ts';
import { isResumable } from '../player/bookmarks.ts';

export async function storeChapters(song: SongJson, store: DownloadStore): Promise<void> {
  if (!isResumable(song)) return;

  try {
    const { chapters = [] } = await askComputer('GET /api/songs/:id', { params: { id: song.id } });
    await store.set('chapters', song.id, chapters);
  } catch (error) {
    // A song stays downloaded after it has left the library.
    if (!isNotFound(error as Error)) throw error;
  }
}

/** Completes the songs that release 0.8 or earlier downloaded, and those that have become books since. */
export async function storeMissingChapters(songs: readonly SongJson[], store: DownloadStore): Promise<void> {
  const downloaded = new Set(await store.ids('audio'));
  const complete = new Set(await store.ids('chapters'));
  for (const song of songs) {
    if (downloaded.has(song.id) && !complete.has(song.id)) await storeChapters(song, store);
  }
}
