// The menu of one or several rows of a song list.
import { type MenuItem, openMenu } from '../../components/menu.tsx';
import { songMenuOf } from './song-menu.ts';
import { type List, movesInto, type Picked, songsOf } from './list.ts';
import type { Selection } from './selection.ts';
import { common, songList as words } from '../../locales/texts.ts';

/** @param select starts a selection by touch. It takes the place of Move to top, which the selection's menu has. */
export function menuOf<T>(list: List<T>, picked: readonly Picked<T>[], select?: () => void): MenuItem[] {
  const { remove, onMove, worksOffline } = list;
  const toTop = movesInto(picked, 0);
  const own: MenuItem[] = [];
  if (remove)
    own.push({
      icon: 'less',
      text: remove.label,
      key: 'Del',
      worksOffline: remove.worksOffline ?? worksOffline,
      act: () => remove.act(picked.map(({ item }) => item)),
    });
  if (select) own.push({ icon: 'check', text: words.select, worksOffline: true, act: select });
  else if (onMove && toTop.length > 0)
    own.push({ icon: 'up', text: words.toTop, worksOffline, act: () => onMove(toTop) });
  return songMenuOf(songsOf(list, picked), own);
}

export function openRowMenu<T>(
  event: MouseEvent,
  row: Picked<T>,
  { list, selection, title }: { list: List<T>; selection: Selection<T>; title: string },
): void {
  const picked = selection.around(list, row);
  const isTouch = (event as PointerEvent).pointerType === 'touch' || matchMedia('(pointer: coarse)').matches;
  const select = (): void => {
    selection.only(list, row);
    selection.isByTouch.value = true;
  };
  const items = menuOf(list, picked, isTouch && !selection.isByTouch.peek() ? select : undefined);
  openMenu(event, picked.length > 1 ? common.songs(picked.length) : title, items);
}
