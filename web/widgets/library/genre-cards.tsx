// Links to genres or decades, as a grid of cards with some of their covers.
import type { VNode } from 'preact';
import type { GenreJson } from '../../../lib/api/library.ts';
import { Cover } from '../../components/cover.tsx';
import { common } from '../../locales/texts.ts';
import './genre-cards.css';

interface CardProps {
  readonly href: string;
  readonly name: string;
  readonly detail: string;
  readonly covers: readonly string[];
}

export const Card = ({ href, name, detail, covers }: CardProps): VNode => (
  <a href={href}>
    {covers.length === 0 && <Cover id={null} name={name} />}
    {covers.map((cover) => (
      <Cover key={cover} id={cover} name={name} />
    ))}
    <b class="cut" dir="auto">
      {name}
    </b>
    <span class="soft small">{detail}</span>
  </a>
);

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
        <Card key={id} href={`/genres/${id}`} name={name} detail={common.songs(songs)} covers={covers} />
      ))}
  </div>
);
