// The search field for requesting a song.
import { useSignal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import type { ScanJson } from '../../../lib/api/scans.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { changes } from '../../api/live.ts';
import { useQuery } from '../../api/use-query.ts';
import { pollWhileVisible } from '../../api/visibility.ts';
import { Cover } from '../../components/cover.tsx';
import { Icon } from '../../components/icon.tsx';
import { artistOf, titleOf } from '../../components/names.ts';
import { SongNames } from '../../components/song-names.tsx';
import { act } from './act.ts';
import { addToParty } from '../../state/player/party.ts';
import { partyPage as words } from '../../locales/later-texts.ts';
import { ScanList } from '../../widgets/scans/scan-notice.tsx';

/** How often a search is repeated during a scan. */
const SEARCH_AGAIN_MS = 1_000;

export function AddSong() {
  const typed = useSignal('');
  const asked = typed.value.trim();
  const input = asked === '' ? null : { query: { q: asked } };
  const { value: found, error } = useQuery('GET /api/party/search', input, ['catalog', 'scan']).value;

  // The notice stays while the next search is under way, so that it doesn't flicker with each letter.
  const scans = useRef<readonly ScanJson[]>([]);
  if (input === null || error !== undefined) scans.current = [];
  else if (found !== undefined) scans.current = found.scans ?? [];

  // Guests receive no live events, so nothing else tells them that their song has arrived.
  const isScanning = scans.current.length > 0;
  useEffect(
    () => (isScanning ? pollWhileVisible(() => (changes.scan.value += 1), SEARCH_AGAIN_MS) : undefined),
    [isScanning],
  );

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
      <ScanList scans={scans.current} />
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
