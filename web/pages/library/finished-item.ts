// The menu item that marks a book, one of its files or an episode as finished, or takes that back.
import type { SongJson } from '../../../lib/api/songs.ts';
import { isConnected } from '../../api/connection.ts';
import { isGuest } from '../../api/session.ts';
import type { MenuItem } from '../../components/menu.tsx';
import { showToast } from '../../components/toast.tsx';
import { books as words } from '../../locales/later-texts.ts';
import { hasFinished, setFinished } from '../../state/player/bookmarks.ts';
import { current, isPlaying } from '../../state/player/now.ts';
import { toggle } from '../../state/player/player.ts';

async function markFinished(songs: readonly SongJson[], book: readonly SongJson[]): Promise<void> {
  // Playing on would undo the mark. At home, the computer pauses whichever device is playing.
  if (!isConnected.peek() && isPlaying.peek() && songs.some(({ id }) => id === current.peek()?.id)) toggle();

  const unfinished = songs.filter((song) => !hasFinished(song));
  await setFinished(songs, true, book);
  showToast(words.markedFinished, () => setFinished(unfinished, false, book));
}

export function finishedItems(songs: readonly SongJson[], areFinished: boolean, book = songs): MenuItem[] {
  if (isGuest.value) return [];
  if (areFinished)
    return [
      { icon: 'undo', text: words.markUnfinished, worksOffline: true, act: () => setFinished(songs, false, book) },
    ];
  return [{ icon: 'check', text: words.markFinished, worksOffline: true, act: () => markFinished(songs, book) }];
}
