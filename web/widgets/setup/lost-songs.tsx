// Offers to restore the songs that are missing from this computer's folders, or to move them to the trash.
import type { VNode } from 'preact';
import type { LostSongsJson } from '../../../lib/api/computer.ts';
import { apiHere } from '../../api/client.ts';
import { status } from '../../api/status.ts';
import { useQueryHere } from '../../api/use-query.ts';
import { Button } from '../../components/controls.tsx';
import { askToConfirm } from '../../components/forms/confirm-sheet.tsx';
import { folders as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { askWhereToRestore } from '../restore/restore.tsx';

const moveToTrash = ({ path, label }: LostSongsJson): void =>
  askToConfirm({
    title: words.trashLostTitle,
    text: words.trashLostMore(label),
    action: words.trashLost,
    act: () => apiHere('POST /api/folders/trash-lost', { body: { path } }),
  });

/** Needs the computer's own login. */
export function LostSongs(): VNode | null {
  const { value: places = [] } = useQueryHere('GET /api/folders/lost', {}, ['scan', 'catalog']).value;
  // Until the scan has ended, the songs may turn up in another folder.
  if (places.length === 0 || status.value?.catalog.scanning) return null;

  const mayRestore = Boolean(status.value?.copyOnly?.songs || status.value?.members.length);
  const restore = ({ path, songs, musicFolder }: LostSongsJson): void =>
    askWhereToRestore(common.songs(songs), { lostFrom: path }, musicFolder);
  return (
    <ul class="folder-list">
      {places.map((place) => (
        <li key={place.path} class="setting">
          <span class="setting-text">
            <b class="setting-fault">{words.lost(place.songs)}</b>
            <span dir="auto">{place.label}</span>
            <span class="small soft">{words.lostMore}</span>
          </span>
          <span class="line wrap">
            {mayRestore && (
              <Button class="main" onClick={() => restore(place)}>
                {words.restoreLost}
              </Button>
            )}
            <Button onClick={() => moveToTrash(place)}>{words.trashLost}</Button>
          </span>
        </li>
      ))}
    </ul>
  );
}
