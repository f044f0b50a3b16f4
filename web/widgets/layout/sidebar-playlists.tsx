// The playlists in the sidebar.
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { lazyModule } from '../../components/lazy-module.ts';
import { openSheet } from '../../components/sheet.tsx';
import { Person } from '../../components/person.tsx';
import { isGuest, profile } from '../../api/session.ts';
import { IconButton } from '../../components/controls.tsx';
import { Cover } from '../../components/cover.tsx';
import { FilterField } from '../../components/filter-field.tsx';
import type { PlaylistJson } from '../../../lib/api/playlists.ts';
import { Icon } from '../../components/icon.tsx';
import { usePlaylists } from '../../state/playlists/use-playlists.ts';
import { arranged, placementOf } from '../../state/playlists/your-library.ts';
import { Folder } from '../playlists/folder.tsx';
import { common, frame as words } from '../../locales/texts.ts';
import { isFromDownloads } from '../../api/offline.ts';
import { needsComputer } from '../../components/needs-computer.tsx';
import { dimmedClass, PageMark } from '../../components/download-mark.tsx';

const UNFILTERED_MAX = 8;

const sheets = lazyModule(() => import('../playlists/new-sheet.tsx'));
const newPlaylist = async (): Promise<void> => {
  const { newSheet } = await sheets();
  openSheet(newSheet());
};

export function SidebarPlaylists({ path }: { readonly path: string }): VNode {
  const lists = usePlaylists({ countSmart: true }).value;
  const [filter, setFilter] = useState('');
  const hasFilter = filter !== '' || (lists?.length ?? 0) > UNFILTERED_MAX;
  const { pinned, folders, loose } = arranged(lists ?? [], filter);
  const link = ({ id, name, owner, cover, covers }: PlaylistJson): VNode => (
    <a
      class={`side-playlist ${dimmedClass(`/playlists/${id}`)}`}
      key={id}
      href={`/playlists/${id}`}
      aria-current={path === `/playlists/${id}` ? 'page' : undefined}
    >
      <Cover id={cover ?? covers?.[0]} name={name} pixels={96} />
      <span class="cut" dir="auto">
        {name}
      </span>
      <PageMark href={`/playlists/${id}`} />
      {placementOf(id).isPinned && (
        <span role="img" aria-label={words.pinned}>
          <Icon name="pin" />
        </span>
      )}
      {owner !== profile.value && <Person name={owner} />}
    </a>
  );
  return (
    <nav class="side-lists" aria-label={common.playlistsPage}>
      <h2>
        <a href="/playlists">{common.playlistsPage}</a>
        {!isGuest.value && (
          <IconButton
            icon="plus"
            label={words.newPlaylist}
            {...needsComputer(() => void newPlaylist(), isFromDownloads.value)}
          />
        )}
      </h2>
      {lists?.length === 0 && <p class="soft small">{words.noPlaylists}</p>}
      {hasFilter && <FilterField label={words.filterPlaylists} value={filter} onInput={setFilter} />}
      {pinned.map(link)}
      {folders.map(({ name, playlists }) => (
        <Folder key={name} name={name} count={playlists.length} isFiltered={filter !== ''}>
          {playlists.map(link)}
        </Folder>
      ))}
      {loose.map(link)}
    </nav>
  );
}
