// Retries a search that found nothing, without the words that people paste or dictate around a name. Computers and the
// web app's downloads share this rule.
import { QUERY_CHARACTERS_MAX } from '../limits.ts';
import { EDITION_SIGNS, FILLERS, isEdit, plainTitle, RELEASE_NOTE, withoutNotes } from './title-notes.ts';

const BY = /\sby\s/i;
/** Dictation puts neither brackets nor a dash around an edition. */
const SPOKEN_EDITION = `(?:\\sdigital(?:ly)?)?\\s(?:${EDITION_SIGNS}|radio edit)(?:\\s(?:${FILLERS}|\\d{4}))*(?=\\s|$)`;
/** A year before an edition may be the title, as in "1979 remastered", so it is dropped last. */
const EDITIONS = [new RegExp(SPOKEN_EDITION, 'gi'), new RegExp(`(?:\\s\\d{4})?${SPOKEN_EDITION}`, 'gi')];

const withoutSuffixes = (name: string): string =>
  plainTitle(withoutNotes(name, (note) => isEdit(note) || RELEASE_NOTE.test(note)));

/** The other ways to read a query, the closest first. Most queries have none. */
export function plainerQueries(query: string): string[] {
  const typed = query.slice(0, QUERY_CHARACTERS_MAX).replace(/\s+/g, ' ').trim();
  const parts = typed.split(BY);
  const plain = parts.map(withoutSuffixes).join(' ');
  const readings = new Set([parts.join(' '), ...EDITIONS.map((edition) => plain.replace(edition, ''))]);

  // A query without words would find everything.
  return [...readings].filter((words) => words !== typed && /[\p{L}\p{N}]/u.test(words));
}

/** Searches for a query as it was typed. Only if that finds nothing, its plainer readings are tried. */
export function withRetries<T>(query: string, search: (words: string) => T, countOf: (found: T) => number): T {
  const asTyped = search(query);
  if (countOf(asTyped) > 0) return asTyped;

  for (const words of plainerQueries(query)) {
    const found = search(words);
    if (countOf(found) > 0) return found;
  }
  return asTyped;
}
