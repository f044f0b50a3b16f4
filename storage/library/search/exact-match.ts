// Whether the library has just what a search names, so that there is no need to wait for a scan.
import { typedName } from '../../../lib/music/searched-names.ts';
import { writtenOut } from '../../../lib/music/typed-letters.ts';
import type { Library } from '../library.ts';

/** An exact match is among the first results. */
const COMPARED_SONGS = 20;
const SPELLINGS = [typedName, (text: string): string => typedName(writtenOut(text))];

/** Whether the words are the title, album or artist of a song, or two of those. */
export function hasExactMatch(library: Library, words: string): boolean {
  return library.index.search(words, { limit: COMPARED_SONGS }).some((id) => {
    const { title = '', album = '', artist = '', albumArtist = '' } = library.song(id)?.tags ?? {};
    return SPELLINGS.some((keyOf) => {
      const wanted = keyOf(words);
      const names = [title, album, artist, albumArtist].map(keyOf);
      return names.some((name) => name === wanted || names.some((other) => name + other === wanted));
    });
  });
}
