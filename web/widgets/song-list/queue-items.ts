// The menu items that queue a whole list, such as an album.
import type { SongJson } from '../../../lib/api/songs.ts';
import type { MenuItem } from '../../components/menu.tsx';
import { songMenu as words } from '../../locales/texts.ts';
import { addToQueue, enqueue, playNext } from './song-menu.ts';

const playLast = (songs: readonly SongJson[]): void => enqueue(songs, 'last', words.isInQueue);

export function queueItems(songs: readonly SongJson[] | (() => Promise<readonly SongJson[]>)): MenuItem[] {
  const item = (icon: 'addToQueue' | 'playLast' | 'playNext', add: typeof playNext): MenuItem => ({
    icon,
    text: words[icon],
    worksOffline: true,
    act: () => (typeof songs === 'function' ? songs().then(add) : add(songs)),
  });
  return [item('playNext', playNext), item('addToQueue', addToQueue), item('playLast', playLast)];
}
