// The keys of a song list. Space is left to the page, where it plays and pauses.
import { showError, showToast } from '../../components/toast.tsx';
import { songKeys } from './song-menu.ts';
import { itemAt, lengthOf, type List, movesInto, type Picked, songsOf } from './list.ts';
import { playRow } from './play-row.ts';
import type { Selection } from './selection.ts';
import { lacksComputer } from '../../components/needs-computer.tsx';
import { common } from '../../locales/texts.ts';

const PAGE_ROWS = 10;
const STEPS: Readonly<Record<string, number>> = {
  ArrowDown: 1,
  ArrowUp: -1,
  PageDown: PAGE_ROWS,
  PageUp: -PAGE_ROWS,
  End: Infinity,
  Home: -Infinity,
};

export interface Keyboard<T> {
  readonly list: List<T>;
  readonly selection: Selection<T>;
  readonly focusRow: (index: number) => void;
}

/** @returns false at the ends of the list, where the page may take the keyboard elsewhere */
function step<T>(
  event: KeyboardEvent,
  row: Picked<T>,
  by: number,
  { list, selection, focusRow }: Keyboard<T>,
): boolean {
  const index = Math.min(Math.max(0, row.index + by), lengthOf(list) - 1);
  if (index === row.index) return false;

  const item = itemAt(list, index);
  if (event.shiftKey) selection.range(list, index).catch(showError);
  else if (item === undefined) selection.clear();
  else selection.only(list, { item, index });
  focusRow(index);
  return true;
}

function move<T>(row: Picked<T>, by: number, { list, selection, focusRow }: Keyboard<T>): boolean {
  const picked = selection.around(list, row);
  const gap = by < 0 ? (picked[0]?.index ?? 0) - 1 : (picked.at(-1)?.index ?? 0) + 2;
  if (list.onMove === undefined || gap < 0 || gap > lengthOf(list)) return list.onMove !== undefined;
  const moves = movesInto(picked, gap);
  list.onMove(moves);
  focusRow(moves.find(({ from }) => from === row.index)?.to ?? row.index);
  return true;
}

function handle<T>(event: KeyboardEvent, row: Picked<T>, keyboard: Keyboard<T>): boolean {
  const { list, selection, focusRow } = keyboard;
  const { key } = event;

  if (event.ctrlKey || event.metaKey) {
    if (key.toLowerCase() !== 'a') return false;
    selection.range(list, lengthOf(list) - 1, 0).catch(showError);
    return true;
  }

  const by = STEPS[key];
  const isRemoval = key === 'Delete' || key === 'Backspace';
  const isEdit = isRemoval ? list.remove : by !== undefined && event.altKey && list.onMove;
  if (isEdit && lacksComputer(list) && !(isRemoval && list.remove?.worksOffline)) {
    showToast(common.needsComputer);
    return true;
  }

  if (by !== undefined)
    return event.altKey ? Math.abs(by) === 1 && move(row, by, keyboard) : step(event, row, by, keyboard);
  if (key === 'Enter' && event.target === event.currentTarget) {
    playRow(list, row);
    return true;
  }

  const picked = selection.around(list, row);
  if (isRemoval && list.remove) {
    const left = lengthOf(list) - picked.length;
    list.remove.act(picked.map(({ item }) => item));
    selection.clear();
    focusRow(Math.min(picked[0]?.index ?? 0, left - 1));
    return true;
  }

  songKeys(event, songsOf(list, picked));
  return false;
}

export function pressKey<T>(event: KeyboardEvent, row: Picked<T>, keyboard: Keyboard<T>): void {
  if (!handle(event, row, keyboard)) return;
  event.preventDefault();
  event.stopPropagation();
}
