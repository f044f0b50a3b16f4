// The names of libraries in the listener's language.
import { BOOKS, libraryIdOf, MUSIC } from '../../../lib/music/libraries.ts';
import { people as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';

export function libraryName(name: string): string {
  const id = libraryIdOf(name);
  if (id === MUSIC) return words.music;
  return id === BOOKS ? common.booksPage : name;
}

export const limitText = (names: readonly string[]): string => words.limitedTo(names.map(libraryName));
