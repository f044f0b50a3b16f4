// Stores the covers of downloaded playlists and albums. A song's own cover is stored with the song.
import { fetchFromComputer, urlOf } from '../../api/client.ts';
import type { Download, DownloadStore } from '../../storage/downloads.ts';

export const listCovers = (lists: readonly Download[] = []): Set<string> =>
  new Set(
    lists
      .flatMap(({ playlist, songs }) => [playlist?.cover, ...songs.map((song) => song.albumCover)])
      .filter((id) => typeof id === 'string'),
  );

export async function storeListCovers(lists: readonly Download[] | undefined, store: DownloadStore): Promise<void> {
  for (const id of listCovers(lists)) {
    if (await store.get('covers', id)) continue;
    const response = await fetchFromComputer(urlOf('GET /api/covers/:id', { params: { id }, query: { size: 320 } }));
    if (response.ok) await store.set('covers', id, await response.blob());
  }
}
