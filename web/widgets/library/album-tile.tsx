// An album as a tile, with a way to play it on its cover.
import type { ComponentChildren } from 'preact';
import type { AlbumJson } from '../../../lib/api/library.ts';
import { Tile } from '../../components/lists/tile.tsx';
import { common } from '../../locales/texts.ts';
import { playAlbum, sourceOf } from './album-play.ts';
import { PlayButton } from './play-button.tsx';
import { readBy, withVersion } from '../../components/names.ts';

/** @param detail what stands below the name. Default: the artist. */
export function AlbumTile({
  album,
  detail = album.artist || common.unknownArtist,
  children,
}: {
  readonly album: AlbumJson;
  readonly detail?: string;
  readonly children?: ComponentChildren;
}) {
  const source = sourceOf(album);
  return (
    <Tile
      href={source.href}
      name={album.name}
      detail={withVersion(album, detail)}
      note={readBy(album)}
      cover={album.cover}
    >
      <PlayButton isOnCover source={source} play={() => playAlbum(album)} />
      {children}
    </Tile>
  );
}
