// How a row reacts to a mouse and to a finger. A click selects and a double-click plays. A tap plays, a long press
// selects and enables the drag handles, and a swipe to the right adds to the queue.
import type { HTMLAttributes } from 'preact';
import { showError } from '../../components/toast.tsx';
import { drag } from './drag.ts';
import { type List, movesInto, type Picked, songsOf } from './list.ts';
import { openRowMenu } from './menu.ts';
import type { Selection } from './selection.ts';
import { afterLongPress } from '../../components/long-press.ts';
import { followSwipe } from '../../components/swipe.ts';
import { addToQueue } from './song-menu.ts';
import { lacksComputer } from '../../components/needs-computer.tsx';

let press = { isTouch: false, isLong: false };

const isOnControl = ({ target }: Event, controls = 'a, button'): boolean =>
  (target as Element).closest(controls) !== null;

export function pointerHandlers<T>(
  row: Picked<T>,
  { list, selection, title, play }: { list: List<T>; selection: Selection<T>; title: string; play: () => void },
): HTMLAttributes<HTMLDivElement> {
  const selectByTouch = (): void => {
    if (press.isLong) return;
    press.isLong = true;
    selection.isByTouch.value = true;
    selection.toggle(list, row);
  };
  return {
    onPointerDown(event) {
      press = { isTouch: event.pointerType === 'touch', isLong: false };
      const isGrip = isOnControl(event, '.grip') && (!press.isTouch || selection.isByTouch.peek());
      const song = list.songOf(row.item);
      if (song && !isGrip) followSwipe(event, { right: () => press.isLong || addToQueue([song]) });
      if (event.button !== 0 || (!isGrip && isOnControl(event, 'button'))) return;
      if (press.isTouch && !isGrip) return afterLongPress(selectByTouch);
      const grid = event.currentTarget.closest('.song-grid') as HTMLElement;
      drag(event, () => {
        const picked = selection.around(list, row);
        const onMove = lacksComputer(list) ? undefined : list.onMove;
        return { songs: songsOf(list, picked), grid, onGap: onMove && ((gap) => onMove(movesInto(picked, gap))) };
      });
    },
    onClick(event) {
      if (press.isLong || isOnControl(event)) return;
      if (event.shiftKey) selection.range(list, row.index).catch(showError);
      else if (event.ctrlKey || event.metaKey || selection.isByTouch.peek()) selection.toggle(list, row);
      else if (!press.isTouch) selection.only(list, row);
      else if (event.detail < 2) play();
    },
    onDblClick(event) {
      if (!press.isTouch && !isOnControl(event) && !event.ctrlKey && !event.metaKey && !event.shiftKey) play();
    },
    onContextMenu(event) {
      event.preventDefault();
      if (press.isTouch) return isOnControl(event) ? undefined : selectByTouch();
      const picked = selection.around(list, row);
      if (picked.length === 1) selection.only(list, row);
      openRowMenu(event, title, list, picked);
    },
  };
}
