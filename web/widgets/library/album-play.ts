// Actions for a whole album.
import type { AlbumJson, TrackJson } from '../../../lib/api/library.ts';
import { isGuest } from '../../api/session.ts';
import { startRadio } from '../../state/player/radio.ts';
import { common, radio, songMenu as words } from '../../locales/texts.ts';
import type { MenuItem } from '../../components/menu.tsx';
import { resumeChapter } from '../../state/player/bookmarks.ts';
import { playWhenLoaded } from '../../state/player/player.ts';
import type { Source } from '../../state/player/queue.ts';
import { readList } from '../../state/player/read-list.ts';
import { isLiked, toggleLike, withoutHidden } from '../../state/library/marks.ts';
import { addToPlaylist, addToQueue, correct, goToArtistItem, playNext } from '../song-list/song-menu.ts';
import { copyLinkItem } from '../../state/copy-link.ts';

export const sourceOf = ({ id, name }: Pick<AlbumJson, 'id' | 'name'>): Source => ({ name, href: `/albums/${id}` });

/** Plays an album of which only the cover is on the page. */
export const playAlbum = (album: Pick<AlbumJson, 'id' | 'name'>): Promise<void> =>
  playWhenLoaded(
    readList(sourceOf(album).href, 'GET /api/albums/:id', { params: { id: album.id } }).then(({ tracks }) => {
      const songs = withoutHidden(tracks);
      return { songs, source: sourceOf(album), isShuffled: false, ...resumeChapter(songs) };
    }),
  );

export function albumMenuOf(album: AlbumJson, tracks: readonly TrackJson[]): MenuItem[] {
  const [artist] = album.artists;
  const everywhere: MenuItem[] = [
    { icon: 'playNext', text: words.playNext, worksOffline: true, act: () => playNext(withoutHidden(tracks)) },
    { icon: 'addToQueue', text: words.addToQueue, worksOffline: true, act: () => addToQueue(withoutHidden(tracks)) },
    { icon: 'radio', text: radio.fromIt, act: () => startRadio({ from: [album.id], name: album.name }) },
    copyLinkItem(`/albums/${album.id}`),
  ];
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
  ];
}
