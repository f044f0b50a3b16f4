// The Trash page.
import type { VNode } from 'preact';
import { session } from '../../api/session.ts';
import { recovery as words } from '../../locales/later-texts.ts';
import '../../components/forms/forms.css';
import { DeletedPlaylists } from '../../widgets/playlists/deleted-playlists.tsx';
import { DeletedSongs } from './deleted-songs.tsx';
import { RestoreProgress } from '../../widgets/restore/restore.tsx';
import './trash.css';

export function TrashPage(): VNode {
  return (
    <>
      <h1>{words.title}</h1>
      <div class="settings trash">
        {session.value?.machine && <RestoreProgress />}
        <DeletedSongs />
        <DeletedPlaylists />
      </div>
    </>
  );
}
