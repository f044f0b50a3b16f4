// The filters of a long list. They are kept in the URL, so that Back restores them.
import { useLocation } from 'preact-iso';
import type { Input, Output } from '../../../lib/api/request.ts';
import type { LetterOffset } from '../../../lib/music/letters.ts';
import { useQuery } from '../../api/use-query.ts';
import { api, askDownloads, type QueryOf, type RequestOptions, urlOf } from '../../api/client.ts';
import { allOf, type Items } from '../../components/lists/long-tiles.tsx';
import { withQuery } from '../../components/navigate.ts';
import { Pages } from '../../components/lists/pages.ts';
import { usePages } from '../../components/lists/use-pages.ts';
import { isLiked } from '../../state/library/marks.ts';
import { useEffect, useState } from 'preact/hooks';
import type { Topic } from '../../api/live.ts';
import { downloaded } from '../../api/offline.ts';
import { useDownloadedOnly } from '../../widgets/layout/places.ts';
import { chosenComputer } from '../../state/library/computer-filter.ts';
import { inLibrary } from '../../api/chosen-library.ts';

export interface Choice {
  /** Words that names have to contain. */
  readonly q?: string | undefined;
  /** 'loved', or nothing for all. */
  readonly only?: string | undefined;
}

/** The choice on this page, and a way to choose otherwise. */
export function useChoice(): readonly [Choice, (change: Choice) => void] {
  const { path, query, route } = useLocation();
  const choice = query as Choice;
  const choose = (change: Choice): void => {
    const { q, only } = { ...choice, ...change };
    route(withQuery(path, { ...query, q: q || undefined, only }), true);
  };
  return [choice, choose];
}

export interface Chosen<T> {
  readonly items: Items<T>;
  /** Absent unless the list is in alphabetical order. */
  readonly letters?: readonly LetterOffset[] | undefined;
  /** Why nothing came. */
  readonly error?: Error | undefined;
}

/** The first items of a list, even if it is scrolled far down and has dropped them. */
export async function firstOf<T>(items: Items<T>, count: number): Promise<readonly T[]> {
  if (items instanceof Pages) return (items as Pages<T>).slice(0, count);
  return Array.from({ length: count }, (_, i) => items.at(i)).filter((item) => item !== undefined);
}

/** The most that one response holds. */
const ALL = 10_000;
const WAITING: Items<never> = { total: { value: 0 }, isWaiting: true, at: () => undefined, want: () => undefined };

/** Keeps the liked items, and moves each letter to the first of them. */
function onlyLiked<T extends { readonly id: string }>(
  all: readonly T[],
  letters: readonly LetterOffset[] = [],
): Chosen<T> {
  const liked = all.flatMap(({ id }, offset) => (isLiked(id) ? offset : []));
  return {
    items: allOf(all.filter(({ id }) => isLiked(id))),
    letters: letters.flatMap(({ letter, offset }, i) => {
      const first = liked.findIndex((at) => at >= offset && at < (letters[i + 1]?.offset ?? Infinity));
      return first < 0 ? [] : { letter, offset: first };
    }),
  };
}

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
  const isDownloadedOnly = useDownloadedOnly();
  const narrowed = inLibrary(query);
  // Both routes support paging, but the compiler can't see that while the route is generic.
  const inputOf = (page?: Pick<QueryOf<'GET /api/albums' | 'GET /api/artists'>, 'limit' | 'offset' | 'letters'>) =>
    ({
      query: { ...narrowed, respell: query.q ? true : undefined, computer: chosenComputer.value, ...page },
    }) as Input<Name> & RequestOptions;
  const areBooks = query.books === 'only';
  const pages = usePages(urlOf(name, inputOf()), async (offset, limit) => {
    if (areBooks) return { total: 0, items: [] };
    const answer = await api(name, inputOf({ offset, limit }));
    return { total: answer.total, items: itemsOf(answer) };
  });

  const hasLetters =
    !areBooks && !query.q && (!('order' in query) || query.order === 'name' || query.order === 'artist');
  const isWhole = isLovedOnly || areBooks;
  const topics: Topic[] = areBooks ? ['catalog', 'ownBookmarks', 'ownFinished'] : ['catalog'];
  const wholeInput = inputOf({ limit: ALL, letters: hasLetters || undefined });
  const lettersInput = hasLetters ? inputOf({ limit: 1, letters: true }) : null;
  const { value, error } = useQuery(name, isWhole ? wholeInput : lettersInput, topics).value;

  const downloads = isDownloadedOnly ? downloaded.value : undefined;
  const [stored, setStored] = useState<Output<Name> | null>();
  useEffect(() => {
    if (downloads) askDownloads(name, wholeInput).then((answer) => setStored(answer ?? null), console.warn);
  }, [downloads, urlOf(name, wholeInput)]);

  const wanted = (answer: Output<Name>): Chosen<T> =>
    isLovedOnly
      ? onlyLiked(itemsOf(answer), answer.letters)
      : { items: allOf(itemsOf(answer)), letters: answer.letters };
  if (downloads) return stored ? wanted(stored) : { items: stored === null ? allOf([]) : WAITING };
  if (!isWhole)
    return { items: pages, letters: value?.letters, error: pages.isWaiting ? pages.error.value : undefined };
  return value === undefined ? { items: WAITING, error } : wanted(value);
}
