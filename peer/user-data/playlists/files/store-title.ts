// Reads the notes that stores and taggers add to the names of songs and albums, in brackets or after a dash. Some say
// nothing about the recording ("2011 Remaster"), and some do ("Live"). Unknown notes stay part of the name, so a remix
// or a demo never matches the original. The results are only for comparing: derive no stored key from them.
import { splitDisc } from '../../../../lib/music/names.ts';
import {
  DASH,
  isEdit,
  isEdition,
  isTitleExtra,
  NOTE,
  RELEASE_NOTE,
  WITHIN_NOTE,
  withoutNotes,
} from '../../../../lib/music/title-notes.ts';
import { withoutEdition } from '../../../../storage/library/names.ts';
import { matchName } from './match-name.ts';

/** All texts are in the form of `matchName`. */
export interface StoreTitle {
  /** The title without the notes below, guests and editions. */
  readonly name: string;
  /** A cut or mix of the same performance, such as "Radio Edit" or "Mono". Empty if there is none. */
  readonly edit: string;
  /** The note of a live recording, such as "Live at Leeds". Empty if there is none. */
  readonly live: string;
}

/** Most titles have none of this, and need no further work. */
const MAY_HAVE_NOTES = /[([]| [-–—] |\b(?:feat|ft|pt)/i;
const TRAILING_GUESTS = /\s(?:feat|ft|featuring)\b\.?\s.*$/i;
const LIVE = /^(?:live(?:$| version$|,| (?:at|in|from|on|\d+)\b)|(?:ao vivo|en vivo|en directo)\b)/i;

const isAlbumExtra = (note: string): boolean =>
  RELEASE_NOTE.test(note) || isEdition(note) || withoutEdition(` (${note})`) === '';

const withParts = (title: string): string => title.replace(/\bpt\b\.?(?= ?[\divx]+\b)/gi, 'part');

export function readTitle(title: string): StoreTitle {
  if (!MAY_HAVE_NOTES.test(title)) return { name: matchName(title), edit: '', live: '' };
  let edit = '';
  let live = '';
  const unknownIn = (note: string): string =>
    note
      .split(WITHIN_NOTE)
      .map((part) => part.trim())
      .filter((part) => {
        if (isTitleExtra(part)) return false;
        if (LIVE.test(part)) live += matchName(part);
        else if (isEdit(part)) edit += matchName(part);
        else return true;
        return false;
      })
      .join(' ');
  // A bracket hides its dashes, and ends a list of guests before it.
  const [first = '', ...notes] = title
    .replace(NOTE, (whole, note: string, at: number) => (at === 0 ? whole : ` - ${unknownIn(note)} - `))
    .split(DASH);
  const parts = [first, ...notes.map(unknownIn)].map((part) => part.replace(TRAILING_GUESTS, ''));
  return { name: matchName(withParts(parts.join(' '))), edit, live };
}

/** An album's name in its own spelling, without its disc, guests, editions, "- EP" and "- Single". */
export const plainAlbum = (album: string): string =>
  splitDisc(withoutNotes(splitDisc(album).album, isAlbumExtra)).album;

export const isSingleOrEp = (album: string): boolean => /(?:[([]|[-–—/;] )(?:e\.?p|single)\b/i.test(album);

const MOVEMENT_NUMBER = /^(?:[IVX]+|\d{1,2})\. /;
/** Matches a note that may name another recording, such as one with a digit, a non-Latin letter or one of these
 *  words. */
const OTHER_RECORDING = new RegExp(
  [
    /\d|mix|versi[oó]n|vers[aã]o|instrument|ac[oú]u?sti|akusti|orchest|cap+el+a|record|session|rehears|altern/,
    /\bre-?(?:prise|work|visit|imagin|dux|make|edit)|\b(?:[ivx]+|one|two|three)\W*$|[^\p{Script=Latin}\P{L}]/u,
    /\b(?:live|vivo|unplugged|demo|dub|edit|rmx|vip|flip|bootleg|cover|karaoke|playback|(?:out)?take|alt|ver|cut)\b/,
    /\b(?:extended|long|short|slow(?:ed)?|fast|sped|stripped|piano|strings|solo|duet|vocal|electric|club|bbc)\b/,
    /\b(?:part|pt|intro|outro|prelude|coda|skit|continued|commentary|interview|english|spanish|french|german)\b/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'iu',
);

/** The `name` of a title without its subtitles and movement number. Notes that may name another recording stay. */
export function mainTitle(title: string): string {
  const unnumbered = title.replace(MOVEMENT_NUMBER, '');
  return readTitle(withoutNotes(unnumbered, (note) => !OTHER_RECORDING.test(note))).name;
}

const GENERIC_NAMES = [
  'intro|introduction|introduccion|introducao|outro|interlude|interludio|interludium|intermission|intermezzo|skit|segue',
  'prelude|preludio|prolog(?:ue|o)?|epilog(?:ue|o)?|overture|ouverture|finale|reprise|instrumental',
  '(?:main|end|opening)(?:titles?|theme|credits)',
  'untitled|sintitulo|sanstitre|ohnetitel|(?:untitled|hidden|bonus|audio)?track',
];
const GENERIC = new RegExp(`^(?:${GENERIC_NAMES.join('|')})(?:(?:no|part)?(?:\\d+|[ivx]+))?$`);

/** Whether a title, such as "Intro" or "Skit #2", names a different song on each album. */
export const isGenericTitle = (title: string): boolean => GENERIC.test(readTitle(title).name.replaceAll('#', ''));
