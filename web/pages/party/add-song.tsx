// The search field for requesting a song.
import { useSignal } from '@preact/signals';
import type { SongJson } from '../../../lib/api/songs.ts';
import { useQuery } from '../../api/use-query.ts';
import { Cover } from '../../components/cover.tsx';
import { Icon } from '../../components/icon.tsx';
import { artistOf, titleOf } from '../../components/names.ts';
import { SongNames } from '../../components/song-names.tsx';
import { act } from './act.ts';
import { addToParty } from '../../state/player/party.ts';
import { partyPage as words } from '../../locales/later-texts.ts';

export function AddSong() {
  const typed = useSignal('');
  const asked = typed.value.trim();
  const { value: found } = useQuery('GET /api/party/search', asked === '' ? null : { query: { q: asked } }, []).value;
  const add = async (song: SongJson): Promise<void> => {
    await addToParty([song]);
    typed.value = '';
  };
  return (
    <div class="party-add">
      <label class="field">
        <Icon name="search" />
        <input
          type="search"
          aria-label={words.add}
          placeholder={words.add}
          value={typed.value}
          onInput={(event) => (typed.value = event.currentTarget.value)}
        />
      </label>
      {found?.songs.length === 0 && <p class="soft">{words.noSong(asked)}</p>}
      <ul aria-label={words.found}>
        {found?.songs.map((song) => (
          <li key={song.id}>
            <button
              type="button"
              class="party-row"
              aria-label={words.addSong(`${titleOf(song)}, ${artistOf(song)}`)}
              onClick={() => act(add(song))}
            >
              <Cover id={song.cover} name={song.album || song.title} pixels={96} />
              <SongNames song={song} />
              <Icon name="addToQueue" />
            </button>
          </li>
        ))}
      </ul>
    </div>
  );
}
