// The playlists in the sidebar, the listener's own first.
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { PLAYLIST_TOPICS } from '../../api/live.ts';
import { useQuery } from '../../api/use-query.ts';
import { lazyModule } from '../../components/lazy-module.ts';
import { openSheet } from '../../components/sheet.tsx';
import { Person } from '../../components/person.tsx';
import { isGuest, profile } from '../../api/session.ts';
import { IconButton } from '../../components/controls.tsx';
import { Cover } from '../../components/cover.tsx';
import { FilterField } from '../../components/filter-field.tsx';
import { containsWords } from '../../components/search-matches.ts';
import { common, frame as words } from '../../locales/texts.ts';

const UNFILTERED_MAX = 8;

const sheets = lazyModule(() => import('../playlists/new-sheet.tsx'));
const newPlaylist = async (): Promise<void> => {
  const { newSheet } = await sheets();
  openSheet(newSheet());
};

export function SidebarPlaylists({ path }: { readonly path: string }): VNode {
  const lists = useQuery('GET /api/playlists', {}, PLAYLIST_TOPICS).value.value;
  const [filter, setFilter] = useState('');
  const hasFilter = filter !== '' || (lists?.length ?? 0) > UNFILTERED_MAX;
  const shown = lists
    ?.filter(({ name, owner }) => containsWords(`${name} ${owner}`, filter))
    .sort((a, b) => Number(b.owner === profile.value) - Number(a.owner === profile.value));
  return (
    <nav class="side-lists" aria-label={common.playlistsPage}>
      <h2>
        <a href="/playlists">{common.playlistsPage}</a>
        {!isGuest.value && <IconButton icon="plus" label={words.newPlaylist} onClick={() => void newPlaylist()} />}
      </h2>
      {lists?.length === 0 && <p class="soft small">{words.noPlaylists}</p>}
      {hasFilter && <FilterField label={words.filterPlaylists} value={filter} onInput={setFilter} />}
      {shown?.map(({ id, name, owner, cover, covers }) => (
        <a key={id} href={`/playlists/${id}`} aria-current={path === `/playlists/${id}` ? 'page' : undefined}>
          <Cover id={cover ?? covers?.[0]} name={name} pixels={96} />
          <span class="cut" dir="auto">
            {name}
          </span>
          {owner !== profile.value && <Person name={owner} />}
        </a>
      ))}
    </nav>
  );
}
