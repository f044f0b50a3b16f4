// Stores the covers that were chosen for downloaded playlists. Other covers are stored with their songs.
import { fetchFromComputer, urlOf } from '../../api/client.ts';
import type { Download, DownloadStore } from '../../storage/downloads.ts';

export const chosenCovers = (lists: readonly Download[] = []): string[] =>
  lists.flatMap(({ playlist }) => playlist?.cover ?? []);

export async function storeChosenCovers(lists: readonly Download[] | undefined, store: DownloadStore): Promise<void> {
  for (const id of chosenCovers(lists)) {
    if (await store.get('covers', id)) continue;
    const response = await fetchFromComputer(urlOf('GET /api/covers/:id', { params: { id }, query: { size: 320 } }));
    if (response.ok) await store.set('covers', id, await response.blob());
  }
}
