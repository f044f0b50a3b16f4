// The menu item that hides or unhides an album, genre, computer or playlist.
import { api } from '../../api/client.ts';
import { profile } from '../../api/session.ts';
import type { MenuItem } from '../../components/menu.tsx';
import { showToast } from '../../components/toast.tsx';
import { marks as words } from '../../locales/texts.ts';
import { hasHidden } from '../../state/library/marks.ts';
import { removeEntries } from '../../state/player/edit-queue.ts';
import { queue } from '../../state/player/now.ts';

/** A library shuffle has already queued its next songs. Those that the listener added stay. */
async function removeFromShuffle(): Promise<void> {
  if (!queue.peek().source.isLibrary) return;
  const hidden = new Set((await api('GET /api/hidden', { query: { profile: profile.peek() } })).notShuffled);
  const { entries, index, source } = queue.peek();
  const upcoming = source.isLibrary ? entries.slice(index + 1) : [];
  removeEntries(upcoming.flatMap(({ id, song, isAdded }) => (!isAdded && hidden.has(song.id) ? id : [])));
}

export function hideItem(what: keyof typeof words.hide, id: string): MenuItem {
  const save = (hidden: boolean): Promise<unknown> =>
    api('POST /api/hidden', { body: { profile: profile.peek(), [`${what}s`]: [id], hidden } });
  const hide = async (): Promise<void> => {
    await save(true);
    showToast(words.leftOut, () => save(false));
    await removeFromShuffle();
  };
  const unhide = async (): Promise<void> => {
    await save(false);
    showToast(words.includedAgain, () => save(true));
  };
  return hasHidden(id)
    ? { icon: 'play', text: words.unhide[what], act: unhide }
    : { icon: 'close', text: words.hide[what], act: hide };
}
