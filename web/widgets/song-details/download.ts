// Saves the original file of a song, or those of an album or playlist as a ZIP.
import type { SongJson } from '../../../lib/api/songs.ts';
import { readApiError, urlOf } from '../../api/client.ts';
import { fetchWithFailover, NoResponseError } from '../../api/machines.ts';
import type { MenuItem } from '../../components/menu.tsx';
import { safeName, saveBlob, saveUrl } from '../../components/save.ts';
import { showToast } from '../../components/toast.tsx';
import { titleOf } from '../../components/names.ts';
import { songDetails as words } from '../../locales/later-texts.ts';

export function download(song: SongJson): Promise<void> {
  const path = urlOf('GET /api/songs/:id/audio', { params: { id: song.id }, query: { original: true } });
  const name = `${safeName([song.artist, titleOf(song)].filter(Boolean).join(' - '))}.${song.suffix ?? 'mp3'}`;
  return save(path, { name, title: titleOf(song) });
}

/** The menu item that saves the ZIP at a path. */
export const saveFilesItem = (path: string, title: string): MenuItem => ({
  icon: 'download',
  text: words.saveFiles,
  act: () => save(path, { name: `${safeName(title)}.zip`, title }),
});

async function save(path: string, { name, title }: { readonly name: string; readonly title: string }): Promise<void> {
  // A plain link would neither fail over nor explain why a song is unavailable.
  const response = await fetchWithFailover(path, { isStream: true });
  if (!response.ok) throw await readApiError(response);
  showToast(words.downloading(title));
  if (new URL(response.url).origin === location.origin) {
    // The browser's own download shows progress, and writes a large file straight to disk.
    await response.body?.cancel();
    return saveUrl(path, name);
  }
  // A link cannot log in to another computer.
  saveBlob(await response.blob().catch((error: unknown) => Promise.reject(new NoResponseError(error))), name);
}
