// The individual artists in a credit such as "Lena Voss feat. Kit Arden". Where a text may as well be one name, as
// "Salt, Sand & Stone" and "On/Off Switch" are, it stays whole.
import { distinct, type FoundTexts } from './native-tags.ts';
import { isUnknownArtist } from './path-words.ts';

/** Two names in one text, as people and players write them; 'AC/DC' has no spaces. */
const BETWEEN_NAMES = /\s*;\s*|\s+\/\s+/;

/** Matches "feat", "featuring" and "ft", but not the word in "The Ft. Worth Trio" or "50 Ft. Wave". */
const FEATURING = /(?:\s+[([]?|[([])(?:feat|featuring|(?<!^(?:the|\d+) )ft)/;
/** A name has to follow, which it doesn't in "Little Feat" or "Little Feat & Friends". */
const BEFORE_NAME = /(?:[.:]\s*|\s+(?![&,([]|(?:and|with|feat|featuring|ft)\b))(?=[^\s)\]])/;
const BEFORE_GUESTS = new RegExp(FEATURING.source + BEFORE_NAME.source, 'i');
const GUEST_WORD = /\b(?:feat|ft|featuring)\b/i;
const BETWEEN_GUESTS = /,\s+|\s+(?:&|and)\s+/;
/** Sort names have commas of their own: "Voss, Lena & Tamm, Bo". */
const BETWEEN_SORT_NAMES = /\s+(?:&|\+|and|with|x|vs\.?)\s+/i;

const isFullName = (name: string): boolean => name.includes(' ') && !/^(?:the|his|her) /i.test(name);

/** "Kit Arden & Bo Tamm" are two guests, while "Salt & Stone" and "Kit Arden & the Tides" are one each. */
function splitGuests(text: string): string[] {
  const parts = text.split(BETWEEN_GUESTS);
  return parts.every(isFullName) ? parts : [text];
}

/** Removes the closing bracket that is left over when "Lena Voss (feat. Kit Arden)" is split at "(feat.". */
function withoutOpenEnd(text: string): string {
  const isOpen = (text.match(/[)\]]/g)?.length ?? 0) > (text.match(/[([]/g)?.length ?? 0);
  return isOpen ? text.replace(/[)\]](?=[^)\]]*$)/, '') : text;
}

function withGuests(credit: string): string[] {
  const [host = '', ...guests] = credit.split(BEFORE_GUESTS);
  return guests.length === 0
    ? [credit]
    : [host.replace(/\s*[,-]$/, ''), ...guests.map(withoutOpenEnd).flatMap(splitGuests)];
}

/** The names in a tag that credits people, such as the composer. */
export const splitNames = ({ texts, isSlashed }: FoundTexts): string[] =>
  distinct(texts.flatMap((text) => text.split(BETWEEN_NAMES)).flatMap((text) => (isSlashed ? text.split('/') : text)));

const splitCredits = (texts: readonly string[]): string[] =>
  distinct(texts.flatMap((text) => text.split(BETWEEN_NAMES)).flatMap(withGuests));

export interface CreditTags {
  /** The artist as lists show it. */
  readonly shown: string;
  /** The values of the artist tag. */
  readonly credits: readonly string[];
  /** The tag that lists the artists one by one. */
  readonly listed: FoundTexts;
  /** The values of the tag with sort names. */
  readonly sorts: readonly string[];
  /** How many MusicBrainz ids the file has for these artists. */
  readonly ids: number;
}

/** Picard joins the list with '/' in ID3v2.3. A slash that the credit has too is part of a name: "AC/DC/Bo Tamm". */
function splitSlashed(list: string, { shown, ids }: CreditTags): string[] {
  const parts = list.split('/');
  if (parts.length === ids) return parts;

  const names: string[] = [];
  for (const part of parts) {
    const last = names.at(-1);
    const isOneName =
      last !== undefined && shown.includes(`${last}/${part}`) && !(isFullName(last) && isFullName(part));
    if (isOneName) names[names.length - 1] = `${last}/${part}`;
    else names.push(part);
  }
  return names;
}

/** Takes the names from the tag that lists the artists, or from splitting the credits if that is more complete. */
function namesOf(tags: CreditTags): string[] {
  const { credits, listed, ids } = tags;
  const { texts, isSlashed } = listed;
  const list = distinct(isSlashed && texts.length === 1 ? splitSlashed(texts[0] as string, tags) : texts);
  const credited = splitCredits(credits);
  if (list.length > 1) return list.length >= credits.length ? list : credited;

  // If the list only repeats the credit, a separator in it is part of the name, as in "dot;dash".
  const [only = ''] = list;
  if (credits.length === 1 && credits[0] === only && ids <= 1 && !only.includes('; '))
    return distinct(withGuests(only));

  const split = splitCredits(list);
  return split.length > credited.length ? split : credited;
}

/** Tries several ways to split the sort names, until there is one for each artist. Empty if none of them fits. */
function sortNamesOf(sorts: readonly string[], artists: number): string[] {
  const separated = sorts.flatMap((text) => text.split(BETWEEN_NAMES)).flatMap((text) => text.split(BEFORE_GUESTS));
  const readings = [
    sorts,
    separated,
    separated.flatMap((text) => text.split(BETWEEN_SORT_NAMES)),
    separated.flatMap((text) => text.split('/')),
  ];
  return readings.map((names) => distinct(names.map(withoutOpenEnd))).find(({ length }) => length === artists) ?? [];
}

export interface Credit {
  /** The main artist first. Empty where the text that is shown is the only name. */
  readonly names: readonly string[];
  readonly sorts: readonly string[];
}

export function creditOf(tags: CreditTags): Credit {
  const { shown } = tags;
  const names = namesOf(tags).filter((name) => !isUnknownArtist(name));
  // If `names` is empty, the catalog cuts the shown text at "feat", so "Little Feat" has to be listed.
  if (names.length <= 1) return { names: names[0] === shown && !GUEST_WORD.test(shown) ? [] : names, sorts: [] };

  const main = names.find((name) => shown.startsWith(name));
  if (main === undefined || main === names[0]) return { names, sorts: sortNamesOf(tags.sorts, names.length) };
  // The sort names are dropped, because they may follow the order of the list or that of the shown text.
  return { names: [main, ...names.filter((name) => name !== main)], sorts: [] };
}

/** The artists in a credit that no other tag explains, as `Credit.names` has them. */
export const namesInCredit = (shown: string): readonly string[] =>
  creditOf({ shown, credits: [shown], listed: { texts: [], isSlashed: false }, sorts: [], ids: 0 }).names;
