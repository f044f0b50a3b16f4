// Arrow key navigation for a list or grid, which is a single tab stop.
import type { RefObject } from 'preact';
import { useEffect } from 'preact/hooks';

const CONTROLS = 'a, button, input';

const controlsOf = (row: Element | undefined): HTMLElement[] => [
  ...(row?.querySelectorAll<HTMLElement>(CONTROLS) ?? []),
];

/** Lets Tab stop in one row only. */
function stopAt(list: Element, active: Element | undefined): void {
  for (const row of list.children) for (const control of controlsOf(row)) control.tabIndex = row === active ? 0 : -1;
}

const STEPS: Readonly<Record<string, (at: number, last: number) => number>> = {
  ArrowDown: (at) => at + 1,
  ArrowUp: (at) => at - 1,
  Home: () => 0,
  End: (_at, last) => last,
};

/** Tiles leave the keys Home and End to the page. */
const tileSteps = (columns: number): typeof STEPS => ({
  ArrowRight: (at) => at + 1,
  ArrowLeft: (at) => at - 1,
  ArrowDown: (at) => at + columns,
  ArrowUp: (at) => at - columns,
});

const columnsOf = (list: Element): number => getComputedStyle(list).gridTemplateColumns.split(' ').length;

/** The first row that is on the screen. */
const firstSeen = ({ children }: Element): Element | undefined =>
  [...children].find((row) => row.getBoundingClientRect().top >= 0) ?? children[0];

/** Follows the keys in a list whose children are its rows.
 *  @param areTiles whether the list is a CSS grid with several columns */
export function useRowKeys(ref: RefObject<HTMLElement | null>, areTiles = false): void {
  // After each drawing, since rows come and go.
  useEffect(() => {
    const list = ref.current;
    if (list !== null)
      stopAt(list, [...list.children].find((row) => row.contains(document.activeElement)) ?? firstSeen(list));
  });

  useEffect(() => {
    const list = ref.current;
    if (list === null) return;

    const rowOf = (target: EventTarget | null): Element | undefined =>
      [...list.children].find((row) => row.contains(target as Node));

    const press = (event: KeyboardEvent): void => {
      const step = (areTiles ? tileSteps(columnsOf(list)) : STEPS)[event.key];
      const row = rowOf(event.target);
      if (step === undefined || row === undefined || event.altKey || event.ctrlKey || event.shiftKey) return;

      const rows = [...list.children];
      const next = rows[step(rows.indexOf(row), rows.length - 1)];
      if (next === undefined) return;

      event.preventDefault();
      event.stopPropagation();
      const control = controlsOf(next)[controlsOf(row).indexOf(event.target as HTMLElement)] ?? controlsOf(next)[0];
      control?.focus();
    };

    const enter = ({ target }: FocusEvent): void => stopAt(list, rowOf(target));
    list.addEventListener('keydown', press);
    list.addEventListener('focusin', enter);
    return () => {
      list.removeEventListener('keydown', press);
      list.removeEventListener('focusin', enter);
    };
  }, []);
}
