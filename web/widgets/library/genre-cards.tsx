// Links to genres, as a grid of cards with some of their covers.
import type { VNode } from 'preact';
import type { GenreJson } from '../../../lib/api/library.ts';
import { Cover } from '../../components/cover.tsx';
import { common } from '../../locales/texts.ts';
import './genre-cards.css';

interface GenreCardsProps {
  readonly genres: readonly GenreJson[];
  /** How many of the largest genres to show. Default: all. */
  readonly limit?: number;
}

export const GenreCards = ({ genres, limit }: GenreCardsProps): VNode => (
  <div class="genre-cards">
    {[...genres]
      .sort((a, b) => b.songs - a.songs)
      .slice(0, limit)
      .map(({ id, name, songs, covers = [] }) => (
        <a key={id} href={`/genres/${id}`}>
          {covers.length === 0 && <Cover id={null} name={name} />}
          {covers.map((cover) => (
            <Cover key={cover} id={cover} name={name} />
          ))}
          <b class="cut" dir="auto">
            {name}
          </b>
          <span class="soft small">{common.songs(songs)}</span>
        </a>
      ))}
  </div>
);
