// The menu of one or several rows of a song list.
import { type MenuItem, openMenu } from '../../components/menu.tsx';
import { songMenuOf } from './song-menu.ts';
import { type List, movesInto, type Picked, songsOf } from './list.ts';
import { common, songList as words } from '../../locales/texts.ts';

export function menuOf<T>(list: List<T>, picked: readonly Picked<T>[]): MenuItem[] {
  const { remove, onMove, worksOffline } = list;
  const toTop = movesInto(picked, 0);
  const own: MenuItem[] = [];
  if (remove)
    own.push({
      icon: 'less',
      text: remove.label,
      key: 'Del',
      worksOffline,
      act: () => remove.act(picked.map(({ item }) => item)),
    });
  if (onMove && toTop.length > 0) own.push({ icon: 'up', text: words.toTop, worksOffline, act: () => onMove(toTop) });
  return [...own, ...songMenuOf(songsOf(list, picked))];
}

export function openRowMenu<T>(event: MouseEvent, title: string, list: List<T>, picked: readonly Picked<T>[]): void {
  openMenu(event, picked.length > 1 ? common.songs(picked.length) : title, menuOf(list, picked));
}
