// The menu of an album, or of a work on it.
import type { AlbumJson, TrackJson } from '../../../lib/api/library.ts';
import { isBook } from '../../state/library/book-progress.ts';
import { queueItems } from '../song-list/queue-items.ts';
import { isGuest } from '../../api/session.ts';
import { startRadio } from '../../state/player/radio.ts';
import { common, radio, songMenu as words } from '../../locales/texts.ts';
import type { MenuItem } from '../../components/menu.tsx';
import { isLiked, toggleLike } from '../../state/library/marks.ts';
import { addToPlaylist, correct, deleteItems, goToArtistItem } from '../song-list/song-menu.ts';
import { copyLinkItem } from '../../state/copy-link.ts';

export function albumMenuOf(album: AlbumJson, tracks: readonly TrackJson[]): MenuItem[] {
  const [artist] = album.artists;
  const everywhere: MenuItem[] = queueItems(tracks);
  if (!isBook(tracks))
    everywhere.push({
      icon: 'radio',
      text: radio.fromIt,
      act: () => startRadio({ from: [album.id], name: album.name }),
    });
  everywhere.push(copyLinkItem(`/albums/${album.id}`));
  if (artist !== undefined) everywhere.push(goToArtistItem(artist.id));
  if (isGuest.value) return everywhere;
  return [
    ...everywhere,
    {
      icon: 'heart',
      text: isLiked(album.id) ? words.loveNoMore : common.love,
      worksOffline: true,
      act: () => toggleLike('albums', album.id),
    },
    { icon: 'list', text: words.addToPlaylist, worksOffline: true, act: () => addToPlaylist(tracks) },
    { icon: 'pen', text: words.correct, act: () => correct(tracks) },
    ...deleteItems(tracks),
  ];
}
