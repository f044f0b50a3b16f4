// A virtualised grid of tiles.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { useVisibleRows } from './long-list.tsx';
import './long-tiles.css';
import { useRowKeys } from './row-keys.ts';
import { SkeletonTile } from './tile.tsx';

const MARGIN_ROWS = 4;
/** Tiles to show before anything has come. */
const WAITING = 12;

/** Items that may come page by page. */
export interface Items<T> {
  readonly total: { readonly value: number };
  readonly isWaiting: boolean;
  at(index: number): T | undefined;
  want(first: number, last: number): void;
}

/** Items that are all there. */
export const allOf = <T,>(items: readonly T[]): Items<T> => ({
  total: { value: items.length },
  isWaiting: false,
  at: (index) => items[index],
  want: () => undefined,
});

interface LongTilesProps<T> {
  readonly items: Items<T>;
  readonly label: string;
  readonly arePeople?: boolean;
  readonly tile: (item: T) => VNode;
}

export function LongTiles<T>({ items, label, arePeople = false, tile }: LongTilesProps<T>) {
  const box = useRef<HTMLDivElement>(null);
  const list = useRef<HTMLUListElement>(null);
  const size = useSignal({ columns: 6, rowPixels: 260 });
  const { columns, rowPixels } = size.value;
  const { first, last } = useVisibleRows(box, rowPixels, { marginRows: MARGIN_ROWS });
  useRowKeys(list, true);

  useLayoutEffect(() => {
    // The style sheet says how many tiles stand in a row, and how high they are.
    const measure = (): void => {
      const height = list.current?.firstElementChild?.getBoundingClientRect().height;
      if (list.current === null || height === undefined) return;
      const { gridTemplateColumns, rowGap } = getComputedStyle(list.current);
      const now = { columns: gridTemplateColumns.split(' ').length, rowPixels: height + Number.parseFloat(rowGap) };
      const before = size.peek();
      if (now.columns !== before.columns || now.rowPixels !== before.rowPixels) size.value = now;
    };

    const observer = new ResizeObserver(measure);
    if (list.current !== null) observer.observe(list.current);
    measure();
    return () => observer.disconnect();
  }, []);

  const total = items.isWaiting ? WAITING : items.total.value;
  const rows = Math.ceil(total / columns);
  const firstRow = Math.min(first, Math.max(0, rows - 1));
  const start = firstRow * columns;
  const end = Math.min((last + 1) * columns, total);
  useEffect(() => items.want(start, Math.max(start, end - 1)));

  return (
    <div class="long-tiles" ref={box} style={{ height: `${rows * rowPixels}px` }}>
      <ul
        class="tiles"
        ref={list}
        aria-label={label}
        aria-busy={items.isWaiting}
        style={{ transform: `translateY(${firstRow * rowPixels}px)` }}
      >
        {Array.from({ length: Math.max(0, end - start) }, (_, i) => {
          const item = items.at(start + i);
          return (
            <li key={start + i} aria-setsize={total} aria-posinset={start + i + 1}>
              {item === undefined ? <SkeletonTile isPerson={arePeople} /> : tile(item)}
            </li>
          );
        })}
      </ul>
    </div>
  );
}
