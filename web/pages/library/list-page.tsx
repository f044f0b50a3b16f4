// The shared layout of the album and artist lists.
import type { ComponentChildren, VNode } from 'preact';
import { IconButton } from '../../components/controls.tsx';
import { FilterField } from '../../components/filter-field.tsx';
import { LongTiles } from '../../components/lists/long-tiles.tsx';
import { LoadError } from '../../components/empty-state.tsx';
import { lists as words } from '../../locales/later-texts.ts';
import { number } from '../../locales/format.ts';
import { type Chosen, useChoice } from './choice.ts';
import { LibraryBar } from '../../widgets/library/library-bar.tsx';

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
  const { isWaiting, total } = items;
  return (
    <>
      <LibraryBar title={title} amount={isWaiting ? '' : number(total.value)}>
        <FilterField label={filter} value={q} onInput={(text) => choose({ q: text })} />
        {children}
        <IconButton
          icon="heart"
          class="love"
          label={words.likedOnly}
          aria-pressed={only === 'loved'}
          onClick={() => choose({ only: only === 'loved' ? undefined : 'loved' })}
        />
        {action && <span class="wide">{action}</span>}
      </LibraryBar>
      <h2 class="unseen">{heading}</h2>
      {error !== undefined ? (
        <LoadError error={error} />
      ) : !isWaiting && total.value === 0 ? (
        nothing
      ) : (
        <LongTiles items={items} label={heading} arePeople={arePeople} tile={tile} />
      )}
    </>
  );
}
