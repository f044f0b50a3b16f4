// Recognises a song whose tags were wiped: none of its files has a title any more, but a deleted one had.
import type { FileDescription } from '../../../lib/music/song.ts';
import { compareCompleteness, hasTitleTag } from '../../../storage/library/completeness.ts';
import { type Holding, isFile } from '../../../storage/library/song-view.ts';

/** @returns the records of the files that had the tags, the fullest first; none unless the tags were wiped */
export function wipedFilesIn(holdings: readonly Holding[]): FileDescription[] {
  const live = holdings.filter(isFile);
  if (live.length === 0 || live.some(({ description }) => hasTitleTag(description))) return [];
  return holdings
    .map(({ description }) => description)
    .filter((file) => file.goneAtMs !== undefined && !file.excerpt && hasTitleTag(file))
    .sort(compareCompleteness);
}
