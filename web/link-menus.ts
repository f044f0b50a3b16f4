// Gives every tile or link that leads to an album, a playlist, a mix or a folder its menu. A right-click, a long
// press and the keyboard's menu key open it.
import { api } from './api/client.ts';
import { profile } from './api/session.ts';
import { afterLongPress } from './components/long-press.ts';
import { type MenuItem, openMenu } from './components/menu.tsx';
import { showError } from './components/toast.tsx';
import { albumMenu } from './pages/library/album.tsx';
import { folderMenu } from './pages/library/folder-actions.ts';
import { playlistMenu } from './pages/playlists/playlist-menu.ts';
import { mixMenu } from './pages/recommendations/mix.tsx';
import { nameOf } from './widgets/recommendations/mixes-shelf.tsx';

type Menu = readonly [label: string, items: readonly MenuItem[]];

async function menuOfAlbum(id: string): Promise<Menu> {
  const page = await api('GET /api/albums/:id', { params: { id } });
  return [page.album.name, albumMenu(page)];
}

async function menuOfPlaylist(id: string): Promise<Menu> {
  const playlist = await api('GET /api/playlists/:id', { params: { id }, query: { limit: 1 } });
  return [playlist.name, playlistMenu(playlist)];
}

async function menuOfMix(id: string): Promise<Menu> {
  const page = await api('GET /api/mixes/:id', { params: { id }, query: { profile: profile.peek() } });
  return [nameOf(page.mix), mixMenu(page)];
}

async function menuOfFolder(id: string): Promise<Menu> {
  const { folder } = await api('GET /api/tree', { query: { folder: id, limit: 1 } });
  return [folder.name, folderMenu(folder)];
}

const MENUS = { albums: menuOfAlbum, playlists: menuOfPlaylist, mixes: menuOfMix, folders: menuOfFolder };

/** @returns undefined unless the event is on a link with a menu. Song rows have their own. */
function loaderFor({ target }: Event): (() => Promise<Menu>) | undefined {
  const link = target instanceof Element ? target.closest('a:not(dialog a, .song a)') : null;
  const [, kind, id] =
    /^\/(albums|playlists|mixes|folders)\/(?!smart$)([\w-]+)(\?|$)/.exec(link?.getAttribute('href') ?? '') ?? [];
  return id === undefined ? undefined : () => MENUS[kind as keyof typeof MENUS](id);
}

/** The event that asked for a menu. The next press ends it, and cancels a menu that is still loading. */
let request: Event | undefined;

function open(event: Event, load: () => Promise<Menu>): void {
  request = event;
  load().then((menu) => request === event && openMenu(event, ...menu), showError);
}

/** Swallows mouse events caused by a long press or the menu key, which would follow the link or leave the menu. */
function ignoreEcho(event: MouseEvent): void {
  // A click from a script or a screen reader has a click count (`detail`) of 0, and is let through.
  if (request === undefined || request.type === 'contextmenu' || (event.type === 'click' && event.detail === 0)) return;
  event.preventDefault();
  event.stopPropagation();
}

const FIRST = { capture: true };
for (const type of ['mousedown', 'click', 'contextmenu'] as const) addEventListener(type, ignoreEcho, FIRST);

addEventListener(
  'pointerdown',
  (event) => {
    request = undefined;
    const load = event.pointerType === 'touch' && loaderFor(event);
    if (load) afterLongPress(() => open(event, load));
  },
  FIRST,
);

addEventListener(
  'keydown',
  (event) => {
    if (event.repeat) return;
    request = undefined;
    const load = (event.key === 'ContextMenu' || (event.key === 'F10' && event.shiftKey)) && loaderFor(event);
    if (!load) return;
    event.preventDefault();
    open(event, load);
  },
  FIRST,
);

addEventListener('contextmenu', (event) => {
  const load = loaderFor(event);
  // Shift brings up the browser's own menu.
  if (!load || event.defaultPrevented || event.shiftKey) return;
  event.preventDefault();
  open(event, load);
});
