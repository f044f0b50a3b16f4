// The list of playlists.
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { PlaylistJson } from '../../../lib/api/playlists.ts';
import { PLAYLIST_TOPICS } from '../../api/live.ts';
import { isGuest } from '../../api/session.ts';
import { Button, IconButton } from '../../components/controls.tsx';
import { Icon } from '../../components/icon.tsx';
import { EmptyList, LoadError } from '../../components/empty-state.tsx';
import { Person } from '../../components/person.tsx';
import { openSheet } from '../../components/sheet.tsx';
import { imports, playlists as words } from '../../locales/later-texts.ts';
import { common, frame, home } from '../../locales/texts.ts';
import { ArchedTile } from '../../widgets/playlists/arched-tile.tsx';
import { ArchedWindow } from '../../widgets/playlists/arched-window.tsx';
import { isOwn, peopleOf } from '../../state/playlists/ownership.ts';
import { newSheet } from '../../widgets/playlists/new-sheet.tsx';
import './playlists.css';
import '../../widgets/playlists/states.css';
import { type MenuItem, openMenu } from '../../components/menu.tsx';
import { usePlaylists } from '../../state/playlists/use-playlists.ts';
import { arranged, OTHERS, place, placementOf } from '../../state/playlists/your-library.ts';
import { DeletedPlaylists } from '../../widgets/playlists/deleted-playlists.tsx';
import { Folder } from '../../widgets/playlists/folder.tsx';
import { useDownloadedFilter } from '../../widgets/library/filters.ts';
import { LibraryBar, NoDownloads } from '../../widgets/library/library-bar.tsx';
import { playlistMenu } from './playlist-menu.ts';
import { folderItems } from '../../widgets/playlists/placement-menu.tsx';
import { NoMatches } from '../../components/no-matches.tsx';
import { downloadStateOf, isFromDownloads } from '../../api/offline.ts';
import { lacksComputer } from '../../components/needs-computer.tsx';
import { containsWords } from '../../components/search-matches.ts';
import { useDownloadedOnly } from '../../widgets/layout/places.ts';

const More = ({ name, items }: { readonly name: string; readonly items: () => MenuItem[] }) =>
  isGuest.value ? null : (
    <IconButton
      icon="more"
      label={words.moreAbout(name)}
      aria-haspopup="menu"
      onClick={(event) => openMenu(event, name, items())}
    />
  );

function detailOf({ rules, songs, uncounted }: PlaylistJson): string {
  if (rules === undefined) return common.songs(songs);
  return uncounted ? words.smartOne : words.fillsItself(songs);
}

const Tile = ({ playlist }: { readonly playlist: PlaylistJson }) => (
  <li>
    <ArchedTile
      href={`/playlists/${playlist.id}`}
      name={playlist.name}
      detail={detailOf(playlist)}
      covers={playlist.cover === undefined ? (playlist.covers ?? []) : [playlist.cover]}
    >
      {placementOf(playlist.id).isPinned && (
        <p class="soft small pinned">
          <Icon name="pin" />
          {frame.pinned}
        </p>
      )}
      {playlist.visibility === 'private' && <p class="soft small">{words.access.private}</p>}
      {!isOwn(playlist) && (
        <p class="people">
          {peopleOf(playlist).map((name) => (
            <Person key={name} name={name} />
          ))}
        </p>
      )}
    </ArchedTile>
    <More name={playlist.name} items={() => playlistMenu(playlist)} />
  </li>
);

interface TilesProps {
  readonly playlists: readonly PlaylistJson[];
  /** Tiles that come before the playlists. */
  readonly builtIn?: readonly VNode[];
}

const Tiles = ({ playlists, builtIn = [] }: TilesProps) =>
  playlists.length + builtIn.length === 0 ? null : (
    <ul class="playlist-tiles">
      {builtIn}
      {playlists.map((playlist) => (
        <Tile key={playlist.id} playlist={playlist} />
      ))}
    </ul>
  );

function YourLibrary({ all, filter }: { readonly all: readonly PlaylistJson[]; readonly filter: string }) {
  const isDownloadedOnly = useDownloadedOnly();
  const isListed = (href: string): boolean => !isDownloadedOnly || downloadStateOf(href) !== undefined;
  const listed = all.filter(({ id }) => isListed(`/playlists/${id}`));
  const { pinned, folders, loose, hidden } = arranged(listed, filter);

  const liked = { href: '/liked', name: common.likedPage, detail: home.kinds.playlist, icon: 'heart' } as const;
  const hasLiked =
    !isGuest.value && isListed(liked.href) && (filter.trim() === '' || containsWords(liked.name, filter));
  const builtIn = hasLiked
    ? [
        <li key={liked.href}>
          <ArchedTile {...liked} covers={[]} />
        </li>,
      ]
    : [];

  const isEmpty = [builtIn, pinned, folders, loose, hidden].every(({ length }) => length === 0);
  if (isEmpty && filter !== '') return <NoMatches text={filter} />;
  if (isEmpty && isDownloadedOnly) return <NoDownloads />;

  return (
    <section>
      <h2 class="unseen">{words.yoursAndShared}</h2>
      <Tiles playlists={folders.length > 0 ? pinned : [...pinned, ...loose]} builtIn={builtIn} />
      {folders.map(({ name, playlists }) => (
        <div key={name} class="folder-line">
          <Folder name={name} count={playlists.length} isFiltered={filter !== ''}>
            <Tiles playlists={playlists} />
          </Folder>
          <More name={name} items={() => folderItems(name)} />
        </div>
      ))}
      {folders.length > 0 && <Tiles playlists={loose} />}
      {all.length === 0 && <None />}
      {hidden.length > 0 && (
        <Folder name={words.hidden} count={hidden.length} isFiltered={filter !== ''}>
          <Tiles playlists={hidden} />
        </Folder>
      )}
      {filter === '' && !isDownloadedOnly && <DeletedPlaylists isFolded />}
    </section>
  );
}

function othersItem(): MenuItem {
  const { isHidden } = placementOf(OTHERS);
  const text = isHidden ? words.showOthers : words.hideOthers;
  return { icon: 'artist', text, act: () => place([OTHERS], { isHidden: !isHidden }) };
}

const canCreate = (): boolean => !isGuest.value && !lacksComputer({ worksOffline: isFromDownloads.value });

const Waiting = () => (
  <ul class="playlist-tiles later" aria-busy="true">
    {[0, 1, 2].map((tile) => (
      <li key={tile}>
        <ArchedWindow covers={[]} isWaiting />
      </li>
    ))}
  </ul>
);

const None = () => (
  <EmptyList title={words.none} text={words.noneMore}>
    {canCreate() && (
      <Button icon="plus" class="main" onClick={() => openSheet(newSheet())}>
        {words.makeOne}
      </Button>
    )}
  </EmptyList>
);

export function Playlists() {
  const [filter, setFilter] = useState('');
  const { value: all, error } = usePlaylists({
    countSmart: true,
    topics: [...PLAYLIST_TOPICS, 'smartSongs', 'catalog'],
  });
  return (
    <>
      <LibraryBar
        title={common.playlistsPage}
        field={{ label: frame.filterPlaylists, value: filter, onInput: setFilter }}
        filters={[useDownloadedFilter()]}
        options={isGuest.value ? [] : [othersItem()]}
      >
        {!isGuest.value && !lacksComputer() && (
          <a class="button" href="/import" title={imports.title}>
            <Icon name="upload" />
            {imports.title}
          </a>
        )}
        {canCreate() && (
          <Button icon="plus" onClick={() => openSheet(newSheet())}>
            {words.new}
          </Button>
        )}
      </LibraryBar>
      {all === undefined && error === undefined && <Waiting />}
      {all === undefined && error !== undefined && <LoadError error={error} />}
      {all !== undefined && (
        <>
          <YourLibrary all={all} filter={filter} />
        </>
      )}
    </>
  );
}
