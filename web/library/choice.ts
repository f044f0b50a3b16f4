// Order and filters of a long list. The address of the page keeps them, so that "back" finds them again.
import { useLocation } from 'preact-iso';
import { useAnswer } from '../api/use-query.ts';
import { get, pathOf } from '../api/client.ts';
import { allOf, type Items } from '../components/long-tiles.tsx';
import { usePages } from '../components/use-pages.ts';
import { isLoved } from './marks.ts';

export interface Choice {
  /** Words that names have to contain. */
  readonly q?: string | undefined;
  readonly order?: string | undefined;
  /** 'loved', or nothing for all. */
  readonly only?: string | undefined;
}

/** The choice on this page, and a way to choose otherwise. */
export function useChoice(): readonly [Choice, (change: Choice) => void] {
  const { path, query, route } = useLocation();
  const choice = query as Choice;
  const choose = (change: Choice): void => {
    const { q, order, only } = { ...choice, ...change };
    route(pathOf(path, { q: q || undefined, order, only }), true);
  };
  return [choice, choose];
}

export interface Chosen<T> {
  readonly items: Items<T>;
  /** Why nothing came. */
  readonly error?: Error | undefined;
}

/** The most that one answer holds. */
const ALL = 10_000;
const WAITING: Items<never> = { total: { value: 0 }, isWaiting: true, at: () => undefined, want: () => undefined };

/** Albums or artists as they were chosen. The house can not tell the loved ones apart yet, so the page does.
 *  @param itemsOf finds the items in an answer */
export function useChosen<A extends { readonly total: number }, T extends { readonly id: string }>(
  path: string,
  itemsOf: (answer: A) => readonly T[],
  { q, order, only }: Choice,
): Chosen<T> {
  const isLovedOnly = only === 'loved';
  const pages = usePages<T>(pathOf(path, { q, order }), async (offset, limit) => {
    const answer = await get<A>(path, { q, order, offset, limit });
    return { total: answer.total, items: itemsOf(answer) };
  });
  const { value, error } = useAnswer<A>(isLovedOnly ? pathOf(path, { q, order, limit: ALL }) : null).value;
  if (!isLovedOnly) return { items: pages, error: pages.isWaiting ? pages.error.value : undefined };
  return value === undefined
    ? { items: WAITING, error }
    : { items: allOf(itemsOf(value).filter(({ id }) => isLoved(id))) };
}
