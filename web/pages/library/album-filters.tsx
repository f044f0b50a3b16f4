// The filters of Albums by genre and by decade. Both are kept in the address, so that Back restores them.
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { useLocation } from 'preact-iso';
import { HTTP_PAGE_ALBUMS_MAX } from '../../../lib/limits.ts';
import { isDecade } from '../../../lib/music/browsing.ts';
import { useQuery } from '../../api/use-query.ts';
import { LoadError } from '../../components/empty-state.tsx';
import { FilterField } from '../../components/filter-field.tsx';
import type { MenuItem } from '../../components/menu.tsx';
import { withQuery } from '../../components/navigate.ts';
import { containsWords } from '../../components/search-matches.ts';
import { closeSheet, openSheet, Sheet } from '../../components/sheet.tsx';
import { browse as words, genrePages } from '../../locales/later-texts.ts';
import './genre.css';

type Filter = 'genre' | 'decade';

/** A longer list of options gets a field that narrows it. */
const SHORT_MAX = 20;

/** The values of a filter that the library has, with their names. Nothing is fetched without a filter. */
function useOptions(filter: Filter | undefined) {
  const query = { limit: HTTP_PAGE_ALBUMS_MAX };
  const genres = useQuery('GET /api/genres', filter === 'genre' ? { query } : null);
  const decades = useQuery('GET /api/decades', filter === 'decade' ? {} : null);
  const options =
    genres.value.value?.genres ??
    decades.value.value?.decades.map(({ decade }) => ({ id: String(decade), name: genrePages.decade(decade) }));
  return { options, error: genres.value.error ?? decades.value.error };
}

function OptionsSheet({ filter, choose }: { readonly filter: Filter; readonly choose: (id: string) => void }): VNode {
  const { options, error } = useOptions(filter);
  const [typed, setTyped] = useState('');
  const shown = options?.filter(({ name }) => containsWords(name, typed));
  return (
    <Sheet title={words[filter]} worksOffline onClose={closeSheet}>
      {options && options.length > SHORT_MAX && <FilterField label={words[filter]} value={typed} onInput={setTyped} />}
      {error && !options && <LoadError error={error} />}
      {options?.length === 0 && <p class="soft">{filter === 'genre' ? genrePages.none : words.noDecades}</p>}
      <div class="line wrap genre-chips">
        {shown?.map(({ id, name }) => (
          <button key={id} type="button" class="chip" dir="auto" onClick={() => (closeSheet(), choose(id))}>
            {name}
          </button>
        ))}
      </div>
    </Sheet>
  );
}

export function useAlbumFilters(): { genre?: string | undefined; decade?: number | undefined; items: MenuItem[] } {
  const { path, query, route } = useLocation();
  const genre = query['genre'] || undefined;
  const decade = [Number(query['decade'])].find(isDecade);
  const genreName = useOptions(genre ? 'genre' : undefined).options?.find(({ id }) => id === genre)?.name;

  /** An item opens the options of its filter, or clears the filter while that is on. */
  function item(filter: Filter, chosenName: string | undefined): MenuItem {
    const choose = (id?: string): void => route(withQuery(path, { ...query, [filter]: id }), true);
    return {
      icon: filter === 'genre' ? 'genre' : 'clock',
      text: chosenName ?? `${words[filter]}…`,
      isChecked: chosenName !== undefined,
      worksOffline: true,
      act: () => (chosenName ? choose() : openSheet(<OptionsSheet filter={filter} choose={choose} />)),
    };
  }

  const items = [
    item('genre', genre && (genreName ?? words.genre)),
    item('decade', decade ? genrePages.decade(decade) : undefined),
  ];
  return { genre, decade, items };
}
