// A virtualised list. Only visible rows are rendered, and their items are fetched page by page.
import { type Signal, useSignal } from '@preact/signals';
import { cloneElement, type RefObject, type VNode } from 'preact';
import { useEffect, useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import './long-list.css';
import type { Pages } from './pages.ts';
import { assignSlots, type Slot } from './row-slots.ts';

/** Extra rows rendered beyond the viewport, so that fast scrolling shows no gaps. */
const MARGIN_ROWS = 8;
/** Browsers draw nothing beyond some 17 million pixels. */
const PIXELS_MAX = 16_000_000;

interface LongListProps<T> {
  readonly pages: Pick<Pages<T>, 'total' | 'version' | 'at' | 'want'>;
  /** Takes the index of the first row on the screen. */
  readonly top?: Signal<number>;
  readonly rowPixels: number;
  /** Role for screen readers. A list within a table is a `rowgroup`; rows without keys of their own make a `list`. */
  readonly role?: 'grid' | 'list' | 'presentation' | 'rowgroup';
  readonly label?: string;
  /** Draws a row as one keyed element, which is later reused for other items. An item that is loading is undefined. */
  readonly row: (item: T | undefined, index: number) => VNode;
}

interface SeenRows {
  readonly first: number;
  readonly last: number;
}

interface SeenRowsOptions {
  readonly marginRows?: number;
  /** Takes the index of the first row on the screen. */
  readonly topRow?: Signal<number> | undefined;
}

/** The rows on the screen, and some beyond its edges. */
export function useVisibleRows(
  box: RefObject<HTMLElement | null>,
  rowPixels: number,
  { marginRows = MARGIN_ROWS, topRow }: SeenRowsOptions,
): SeenRows {
  const seen = useSignal({ first: 0, last: 40 });
  const look = useMemo(
    () => (): void => {
      const top = box.current?.getBoundingClientRect().top ?? 0;
      const first = Math.max(0, Math.floor(-top / rowPixels) - marginRows);
      const last = Math.ceil((innerHeight - top) / rowPixels) + marginRows;
      if (topRow !== undefined) topRow.value = Math.max(0, Math.ceil(-top / rowPixels));
      if (first !== seen.peek().first || last !== seen.peek().last) seen.value = { first, last };
    },
    [rowPixels],
  );

  useLayoutEffect(look, [look]);
  // Measuring straight after each render would add the browser's layout to the same task.
  useEffect(look);
  useEffect(() => {
    addEventListener('scroll', look, { passive: true });
    addEventListener('resize', look);
    return () => {
      removeEventListener('scroll', look);
      removeEventListener('resize', look);
    };
  }, [look]);

  return seen.value;
}

/** Rows that scroll with the whole page. */
export function LongList<T>({ pages, top, rowPixels, role = 'grid', label, row }: LongListProps<T>) {
  const box = useRef<HTMLDivElement>(null);
  const { first, last } = useVisibleRows(box, rowPixels, { topRow: top });

  const version = pages.version.value;
  const total = Math.min(pages.total.value, Math.floor(PIXELS_MAX / rowPixels));
  const end = Math.min(last, total - 1);
  useEffect(() => pages.want(first, Math.max(first, end)), [pages, first, end, version]);

  const rows = Array.from({ length: Math.max(0, end - first + 1) }, (_, i) => row(pages.at(first + i), first + i));
  const keys = rows.map(({ key }): unknown => key);
  const slots = useRef<Slot[]>([]);
  slots.current = assignSlots(slots.current, keys);

  const touch = ({ currentTarget, target }: Event): void => {
    const index = [...(currentTarget as Element).children].findIndex((child) => child.contains(target as Node));
    if (slots.current[index]) slots.current[index].isTouched = true;
  };

  const transform = `translateY(${first * rowPixels}px)`;
  return (
    <div
      class="long-list"
      ref={box}
      role={role}
      aria-label={label}
      aria-rowcount={role === 'grid' ? total : undefined}
      style={{ height: `${total * rowPixels}px` }}
    >
      <div role="presentation" style={{ transform }} onFocusIn={touch} onPointerDown={touch}>
        {rows.map((one, i) => cloneElement(one, { key: slots.current[i] }))}
      </div>
    </div>
  );
}
