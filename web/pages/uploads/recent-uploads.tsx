// Who has added what, with Undo for the uploader and for owners.
import type { VNode } from 'preact';
import { undoUpload } from '../../../lib/api/trash-client.ts';
import type { UploadsJson } from '../../../lib/api/uploads.ts';
import { currentNameIn } from '../../../lib/user-data/profile-names.ts';
import { api } from '../../api/client.ts';
import { isGuest, profile, profiles, session } from '../../api/session.ts';
import { Button } from '../../components/controls.tsx';
import { ExplainedError } from '../../components/error-message.ts';
import { askToConfirm } from '../../components/forms/confirm-sheet.tsx';
import { showToast } from '../../components/toast.tsx';
import { timeOrDay } from '../../locales/format.ts';
import { uploads as words } from '../../locales/later-texts.ts';
import { dropReceipt } from '../../state/uploads/receipts.ts';
import { undoKeyOf } from '../../state/uploads/undo-keys.ts';
import { unlessStopped } from '../../widgets/trash/obstacle.ts';
import { AlbumLinks } from './results.tsx';

type Upload = UploadsJson['recent'][number];

const uploaderOf = (upload: Upload): string => currentNameIn(profiles.value, upload.profile);
const titlesOf = ({ albums }: Upload): string[] =>
  albums.map(({ title, artist }) => [title, artist].filter(Boolean).join(' · ')).filter(Boolean);

function mayUndo(upload: Upload): boolean {
  if (!upload.canUndo) return false;
  if (session.value?.owner) return true;
  return session.value?.open
    ? undoKeyOf(upload.id) !== undefined
    : !isGuest.value && uploaderOf(upload) === profile.value;
}

function askToUndo(upload: Upload): void {
  const { id } = upload;
  askToConfirm({
    title: words.undoTitle,
    text: words.undoMore,
    items: titlesOf(upload),
    action: words.undoAction,
    async act() {
      const { songs, skipped } = unlessStopped(await undoUpload({ api }, id, undoKeyOf(id)));
      if (songs === 0) throw new ExplainedError(words.nothingToUndo);
      dropReceipt(id);
      showToast(words.wasUndone(songs, skipped));
    },
  });
}

export const RecentUploads = ({ recent }: Pick<UploadsJson, 'recent'>): VNode => (
  <section>
    <h2>{words.recent}</h2>
    <ul>
      {recent.map((upload) => (
        <li key={upload.id} class="setting">
          <div class="setting-text">
            <b>{words.addedBy(uploaderOf(upload), upload.songs)}</b>
            <AlbumLinks albums={upload.albums} />
            <span class="soft small">{timeOrDay(upload.atMs)}</span>
          </div>
          {mayUndo(upload) && (
            <Button aria-label={words.undoNamed(titlesOf(upload).join(', '))} onClick={() => askToUndo(upload)}>
              {words.undo}
            </Button>
          )}
        </li>
      ))}
    </ul>
  </section>
);
