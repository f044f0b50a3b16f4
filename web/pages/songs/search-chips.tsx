// The chips that narrow a search to one kind of result.
import type { VNode } from 'preact';
import type { Output } from '../../../lib/api/request.ts';
import { useQuery } from '../../api/use-query.ts';
import { EVERY_LIBRARY } from '../../api/chosen-library.ts';
import { search } from '../../locales/later-texts.ts';
import { common, songs as words } from '../../locales/texts.ts';
import { type SearchKind, searchKind } from '../../widgets/layout/search-query.ts';
import type { FoundLists } from './found-lists.tsx';

export type Found = Output<'GET /api/search'>;

export const RESULTS_MAX = 100;
const KINDS: readonly (readonly [SearchKind, string])[] = [
  ['all', search.all],
  ['songs', common.songsPage],
  ['albums', common.albumsPage],
  ['artists', common.artistsPage],
  ['playlists', common.playlistsPage],
];

export const SearchChips = (): VNode => (
  <div class="search-chips" role="group" aria-label={words.show}>
    {KINDS.map(([kind, name]) => (
      <button
        key={kind}
        type="button"
        class="chip"
        aria-pressed={searchKind.value === kind}
        onClick={() => (searchKind.value = kind)}
      >
        {name}
      </button>
    ))}
  </div>
);

/** The search's own few results come first, so that they stay in place while the others load. */
function merged<T extends { readonly id: string }>(best: readonly T[] = [], more: readonly T[] = []): T[] {
  return [...best, ...more.filter(({ id }) => !best.some((one) => one.id === id))];
}

export const READY_NAMES = { names: 'ifReady' } as const;
const BY_NAME = { respell: true, ...EVERY_LIBRARY } as const;

/** Keeps the results of the chosen kind, and fetches more of them. */
export function useNarrowed(q: string, found: Found | undefined, lists: FoundLists): [Found | undefined, FoundLists] {
  const kind = searchKind.value;
  const inputFor = (wanted: SearchKind, more: typeof BY_NAME | typeof READY_NAMES) =>
    found && kind === wanted ? { query: { q, limit: RESULTS_MAX, ...more } } : null;
  const { songs, byFileName } = useQuery('GET /api/search', inputFor('songs', READY_NAMES)).value.value ?? found ?? {};
  const albums = useQuery('GET /api/albums', inputFor('albums', BY_NAME)).value.value?.albums;
  const artists = useQuery('GET /api/artists', inputFor('artists', BY_NAME)).value.value?.artists;
  if (kind === 'all' || found === undefined) return [found, lists];
  return [
    {
      total: found.total,
      songs: (kind === 'songs' && songs) || [],
      ...(kind === 'songs' && byFileName && { byFileName }),
      albums: kind === 'albums' ? merged(found.albums, albums) : [],
      artists: kind === 'artists' ? merged(found.artists, artists) : [],
    },
    { ...lists, lists: kind === 'playlists' ? lists.lists : [], stations: [] },
  ];
}
