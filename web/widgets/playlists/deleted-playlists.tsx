// Playlists that were deleted in the last 30 days.
import type { VNode } from 'preact';
import { PLAYLIST_TOPICS } from '../../api/live.ts';
import { isGuest } from '../../api/session.ts';
import { useQuery } from '../../api/use-query.ts';
import { Button } from '../../components/controls.tsx';
import { showError } from '../../components/toast.tsx';
import { playlists as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { date } from '../../locales/format.ts';
import '../../components/forms/forms.css';
import { restorePlaylist } from '../../state/playlists/edit-playlists.ts';
import { mineFirst } from '../../state/playlists/your-library.ts';
import { lacksComputer } from '../../components/needs-computer.tsx';
import { Folder } from './folder.tsx';

/** @param isFolded whether they are in a closed folder, as at the end of the playlists */
export function DeletedPlaylists({ isFolded = false }: { readonly isFolded?: boolean }): VNode | null {
  const isAvailable = !isGuest.value && !lacksComputer();
  const deleted = useQuery('GET /api/playlists/deleted', isAvailable ? {} : null, PLAYLIST_TOPICS).value.value ?? [];
  if (deleted.length === 0 || !isAvailable) return null;

  const list = (
    <ul>
      {mineFirst(deleted).map(({ id, name, owner, songs, deletedAtMs, deletedBy, restorable }) => (
        <li key={id} class="setting">
          <span class="setting-text" dir="auto">
            <b>{name}</b>
            <span class="small soft">
              {[
                owner,
                songs === null ? words.smart : common.songs(songs),
                words.deletedBy(date(deletedAtMs), deletedBy),
              ].join(' · ')}
            </span>
          </span>
          {restorable && (
            <Button aria-label={`${words.restore} ${name}`} onClick={() => void restorePlaylist(id).catch(showError)}>
              {words.restore}
            </Button>
          )}
        </li>
      ))}
    </ul>
  );

  return isFolded ? (
    <Folder name={words.recentlyDeleted} count={deleted.length} isFiltered={false}>
      <p class="soft small">{words.recentlyDeletedMore}</p>
      {list}
    </Folder>
  ) : (
    <section>
      <div class="heading">
        <h2>{words.recentlyDeleted}</h2>
        <span class="soft small">{words.recentlyDeletedMore}</span>
      </div>
      {list}
    </section>
  );
}
