// The tags that music apps show beyond the basic ones. Their names follow MusicBrainz Picard's table of tag mappings,
// with the spellings of iTunes, foobar2000 and Mp3tag added.
import { CONTRIBUTORS_MAX } from '../../../lib/limits.ts';
import type { Contributor, ExplicitStatus, ExtendedTags, Movement } from '../../../lib/music/extended-tags.ts';
import { cleanNumber } from './clean-text.ts';
import { splitNames } from './credits.ts';
import { distinct, type NativeTags, type TagNames, tagNames } from './native-tags.ts';
import { datesOf } from './tag-dates.ts';

/** The highest movement number, movement count or tempo that is accepted. */
const TAG_NUMBER_MAX = 999;

const NAMES = {
  albumVersion: tagNames('ALBUMVERSION MUSICBRAINZ_ALBUMCOMMENT'),
  bpm: tagNames('BPM TBPM TBP tmpo WM/BeatsPerMinute'),
  // ID3v2 comments with other descriptions are the private data of programs, such as iTunNORM and iTunSMPB.
  comment: tagNames('COMMENT COMM COM COMM:Comment ©cmt DESCRIPTION ICMT ANNO COMM:ID3v1Comment'),
  composer: tagNames('COMPOSER TCOM TCM ©wrt WM/Composer'),
  discTitle: tagNames('DISCSUBTITLE TSST SETSUBTITLE WM/SetSubTitle'),
  ensemble: tagNames('ENSEMBLE ORCHESTRA'),
  explicit: tagNames('ITUNESADVISORY rtng EXPLICIT'),
  grouping: tagNames('GROUPING GRP1 GP1 ©grp WM/ContentGroupDescription CONTENTGROUP'),
  contentGroup: tagNames('TIT1 TT1'),
  iTunesGrouping: tagNames('GRP1 GP1'),
  isrc: tagNames('ISRC TSRC TRC WM/ISRC'),
  label: tagNames('LABEL TPUB TPB WM/Publisher ORGANIZATION PUBLISHER ©pub RECORDLABEL DISCOGS_LABEL'),
  mood: tagNames('MOOD TMOO WM/Mood'),
  movement: tagNames('MOVEMENTNAME MVNM MVN ©mvn'),
  movementNumber: tagNames('MOVEMENT MVIN MVI ©mvi MOVEMENTNUMBER'),
  movementCount: tagNames('MOVEMENTTOTAL ©mvc'),
  part: tagNames('PART'),
  partNumber: tagNames('PARTNUMBER'),
  performer: tagNames('PERFORMER'),
  releaseType: tagNames('RELEASETYPE MUSICBRAINZ_ALBUMTYPE'),
  trackVersion: tagNames('SUBTITLE VERSION TIT3 TT3 WM/SubTitle'),
  work: tagNames('WORK ©wrk WM/Work'),
};

const ROLES: Readonly<Record<string, TagNames>> = {
  conductor: tagNames('CONDUCTOR TPE3 TP3 ©con WM/Conductor'),
  lyricist: tagNames('LYRICIST TEXT TXT WM/Writer'),
  writer: tagNames('WRITER IWRI'),
  arranger: tagNames('ARRANGER ©arg WM/Arranger'),
  remixer: tagNames('REMIXER TPE4 TP4 MIXARTIST WM/ModifiedBy'),
  producer: tagNames('PRODUCER ©prd WM/Producer'),
  director: tagNames('DIRECTOR ©dir WM/Director'),
  engineer: tagNames('ENGINEER WM/Engineer IENG'),
  mixer: tagNames('MIXER WM/Mixer'),
  djmixer: tagNames('DJMIXER WM/DJMixer'),
};

/** ID3v2's lists of people: musicians, everybody else, and both together before version 2.4. */
const PEOPLE = /^(TMCL|TIPL|IPLS?):(.*)$/;
const ID3_ROLES = new Map([
  ['mix', 'mixer'],
  ['dj-mix', 'djmixer'],
]);

const performer = (name: string, instrument = ''): Contributor => ({
  role: 'performer',
  name,
  ...(instrument !== '' && instrument !== 'performer' && { subRole: instrument }),
});

/** Whether a label in a list of people is a role, such as "producer", rather than a performer's instrument. */
function isRoleIn(frame: string | undefined, label: string): boolean {
  if (frame === 'TMCL') return false;
  if (frame === 'TIPL') return label !== '';
  // The older lists mix roles and instruments, so only a known role counts.
  return Object.hasOwn(ROLES, label);
}

function listedPeople(tags: NativeTags): Contributor[] {
  return tags.matching(PEOPLE).flatMap(({ id, value }) => {
    const [, frame, written = ''] = PEOPLE.exec(id) ?? [];
    const role = ID3_ROLES.get(written.toLowerCase()) ?? written.toLowerCase();
    const isRole = isRoleIn(frame, role);
    // The specification separates the names of one role by commas. "Ray Olm, Jr." has a space after his.
    return distinct(value.split(/,(?! )|;/)).map((name) => (isRole ? { role, name } : performer(name, written)));
  });
}

export const composersOf = (tags: NativeTags): string[] => splitNames(tags.find(NAMES.composer));
const ensemblesOf = (tags: NativeTags): string[] => splitNames(tags.find(NAMES.ensemble));

/** The name to show for a piece of music without an artist. Only a classical work is known by its composer. */
export function standInArtistOf(tags: NativeTags): string {
  const isClassical = tags.first(NAMES.work) !== '' || movementsOf(tags, { isMusic: true }).length > 0;
  return ensemblesOf(tags)[0] ?? (isClassical ? composersOf(tags)[0] : undefined) ?? '';
}

function contributorsOf(tags: NativeTags): Contributor[] {
  const credited = Object.entries(ROLES).flatMap(([role, names]) =>
    splitNames(tags.find(names)).map((name) => ({ role, name })),
  );
  // A value may hold several performers, separated by semicolons outside brackets: "Kit Arden (piano; organ); Bo".
  const performers = tags
    .find(NAMES.performer)
    .texts.flatMap((text) => distinct(text.split(/;(?![^(]*\))/)))
    .map((text) => {
      const [, name = text, instrument] = /^(.+?) \((.+)\)$/.exec(text) ?? [];
      return performer(name, instrument);
    });
  const ensembles = ensemblesOf(tags).map((name) => performer(name));
  const all = [...credited, ...ensembles, ...listedPeople(tags), ...performers];
  return [...new Map(all.map((each) => [JSON.stringify(each), each])).values()].slice(0, CONTRIBUTORS_MAX);
}

const NUMBER = String.raw`(?:\d+(?:[.,-]\d+)?|[ivx]+|one|two|three|four|five|six|seven|eight|nine|ten)\.?`;
const LABEL = String.raw`(?:part|parte|partie|pt|teil|book|vol|volume|cd|dis[ck]|no)\.? ?`;
/** Matches "2", "2/7", "2.5", "IV.", "Book 2" and "Part Two of Three". */
const ONLY_NUMBER = new RegExp(`^(?:${LABEL})?#?${NUMBER}(?: ?(?:/|of) ?${NUMBER})?$`, 'i');

/** The movement in the tag PART. Files that have one often repeat the work as the title of each movement. */
export function partNameOf(tags: NativeTags): string {
  const text = tags.first(NAMES.part);
  return ONLY_NUMBER.test(text) ? '' : text;
}

interface Kind {
  /** Books keep their place in a series in PART. */
  readonly isMusic: boolean;
}

function movementsOf(tags: NativeTags, { isMusic }: Kind): Movement[] {
  const part = isMusic ? partNameOf(tags) : '';
  const position = tags.first(NAMES.movementNumber) || (part && tags.first(NAMES.partNumber));
  const [, number, total] = /^(\d+)(?: ?\/ ?(\d+))?$/.exec(position) ?? [];
  // Some taggers keep the name in MOVEMENT.
  const name = tags.first(NAMES.movement) || part || (number === undefined ? position : '');
  if (name === '') return [];
  const count = cleanNumber(Number(total ?? tags.first(NAMES.movementCount)), TAG_NUMBER_MAX);
  return [{ name, number: cleanNumber(Number(number), TAG_NUMBER_MAX), count }];
}

function parseBpm(text: string): number | undefined {
  return cleanNumber(Math.round(Number.parseFloat(text.replace(',', '.'))), TAG_NUMBER_MAX) || undefined;
}

/** The numbers are those of iTunes' content rating. */
function parseExplicit(text: string): ExplicitStatus | undefined {
  if (/^(?:1|4|explicit|true|yes)$/i.test(text)) return 'explicit';
  return /^(?:2|clean)$/i.test(text) ? 'clean' : undefined;
}

/** Converters copy iTunes' blocks of hexadecimal numbers into plain comments, and rippers leave a disc id or a 0. */
const MACHINE_COMMENT = /^(?:[0-9A-F]{8,16}(?: [0-9A-F]{8,16})*|0|[0-9A-F]{8}\+\d+\+[\d+]+)$/;

const parseComment = (text: string): string | undefined => (MACHINE_COMMENT.test(text) ? undefined : text);

const ISRC = /\b[A-Z]{2}-?[A-Z0-9]{3}-?\d\d-?\d{5}\b/g;

/** Rejects long texts and "v1.2", since podcasts keep a description in this tag, and some encoders their version. */
const VERSION = /^(?!v?\d+\.[\d.]+$).{1,60}$/u;

export const trackVersionOf = (tags: NativeTags): string =>
  tags.parse(NAMES.trackVersion, (text) => VERSION.exec(text)?.[0]) ?? '';

export const releaseTypesOf = (tags: NativeTags): string[] =>
  distinct(tags.find(NAMES.releaseType).texts.flatMap((text) => text.split(/[;,/]/)));

export function extendedTagsOf(
  tags: NativeTags,
  kind: Kind,
): Omit<ExtendedTags, 'artistSorts' | 'albumArtistSorts' | 'chapters'> {
  const list = (names: TagNames, separator = /;/): string[] =>
    distinct(tags.find(names).texts.flatMap((text) => text.split(separator)));
  const { releaseDate, originalReleaseDate } = datesOf(tags);
  const movements = movementsOf(tags, kind);
  // TIT1 is the grouping, except for iTunes since 12.5, which keeps the work there and the grouping in GRP1.
  const isWork = movements.length > 0 || tags.first(NAMES.iTunesGrouping) !== '';
  const groupings = list(NAMES.grouping);
  const works = distinct(tags.find(NAMES.work).texts);
  const isrcs = tags.find(NAMES.isrc).texts.flatMap((text) => text.toUpperCase().match(ISRC) ?? []);
  return {
    discTitle: tags.first(NAMES.discTitle),
    albumVersion: tags.first(NAMES.albumVersion),
    trackVersion: trackVersionOf(tags),
    releaseDate,
    originalReleaseDate,
    releaseTypes: releaseTypesOf(tags),
    recordLabels: list(NAMES.label),
    bpm: tags.parse(NAMES.bpm, parseBpm) ?? 0,
    explicit: tags.parse(NAMES.explicit, parseExplicit) ?? '',
    isrcs: distinct(isrcs.map((isrc) => isrc.replaceAll('-', ''))),
    moods: list(NAMES.mood, /[;,/]/),
    groupings: groupings.length > 0 || isWork ? groupings : list(NAMES.contentGroup),
    works: works.length > 0 || !isWork ? works : distinct(tags.find(NAMES.contentGroup).texts),
    movements,
    contributors: contributorsOf(tags),
    comment: tags.parse(NAMES.comment, parseComment) ?? '',
  };
}
