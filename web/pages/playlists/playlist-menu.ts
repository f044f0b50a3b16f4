// Actions for a whole playlist.
import type { PlaylistJson } from '../../../lib/api/playlists.ts';
import { api, urlOf } from '../../api/client.ts';
import { queueItems } from '../../widgets/song-list/queue-items.ts';
import { startRadio } from '../../state/player/radio.ts';
import { playlists as words } from '../../locales/later-texts.ts';
import { radio } from '../../locales/texts.ts';
import type { MenuItem } from '../../components/menu.tsx';
import { navigate } from '../../components/navigate.ts';
import { openSheet } from '../../components/sheet.tsx';
import { showToast, showError } from '../../components/toast.tsx';
import { detailsSheet } from '../../widgets/playlists/details-sheet.tsx';
import { removePlaylist, renamePlaylist, restorePlaylist } from '../../state/playlists/edit-playlists.ts';
import { canEdit } from '../../state/playlists/ownership.ts';
import { allItems } from './play.ts';
import { saveFile } from './save-file.ts';
import { isGuest, session } from '../../api/session.ts';
import { askToConfirm } from '../../components/forms/confirm-sheet.tsx';
import { copyLinkItem } from '../../state/copy-link.ts';
import { placementItems } from '../../widgets/playlists/placement-menu.tsx';
import { saveFilesItem } from '../../widgets/song-details/download.ts';
import { hideItem } from '../../widgets/library/hide-item.ts';
import { isMine } from '../../state/playlists/your-library.ts';
import { currentAddress } from '../../storage/address.ts';

export async function rename({ id, name }: PlaylistJson, wanted: string): Promise<void> {
  try {
    await renamePlaylist(id, wanted);
    showToast(words.renamed(wanted), () => renamePlaylist(id, name));
  } catch (error) {
    showError(error);
  }
}

export const detach = ({ id, name, followsFolder }: PlaylistJson): void =>
  askToConfirm({
    title: words.detachTitle(name),
    text: words.detachMore,
    action: followsFolder ? words.detachFolder : words.detach,
    act: () => api('POST /api/playlists/:id/detach', { params: { id } }),
  });

async function remove({ id, name }: PlaylistJson): Promise<void> {
  // The page must not look for a playlist that is gone.
  if (currentAddress().pathname === `/playlists/${id}`) navigate('/playlists');
  await removePlaylist(id);
  showToast(words.deleted(name), () => restorePlaylist(id));
}

function askToRemove(playlist: PlaylistJson): Promise<void> | void {
  const { name, owner } = playlist;
  if (isMine(playlist)) return remove(playlist);
  askToConfirm({
    title: words.deleteTitle(name),
    text: words.deleteMore(owner),
    action: words.delete,
    act: () => remove(playlist),
  });
}

export function playlistMenu(playlist: PlaylistJson): MenuItem[] {
  const songs = async () => (await allItems(playlist)).flatMap(({ song }) => song ?? []);
  const own: MenuItem[] = [{ icon: 'pen', text: words.editDetails, act: () => openSheet(detailsSheet(playlist)) }];
  if (isMine(playlist) || session.value?.owner)
    own.push({ icon: 'close', text: words.delete, act: () => askToRemove(playlist) });
  return [
    ...(playlist.songs === 0
      ? []
      : ([
          ...queueItems(songs),
          {
            icon: 'radio',
            text: radio.fromIt,
            act: () => startRadio({ from: [`pl-${playlist.id}`], name: playlist.name }),
          },
          { icon: 'file', text: words.saveFile, act: () => saveFile(playlist) },
          saveFilesItem(urlOf('GET /api/playlists/:id/zip', { params: { id: playlist.id } }), playlist.name),
        ] satisfies MenuItem[])),
    ...(playlist.visibility === 'private' ? [] : [copyLinkItem(`/playlists/${playlist.id}`)]),
    ...placementItems(playlist),
    ...(playlist.rules || isGuest.value ? [] : [hideItem('playlist', playlist.id)]),
    ...(canEdit(playlist) ? own : []),
  ];
}
