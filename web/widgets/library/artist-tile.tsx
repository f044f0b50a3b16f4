// An artist's picture and tile.
import type { VNode } from 'preact';
import type { ArtistJson } from '../../../lib/api/library.ts';
import { Cover, type CoverPixels } from '../../components/cover.tsx';
import { Tile } from '../../components/lists/tile.tsx';
import { common } from '../../locales/texts.ts';
import './artist-tile.css';

export const coverOf = ({ cover, songCover }: ArtistJson): string | null => cover ?? songCover ?? null;

/** An album's cover stays square, because the arch would cut its lettering. */
const hasArch = (artist: ArtistJson): boolean => artist.picture !== undefined || coverOf(artist) === null;

interface ArtistProps {
  readonly artist: ArtistJson;
}

export const ArtistPicture = ({ artist, pixels }: ArtistProps & { readonly pixels?: CoverPixels }): VNode => (
  <span class={`artist-picture ${hasArch(artist) ? 'portrait' : ''}`}>
    <Cover id={coverOf(artist)} name={artist.name} pixels={pixels} />
  </span>
);

/** It counts songs, because `artist.albums` includes singles and EPs. Various Artists has no songs of its own. */
export const ArtistTile = ({ artist }: ArtistProps): VNode => (
  <Tile
    href={`/artists/${artist.id}`}
    name={artist.name}
    detail={artist.songs > 0 ? common.songs(artist.songs) : common.albums(artist.albums)}
    cover={coverOf(artist)}
    isPerson={hasArch(artist)}
  />
);
