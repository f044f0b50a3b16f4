// The songs of a playlist. They are moved with the mouse, with a finger, or with Alt and an arrow key.
import { useSignal } from '@preact/signals';
import type { TargetedKeyboardEvent, TargetedPointerEvent } from 'preact';
import { useRef } from 'preact/hooks';
import type { ItemJson, PlaylistJson } from '../../lib/api/playlists.ts';
import { songKeys, songMenuOf } from '../library/song-menu.ts';
import { LongList } from '../components/long-list.tsx';
import type { MenuItem } from '../components/menu.tsx';
import { tell, tellTrouble } from '../components/toast.tsx';
import { common } from '../i18n/common.ts';
import './item-list.css';
import { ItemRow, nameOfItem, WaitingRow } from './item-row.tsx';
import { type OpenPlaylist, ROW_PIXELS } from './opened.ts';
import { playPlaylist } from './play.ts';
import { playlists as words } from './words.ts';

/** An item in somebody's hand. */
interface Held {
  readonly item: ItemJson;
  readonly from: number;
  /** Number of songs that would stand before it. */
  readonly gap: number;
  /** Upper edge on the screen. */
  readonly top: number;
}

/** Distance from the edges of the screen at which the page scrolls by itself, and its steps. */
const EDGE_PIXELS = 90;
const STEP_PIXELS = 14;

const heightOf = (name: string): number => document.querySelector(name)?.getBoundingClientRect().height ?? 0;

interface ItemListProps {
  readonly playlist: OpenPlaylist;
  readonly about: PlaylistJson;
  readonly canEdit: boolean;
}

export function ItemList({ playlist, about, canEdit }: ItemListProps) {
  const box = useRef<HTMLDivElement>(null);
  const held = useSignal<Held | null>(null);
  const selected = useSignal<ReadonlySet<string>>(new Set());
  /** Row that the keyboard is on. */
  const at = useSignal(0);
  const edges = (): DOMRect => (box.current as HTMLDivElement).getBoundingClientRect();

  const focusRow = (index: number): void => {
    const item = playlist.at(index);
    at.value = index;
    const focus = (): void => {
      const row = box.current?.querySelector<HTMLElement>(`[data-item="${item?.id}"]`);
      row?.scrollIntoView({ block: 'nearest' });
      row?.focus({ preventScroll: true });
    };
    // At once, for a quick hand. Then again, since the row may still have to be drawn or to move.
    focus();
    requestAnimationFrame(() => at.peek() === index && focus());
  };

  const move = async (item: ItemJson, to: number): Promise<void> => {
    const from = playlist.indexOf(item.id);
    if (from === to || to < 0 || to >= playlist.total.peek()) return;
    const saved = playlist.move(item.id, to);
    const origin = originOf(item.id, from);
    tell(words.moved(nameOfItem(item), to + 1), () => playlist.move(item.id, origin));
    await saved;
  };
  /** The items that an action on one of them is meant for: all selected ones, if it is selected. */
  const meant = (item: ItemJson): readonly ItemJson[] => {
    if (!selected.value.has(item.id)) return [item];
    const places = [...selected.value].map((id) => playlist.indexOf(id)).sort((a, b) => a - b);
    return places.map((place) => playlist.at(place)).filter((one) => one !== undefined);
  };
  const takeOut = async (items: readonly ItemJson[]): Promise<void> => {
    const [first] = items;
    selected.value = new Set();
    const { saved, undo } = playlist.takeOut(items);
    if (first) tell(words.tookOut(items.length === 1 ? nameOfItem(first) : common.songs(items.length)), undo);
    await saved;
  };
  /** Selects all items from the row of the keyboard to another one. */
  const selectTo = async (index: number): Promise<void> => {
    const items = await playlist.slice(Math.min(at.value, index), Math.max(at.value, index));
    selected.value = new Set([...selected.value, ...items.map(({ id }) => id)]);
  };
  /** Ctrl and Shift select what is pressed instead of playing it. */
  const choose = (event: MouseEvent): void => {
    const target = event.target as HTMLElement;
    // The menu is for all that are selected.
    if (target.closest('[aria-haspopup]')) return;
    const index = playlist.indexOf(target.closest<HTMLElement>('[data-item]')?.dataset['item'] ?? '');
    const item = playlist.at(index);
    const isMore = event.ctrlKey || event.metaKey;
    if (item === undefined || !(isMore || event.shiftKey)) return void (selected.value = new Set());
    event.preventDefault();
    event.stopPropagation();
    if (event.shiftKey) void selectTo(index);
    else
      selected.value = selected.value.has(item.id)
        ? new Set([...selected.value].filter((id) => id !== item.id))
        : new Set([...selected.value, item.id]);
    at.value = index;
  };

  const press = (event: TargetedKeyboardEvent<HTMLElement>): void => {
    const row = (event.target as HTMLElement).closest<HTMLElement>('[data-item]');
    const index = playlist.indexOf(row?.dataset['item'] ?? '');
    const item = playlist.at(index);
    if (item === undefined || event.ctrlKey || event.metaKey) return;
    const songs = meant(item).flatMap(({ song }) => song ?? []);
    const step = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0;
    if (step !== 0 && event.altKey && canEdit) {
      move(item, index + step).catch(tellTrouble);
      focusRow(playlist.indexOf(item.id));
    } else if (step !== 0) {
      const next = Math.min(Math.max(0, index + step), playlist.total.peek() - 1);
      if (event.shiftKey) void selectTo(next);
      focusRow(next);
    } else if (event.key === 'Delete' && canEdit) {
      takeOut(meant(item)).catch(tellTrouble);
      focusRow(Math.min(index, playlist.total.peek() - 1));
    } else if (event.key === 'Enter' && event.target === row) playPlaylist(about, { at: index }).catch(tellTrouble);
    else if (event.key === 'Escape' && selected.value.size > 0) selected.value = new Set();
    else return songKeys(event, songs);
    event.preventDefault();
    event.stopPropagation();
  };

  const grip =
    (item: ItemJson, index: number) =>
    (event: TargetedPointerEvent<HTMLElement>): void => {
      if (event.button !== 0) return;
      event.preventDefault();
      const row = (event.currentTarget.closest('[data-item]') as HTMLElement).getBoundingClientRect();
      const inRow = event.clientY - row.top;
      let y = event.clientY;
      const place = (): void => {
        const middle = y - inRow + ROW_PIXELS / 2;
        const gap = Math.min(Math.max(0, Math.round((middle - edges().top) / ROW_PIXELS)), playlist.total.peek());
        held.value = { item, from: index, gap, top: y - inRow };
      };
      const lower = innerHeight - heightOf('.player') - heightOf('.tabs') - EDGE_PIXELS;
      const scroll = setInterval(() => {
        if (y >= EDGE_PIXELS && y <= lower) return;
        scrollBy(0, y < EDGE_PIXELS ? -STEP_PIXELS : STEP_PIXELS);
        place();
      }, 16);
      const ended = new AbortController();
      const end = (isWanted: boolean): void => {
        clearInterval(scroll);
        ended.abort();
        const { gap = index } = held.value ?? {};
        held.value = null;
        if (isWanted) move(item, gap > index ? gap - 1 : gap).catch(tellTrouble);
      };
      const { signal } = ended;
      // The list catches what the pointer does, since the row may scroll away.
      box.current?.setPointerCapture(event.pointerId);
      addEventListener('pointermove', (moved) => ((y = moved.clientY), place()), { signal });
      addEventListener('pointerup', () => end(true), { signal });
      addEventListener('pointercancel', () => end(false), { signal });
      addEventListener('keydown', ({ key }) => key === 'Escape' && end(false), { signal });
      place();
    };

  const menuOf = (item: ItemJson, index: number) => (): readonly MenuItem[] => {
    const items = meant(item);
    const own: MenuItem[] = [{ icon: 'less', text: words.takeOut, key: 'Del', act: () => takeOut(items) }];
    if (items.length === 1 && index > 0) own.push({ icon: 'queue', text: words.toTop, act: () => move(item, 0) });
    return [...(canEdit ? own : []), ...songMenuOf(items.flatMap(({ song }) => song ?? []))];
  };

  const { first, last } = playlist.seen.value;
  const stop = Math.min(Math.max(at.value, first), last);
  const row = (item: ItemJson | undefined, index: number) =>
    item === undefined ? (
      <WaitingRow key={`waiting ${index}`} index={index} />
    ) : (
      <ItemRow
        key={item.id}
        item={item}
        index={index}
        isStop={index === stop}
        isHeld={held.value?.item.id === item.id}
        isSelected={selected.value.has(item.id)}
        isShared={(about.editors ?? []).length > 0}
        isFresh={playlist.fresh.value.has(item.id)}
        menu={menuOf(item, index)}
        onPlay={() => void playPlaylist(about, { at: index }).catch(tellTrouble)}
        onGrip={canEdit ? grip(item, index) : undefined}
      />
    );
  return (
    <div class="item-list" ref={box} onKeyDown={press} onClickCapture={choose}>
      <LongList pages={playlist} rowPixels={ROW_PIXELS} label={words.songsInOrder} row={row} />
      {held.value !== null && (
        <>
          <div class="drop-line" style={{ top: `${held.value.gap * ROW_PIXELS}px` }} />
          <div
            class="in-hand"
            aria-hidden="true"
            style={{ top: `${held.value.top}px`, left: `${edges().left}px`, width: `${edges().width}px` }}
          >
            <ItemRow
              item={held.value.item}
              index={held.value.from}
              isStop={false}
              menu={() => []}
              onPlay={() => undefined}
              onGrip={() => undefined}
            />
          </div>
        </>
      )}
    </div>
  );
}

/** Moves of one item in quick succession are undone together. */
const MOVES_MS = 6_000;
let lastMove = { item: '', from: 0, atMs: 0 };
function originOf(item: string, from: number): number {
  const atMs = performance.now();
  const isSame = lastMove.item === item && atMs - lastMove.atMs < MOVES_MS;
  lastMove = { item, from: isSame ? lastMove.from : from, atMs };
  return lastMove.from;
}
