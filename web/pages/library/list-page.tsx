// The shared layout of the album and artist lists.
import type { ComponentChildren, VNode } from 'preact';
import { LibraryTabs } from '../../widgets/layout/sidebar.tsx';
import { Icon } from '../../components/icon.tsx';
import { LongTiles } from '../../components/lists/long-tiles.tsx';
import { LoadError } from '../../components/empty-state.tsx';
import { lists as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { number } from '../../locales/format.ts';
import { type Chosen, useChoice } from './choice.ts';
import './list-page.css';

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
  /** A button after the filters, of which phones show only the icon. */
  readonly action?: VNode;
  /** More controls at the end of the first line. */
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
      <LibraryTabs />
      <div class="list-title">
        <h1>{title}</h1>
        <span class="soft number" role="status">
          {!isWaiting && number(total.value)}
        </span>
        {children}
      </div>
      <div class="list-filters">
        <label class="field">
          <Icon name="search" />
          <input
            type="search"
            placeholder={filter}
            aria-label={filter}
            value={q}
            onInput={({ currentTarget }) => choose({ q: currentTarget.value })}
          />
        </label>
        <button
          type="button"
          class="chip"
          aria-pressed={only === undefined}
          onClick={() => choose({ only: undefined })}
        >
          {words.all}
        </button>
        <button type="button" class="chip" aria-pressed={only === 'loved'} onClick={() => choose({ only: 'loved' })}>
          <Icon name="heart" />
          {common.loved}
        </button>
        {action}
      </div>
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
