// Lists the songs whose copies are about to be deleted, and asks for confirmation.
import type { VNode } from 'preact';
import type { DeletedSongJson } from '../../../lib/api/recovery.ts';
import { emptyListedTrash, leftElsewhere, readTrash, removeFromTrash } from '../../../lib/api/trash-client.ts';
import { api } from '../../api/client.ts';
import { session } from '../../api/session.ts';
import { houseDisks, status } from '../../api/status.ts';
import { Button } from '../../components/controls.tsx';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { askToConfirm } from '../../components/forms/confirm-sheet.tsx';
import { backupDisks, recovery as words } from '../../locales/later-texts.ts';

const LISTED_MAX = 1_000;

function consequences(songs: readonly DeletedSongJson[]): string {
  const left = leftElsewhere(songs);
  if (left) return `${words.emptyHere(songs.length)} ${words.leftElsewhere(left.songs, left.deletedOn.join(', '))}`;
  return words.emptyMore(songs.length) + (houseDisks.value.length > 0 ? ` ${backupDisks.emptyMore}` : '');
}

function heldConsequences(): string {
  const hasDiskElsewhere = houseDisks.value.some(({ computer }) => computer.id !== status.value?.peer.id);
  return backupDisks.emptyHeld + (session.value?.open && hasDiskElsewhere ? ` ${backupDisks.emptyElsewhere}` : '');
}

export function askToDelete(songs: readonly DeletedSongJson[], { isWholeTrash = false } = {}): void {
  const lines = songs
    .slice(0, LISTED_MAX)
    .map(({ title, artist, album, deletedFile }) =>
      [title, artist, album, deletedFile?.location].filter(Boolean).join(' · '),
    );
  askToConfirm({
    title: isWholeTrash ? words.emptyTitle : words.deleteTitle,
    text: isWholeTrash && songs.length === 0 ? heldConsequences() : consequences(songs),
    items: songs.length > LISTED_MAX ? [...lines, words.more(songs.length - LISTED_MAX)] : lines,
    action: isWholeTrash ? words.empty : words.delete,
    act: () => (isWholeTrash ? emptyListedTrash : removeFromTrash)({ api }, songs),
  });
}

/** Deletes the songs that match the search, or all of them if it is empty. */
export function EmptyTrashButton({ search }: { readonly search: string }): VNode {
  const { attempt, fault } = useAttempt();
  const isWholeTrash = search === '';
  const ask = async (): Promise<void> =>
    askToDelete(await readTrash({ api }, isWholeTrash ? {} : { q: search }), { isWholeTrash });
  return (
    <>
      <Button onClick={() => void attempt(ask)}>{isWholeTrash ? words.empty : words.deleteMatches}</Button>
      {fault}
    </>
  );
}
