// Paged lists that are cached for going back, and refetched after changes.
import { useEffect, useMemo } from 'preact/hooks';
import { changes } from '../../api/live.ts';
import { ownerChanges } from '../../api/offline.ts';
import { Pages } from './pages.ts';

interface Kept {
  readonly pages: Pages<unknown>;
  /** The change of the house that the list knows. */
  change: number;
}

/** Items of one answer. */
const PAGE = 250;
/** Items to prefetch beyond the scroll position. */
const AHEAD = 3_000;

const kept = new Map<string, Kept>();
const KEPT_MAX = 8;
ownerChanges.subscribe(() => kept.clear());

function keptPages(question: string, load: ConstructorParameters<typeof Pages>[0]): Kept {
  const known = kept.get(question) ?? { pages: new Pages(load, PAGE), change: changes.catalog.peek() };
  kept.delete(question);
  kept.set(question, known);
  const [oldest] = kept.keys();
  if (kept.size > KEPT_MAX && oldest !== undefined) kept.delete(oldest);
  return known;
}

/** A list that comes page by page. The one before stays on the screen until another question is answered.
 *  @param question tells this list from all others */
export function usePages<T>(question: string, load: ConstructorParameters<typeof Pages<T>>[0]): Pages<T> {
  const wanted = useMemo(() => keptPages(question, load), [question, ownerChanges.value]);
  const pages = wanted.pages as Pages<T>;
  const shown = useMemo(() => ({ current: pages }), [ownerChanges.value]);
  if (!pages.isWaiting || pages.error.value !== undefined) shown.current = pages;

  const change = changes.catalog.value;
  useEffect(() => {
    if (wanted.change !== change) pages.refresh();
    wanted.change = change;
    pages.want(0, 0);
  }, [wanted, change]);

  const { total, version } = pages;
  useEffect(() => {
    // One answer after the other, since covers have to come too.
    for (let at = 0; at < Math.min(total.peek(), AHEAD); at += PAGE)
      if (pages.at(at) === undefined) return pages.want(at, at);
  }, [pages, version.value]);

  return shown.current;
}
