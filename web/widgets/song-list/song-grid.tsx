// The one list of songs, for albums, playlists, search results, all songs and the queue.
import { useSignal } from '@preact/signals';
import { type ComponentChildren, Fragment, type VNode } from 'preact';
import { useCallback, useEffect, useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { LongList } from '../../components/lists/long-list.tsx';
import { isShort, lengthOf, type List } from './list.ts';
import { Row } from './row.tsx';
import { Selection } from './selection.ts';
import { SelectionBar } from './selection-bar.tsx';

/** The height of a row with a cover. */
export const ROW_PIXELS = 56;

interface SongGridProps<T> {
  readonly list: List<T>;
  readonly class?: string | undefined;
  /** A row of column headers. */
  readonly head?: ComponentChildren;
  /** For long lists, whose rows all have one height. */
  readonly rowPixels?: number;
}

export function SongGrid<T>({ list, class: more = '', head, rowPixels = ROW_PIXELS }: SongGridProps<T>): VNode {
  const { items } = list;
  const grid = useRef<HTMLDivElement>(null);
  const selection = useMemo(() => new Selection<T>(), [isShort(items) ? list.label : items]);
  const topRow = useSignal(0);
  /** A row that should get the keyboard as soon as it is drawn. */
  const wanted = useSignal<number | undefined>(undefined);
  const rowAt = (index: number): HTMLElement | null | undefined =>
    grid.current?.querySelector(`[data-index="${index}"]`);

  // With the same function each time, scrolling only renders the rows that are new.
  const focusRow = useCallback(
    (index: number): void => {
      const first = grid.current?.querySelector('.long-list')?.getBoundingClientRect().top;
      if (first !== undefined && !rowAt(index)) scrollBy(0, first + index * rowPixels - innerHeight / 2);
      wanted.value = index;
    },
    [rowPixels],
  );
  useLayoutEffect(() => {
    const row = wanted.value === undefined ? undefined : rowAt(wanted.value);
    if (!row) return;
    wanted.value = undefined;
    row.focus({ preventScroll: true });
    row.scrollIntoView({ block: 'nearest' });
  });
  // The list is one stop of the Tab key, with the links and buttons of one row.
  useEffect(() => {
    for (const control of grid.current?.querySelectorAll<HTMLElement>('.song :is(a, button)') ?? [])
      control.tabIndex = control.closest<HTMLElement>('.song')?.tabIndex ?? -1;
  });

  useEffect(() => {
    const listening = new AbortController();
    const clear = ({ target }: Event, keeping: string): void => {
      if (selection.rows.peek().size > 0 && (target as Element).closest(keeping) === null) selection.clear();
    };
    const options = { signal: listening.signal, capture: true };
    addEventListener('click', (event) => clear(event, '.song, .selection, .menu-veil, dialog, .player'), options);
    addEventListener('keydown', (event) => event.key === 'Escape' && clear(event, '.menu, dialog'), options);
    return () => listening.abort();
  }, [selection]);

  const total = lengthOf(list);
  const focused = Math.min(selection.focused.value, total - 1);
  const isOnScreen = isShort(items) || (focused >= topRow.value && focused < topRow.value + innerHeight / rowPixels);
  const stop = isOnScreen ? focused : topRow.value;
  void [wanted.value, isShort(items) || items.version.value];
  const row = (item: T | undefined, index: number): VNode => {
    const key = item === undefined ? `waiting ${index}` : list.keyOf(item);
    return <Row key={key} {...{ item, index, list, selection, focusRow }} isStop={index === stop} />;
  };
  return (
    <>
      <div
        class={`song-grid ${more}`}
        ref={grid}
        role={total > 0 ? 'grid' : undefined}
        {...(total > 0 && { 'aria-label': list.label, 'aria-rowcount': total, 'aria-multiselectable': true })}
        style={{ '--row': `${rowPixels}px` }}
      >
        {total > 0 && head}
        {isShort(items) ? (
          items.map((item, index) => {
            const heading = list.heading?.(item, index);
            return (
              <Fragment key={list.keyOf(item)}>
                {heading !== undefined && (
                  <div role="row" class="song-heading">
                    <b role="rowheader">{heading}</b>
                  </div>
                )}
                {row(item, index)}
              </Fragment>
            );
          })
        ) : (
          <LongList
            pages={items}
            top={topRow}
            rowPixels={rowPixels}
            role={total > 0 ? 'rowgroup' : 'presentation'}
            row={row}
          />
        )}
      </div>
      <SelectionBar list={list} selection={selection} />
    </>
  );
}
