// The play button while nothing is chosen: it shuffles the whole library.
import { isConnected } from '../../api/connection.ts';
import { status } from '../../api/status.ts';
import { queueSync } from './moves.ts';
import { current, queue } from './now.ts';
import { currentOf } from './queue.ts';
import { hasDownloads, sayNotDownloaded, shuffledDownloads } from './playable.ts';
import { latestChoice, playEndless, playSongs, toggle } from './player.ts';
import { player as words } from '../../locales/texts.ts';
import { chosenLibrary, inLibrary } from '../../api/chosen-library.ts';

export const hasMusic = (): boolean => (status.value?.catalog.songs ?? 0) > 0 || hasDownloads();

/** How long a computer has to choose the first song before a download is played instead. */
const PATIENCE_MS = 800;

export function shuffleLibrary(): void {
  const chosen = chosenLibrary.value;
  const name = chosen?.kind === 'named' ? chosen.name : words.allSongs;
  const source = inLibrary({ name, href: '/songs', isLibrary: true });

  // One download is enough to start with. A computer adds the other songs, or local-queue.ts does while offline.
  const first = shuffledDownloads().slice(0, 1);
  const playDownload = (): void => playSongs(first, { source, isShuffled: false });
  if (!isConnected.peek()) return first.length > 0 ? playDownload() : sayNotDownloaded();
  const before = currentOf(queue.peek())?.id;
  playEndless(source);
  const choice = latestChoice();
  setTimeout(() => {
    // Once the computer's choice is showing, an unsent update is a later press, such as Pause.
    if (choice !== latestChoice() || currentOf(queue.peek())?.id !== before) return;
    if (queueSync.hasUnsent || queueSync.isDetached) playDownload();
  }, PATIENCE_MS);
}

/** Plays or pauses. */
export function pressPlay(): void {
  if (current.value !== undefined) toggle();
  else if (hasMusic()) shuffleLibrary();
}
