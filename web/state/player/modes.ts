// Switches shuffle and repeat, for the player's buttons and the keyboard.
import { songsToShuffle } from '../../../lib/playback/hidden-in-shuffle.ts';
import { removeAutoplayed, removeEntries } from './edit-queue.ts';
import { isLeftOutOfShuffle } from './hidden-songs.ts';
import { current, isBook, queue, repeat } from './now.ts';
import { isAtParty } from './party.ts';
import { setRepeat, setShuffled } from './player.ts';
import type { Repeat } from './queue.ts';

const NEXT_REPEAT: Readonly<Record<Repeat, Repeat>> = { off: 'all', all: 'one', one: 'off' };

export function canShuffle(): boolean {
  const { isLibrary, radio } = queue.value.source;
  return current.value !== undefined && !isLibrary && radio === null && !isAtParty.value;
}

/** Removes the songs of hidden albums and genres, unless the listener is playing one of them. */
function removeLeftOut(): void {
  const { entries, source } = queue.peek();
  if (isLeftOutOfShuffle(current.peek()?.id ?? '')) return;
  const wanted = new Set(songsToShuffle(entries, ({ song }) => isLeftOutOfShuffle(song.id), source.href));
  removeEntries(entries.flatMap((entry) => (entry.isAdded || wanted.has(entry) ? [] : entry.id)));
}

export function toggleShuffle(): void {
  if (!canShuffle()) return;
  const isShuffled = !queue.value.source.isShuffled;
  // A book has no Shuffle button that would show a stray key press.
  if (isShuffled && isBook.peek()) return;
  if (isShuffled) removeLeftOut();
  setShuffled(isShuffled);
}

export function cycleRepeat(): void {
  if (current.value === undefined) return;
  setRepeat(isBook.peek() ? 'off' : NEXT_REPEAT[repeat.value]);
  // The listener wants to hear their own list again, without what autoplay has lined up after it.
  if (repeat.value === 'all') removeAutoplayed();
}
