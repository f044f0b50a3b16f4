// Searches albums or artists as forgivingly as songs. The web app, music apps and commands all end up here.
import { withRetries } from '../../../lib/music/plainer-query.ts';
import { hasSpacing } from '../../../lib/music/spacings.ts';
import type { Library } from '../library.ts';
import { type Findable, matching } from '../matching.ts';
import { albumKeywordsOf } from '../table/shared-tags.ts';
import { respeller } from './respell.ts';

/** A query that finds a song is meant as typed, so "Smooth (feat. Ann)" doesn't also list every album called Smooth. */
export const findNamed = <T extends Findable>(things: readonly T[], query: string, library: Library): readonly T[] =>
  withRetries(
    query,
    (words) => findForgivingly(things, words, library),
    ({ length }) => length || Number(library.index.finds(query)),
  );

/** Finds exact matches, then those that differ by a space. Typos only count if nothing else matches. */
function findForgivingly<T extends Findable>(things: readonly T[], query: string, library: Library): readonly T[] {
  const find = (words: string): readonly T[] => matching(things, words, library.version);

  const asTyped = find(query);
  const respaced = library.index.respacedNames(query).flatMap(({ terms, spacings }) => {
    const found = find(terms.map(([word]) => word).join(' '));
    return found.filter(({ words }) => spacings.every((spacing) => hasSpacing(words, spacing)));
  });
  if (respaced.length > 0) return [...new Set([...asTyped, ...respaced])];
  if (asTyped.length > 0) return asTyped;

  for (const spelling of spellingsOf(query, library)) {
    const found = find(spelling);
    if (found.length > 0) return found;
  }
  return [];
}

/** The search for songs tolerates typos, so its results show how a misspelled artist or album is written. */
function spellingsOf(query: string, library: Library): ReadonlySet<string> {
  const songs = library.index.foundDespiteTypos(query).flatMap((id) => library.song(id) ?? []);
  if (songs.length === 0) return new Set();

  const respell = respeller(query);
  const names = new Set(
    songs.map(({ tags, albumTags }) =>
      [tags.artist, tags.album, tags.albumArtist, ...albumKeywordsOf(albumTags)].join(' '),
    ),
  );
  return new Set([...names].flatMap((name) => respell(name) ?? []));
}
