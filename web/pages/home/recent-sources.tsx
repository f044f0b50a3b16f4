// The playlists, albums, artists, mixes and stations that the listener has started lately.
import type { VNode } from 'preact';
import type { RecentJson, RecentSourceJson } from '../../../lib/api/plays.ts';
import { entryFor } from '../../../lib/api/later-values.ts';
import { Tile } from '../../components/lists/tile.tsx';
import { common, home as words } from '../../locales/texts.ts';
import { nameOf } from '../../widgets/recommendations/mixes-shelf.tsx';
import { lazyModule } from '../../components/lazy-module.ts';
import { PlayButton } from '../../widgets/library/play-button.tsx';
import { AlbumTile } from '../../widgets/library/album-tile.tsx';

/** The second character keeps phones from drawing an emoji. */
const HEART = '\u2665\ufe0e';

const loadStations = lazyModule(() => import('../../state/player/station.ts'));

async function playStation({ href, name }: RecentSourceJson): Promise<void> {
  (await loadStations()).playStation({ id: href.slice(href.indexOf('=') + 1), name });
}

export const nameOfSource = ({ kind, name, mix }: RecentSourceJson): string =>
  mix ? nameOf(mix) : kind === 'liked' ? common.likedPage : name;

/** Music apps only report songs, so the albums of recent songs follow. */
export function withAlbums({ sources = [], albums }: RecentJson): readonly RecentSourceJson[] {
  const others = albums.filter(({ id }) => !sources.some(({ album }) => album?.id === id));
  return [
    ...sources,
    ...others.map((album) => ({
      kind: 'album' as const,
      href: `/albums/${album.id}`,
      name: album.name,
      cover: album.cover,
      album,
    })),
  ];
}

export function SourceTile({ source }: { readonly source: RecentSourceJson }): VNode {
  const { kind, href, cover, album } = source;
  if (album) return <AlbumTile album={album} />;
  return (
    <Tile
      href={href}
      name={nameOfSource(source)}
      detail={entryFor(words.kinds, kind) ?? ''}
      cover={cover}
      symbol={kind === 'liked' ? HEART : undefined}
      isPerson={kind === 'artist' && !cover}
    >
      {kind === 'station' && <PlayButton isOnCover source={source} play={() => playStation(source)} />}
    </Tile>
  );
}
