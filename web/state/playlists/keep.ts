// Saves the songs of a radio or a mix as a playlist.
import { tell, tellTrouble } from '../../components/toast.tsx';
import { makePlaylist, removePlaylist } from './making.ts';
import { mixes as words } from '../../locales/texts.ts';

export async function keep(name: string, songs: readonly string[]): Promise<void> {
  try {
    const id = await makePlaylist({ name, songs: [...new Set(songs)] });
    tell(words.kept(name), () => removePlaylist(id));
  } catch (error) {
    tellTrouble(error);
  }
}
