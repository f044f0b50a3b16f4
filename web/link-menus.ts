// Gives every tile or link that leads to an album or a playlist the menu of that page.
import { api } from './api/client.ts';
import { type MenuItem, openMenu } from './components/menu.tsx';
import { showError } from './components/toast.tsx';
import { albumMenu } from './pages/library/album.tsx';
import { playlistMenu } from './pages/playlists/playlist-menu.ts';
import { loadPinItems } from './state/library/pins.ts';

type Menu = readonly [label: string, items: readonly MenuItem[]];

async function menuOfAlbum(id: string): Promise<Menu> {
  const page = await api('GET /api/albums/:id', { params: { id } });
  return [page.album.name, albumMenu(page, await loadPinItems({ kind: 'album', id }))];
}

async function menuOfPlaylist(id: string): Promise<Menu> {
  const playlist = await api('GET /api/playlists/:id', { params: { id }, query: { limit: 1 } });
  return [playlist.name, playlistMenu(playlist, await loadPinItems({ kind: 'playlist', id }))];
}

/** The event whose menu is loading. Any later press cancels it. */
let pending: Event | undefined;
addEventListener('pointerdown', () => (pending = undefined), { capture: true });

addEventListener('contextmenu', (event) => {
  const href = (event.target as Element).closest('a:not(dialog a)')?.getAttribute('href') ?? '';
  const [, kind, id] = /^\/(albums|playlists)\/(?!smart$)([\w-]+)$/.exec(href) ?? [];
  // Shift brings up the browser's own menu.
  if (id === undefined || event.defaultPrevented || event.shiftKey) return;
  event.preventDefault();
  pending = event;
  const loading = kind === 'albums' ? menuOfAlbum(id) : menuOfPlaylist(id);
  loading.then((menu) => pending === event && openMenu(event, ...menu), showError);
});
