// The shared layout of the album and artist lists.
import type { ComponentChildren, VNode } from 'preact';
import { IconButton } from '../../components/controls.tsx';
import { FilterField } from '../../components/filter-field.tsx';
import { LongTiles } from '../../components/lists/long-tiles.tsx';
import { LoadError } from '../../components/empty-state.tsx';
import { lists as words } from '../../locales/later-texts.ts';
import { number } from '../../locales/format.ts';
import { type Chosen, useChoice } from './choice.ts';
import { DownloadedToggle, LibraryBar, NoDownloads } from '../../widgets/library/library-bar.tsx';
import { signal } from '@preact/signals';
import { store, stored } from '../../api/stored.ts';
import { useDownloadedOnly } from '../../widgets/layout/places.ts';
import { ComputerFilter } from '../../widgets/library/computer-filter.tsx';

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
  /** Text that replaces an empty list. */
  readonly nothing: VNode;
  /** A button after the filters, which phones have no room for. */
  readonly action?: VNode;
  /** More controls, after the field. */
  readonly children?: ComponentChildren;
}

export function ListPage<T>({
  title,
  heading,
  filter,
  items,
  error,
  arePeople = false,
  tile,
  nothing,
  action,
  children,
}: ListPageProps<T>) {
  const [{ q = '', only }, choose] = useChoice();
  const empty = useDownloadedOnly() && !q && !only ? <NoDownloads /> : nothing;
  const { isWaiting, total } = items;
  return (
    <>
      <LibraryBar title={title} amount={isWaiting ? '' : number(total.value)}>
        <FilterField label={filter} value={q} onInput={(text) => choose({ q: text })} />
        {children}
        <DownloadedToggle />
        <IconButton
          icon="heart"
          class="love"
          label={words.likedOnly}
          aria-pressed={only === 'loved'}
          onClick={() => choose({ only: only === 'loved' ? undefined : 'loved' })}
        />
        <IconButton icon="rows" label={words.asList} aria-pressed={isList.value} onClick={toggleView} />
        {action && <span class="wide">{action}</span>}
      </LibraryBar>
      <ComputerFilter />
      <h2 class="unseen">{heading}</h2>
      {error !== undefined ? (
        <LoadError error={error} />
      ) : !isWaiting && total.value === 0 ? (
        empty
      ) : (
        <div class={isList.value ? 'as-list' : undefined}>
          <LongTiles items={items} label={heading} arePeople={arePeople} tile={tile} />
        </div>
      )}
    </>
  );
}
