// Makes playlists that follow folders: one that a person picks, or one that looks like a mix.
import type { VNode } from 'preact';
import { apiHere } from '../../api/client.ts';
import { profile } from '../../api/session.ts';
import { useQuery } from '../../api/use-query.ts';
import { Button } from '../../components/controls.tsx';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { navigate } from '../../components/navigate.ts';
import { imports as words } from '../../locales/later-texts.ts';
import { pickFolder } from '../../widgets/setup/folder-picker.tsx';

async function makePlaylist(path: string): Promise<void> {
  const { id } = await apiHere('POST /api/folders/playlist', { body: { profile: profile.peek(), path, follow: true } });
  navigate(`/playlists/${id}`);
}

const reasons = { NOT_FOUND: words.noScannedSongs, TOO_LARGE: words.folderTooLarge, BUSY: words.folderIncomplete };

export async function pickPlaylistFolder(): Promise<void> {
  const start = (await apiHere('GET /api/folders').catch(() => []))[0]?.path;
  pickFolder({ title: words.fromFolder, action: words.makePlaylist, act: makePlaylist, start, reasons });
}

export function MixFolders(): VNode | null {
  const mixes = useQuery('GET /api/folders/mixes', { query: { profile: profile.value } }, []).value.value ?? [];
  const { attempt, fault } = useAttempt();
  if (mixes.length === 0) return null;
  return (
    <section class="import-past">
      <h2>{words.mixes}</h2>
      {fault}
      <ul>
        {mixes.map(({ path, name }) => (
          <li key={path} class="setting">
            <span class="setting-text">
              <b dir="auto">{name}</b>
              <span class="small soft">{path}</span>
            </span>
            <Button
              aria-label={`${words.makePlaylist}: ${name}`}
              onClick={() => void attempt(() => makePlaylist(path), reasons)}
            >
              {words.makePlaylist}
            </Button>
          </li>
        ))}
      </ul>
    </section>
  );
}
