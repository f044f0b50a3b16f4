// A book's file with its own chapters is a whole book, unless its numbers say that it is a part. A number alone says
// little, because taggers give a whole book track 1, or its place in a series. So it only counts if another file has a
// different one.
import { groupBy } from '../../../lib/collections/group-by.ts';
import { plainName } from '../../../lib/music/names.ts';
import { COLUMN } from '../table/columns.ts';
import type { Row } from '../table/row.ts';
import { splitPart } from './part-numbers.ts';

/** Longer numbers are years or a shop's ids. */
const SMALL_NUMBER = /(?<!\d)\d{1,3}(?!\d)/g;
const SMALL_NUMBER_MAX = 999;

/** Files with the same `kin` and different `numbers` are parts of one book. */
interface Clue<T> {
  readonly song: T;
  readonly kin: string;
  readonly numbers: string;
}

export const mayBeWholeBook = (song: Row): boolean => song.is('chaptered') && !song.is('episode');

/** The text that tells a whole book from others with its album tag. */
export const wholeBookMarkOf = ({ titleHash, albumTags }: Row): string =>
  `book ${titleHash} ${plainName(albumTags.narrators?.[0] ?? '')}`;

function cluesOf<T extends Row>(song: T): Clue<T>[] {
  const { albumTags, format, disc } = song;
  const title = splitPart(song.title);
  const parts = [Math.max(disc, 1), title.part, splitPart(albumTags.name).part];
  const track = song.cell(COLUMN.track);

  const book = `${albumTags.series?.part ?? ''} ${format.codec}`;
  const folder = song.columns.texts.at(song.cell(COLUMN.folder)).split(' ')[0];
  const stem = plainName(title.name.replace(SMALL_NUMBER, ''));
  const inName = song.nameNumbers.filter((number) => number <= SMALL_NUMBER_MAX);

  // "2 - We Land.m4b" is the second book of a series, so a number in a name needs titles that are otherwise equal.
  const clues = [
    { kin: `in ${folder} ${book}`, numbers: [parts, song.is('guessedTrack') ? 1 : track || 1] },
    { kin: `called ${stem} ${book}`, numbers: [parts, track || 1, title.name.match(SMALL_NUMBER)] },
    { kin: `in ${folder} called ${stem} ${book}`, numbers: inName },
  ];
  return clues.map(({ kin, numbers }) => ({ song, kin, numbers: numbers.join() }));
}

function partsAmong<T extends Row>(songs: readonly T[]): Set<T> {
  const families = [...groupBy(songs.flatMap(cluesOf), ({ kin }) => kin).values()];
  const numbered = families.filter((clues) => clues.some(({ numbers }) => numbers !== clues[0].numbers));
  return new Set(numbered.flat().map(({ song }) => song));
}

/** @param songs files with one album name. Deleted ones have no say about those that exist. */
export function wholeBooksAmong<T extends Row>(songs: readonly T[]): Set<T> {
  const candidates = songs.filter(mayBeWholeBook);
  if (candidates.length === 0) return new Set();

  const existingParts = partsAmong(songs.filter((song) => song.exists));
  const deletedParts = candidates.every((song) => song.exists) ? existingParts : partsAmong(songs);
  return new Set(candidates.filter((song) => !(song.exists ? existingParts : deletedParts).has(song)));
}
