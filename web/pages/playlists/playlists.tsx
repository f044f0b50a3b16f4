// The list of playlists.
import { useState } from 'preact/hooks';
import type { PlaylistJson } from '../../../lib/api/playlists.ts';
import { LibraryTabs } from '../../widgets/layout/sidebar.tsx';
import { PLAYLIST_TOPICS } from '../../api/live.ts';
import { useQuery } from '../../api/use-query.ts';
import { isGuest } from '../../api/session.ts';
import { Button } from '../../components/controls.tsx';
import { Icon } from '../../components/icon.tsx';
import { EmptyState, LoadError } from '../../components/empty-state.tsx';
import { Person } from '../../components/person.tsx';
import { openSheet } from '../../components/sheet.tsx';
import { imports, playlists as words } from '../../locales/later-texts.ts';
import { common, frame } from '../../locales/texts.ts';
import { ArchedTile } from '../../widgets/playlists/arched-tile.tsx';
import { ArchedWindow } from '../../widgets/playlists/arched-window.tsx';
import { DeletedPlaylists } from './deleted.tsx';
import { isOwn, peopleOf } from '../../state/playlists/edit-playlists.ts';
import { newSheet } from '../../widgets/playlists/new-sheet.tsx';
import './playlists.css';
import '../../widgets/playlists/states.css';
import { FilterField } from '../../components/filter-field.tsx';
import { containsWords } from '../../components/search-matches.ts';
import { NoMatches } from '../../components/no-matches.tsx';

const Tile = ({ playlist }: { readonly playlist: PlaylistJson }) => (
  <li class={playlist.cover === undefined ? undefined : 'own-cover'}>
    <ArchedTile
      href={`/playlists/${playlist.id}`}
      name={playlist.name}
      detail={playlist.rules === undefined ? common.songs(playlist.songs) : words.fillsItself(playlist.songs)}
      covers={playlist.cover === undefined ? (playlist.covers ?? []) : [playlist.cover]}
    >
      {playlist.visibility === 'private' && <p class="soft small">{words.access.private}</p>}
      {!isOwn(playlist) && (
        <p class="people">
          {peopleOf(playlist).map((name) => (
            <Person key={name} name={name} />
          ))}
        </p>
      )}
    </ArchedTile>
  </li>
);

const Tiles = ({
  title,
  more,
  playlists,
}: {
  readonly title: string;
  readonly more?: string;
  readonly playlists: readonly PlaylistJson[];
}) =>
  playlists.length === 0 ? null : (
    <section>
      <div class="heading playlists-heading">
        <h2>{title}</h2>
        {more !== undefined && <span class="soft small">{more}</span>}
      </div>
      <ul class="arched-tiles playlist-tiles">
        {playlists.map((playlist) => (
          <Tile key={playlist.id} playlist={playlist} />
        ))}
      </ul>
    </section>
  );

const Waiting = () => (
  <ul class="arched-tiles playlist-tiles later" aria-busy="true">
    {[0, 1, 2].map((tile) => (
      <li key={tile}>
        <ArchedWindow covers={[]} isWaiting />
      </li>
    ))}
  </ul>
);

const None = () => (
  <EmptyState title={words.none} text={words.noneMore}>
    {!isGuest.value && (
      <Button icon="plus" class="main" onClick={() => openSheet(newSheet())}>
        {words.makeOne}
      </Button>
    )}
  </EmptyState>
);

export function Playlists() {
  const { value: all, error } = useQuery('GET /api/playlists', {}, [...PLAYLIST_TOPICS, 'smartSongs', 'catalog']).value;
  const [filter, setFilter] = useState('');
  const shown = all?.filter(({ name, owner }) => containsWords(`${name} ${owner}`, filter)) ?? [];
  return (
    <>
      <LibraryTabs />
      <div class="line playlists-head">
        <h1>{common.playlistsPage}</h1>
        {!isGuest.value && (
          <span class="line push">
            <a class="button wide" href="/import">
              {imports.title}
            </a>
            <a class="button" href="/playlists/smart">
              <Icon name="spark" />
              {words.smart}
            </a>
            <Button icon="plus" onClick={() => openSheet(newSheet())}>
              {words.new}
            </Button>
          </span>
        )}
      </div>
      {all === undefined && error === undefined && <Waiting />}
      {all === undefined && error !== undefined && <LoadError error={error} />}
      {all?.length === 0 && <None />}
      {all !== undefined && (
        <>
          {all.length > 0 && (
            <div class="playlists-filter">
              <FilterField label={frame.filterPlaylists} value={filter} onInput={setFilter} />
            </div>
          )}
          {all.length > 0 && shown.length === 0 && <NoMatches text={filter} />}
          <Tiles title={words.yours} playlists={shown.filter(isOwn)} />
          <Tiles
            title={words.ofTheHouse}
            {...(!isGuest.value &&
              all.every((one) => isOwn(one) || (one.visibility ?? 'collaborative') === 'collaborative') && {
                more: words.everybody,
              })}
            playlists={shown.filter((one) => !isOwn(one))}
          />
          <DeletedPlaylists />
        </>
      )}
    </>
  );
}
