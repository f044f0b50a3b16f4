// Makes a playlist that follows a folder of this computer.
import { apiHere } from '../../api/client.ts';
import { profile } from '../../api/session.ts';
import { navigate } from '../../components/navigate.ts';
import { imports as words, playlists } from '../../locales/later-texts.ts';
import { pickFolder } from '../setup/folder-picker.tsx';

export async function followFolder(path: string): Promise<void> {
  const { id } = await apiHere('POST /api/folders/playlist', { body: { profile: profile.peek(), path, follow: true } });
  navigate(`/playlists/${id}`);
}

export const reasons = {
  NOT_FOUND: words.noScannedSongs,
  TOO_LARGE: words.folderTooLarge,
  BUSY: words.folderIncomplete,
};

export async function pickPlaylistFolder(): Promise<void> {
  const start = (await apiHere('GET /api/folders').catch(() => []))[0]?.path;
  pickFolder({ title: playlists.followFolder, action: words.makePlaylist, act: followFolder, start, reasons });
}
