// Drags songs: within their list, onto a playlist or Liked Songs in the sidebar, or onto the queue panel. Pointer events
// are used because the browsers' own drag and drop doesn't work with a finger.
import type { SongJson } from '../../../lib/api/songs.ts';
import { api } from '../../api/client.ts';
import { isGuest } from '../../api/session.ts';
import { showError } from '../../components/toast.tsx';
import { common } from '../../locales/texts.ts';
import { setLiked, recordingOf } from '../../state/library/marks.ts';
import { addToQueue } from './song-menu.ts';
import { titleOf } from '../../components/names.ts';
import { addChosen } from '../playlists/duplicates-sheet.tsx';
import './drag.css';

/** A mouse has to move this far before a click becomes a drag. */
const START_PIXELS = 6;
/** The list scrolls by itself while the pointer is this close to the top of the screen, or to the player. */
const EDGE_PIXELS = 70;
/** A drop this far beyond the first or last row still counts for that row. */
const OVERSHOOT_PIXELS = 100;
const SCROLL_PIXELS = 14;
const FRAME_MS = 16;

export interface Dragged {
  readonly songs: readonly SongJson[];
  readonly grid: HTMLElement;
  /** Undefined if the list has a fixed order. @param gap the number of rows in front of the new place */
  readonly onGap: ((gap: number) => void) | undefined;
}

interface Target {
  readonly element: HTMLElement;
  readonly look: 'after' | 'before' | 'into';
  drop(): unknown;
}

export async function addToPlaylist(id: string, songs: readonly SongJson[]): Promise<void> {
  const playlist = await api('GET /api/playlists/:id', { params: { id }, query: { limit: 1 } });
  await addChosen(playlist, songs);
}

/** The first row if the pointer is just above it, or the last if it is just below. */
function overshotRow(x: number, y: number, grid: HTMLElement): HTMLElement | undefined {
  const rows = [...grid.querySelectorAll<HTMLElement>('[data-index]')];
  const first = rows[0]?.getBoundingClientRect();
  const last = rows.at(-1)?.getBoundingClientRect();
  if (!first || !last || x < first.left || x > first.right) return undefined;

  if (y < first.top && y > first.top - OVERSHOOT_PIXELS) return rows[0];
  return y >= last.bottom && y < last.bottom + OVERSHOOT_PIXELS ? rows.at(-1) : undefined;
}

function targetAt(x: number, y: number, { songs, grid, onGap }: Dragged): Target | undefined {
  const under = document.elementFromPoint(x, y);
  const element = under?.closest<HTMLElement>('.side a, .queue-panel');
  if (!element || element.contains(grid)) {
    const hovered = under?.closest<HTMLElement>('[data-index]');
    const row = hovered && grid.contains(hovered) ? hovered : overshotRow(x, y, grid);
    if (!row) return undefined;

    const { top, height } = row.getBoundingClientRect();
    const isAfter = y > top + height / 2;
    const gap = Number(row.dataset['index']) + Number(isAfter);
    return onGap && { element: row, look: isAfter ? 'after' : 'before', drop: () => onGap(gap) };
  }

  if (songs.length === 0) return undefined;

  const into = (drop: Target['drop']): Target => ({ element, look: 'into', drop });
  const href = element.getAttribute('href');
  if (href === null) return into(() => addToQueue(songs));
  if (isGuest.peek()) return undefined;
  if (href === '/liked') return into(() => setLiked('songs', songs.map(recordingOf), true));
  const playlist = /^\/playlists\/(\w+)$/.exec(href)?.[1];
  return playlist === undefined ? undefined : into(() => addToPlaylist(playlist, songs));
}

function scrollNearEdges(grid: HTMLElement, x: number, y: number): void {
  const { left, right } = grid.getBoundingClientRect();
  const queue = grid.closest('.queue-panel') ?? grid.closest('.queue');
  const pane = queue && getComputedStyle(queue).overflowY === 'auto' ? queue : undefined;
  const playerTop = document.querySelector('.player')?.getBoundingClientRect().top || innerHeight;
  const { top, bottom } = pane?.getBoundingClientRect() ?? { top: 0, bottom: playerTop };
  const direction = y < top + EDGE_PIXELS ? -1 : y > bottom - EDGE_PIXELS ? 1 : 0;
  if (x >= left && x <= right) (pane ?? window).scrollBy(0, direction * SCROLL_PIXELS);
}

/** Follows the pointer until it is released, wherever that happens. @param begin called once it has moved far enough */
export function drag(down: PointerEvent, begin: () => Dragged): void {
  const label = Object.assign(document.createElement('div'), { className: 'dragged night cut' });
  const listening = new AbortController();
  const { signal } = listening;
  let { clientX: x, clientY: y } = down;
  let dragged: Dragged | undefined;
  let target: Target | undefined;

  const aim = (next: Target | undefined): void => {
    delete target?.element.dataset['drop'];
    target = next;
    if (next) next.element.dataset['drop'] = next.look;
  };

  const scrolling = setInterval(() => {
    if (dragged?.onGap === undefined) return;
    scrollNearEdges(dragged.grid, x, y);
    aim(targetAt(x, y, dragged));
  }, FRAME_MS);

  const end = (chosen?: Target): void => {
    listening.abort();
    clearInterval(scrolling);
    label.remove();
    aim(undefined);
    Promise.resolve(chosen?.drop()).catch(showError);
  };

  const follow = (event: PointerEvent): void => {
    if (event.buttons === 0) return end();
    ({ clientX: x, clientY: y } = event);
    if (dragged === undefined && Math.hypot(x - down.clientX, y - down.clientY) < START_PIXELS) return;

    if (dragged === undefined) {
      dragged = begin();
      const [first, second] = dragged.songs;
      label.textContent = first && !second ? titleOf(first) : common.songs(dragged.songs.length);
      document.body.append(label);
    }

    label.style.translate = `${x}px ${y}px`;
    aim(targetAt(x, y, dragged));
  };

  addEventListener('pointermove', follow, { signal });
  addEventListener('pointerup', () => end(target), { signal });
  addEventListener('pointercancel', () => end(), { signal });
  addEventListener('keydown', ({ key }) => key === 'Escape' && end(), { signal, capture: true });
}
