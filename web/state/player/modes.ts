// Switches shuffle and repeat, for the player's buttons and the keyboard.
import { current, queue, repeat } from './now.ts';
import { isAtParty } from './party.ts';
import { setRepeat, setShuffled } from './player.ts';
import type { Repeat } from './queue.ts';

const NEXT_REPEAT: Readonly<Record<Repeat, Repeat>> = { off: 'all', all: 'one', one: 'off' };

export function canShuffle(): boolean {
  const { isLibrary, radio } = queue.value.source;
  return current.value !== undefined && !isLibrary && radio === null && !isAtParty.value;
}

export function toggleShuffle(): void {
  if (canShuffle()) setShuffled(!queue.value.source.isShuffled);
}

export function cycleRepeat(): void {
  if (current.value !== undefined) setRepeat(NEXT_REPEAT[repeat.value]);
}
