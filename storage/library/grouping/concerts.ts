// Tells apart concerts that have the same artist, name and set list. Some songs of two nights are equally long by
// chance, so their track lists look like one edition's (editions.ts). Their dates and folders show that they aren't.
import { groupBy } from '../../../lib/collections/group-by.ts';
import { COLUMN } from '../table/columns.ts';
import type { Row } from '../table/row.ts';
import { comparePositions, CONTRADICTIONS_MIN, Edition, EDITIONS_MAX } from './editions.ts';
import { haveSameId } from './same-recording.ts';
import { isInMergedAlbum } from './versions.ts';

/** A song's date as YYYY-MM-DD; empty if its tags have less than that. */
export const fullDateOf = ({ albumTags: { releaseDate = '' } }: Row): string =>
  releaseDate.length === 'YYYY-MM-DD'.length ? releaseDate : '';

/** The full date that most of these songs have. It is empty for a compilation with a date for each song. */
export function sharedDateOf(songs: readonly Row[]): string {
  for (const [date, some] of groupBy(songs, fullDateOf)) if (2 * some.length > songs.length) return date;
  return '';
}

/** Whether the files of two entries name one album, but have different full dates in different folders. A deleted
 *  file doesn't count, because the file that replaces it may only be tagged better. */
export function areOfOtherDays(a: Row, b: Row): boolean {
  if (!a.exists || !b.exists || a.cell(COLUMN.fileAlbum) !== b.cell(COLUMN.fileAlbum)) return false;
  const dates = [a, b].map(fullDateOf);
  return !dates.includes('') && dates[0] !== dates[1] && a.cell(COLUMN.allFolders) !== b.cell(COLUMN.allFolders);
}

/** Like `areOfOtherDays`, unless a recording id or a merge by hand outweighs the dates. */
export const mayBeOtherConcerts = (a: Row, b: Row): boolean =>
  areOfOtherDays(a, b) && !haveSameId(a, b) && !(isInMergedAlbum(a) && isInMergedAlbum(b));

interface Concert<T extends Row> {
  readonly date: string;
  readonly edition: Edition<T>;
}

/** The songs of the folders of each date, the longest track list first, and then each folder that has no date. */
function datedParts<T extends Row>(songs: readonly T[]): Concert<T>[] {
  const folders = groupBy(songs, (song) => `${song.exists} ${song.cell(COLUMN.folder)}`);
  const parts = new Map<string, Concert<T>>();

  for (const [key, folder] of folders) {
    const date = folder[0]?.exists ? sharedDateOf(folder) : '';
    const part = parts.getOrInsertComputed(date || key, () => ({ date, edition: new Edition<T>() }));
    part.edition.add(folder);
  }

  const sizeOf = ({ date, edition }: Concert<T>): number => (date === '' ? -1 : edition.positions.size);
  return [...parts.values()].sort((a, b) => sizeOf(b) - sizeOf(a));
}

/** Divides an edition into concerts: folders with different full dates, of whose tracks at least two contradict.
 *  Folders without a date and deleted files start no concert, and join the one that they fit best.
 *  @param songs as `editionsOf` returns them, so that their order of arrival makes no difference
 *  @returns nothing if the edition stays whole */
export function concertsIn<T extends Row>(songs: readonly T[]): { date: string; songs: readonly T[] }[] {
  const firstDate = songs[0]?.albumTags.releaseDate;
  if (songs.every(({ albumTags }) => albumTags.releaseDate === firstDate) || songs.some(isInMergedAlbum)) return [];

  const concerts: Concert<T>[] = [];
  for (const part of datedParts(songs)) {
    const mayStartConcert = part.date !== '' && concerts.length < EDITIONS_MAX;
    const ownDate = sharedDateOf(part.edition.songs);
    const [best] = concerts
      .map((concert) => ({ ...concert, ...comparePositions(part.edition, concert.edition) }))
      .filter(({ contradicting }) => !mayStartConcert || contradicting < CONTRADICTIONS_MIN)
      .sort((a, b) => Number(b.date === ownDate) - Number(a.date === ownDate) || b.agreeing - a.agreeing);

    if (best) best.edition.add(part.edition.songs);
    else if (mayStartConcert) concerts.push(part);
  }

  return concerts.length < 2 ? [] : concerts.map(({ date, edition }) => ({ date, songs: edition.songs }));
}
