// Actions for one recording of a classical work.
import type { AlbumJson, TrackJson } from '../../../lib/api/library.ts';
import type { MenuItem } from '../../components/menu.tsx';
import { common } from '../../locales/texts.ts';
import { filteredSource } from '../../state/player/filtered-source.ts';
import { playSongs } from '../../state/player/player.ts';
import type { Source } from '../../state/player/queue.ts';
import { albumMenuOf } from '../../widgets/library/album-menu.ts';

/** @param firstSong tells the work from the others on its album */
export const workSource = (albumId: string, work: string, firstSong: string | undefined): Source =>
  filteredSource({ name: work, href: `/albums/${albumId}` }, firstSong);

export function workMenu(album: AlbumJson, work: string, tracks: readonly TrackJson[]): MenuItem[] {
  const source = workSource(album.id, work, tracks[0]?.id);
  return [
    {
      icon: 'play',
      text: common.play,
      worksOffline: true,
      act: () => playSongs(tracks, { source, isShuffled: false }),
    },
    // The heart would like the whole album.
    ...albumMenuOf(album, tracks).filter(({ icon }) => icon !== 'heart'),
  ];
}
