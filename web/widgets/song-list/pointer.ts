// How a row reacts to a mouse and to a finger. A click selects and a double-click plays. A tap plays, a long press
// opens the menu, the handle reorders, and a swipe to the right adds to the queue.
import type { HTMLAttributes } from 'preact';
import { showError } from '../../components/toast.tsx';
import { drag } from './drag.ts';
import { type List, movesInto, type Picked, songsOf } from './list.ts';
import { openRowMenu } from './menu.ts';
import type { Selection } from './selection.ts';
import { isOnControl } from '../../components/is-on-control.ts';
import { afterLongPress } from '../../components/long-press.ts';
import { followSwipe } from '../../components/swipe.ts';
import { addToQueue } from './song-menu.ts';
import { lacksComputer } from '../../components/needs-computer.tsx';

let isTouch = false;

export function pointerHandlers<T>(
  row: Picked<T>,
  { list, selection, title, play }: { list: List<T>; selection: Selection<T>; title: string; play: () => void },
): HTMLAttributes<HTMLDivElement> {
  const showMenu = (event: MouseEvent): void => openRowMenu(event, row, { list, selection, title });
  return {
    onPointerDown(event) {
      isTouch = event.pointerType === 'touch';
      const isGrip = isOnControl(event, '.grip');
      const song = list.songOf(row.item);
      if (song && !isGrip) followSwipe(event, { right: { icon: 'addToQueue', act: () => addToQueue([song]) } });
      if (isTouch && !isGrip) return afterLongPress(() => showMenu(event));
      if (event.button !== 0 || (!isGrip && isOnControl(event, 'button'))) return;
      const grid = event.currentTarget.closest('.song-grid') as HTMLElement;
      drag(event, () => {
        const picked = selection.around(list, row);
        const onMove = lacksComputer(list) ? undefined : list.onMove;
        return { songs: songsOf(list, picked), grid, onGap: onMove && ((gap) => onMove(movesInto(picked, gap))) };
      });
    },
    onClick(event) {
      if (isOnControl(event)) return;
      if (event.shiftKey) selection.range(list, row.index).catch(showError);
      else if (event.ctrlKey || event.metaKey || selection.isByTouch.peek()) selection.toggle(list, row);
      else if (!isTouch) selection.only(list, row);
      else if (event.detail < 2) play();
    },
    onDblClick(event) {
      if (!isTouch && !isOnControl(event) && !event.ctrlKey && !event.metaKey && !event.shiftKey) play();
    },
    onContextMenu(event) {
      event.preventDefault();
      if (isTouch && isOnControl(event, '.grip')) return;
      if (!isTouch && selection.around(list, row).length === 1) selection.only(list, row);
      showMenu(event);
    },
  };
}
