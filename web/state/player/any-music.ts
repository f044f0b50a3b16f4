// The play button while nothing is chosen: it shuffles the whole library.
import { status } from '../../api/status.ts';
import { current } from './now.ts';
import { playEndless, toggle } from './player.ts';
import { player as words } from '../../locales/texts.ts';

export const hasMusic = (): boolean => (status.value?.catalog.songs ?? 0) > 0;

export const shuffleLibrary = (): void => playEndless({ name: words.allSongs, href: '/songs', isLibrary: true });

/** Plays or pauses. */
export function pressPlay(): void {
  if (current.value !== undefined) toggle();
  else if (hasMusic()) shuffleLibrary();
}
