// A song's artists and album as links to their pages.
import { Fragment, type ComponentChild, type VNode } from 'preact';
import type { SongJson } from '../../../lib/api/songs.ts';
import { artistOf } from '../../components/names.ts';

interface LinkProps {
  readonly song: SongJson;
}

export function ArtistLinks({ song }: LinkProps): VNode {
  const { artists = [] } = song;
  if (artists.length === 0) return <>{artistOf(song)}</>;
  return (
    <>
      {artists.map(({ id, name }, i) => (
        <Fragment key={i}>
          {i > 0 && ', '}
          <a class="name-link" href={`/artists/${id}`} draggable={false}>
            {name}
          </a>
        </Fragment>
      ))}
    </>
  );
}

export const AlbumLink = ({ song, text = song.album }: LinkProps & { readonly text?: ComponentChild }): VNode =>
  song.albumId && text ? (
    <a class="name-link" href={`/albums/${song.albumId}`} draggable={false}>
      {text}
    </a>
  ) : (
    <>{text}</>
  );

export const AlbumCell = ({ song, name }: { readonly song: SongJson | null; readonly name?: string }): VNode => (
  <span role="gridcell" class="song-album soft small cut" dir="auto">
    {song ? <AlbumLink song={song} /> : name}
  </span>
);
