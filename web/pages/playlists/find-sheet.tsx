// The dialog that finds songs for a playlist. It stays open, so that several can be added.
import { useSignal } from '@preact/signals';
import type { PlaylistJson } from '../../../lib/api/playlists.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { useQuery } from '../../api/use-query.ts';
import { SongNames } from '../../components/song-names.tsx';
import { Button } from '../../components/controls.tsx';
import { Cover } from '../../components/cover.tsx';
import { Icon } from '../../components/icon.tsx';
import { closeSheet, Sheet } from '../../components/sheet.tsx';
import { showError } from '../../components/toast.tsx';
import { setLastUsed } from '../../state/playlists/last-used.ts';
import { addSong, isDownloaded, removeItems } from '../../state/playlists/playlist-songs.ts';
import { prepareAddition } from '../../state/playlists/prepare-addition.ts';
import '../../widgets/playlists/sheets.css';
import { playlists as words } from '../../locales/later-texts.ts';
import { songMenu } from '../../locales/texts.ts';
import { ScanNotice } from '../../widgets/scans/scan-notice.tsx';

const SHOWN = 30;

export function FindSheet({ playlist: { id, name } }: { readonly playlist: PlaylistJson }) {
  const typed = useSignal('');
  /** Items that were added here, by their songs. Another press takes a song out again. */
  const added = useSignal<ReadonlyMap<string, readonly string[]>>(new Map());
  /** The song that wasn't added because the playlist has it. The warning is in its row, so that the search stays. */
  const duplicate = useSignal('');
  const asked = typed.value.trim();
  const { value: found } = useQuery(
    'GET /api/search',
    asked === '' ? null : { query: { q: asked, limit: SHOWN, names: 'never' } },
  ).value;

  const forget = (song: string): void => {
    added.value = new Map([...added.value].filter(([one]) => one !== song));
  };

  const add = async (song: SongJson, allowsDuplicate: boolean): Promise<void> => {
    if (!allowsDuplicate && (await prepareAddition({ id, name }, [song])).others.length === 0) {
      duplicate.value = song.id;
      return forget(song.id);
    }

    const items = await addSong({ id, name }, song);
    added.value = new Map(added.value).set(song.id, items);
    setLastUsed({ id, name });
  };

  const toggle = async (song: SongJson, { allowsDuplicate = false } = {}): Promise<void> => {
    const items = added.value.get(song.id);
    // Still on its way.
    if (items?.length === 0) return;
    duplicate.value = '';

    if (items !== undefined) {
      forget(song.id);
      await removeItems({ id, name }, items);
      return;
    }

    added.value = new Map(added.value).set(song.id, []);
    await add(song, allowsDuplicate).catch((error: unknown) => {
      forget(song.id);
      throw error;
    });
  };

  return (
    <Sheet worksOffline={isDownloaded({ id, name })} title={songMenu.addTo(name)} onClose={closeSheet}>
      <label class="field">
        <Icon name="search" />
        <input
          type="search"
          autofocus
          aria-label={words.findSongs}
          placeholder={words.findSongs}
          value={typed.value}
          onInput={(event) => (typed.value = event.currentTarget.value)}
        />
      </label>
      {asked !== '' && <ScanNotice />}
      {found?.songs.length === 0 && <p class="soft">{words.noSong(asked)}</p>}
      {asked === '' && <p class="soft">{words.findMore}</p>}
      <ul class="found-songs" aria-label={words.foundSongs}>
        {found?.songs.map((song) => (
          <li key={song.id}>
            <button
              type="button"
              class="choice"
              aria-pressed={added.value.has(song.id)}
              onClick={() => void toggle(song).catch(showError)}
            >
              <Icon name={added.value.has(song.id) ? 'check' : 'plus'} />
              <SongNames song={song} />
              <Cover id={song.cover} name={song.album || song.title} pixels={96} />
            </button>
            {duplicate.value === song.id && (
              <div class="line wrap">
                <span role="alert">{words.duplicates(1, 1, name)}</span>
                <Button onClick={() => void toggle(song, { allowsDuplicate: true }).catch(showError)}>
                  {words.addAnyway}
                </Button>
              </div>
            )}
          </li>
        ))}
      </ul>
    </Sheet>
  );
}
