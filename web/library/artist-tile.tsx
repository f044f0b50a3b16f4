// An artist as a tile: people are doors.
import type { Artist } from '../api/answers.ts';
import { Tile } from '../components/tile.tsx';
import { common } from '../i18n/common.ts';

export const ArtistTile = ({ artist: { id, name, albums, songs, cover } }: { readonly artist: Artist }) => (
  <Tile
    href={`/artists/${id}`}
    name={name}
    detail={albums > 0 ? common.albums(albums) : common.songs(songs)}
    cover={cover}
    isPerson
  />
);
