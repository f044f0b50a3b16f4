// Actions for a folder and everything below it.
import type { FolderJson } from '../../../lib/api/tree.ts';
import { PLAYLIST_ITEMS_MAX } from '../../../lib/limits.ts';
import { isGuest } from '../../api/session.ts';
import { linkItem, type MenuItem } from '../../components/menu.tsx';
import { showToast } from '../../components/toast.tsx';
import { number } from '../../locales/format.ts';
import { browse as words, downloads } from '../../locales/later-texts.ts';
import { common, songMenu } from '../../locales/texts.ts';
import { downloader } from '../../state/downloads/downloads.ts';
import { fetchSongs, type LoadSongs, playAll } from '../../state/library/paged-songs.ts';
import type { Source } from '../../state/player/queue.ts';
import { readList } from '../../state/player/read-list.ts';
import { addToPlaylist } from '../../widgets/song-list/song-menu.ts';

type Folder = Pick<FolderJson, 'id' | 'name'>;

/** The top folder has no name, and its address has no id. */
export const folderSource = ({ id, name }: Folder): Source =>
  name === '' ? { name: words.folders, href: '/folders' } : { name, href: `/folders/${id}` };

function songsBelow(folder: Folder): LoadSongs {
  const { href } = folderSource(folder);
  const id = folder.name === '' ? undefined : folder.id;
  return (page, shuffle) => readList(href, 'GET /api/tree/songs', { query: { folder: id, ...page, shuffle } });
}

export const playFolder = (folder: Folder, isShuffled: boolean): Promise<void> =>
  playAll(songsBelow(folder), folderSource(folder), isShuffled);

export async function addFolderToPlaylist(folder: Folder): Promise<void> {
  const load = songsBelow(folder);
  const { total } = await load({ offset: 0, limit: 1 });
  if (total > PLAYLIST_ITEMS_MAX) showToast(words.tooLarge(number(PLAYLIST_ITEMS_MAX)));
  else await addToPlaylist(await fetchSongs(load));
}

function downloadItems(source: Source): MenuItem[] {
  const active = downloader.value;
  const lists = active?.lists.value;
  if (!lists) return [];
  return lists.some(({ href }) => href === source.href)
    ? [linkItem({ icon: 'check', text: common.downloadsPage, href: '/downloads', worksOffline: true })]
    : [{ icon: 'download', text: downloads.download, act: () => active.add(source) }];
}

export function folderMenu(folder: Folder): MenuItem[] {
  const items: MenuItem[] = [
    { icon: 'play', text: common.play, worksOffline: true, act: () => playFolder(folder, false) },
    { icon: 'shuffle', text: common.shuffle, worksOffline: true, act: () => playFolder(folder, true) },
    ...downloadItems(folderSource(folder)),
  ];
  if (isGuest.value) return items;
  const add = (): Promise<void> => addFolderToPlaylist(folder);
  return [...items, { icon: 'list', text: songMenu.addToPlaylist, worksOffline: true, act: add }];
}
