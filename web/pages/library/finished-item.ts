// The menu item that marks a book, one of its files or an episode as finished, or takes that back.
import type { SongJson } from '../../../lib/api/songs.ts';
import { isGuest } from '../../api/session.ts';
import type { MenuItem } from '../../components/menu.tsx';
import { books as words } from '../../locales/later-texts.ts';
import { setFinished } from '../../state/player/bookmarks.ts';

export function finishedItems(songs: readonly SongJson[], areFinished: boolean): MenuItem[] {
  if (isGuest.value) return [];
  const text = areFinished ? words.markUnfinished : words.markFinished;
  return [
    { icon: areFinished ? 'undo' : 'check', text, worksOffline: true, act: () => setFinished(songs, !areFinished) },
  ];
}
