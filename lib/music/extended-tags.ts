// Tags that releases before 0.3 did not read: credits, works, release facts and so on. They are stored as the last
// groups (inner lists) of the tuple in file-details.ts, which those releases ignore.
import { checker } from '../check.ts';
import { CHAPTERS_MAX, CONTRIBUTORS_MAX, TAG_CHARACTERS_MAX, TAG_VALUES_MAX } from '../limits.ts';

export interface Contributor {
  /** In lower case, as OpenSubsonic has it: 'conductor', 'lyricist', 'performer', 'remixer', 'producer', … */
  readonly role: string;
  readonly name: string;
  /** A performer's instrument or voice. */
  readonly subRole?: string;
}

export interface Chapter {
  readonly startMs: number;
  /** Empty when unknown. */
  readonly title: string;
}

export interface Movement {
  readonly name: string;
  /** 0 when unknown, as is the count. */
  readonly number: number;
  readonly count: number;
}

export interface Series {
  readonly name: string;
  /** The book's number in the series, such as "2" or "2.5"; empty when unknown. */
  readonly part: string;
}

/** A different reading of a tag whose bytes haven't changed (storage/library/replaced-tags.ts). */
export interface Reading {
  /** The name of a field of `Tags`. */
  readonly tag: string;
  readonly hash: string;
}

/** Facts about books and podcasts, which music doesn't have. */
interface SpokenTags {
  /** Set if the file's folder stands for one book or show, unlike a music folder or one called Audiobooks. */
  readonly hasOwnFolder?: true;
  /** The number of chapters that didn't fit into `chapters`. */
  readonly chaptersLeftOut?: number;
  readonly series?: Series;
  /** A series from the folders, or from the tags for TV shows. Unlike `series`, it has no say in which files are one
   *  book, so that every computer groups a book alike, wherever its files lie. */
  readonly impliedSeries?: Series;
}

/** The position in this list is what a register stores. */
const EXPLICIT_STATUSES = ['', 'explicit', 'clean'] as const;
export type ExplicitStatus = (typeof EXPLICIT_STATUSES)[number];

/** Texts and lists are empty, and numbers 0, where the tags say nothing. */
export interface ExtendedTags extends SpokenTags {
  /** The sort name of each of `artists`, in the same order. Empty unless the tags have one for every artist. */
  readonly artistSorts: readonly string[];
  /** The same for `albumArtists`. */
  readonly albumArtistSorts: readonly string[];
  readonly otherReadings?: readonly Reading[];
  readonly discTitle: string;
  /** 'Deluxe Edition', '2011 Remaster'. */
  readonly albumVersion: string;
  /** 'Instrumental', 'Radio Edit'. The title includes it too, so that music apps show it. */
  readonly trackVersion: string;
  /** 'YYYY[-MM[-DD]]' of this edition. Also empty when it would only repeat `Tags.year`. */
  readonly releaseDate: string;
  /** 'YYYY[-MM[-DD]]' of the first edition. */
  readonly originalReleaseDate: string;
  /** 'Album', 'EP', 'Live', … */
  readonly releaseTypes: readonly string[];
  readonly recordLabels: readonly string[];
  readonly bpm: number;
  readonly explicit: ExplicitStatus;
  readonly isrcs: readonly string[];
  readonly moods: readonly string[];
  readonly groupings: readonly string[];
  readonly works: readonly string[];
  readonly movements: readonly Movement[];
  /** Everybody but the artists and composers, who have their own lists. */
  readonly contributors: readonly Contributor[];
  readonly comment: string;
  readonly chapters: readonly Chapter[];
}

export const NO_EXTENDED_TAGS: ExtendedTags = {
  artistSorts: [],
  albumArtistSorts: [],
  discTitle: '',
  albumVersion: '',
  trackVersion: '',
  releaseDate: '',
  originalReleaseDate: '',
  releaseTypes: [],
  recordLabels: [],
  bpm: 0,
  explicit: '',
  isrcs: [],
  moods: [],
  groupings: [],
  works: [],
  movements: [],
  contributors: [],
  comment: '',
  chapters: [],
};

/** Gives no element for music, whose registers so stay as they are. */
function encodeSpokenTags({ hasOwnFolder, chaptersLeftOut = 0, series, impliedSeries }: SpokenTags): unknown[] {
  const both = [series, impliedSeries];
  const texts = both.slice(0, both.findLastIndex(Boolean) + 1).flatMap((each) => [each?.name ?? '', each?.part ?? '']);
  if (!hasOwnFolder && chaptersLeftOut === 0 && texts.length === 0) return [];
  return [[hasOwnFolder ? 1 : 0, chaptersLeftOut, ...texts]];
}

/** A register that is too long loses groups from the end, so the longest and least useful ones come last. */
export function encodeExtendedTags(tags: ExtendedTags): unknown[][] {
  return [
    [tags.artistSorts, tags.albumArtistSorts, ...(tags.otherReadings ?? []).map(({ tag, hash }) => [tag, hash])],
    [
      tags.discTitle,
      tags.albumVersion,
      tags.releaseDate,
      tags.originalReleaseDate,
      ...(tags.trackVersion === '' ? [] : [tags.trackVersion]),
    ],
    [tags.releaseTypes, tags.recordLabels, ...encodeSpokenTags(tags)],
    [tags.bpm, EXPLICIT_STATUSES.indexOf(tags.explicit), tags.isrcs, tags.moods, tags.groupings],
    [tags.works, tags.movements.map(({ name, number, count }) => [name, number, count])],
    tags.contributors.map(({ role, name, subRole }) => (subRole === undefined ? [role, name] : [role, name, subRole])),
    [tags.comment],
    tags.chapters.map(({ startMs, title }) => [startMs, title]),
  ];
}

const check = checker('BAD_OPERATION');
const list = (value: unknown): unknown[] => (value === undefined ? [] : check.list(value));
const count = (value: unknown): number => (value === undefined ? 0 : check.count(value));
const text = (value: unknown): string => (value === undefined ? '' : check.text(value, TAG_CHARACTERS_MAX));
const texts = (value: unknown): string[] => list(value).slice(0, TAG_VALUES_MAX).map(text);
const date = (value: unknown): string => (/^\d{4}(-\d\d){0,2}$/.test(text(value)) ? text(value) : '');

function decodeMovement(value: unknown): Movement {
  const [name, number, total] = list(value);
  return { name: text(name), number: count(number), count: count(total) };
}

function decodeReading(value: unknown): Reading {
  const [tag, hash] = list(value);
  return { tag: text(tag), hash: text(hash) };
}

function decodeChapter(value: unknown): Chapter {
  const [startMs, title] = list(value);
  return { startMs: count(startMs), title: text(title) };
}

function decodeContributor(value: unknown): Contributor {
  const [role, name, subRole] = check.list(value, 2);
  return { role: text(role), name: text(name), ...(subRole !== undefined && { subRole: text(subRole) }) };
}

function decodeSpokenTags(value: unknown): SpokenTags {
  const [hasOwnFolder, chaptersLeftOut, series, part, impliedSeries, impliedPart] = list(value);
  return {
    ...(hasOwnFolder === 1 && { hasOwnFolder: true }),
    ...(count(chaptersLeftOut) > 0 && { chaptersLeftOut: count(chaptersLeftOut) }),
    ...(text(series) !== '' && { series: { name: text(series), part: text(part) } }),
    ...(text(impliedSeries) !== '' && { impliedSeries: { name: text(impliedSeries), part: text(impliedPart) } }),
  };
}

/** @throws PeerError BAD_OPERATION */
export function decodeExtendedTags(groups: readonly unknown[]): ExtendedTags {
  if (groups.length === 0) return NO_EXTENDED_TAGS;
  const [artistSorts, albumArtistSorts, ...readings] = list(groups[0]);
  const [discTitle, albumVersion, releaseDate, originalReleaseDate, trackVersion] = list(groups[1]);
  const [releaseTypes, recordLabels, spoken] = list(groups[2]);
  const [bpm, explicit, isrcs, moods, groupings] = list(groups[3]);
  const [works, movements] = list(groups[4]);
  return {
    artistSorts: texts(artistSorts),
    albumArtistSorts: texts(albumArtistSorts),
    ...(readings.length > 0 && { otherReadings: readings.slice(0, TAG_VALUES_MAX).map(decodeReading) }),
    discTitle: text(discTitle),
    albumVersion: text(albumVersion),
    trackVersion: text(trackVersion),
    releaseDate: date(releaseDate),
    originalReleaseDate: date(originalReleaseDate),
    releaseTypes: texts(releaseTypes),
    recordLabels: texts(recordLabels),
    bpm: count(bpm),
    explicit: EXPLICIT_STATUSES[count(explicit)] ?? '',
    isrcs: texts(isrcs),
    moods: texts(moods),
    groupings: texts(groupings),
    works: texts(works),
    movements: list(movements).slice(0, TAG_VALUES_MAX).map(decodeMovement),
    contributors: list(groups[5]).slice(0, CONTRIBUTORS_MAX).map(decodeContributor),
    comment: text(list(groups[6])[0]),
    chapters: list(groups[7]).slice(0, CHAPTERS_MAX).map(decodeChapter),
    ...(spoken !== undefined && decodeSpokenTags(spoken)),
  };
}
