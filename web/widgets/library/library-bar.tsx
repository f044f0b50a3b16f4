// The title of a library page, with its controls in the same row.
import type { ComponentChildren, VNode } from 'preact';
import './library-bar.css';
import { useLocation } from 'preact-iso';
import { canOpenOffline, downloaded } from '../../api/offline.ts';
import { Button } from '../../components/controls.tsx';
import { EmptyState } from '../../components/empty-state.tsx';
import { withQuery } from '../../components/navigate.ts';
import { downloads } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { ALL_DOWNLOADS, libraryHref, useDownloadedOnly } from '../layout/places.ts';

interface LibraryBarProps {
  readonly title: string;
  /** How much the page lists. */
  readonly amount?: string;
  readonly children: ComponentChildren;
}

export function LibraryBar({ title, amount, children }: LibraryBarProps): VNode {
  const { query } = useLocation();
  const needsWarning = useDownloadedOnly() && downloaded.value.songs.size > 0 && !canOpenOffline.value;
  return (
    <div class="library-bar">
      <div class="library-title">
        <h1>{title}</h1>
        <span class="soft number" role="status">
          {amount}
        </span>
      </div>
      <div class="library-controls">{children}</div>
      {needsWarning && (
        <p class="app-not-stored" role="alert">
          {downloads.appNotStored}
        </p>
      )}
      {query['downloaded'] !== undefined && (
        <p class="manage-downloads">
          <a href={ALL_DOWNLOADS}>{downloads.manage}</a>
        </p>
      )}
    </div>
  );
}

export function DownloadedToggle(): VNode {
  const { path, query, route } = useLocation();
  const isOn = useDownloadedOnly();
  const toggle = (): void =>
    route(withQuery(libraryHref(path), { ...query, downloaded: isOn ? undefined : '1' }), true);
  return (
    <Button class={isOn ? 'main' : ''} aria-pressed={isOn} onClick={toggle}>
      {common.downloaded}
    </Button>
  );
}

export const NoDownloads = (): VNode => <EmptyState title={downloads.none} text={downloads.noneMore} />;
