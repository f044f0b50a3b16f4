// Derives a book's series and narrators from the tags of its files.
import type { Series } from '../../../lib/music/extended-tags.ts';
import { tally } from '../../../lib/music/most-used.ts';
import type { AlbumTags } from '../table/shared-tags.ts';

/** The text that more than half of those who have one agree on, or an empty one. */
function majorityOf(texts: readonly string[]): string {
  const given = texts.filter((text) => text !== '');
  const counts = new Map<string, number>();
  for (const text of given) tally(counts, text);
  return [...counts].find(([, count]) => count > given.length / 2)?.[0] ?? '';
}

/** A name or number that changes from file to file is that of a chapter, and says nothing about the book. */
function agreedSeries(all: readonly Series[]): Series | undefined {
  const name = majorityOf(all.map((series) => series.name));
  if (name === '') return undefined;
  return { name, part: majorityOf(all.filter((series) => series.name === name).map(({ part }) => part)) };
}

export const seriesOf = (files: readonly AlbumTags[]): Series | undefined =>
  agreedSeries(files.flatMap(({ series }) => series ?? [])) ??
  agreedSeries(files.flatMap(({ impliedSeries }) => impliedSeries ?? []));

/** Those who read the most files come first, and then the order of the tags decides. */
export function narratorsOf(files: readonly AlbumTags[]): string[] {
  const credits = files.flatMap(({ narrators }) => narrators?.join('\n') ?? []).sort();
  const counts = new Map<string, number>();
  for (const credit of credits) for (const name of credit.split('\n')) tally(counts, name);
  return [...counts].sort(([, a], [, b]) => b - a).map(([name]) => name);
}
