// Words that find a song although lists don't show them: its composer, work, disc title, genre and year, a book's
// series and narrators, and the tags of other files with the same audio.
import { LRUCache } from 'lru-cache';
import { type Words, wordsOf } from './words.ts';

/** Real songs have a few dozen at most; the bound is for made-up tags. */
export const KEYWORDS_MAX = 256;

const spellingsOf = ({ words, joined }: Words): readonly string[] => [...words, ...joined.map(({ word }) => word)];

/** The songs of an album mostly have the same keywords. */
const recent = new LRUCache<string, readonly string[]>({
  max: 64,
  memoMethod: (keywords) => [...new Set(keywords.split('\n').flatMap((text) => spellingsOf(wordsOf(text))))],
});

/** The words of `keywords` that the title lacks, each once. */
export function keywordsBeside(title: Words, keywords: string): readonly string[] {
  const inTitle = spellingsOf(title);
  const words = recent.memo(keywords).filter((word) => !inTitle.includes(word));
  return words.slice(0, KEYWORDS_MAX);
}
