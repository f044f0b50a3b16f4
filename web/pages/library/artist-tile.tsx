// An artist's tile.
import type { ArtistJson } from '../../../lib/api/library.ts';
import { Tile } from '../../components/lists/tile.tsx';
import { common } from '../../locales/texts.ts';

export const ArtistTile = ({ artist: { id, name, albums, songs, cover } }: { readonly artist: ArtistJson }) => (
  <Tile
    href={`/artists/${id}`}
    name={name}
    detail={albums > 0 ? common.albums(albums) : common.songs(songs)}
    cover={cover}
    isPerson
  />
);
