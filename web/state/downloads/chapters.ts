// Stores the chapters of downloaded books and long recordings, which the lists of songs don't include.
import type { FileChaptersJson } from '../../../lib/api/library.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { askComputer, isNotFound } from '../../api/client.ts';
import type { DownloadStore } from '../../storage/downloads.ts';
import { isResumable, toRecording } from '../player/bookmarks.ts';

/** A song or book stays downloaded after it has left the library. */
function ignoreNotFound(error: Error): undefined {
  if (!isNotFound(error)) throw error;
}

export async function storeChapters(song: SongJson, store: DownloadStore): Promise<void> {
  if (!isResumable(song)) return;

  const answer = await askComputer('GET /api/songs/:id', { params: { id: song.id } }).catch(ignoreNotFound);
  if (answer) await store.set('chapters', song.id, answer.chapters ?? []);
}

/** A book gains chapters or better titles when its files are read again, without its audio changing. */
async function updateBook(id: string, downloaded: ReadonlySet<string>, store: DownloadStore): Promise<void> {
  const answer = await askComputer('GET /api/albums/:id/chapters', { params: { id } }).catch(ignoreNotFound);
  for (const file of answer?.files ?? []) {
    const isSame = JSON.stringify(await store.get('chapters', file.id)) === JSON.stringify(file.chapters);
    if (downloaded.has(file.id) && !isSame) await store.set('chapters', file.id, file.chapters);
  }
}

/** Updates the books, and completes the songs that release 0.8 or earlier downloaded or that have become books since. */
export async function storeMissingChapters(songs: readonly SongJson[], store: DownloadStore): Promise<void> {
  const downloaded = new Set(await store.ids('audio'));
  const stored = songs.filter(({ id }) => downloaded.has(id));

  const books = new Set(stored.filter((song) => toRecording(song).kind === 'part').map(({ albumId }) => albumId));
  for (const id of books) if (id) await updateBook(id, downloaded, store);

  const complete = new Set(await store.ids('chapters'));
  for (const song of stored) if (!complete.has(song.id)) await storeChapters(song, store);
}

export async function storedChapters(songs: readonly SongJson[], store: DownloadStore): Promise<FileChaptersJson[]> {
  const files = await Promise.all(
    songs.map(async ({ id }) => ({ id, chapters: (await store.get('chapters', id)) ?? [] })),
  );
  return files.filter(({ chapters }) => chapters.length > 0);
}
