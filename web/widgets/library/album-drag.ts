// Lets a mouse drag an album's tile or cover onto a playlist in the sidebar. Browsers already drag links, so this uses
// their own drag and drop.
import { api } from '../../api/client.ts';
import { isGuest } from '../../api/session.ts';
import { showError } from '../../components/toast.tsx';
import { addToPlaylist } from '../song-list/drag.ts';

const ALBUM = 'application/x-spotify-peer-album';

const closest = ({ target }: Event, selector: string): HTMLElement | null =>
  target instanceof Element ? target.closest(selector) : null;

const idOf = (link: HTMLElement): string => link.getAttribute('href')?.split('/').at(-1) ?? '';

function onPlaylist(type: 'dragover' | 'dragleave' | 'drop', act: (link: HTMLElement, album: string) => void): void {
  addEventListener(type, (event) => {
    const link = closest(event, '.side-playlist');
    if (!link || !event.dataTransfer?.types.includes(ALBUM)) return;
    event.preventDefault();
    act(link, event.dataTransfer.getData(ALBUM));
  });
}

addEventListener('dragstart', (event) => {
  const album = closest(event, 'a[href^="/albums/"], [data-album]');
  if (album && !isGuest.peek()) event.dataTransfer?.setData(ALBUM, album.dataset['album'] ?? idOf(album));
});
onPlaylist('dragover', (link) => (link.dataset['drop'] = 'into'));
onPlaylist('dragleave', (link) => delete link.dataset['drop']);
onPlaylist('drop', (link, id) => {
  delete link.dataset['drop'];
  api('GET /api/albums/:id', { params: { id } })
    .then(({ tracks }) => addToPlaylist(idOf(link), tracks))
    .catch(showError);
});
