// Reads a book's narrators and series, under the names that Audiobookshelf, Libation, Mp3tag and ffmpeg write.
import type { Series } from '../../../lib/music/extended-tags.ts';
import type { BookTags } from '../../library/spoken/book-details.ts';
import { splitNames } from './credits.ts';
import { type NativeTags, tagNames } from './native-tags.ts';

const NAMES = {
  narrator: tagNames('NARRATOR NARRATORS NARRATEDBY ©nrt'),
  series: tagNames('SERIES'),
  movement: tagNames('MOVEMENTNAME MVNM MVN ©mvn'),
  seriesPart: tagNames('SERIES-PART PART'),
  movementNumber: tagNames('MOVEMENT MVIN MVI ©mvi MOVEMENTNUMBER'),
  grouping: tagNames('GROUPING GRP1 GP1 ©grp TIT1 TT1'),
  show: tagNames('tvsh'),
  episode: tagNames('tven tves'),
};

/** Finds the number in "02", "Book 2" and "2/7", the "2.5" of a story between two books, and an omnibus's "1-3". */
const PART = /0*(\d{1,4}(?:[.,]\d{1,3})?(?:-\d{1,4})?)/;
const NAME_WITH_PART = /^(.+?),? (?:#|Book )(\d[\d.-]*)$/;

export const partIn = (text: string): string | undefined => PART.exec(text)?.[1]?.replace(',', '.');

/** A book can be in several series, separated by semicolons. The first one counts. */
const firstIn = (text: string): string => (text.split(';')[0] as string).trim();

function seriesOf(tags: NativeTags): Series | undefined {
  const named = firstIn(tags.first(NAMES.series) || tags.first(NAMES.movement));
  // The grouping has many uses, so it only counts with a number, as in "Tidewater #2".
  const [, name = named, partInName = ''] = NAME_WITH_PART.exec(named || firstIn(tags.first(NAMES.grouping))) ?? [];
  if (name === '') return undefined;

  const part = partIn(partInName) ?? tags.parse(NAMES.seriesPart, partIn) ?? tags.parse(NAMES.movementNumber, partIn);
  return { name, part: part ?? '' };
}

function showOf(tags: NativeTags): Series | undefined {
  const name = firstIn(tags.first(NAMES.show));
  if (name === '') return undefined;
  return { name, part: tags.parse(NAMES.episode, partIn) ?? tags.parse(NAMES.seriesPart, partIn) ?? '' };
}

export const bookTagsOf = (tags: NativeTags): BookTags => ({
  narrators: splitNames(tags.find(NAMES.narrator)),
  series: seriesOf(tags),
  impliedSeries: showOf(tags),
});
