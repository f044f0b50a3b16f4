// Links to genres, as a grid of coloured cards.
import type { VNode } from 'preact';
import type { GenreJson } from '../../../lib/api/library.ts';
import { hueOf } from '../../components/hue.ts';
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
      .map(({ id, name, songs }) => (
        <a key={id} href={`/genres/${id}`} style={{ '--hue': hueOf(name) }}>
          <b class="cut" dir="auto">
            {name}
          </b>
          <span class="small">{common.songs(songs)}</span>
        </a>
      ))}
  </div>
);
