// All genres, the largest first.
import type { VNode } from 'preact';
import { useQuery } from '../../api/use-query.ts';
import { EmptyList, LoadError } from '../../components/empty-state.tsx';
import { genrePages as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { GenreCards } from '../../widgets/library/genre-cards.tsx';

/** The most that one response holds. */
const ALL = 10_000;

export function Genres(): VNode {
  const { value, error } = useQuery('GET /api/genres', { query: { limit: ALL } }).value;
  return (
    <>
      <h1>{common.genresPage}</h1>
      {value === undefined && (error === undefined ? <div aria-busy="true" /> : <LoadError error={error} />)}
      {value?.genres.length === 0 && <EmptyList title={words.none} text={words.noneMore} />}
      {value && <GenreCards genres={value.genres} />}
    </>
  );
}
