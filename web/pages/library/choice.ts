// The sort order and filters of a long list. They are kept in the URL, so that Back restores them.
import { useLocation } from 'preact-iso';
import type { Input, Output } from '../../../lib/api/request.ts';
import { useQuery } from '../../api/use-query.ts';
import { api, askDownloads, type QueryOf, type RequestOptions, urlOf } from '../../api/client.ts';
import { allOf, type Items } from '../../components/lists/long-tiles.tsx';
import { withQuery } from '../../components/navigate.ts';
import { usePages } from '../../components/lists/use-pages.ts';
import { isLiked } from '../../state/library/marks.ts';
import { useEffect, useState } from 'preact/hooks';
import type { Topic } from '../../api/live.ts';
import { downloaded } from '../../api/offline.ts';
import { useDownloadedOnly } from '../../widgets/layout/places.ts';
import { chosenComputer } from '../../state/library/computer-filter.ts';

export interface Choice {
  /** Words that names have to contain. */
  readonly q?: string | undefined;
  readonly order?: QueryOf<'GET /api/albums'>['order'];
  /** 'loved', or nothing for all. */
  readonly only?: string | undefined;
}

/** The choice on this page, and a way to choose otherwise. */
export function useChoice(): readonly [Choice, (change: Choice) => void] {
  const { path, query, route } = useLocation();
  const choice = query as Choice;
  const choose = (change: Choice): void => {
    const { q, order, only } = { ...choice, ...change };
    route(withQuery(path, { ...query, q: q || undefined, order, only }), true);
  };
  return [choice, choose];
}

export interface Chosen<T> {
  readonly items: Items<T>;
  /** Why nothing came. */
  readonly error?: Error | undefined;
}

/** The most that one response holds. */
const ALL = 10_000;
const WAITING: Items<never> = { total: { value: 0 }, isWaiting: true, at: () => undefined, want: () => undefined };

/** The sorted and filtered albums or artists. The API can't filter by likes, so the page does.
 *  Books also come in one response, because their order follows the listener's progress.
 *  @param itemsOf finds the items in a response */
export function useChosen<Name extends 'GET /api/albums' | 'GET /api/artists', T extends { readonly id: string }>(
  name: Name,
  query: QueryOf<Name>,
  itemsOf: (answer: Output<Name>) => readonly T[],
  only: Choice['only'],
): Chosen<T> {
  const isLovedOnly = only === 'loved';
  // Both routes support paging, but the compiler can't see that while the route is generic.
  const inputOf = (page?: Pick<QueryOf<'GET /api/albums' | 'GET /api/artists'>, 'limit' | 'offset'>) =>
    ({
      query: { ...query, respell: query.q ? true : undefined, computer: chosenComputer.value, ...page },
    }) as Input<Name> & RequestOptions;
  const areBooks = query.books === 'only';
  const pages = usePages(urlOf(name, inputOf()), async (offset, limit) => {
    if (areBooks) return { total: 0, items: [] };
    const answer = await api(name, inputOf({ offset, limit }));
    return { total: answer.total, items: itemsOf(answer) };
  });
  const isWhole = isLovedOnly || areBooks;
  const topics: Topic[] = areBooks ? ['catalog', 'ownBookmarks', 'ownFinished'] : ['catalog'];
  const { value, error } = useQuery(name, isWhole ? inputOf({ limit: ALL }) : null, topics).value;
  const downloads = useDownloadedOnly() ? downloaded.value : undefined;
  const [stored, setStored] = useState<readonly T[]>();
  useEffect(() => {
    if (downloads)
      askDownloads(name, inputOf({ limit: ALL })).then(
        (answer) => setStored(answer ? itemsOf(answer) : []),
        console.warn,
      );
  }, [downloads, urlOf(name, inputOf())]);

  const wanted = (all: readonly T[]): Items<T> => allOf(all.filter(({ id }) => !isLovedOnly || isLiked(id)));
  if (downloads) return { items: stored ? wanted(stored) : WAITING };
  if (!isWhole) return { items: pages, error: pages.isWaiting ? pages.error.value : undefined };
  return value === undefined ? { items: WAITING, error } : { items: wanted(itemsOf(value)) };
}
