// What the search page offers before anything is typed.
import type { VNode } from 'preact';
import { useQuery } from '../../api/use-query.ts';
import { Button } from '../../components/controls.tsx';
import { common } from '../../locales/texts.ts';
import { searchFor } from '../../widgets/layout/search-query.ts';
import { clearSearches, recentSearches } from './recent-searches.ts';
import { genrePages, search as words } from '../../locales/later-texts.ts';
import { GenreCards } from '../../widgets/library/genre-cards.tsx';

const GENRES = 24;

export function EmptySearch(): VNode {
  const genres = useQuery('GET /api/genres', { query: { limit: 1_000 } }).value.value?.genres ?? [];
  return (
    <>
      <section class="soft">
        <h2>{words.type}</h2>
        <p>{words.typeMore}</p>
      </section>
      {recentSearches.value.length > 0 && (
        <section>
          <div class="heading">
            <h2>{words.recent}</h2>
          </div>
          <div class="line wrap search-ideas">
            {recentSearches.value.map((query) => (
              <Button key={query} icon="clock" onClick={() => searchFor(query)}>
                <span class="cut" dir="auto">
                  {query}
                </span>
              </Button>
            ))}
            <Button icon="close" onClick={clearSearches}>
              {words.clearRecent}
            </Button>
          </div>
        </section>
      )}
      {genres.length > 0 && (
        <section>
          <div class="heading">
            <h2>{common.genresPage}</h2>
            <a href="/genres">{genrePages.allGenres}</a>
          </div>
          <GenreCards genres={genres} limit={GENRES} />
        </section>
      )}
    </>
  );
}
