// Saves the songs of a radio or a mix as a playlist.
import { showToast, showError } from '../../components/toast.tsx';
import { createPlaylist, removePlaylist } from './edit-playlists.ts';
import { mixes as words } from '../../locales/texts.ts';

export async function saveSongsAsPlaylist(name: string, songs: readonly string[]): Promise<void> {
  try {
    const id = await createPlaylist({ name, songs: [...new Set(songs)] });
    showToast(words.kept(name), () => removePlaylist(id));
  } catch (error) {
    showError(error);
  }
}
