// The dialog that adds songs to a playlist.
import { useSignal, useSignalEffect } from '@preact/signals';
import type { VNode } from 'preact';
import type { PlaylistJson } from '../../../lib/api/playlists.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { isFromDownloads } from '../../api/offline.ts';
import { errorMessage } from '../../components/error-message.ts';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { Cover } from '../../components/cover.tsx';
import { Icon } from '../../components/icon.tsx';
import { Person } from '../../components/person.tsx';
import { closeSheet, Sheet } from '../../components/sheet.tsx';
import { showError } from '../../components/toast.tsx';
import { playlists as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { containsWords, plain } from '../../components/search-matches.ts';
import { artistOf, titleOf } from '../../components/names.ts';
import { lastUsed } from '../../state/playlists/last-used.ts';
import { createEmptyPlaylist } from '../../state/playlists/edit-playlists.ts';
import { canEditSongs, isOwn, peopleOf } from '../../state/playlists/ownership.ts';
import { addChosen } from './duplicates-sheet.tsx';
import { usePlaylists } from '../../state/playlists/use-playlists.ts';
import { inLibraryOrder, isHidden, isMine } from '../../state/playlists/your-library.ts';
import { ComputerNotice, lacksComputer } from '../../components/needs-computer.tsx';
import { knownPlaylists } from '../../state/downloads/playlist-changes.ts';
import { owner } from '../../state/downloads/owner.ts';
import './sheets.css';

export const addSheet = (songs: readonly SongJson[]): VNode => <AddSheet songs={songs} />;

const What = ({ songs: [song, ...others] }: { readonly songs: readonly SongJson[] }) =>
  song === undefined ? null : (
    <div class="line chosen-songs">
      <Cover id={song.cover} name={song.album || song.title} pixels={96} />
      <div class="cut">
        <b class="cut" dir="auto">
          {others.length === 0 ? titleOf(song) : common.songs(others.length + 1)}
        </b>
        <span class="soft small cut" dir="auto">
          {others.length === 0 ? artistOf(song) : words.andOthers(titleOf(song))}
        </span>
      </div>
    </div>
  );

function Choice({ playlist, onChoose }: { readonly playlist: PlaylistJson; readonly onChoose: () => void }) {
  const { id, name, songs, has = false } = playlist;
  return (
    <li>
      <button type="button" class="choice" onClick={onChoose}>
        <Icon name={has ? 'check' : 'list'} />
        <span class="cut">
          <b class="cut" dir="auto">
            {name}
          </b>
          <span class="soft small">
            {has ? words.hasIt : id === lastUsed.value?.id ? words.usedLast : common.songs(songs)}
          </span>
        </span>
        {!isOwn(playlist) && (
          <span class="people">
            {peopleOf(playlist).map((person) => (
              <Person key={person} name={person} />
            ))}
          </span>
        )}
      </button>
    </li>
  );
}

function AddSheet({ songs }: { readonly songs: readonly SongJson[] }) {
  const typed = useSignal('');
  const { isBusy, attempt, fault } = useAttempt();
  const ids = songs.map(({ id }) => id);
  const { value: listed, error } = usePlaylists({ song: ids.length === 1 ? ids[0] : undefined });

  // Offline, that list only has the downloaded playlists.
  const known = useSignal<readonly PlaylistJson[]>([]);
  useSignalEffect(() => {
    if (owner.value && lacksComputer()) knownPlaylists(owner.value).then((some) => (known.value = some), showError);
  });

  const isOffline = lacksComputer();
  const canCreate = !isOffline || isFromDownloads.value;
  const all = isOffline && known.value.length > 0 ? known.value : listed;

  const name = typed.value.trim();
  const found = inLibraryOrder(all ?? [])
    .filter((one) => name !== '' || !isHidden(one))
    .filter((one) => canEditSongs(one) && containsWords(one.name, name))
    .sort((a, b) => Number(b.id === lastUsed.value?.id) - Number(a.id === lastUsed.value?.id));
  const namesakes = found.filter((one) => plain(one.name) === plain(name));
  const isTaken = namesakes.some(isMine);

  const add = (playlist: Pick<PlaylistJson, 'id' | 'name'>): void => {
    closeSheet();
    addChosen(playlist, songs).catch(showError);
  };
  const make = (): void => void attempt(async () => add({ id: await createEmptyPlaylist(name), name }));
  // The new playlist may be listed before its creation returns, just where a second tap lands.
  const choose = (playlist: PlaylistJson): void => (isBusy ? undefined : add(playlist));

  const groups = [
    { title: words.yours, some: found.filter(isMine) },
    { title: words.ofTheHouse, some: found.filter((one) => !isMine(one)) },
  ];
  const enter = (event: Event): void => {
    event.preventDefault();
    const named = namesakes.find(isMine) ?? namesakes[0];
    if (named) choose(named);
    else if (name !== '' && canCreate) make();
  };

  return (
    <Sheet worksOffline title={words.addTitle} onClose={closeSheet}>
      <What songs={songs} />
      <form onSubmit={enter}>
        <label class="field">
          <Icon name="search" />
          <input
            type="text"
            aria-label={words.findOrMake}
            placeholder={words.findOrMake}
            value={typed.value}
            onInput={(event) => (typed.value = event.currentTarget.value)}
          />
        </label>
      </form>
      {groups.map(
        ({ title, some }) =>
          some.length > 0 && (
            <section key={title} class="choices">
              <h3>{title}</h3>
              <ul>
                {some.map((playlist) => (
                  <Choice key={playlist.id} playlist={playlist} onChoose={() => choose(playlist)} />
                ))}
              </ul>
            </section>
          ),
      )}
      {name !== '' && !isTaken && canCreate && (
        <button type="button" class="choice" aria-disabled={isBusy} onClick={make}>
          <Icon name="plus" />
          <b class="cut">{words.makeNamed(name)}</b>
        </button>
      )}
      {fault}
      {found.length === 0 && !canCreate && <ComputerNotice />}
      {canCreate && all !== undefined && found.length === 0 && name === '' && <p class="soft">{words.typeName}</p>}
      {!isOffline && all === undefined && error !== undefined && <p role="alert">{errorMessage(error)}</p>}
    </Sheet>
  );
}
