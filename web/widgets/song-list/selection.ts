// The selected rows of a song list. Only one list has a selection at a time.
import { signal } from '@preact/signals';
import { PLAYLIST_ITEMS_MAX } from '../../../lib/limits.ts';
import { showToast } from '../../components/toast.tsx';
import { number } from '../../locales/format.ts';
import { indexOfKey, isShort, type List, type Picked } from './list.ts';
import { songList as words } from '../../locales/texts.ts';

/** Nothing takes more songs at once than a playlist holds. */
const SELECTED_MAX = PLAYLIST_ITEMS_MAX;

let active: { clear(): void } | undefined;

export class Selection<T> {
  /** By key, since rows shift when the library changes. */
  readonly rows = signal<ReadonlyMap<string, Picked<T>>>(new Map());
  /** True after Select in a song's menu: taps then select, until nothing is selected. */
  readonly isByTouch = signal(false);
  /** The row that the keyboard is on. */
  readonly focused = signal(0);
  /** The row from which Shift selects. */
  #anchor = 0;
  /** Incremented with each change, so that a range that was slow to fetch doesn't replace a later one. */
  #turn = 0;

  clear(): void {
    this.#set([]);
  }

  only(list: List<T>, picked: Picked<T>): void {
    this.#anchor = picked.index;
    this.#set([[list.keyOf(picked.item), picked]]);
  }

  toggle(list: List<T>, picked: Picked<T>): void {
    const rows = new Map(this.rows.peek());
    const key = list.keyOf(picked.item);
    if (!rows.delete(key)) rows.set(key, picked);
    this.#anchor = picked.index;
    this.#set(rows);
  }

  /** @param anchor default: the row that was selected last */
  async range(
    list: List<T>,
    index: number,
    anchor = this.rows.peek().size > 0 ? this.#anchor : this.focused.peek(),
  ): Promise<void> {
    const { items } = list;
    const first = Math.min(anchor, index);
    const end = Math.max(anchor, index);
    const last = Math.min(end, first + SELECTED_MAX - 1);

    const turn = ++this.#turn;
    this.#anchor = anchor;
    const some = isShort(items) ? items.slice(first, last + 1) : await items.between(first, last);
    if (turn !== this.#turn) return;

    this.#set(some.map((item, i) => [list.keyOf(item), { item, index: first + i }]));
    if (last < end) showToast(words.selectedSome(number(SELECTED_MAX)));
  }

  /** The selected rows in the list's order. */
  all(list: List<T>): Picked<T>[] {
    const rows = Array.from(this.rows.value, ([key, { item, index }]) => {
      const at = isShort(list.items) ? list.items[index] : list.items.at(index);
      const isInPlace = at !== undefined && list.keyOf(at) === key;
      return { item, index: isInPlace ? index : (indexOfKey(list, key) ?? index) };
    });
    return rows.filter(({ index }) => index >= 0).sort((a, b) => a.index - b.index);
  }

  /** The rows that an action on one row is meant for: the whole selection, if the row is part of it. */
  around(list: List<T>, picked: Picked<T>): Picked<T>[] {
    return this.rows.peek().has(list.keyOf(picked.item)) ? this.all(list) : [picked];
  }

  #set(rows: Iterable<readonly [string, Picked<T>]>): void {
    const next = new Map(rows);
    this.#turn += 1;
    if (next.size === 0) this.isByTouch.value = false;
    else if (active !== this) {
      active?.clear();
      // oxlint-disable-next-line no-this-alias -- this is a registry of one
      active = this;
    }
    this.rows.value = next;
  }
}
