// Songs that would suit a playlist, below its own.
import type { VNode } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { PlaylistJson } from '../../../lib/api/playlists.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { api, SONGS_MAX } from '../../api/client.ts';
import { profile } from '../../api/session.ts';
import { IconButton } from '../../components/controls.tsx';
import { titleOf } from '../../components/names.ts';
import { showError } from '../../components/toast.tsx';
import { playlists as words } from '../../locales/later-texts.ts';
import { addChosen } from '../../widgets/playlists/duplicates-sheet.tsx';
import { SongList } from '../../widgets/song-list/song-list.tsx';
import { lacksComputer } from '../../components/needs-computer.tsx';

const SHOWN = 5;
/** Some of the radio's songs are in the playlist already. */
const FETCHED = 40;

async function suggestionsFor(id: string, heard: readonly string[]): Promise<readonly SongJson[]> {
  const found = await api('POST /api/radio', {
    body: { from: [`pl-${id}`], profile: profile.peek(), heard, limit: FETCHED },
  });
  const songs = new Map(found.flatMap(({ song, reason }) => (reason.kind === 'rest' ? [] : [[song.id, song]])));
  if (songs.size === 0) return [];

  const present = await api('POST /api/playlists/:id/duplicates', {
    params: { id },
    body: { songs: [...songs.keys()] },
  });
  return [...songs.values()].filter((song) => !present.songs.includes(song.id));
}

export function Suggested({ playlist }: { readonly playlist: PlaylistJson }): VNode | null {
  const [songs, setSongs] = useState<readonly SongJson[]>([]);
  const dismissed = useRef<string[]>([]);
  const shown = songs.slice(0, SHOWN);

  const load = async (): Promise<void> =>
    setSongs(await suggestionsFor(playlist.id, dismissed.current.slice(-SONGS_MAX)));
  useEffect(() => void load().catch(console.warn), [playlist.id]);

  const refresh = (): void => {
    dismissed.current.push(...shown.map(({ id }) => id));
    if (songs.length >= 2 * SHOWN) setSongs(songs.slice(SHOWN));
    else load().catch(showError);
  };

  const add = async (song: SongJson): Promise<void> => {
    setSongs(songs.filter((other) => other !== song));
    await addChosen(playlist, [song]);
  };

  if (shown.length === 0 || lacksComputer()) return null;
  return (
    <section class="suggested">
      <div class="heading">
        <h2>{words.suggested}</h2>
        <button type="button" class="link small push" onClick={refresh}>
          {words.refresh}
        </button>
      </div>
      <SongList
        songs={shown}
        source={{ name: words.suggested, href: '' }}
        more={(song) => (
          <IconButton
            icon="addSongs"
            class="add-suggested"
            label={words.addSuggested(titleOf(song))}
            onClick={() => void add(song).catch(showError)}
          />
        )}
      />
    </section>
  );
}
