// The shared layout of the album and artist lists.
import type { ComponentChildren, VNode } from 'preact';
import { LongTiles } from '../../components/lists/long-tiles.tsx';
import { LoadError } from '../../components/empty-state.tsx';
import { lists as words } from '../../locales/later-texts.ts';
import { number } from '../../locales/format.ts';
import { type Chosen, useChoice } from './choice.ts';
import { LibraryBar, NoDownloads } from '../../widgets/library/library-bar.tsx';
import { LetterRail } from '../../widgets/library/letter-rail.tsx';
import { signal } from '@preact/signals';
import { store, stored } from '../../api/stored.ts';
import { useDownloadedOnly } from '../../widgets/layout/places.ts';
import { likedFilter, useComputerItems, useDownloadedFilter } from '../../widgets/library/filters.ts';
import type { MenuItem } from '../../components/menu.tsx';

const VIEW = 'library-view';
const isList = signal(stored(VIEW) === 'list');

function toggleView(): void {
  isList.value = !isList.value;
  store(VIEW, isList.value ? 'list' : 'grid');
}

interface ListPageProps<T> extends Chosen<T> {
  readonly title: string;
  /** The name of the sort order, for screen readers. */
  readonly heading: string;
  /** Name of the field that looks for words. */
  readonly filter: string;
  readonly arePeople?: boolean;
  readonly tile: (item: T) => VNode;
  /** Replaces the single list of tiles, once the items have come. */
  readonly sections?: VNode;
  /** Text that replaces an empty list. */
  readonly nothing: VNode;
  /** A button after the filters, which phones have no room for. */
  readonly action?: VNode;
  readonly orders?: readonly MenuItem[];
  /** Filters that only this list has. */
  readonly filters?: readonly MenuItem[];
  /** Buttons that phones show too. */
  readonly children?: ComponentChildren;
}

export function ListPage<T>({
  title,
  heading,
  filter,
  items,
  letters,
  error,
  arePeople = false,
  tile,
  sections,
  nothing,
  action,
  orders = [],
  filters = [],
  children,
}: ListPageProps<T>) {
  const [{ q = '', only }, choose] = useChoice();
  const isFiltered = q || only || filters.some(({ isChecked }) => isChecked);
  const empty = useDownloadedOnly() && !isFiltered ? <NoDownloads /> : nothing;
  const { isWaiting, total } = items;
  const computers = useComputerItems();
  const liked = likedFilter(only === 'loved', () => choose({ only: only === 'loved' ? undefined : 'loved' }));
  const view: MenuItem = {
    icon: 'rows',
    text: words.asList,
    isChecked: isList.value,
    worksOffline: true,
    act: toggleView,
  };
  return (
    <>
      <LibraryBar
        title={title}
        amount={isWaiting ? '' : number(total.value)}
        field={{ label: filter, value: q, onInput: (text) => choose({ q: text }) }}
        filters={[useDownloadedFilter(), liked, ...filters, ...computers.filters]}
        options={[view, ...orders, ...computers.options]}
      >
        {children}
        {action && <span class="wide">{action}</span>}
      </LibraryBar>
      {!sections && <h2 class="unseen">{heading}</h2>}
      {error !== undefined ? (
        <LoadError error={error} />
      ) : !isWaiting && total.value === 0 ? (
        empty
      ) : (
        <div class={isList.value ? 'as-list' : undefined}>
          {sections && !isWaiting ? (
            sections
          ) : (
            <LongTiles items={items} label={heading} arePeople={arePeople} tile={tile} />
          )}
          <LetterRail letters={letters} total={total.value} />
        </div>
      )}
    </>
  );
}
