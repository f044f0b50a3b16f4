// The one row of controls of a library page: its title, search field, active filters, menu and buttons.
import type { ComponentChildren, ComponentProps, VNode } from 'preact';
import './library-bar.css';
import { canOpenOffline, downloaded } from '../../api/offline.ts';
import { Button } from '../../components/controls.tsx';
import { EmptyState } from '../../components/empty-state.tsx';
import { FilterField } from '../../components/filter-field.tsx';
import { Icon } from '../../components/icon.tsx';
import { type MenuItem, openMenu, usableItems } from '../../components/menu.tsx';
import { downloads, lists as words } from '../../locales/later-texts.ts';
import { useDownloadedOnly } from '../layout/places.ts';
import { BrowseButton } from '../layout/browse-button.tsx';

interface LibraryBarProps {
  readonly title: string;
  /** How much the page lists. */
  readonly amount?: string;
  readonly field: ComponentProps<typeof FilterField>;
  /** The menu's items that leave something out. Each one that is on also shows in the row. */
  readonly filters: readonly MenuItem[];
  /** The rest of the menu. */
  readonly options?: readonly MenuItem[];
  /** Buttons at the end of the row. */
  readonly children?: ComponentChildren;
}

function ActiveFilter({ text, act }: MenuItem): VNode {
  const clear = ({ currentTarget }: MouseEvent): void => {
    // The chip is about to go, so the focus moves to the menu's button.
    (currentTarget as Element).closest('.library-row')?.querySelector<HTMLElement>('.library-menu')?.focus();
    act();
  };
  return (
    <button type="button" class="chip" aria-label={words.clearFilter(text)} onClick={clear}>
      <span class="cut">{text}</span>
      <Icon name="close" />
    </button>
  );
}

export function LibraryBar({ title, amount, field, filters, options = [], children }: LibraryBarProps): VNode {
  const needsWarning = useDownloadedOnly() && downloaded.value.songs.size > 0 && !canOpenOffline.value;
  const active = filters.filter(({ isChecked }) => isChecked);
  const items = usableItems([...filters, ...options]);
  return (
    <div class="library-bar">
      <div class="library-row">
        <div class="library-title">
          <h1>{title}</h1>
          <span class="soft number cut" role="status">
            {amount}
          </span>
        </div>
        <FilterField {...field} placeholder={words.filter} />
        {active.length > 0 && (
          <div class="library-filters">
            {active.map((filter) => (
              <ActiveFilter key={filter.text} text={filter.text} act={filter.act} />
            ))}
          </div>
        )}
        {items.length > 0 && (
          <Button
            icon="filter"
            class="library-menu"
            aria-haspopup="menu"
            onClick={(event) => openMenu(event, words.menu, items)}
          >
            {words.menu}
          </Button>
        )}
        <span class="slim">
          <BrowseButton />
        </span>
        {children}
      </div>
      {needsWarning && (
        <p class="app-not-stored" role="alert">
          {downloads.appNotStored}
        </p>
      )}
    </div>
  );
}

export const NoDownloads = (): VNode => <EmptyState title={downloads.none} text={downloads.noneMore} />;
