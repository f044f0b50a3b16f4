// Genres on shelves. A wider shelf holds more songs.
import type { VNode } from 'preact';
import type { GenreJson } from '../../../lib/api/library.ts';
import { useQuery } from '../../api/use-query.ts';
import { Cover } from '../../components/cover.tsx';
import { hueOf } from '../../components/hue.ts';
import { common } from '../../locales/texts.ts';
import './shelf.css';

/** Albums to look through for one with a cover. */
const COVERS = 5;

/** @param most songs of the largest genre */
function Shelf({ genre: { id, name, songs }, most }: { readonly genre: GenreJson; readonly most: number }) {
  const albums = useQuery('GET /api/albums', { query: { genre: id, order: 'year', limit: COVERS } }, []).value.value
    ?.albums;
  const cover = albums?.find((album) => album.cover !== null)?.cover;
  return (
    <a class="shelf" href={`/genres/${id}`} style={{ '--share': Math.sqrt(songs / most), '--hue': hueOf(name) }}>
      <span class="spines">
        <Cover id={cover} name={name} />
      </span>
      <b class="cut" dir="auto">
        {name}
      </b>
      <span class="soft small number">{common.songs(songs)}</span>
    </a>
  );
}

/** @param genres largest first */
export const Shelves = ({ genres }: { readonly genres: readonly GenreJson[] }): VNode => (
  <div class="shelf-board">
    {genres.map((genre) => (
      <Shelf key={genre.id} genre={genre} most={genres[0]?.songs ?? 1} />
    ))}
  </div>
);
