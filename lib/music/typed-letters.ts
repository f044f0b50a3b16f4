// Letters and digits that keyboards write in two ways. Searches and imports take them as one. `fold` and `plainName`
// can't, because ids are derived from them.

/** Forms of yeh, kaf, heh and alef, each with the one that stands for it. `fold` has removed any hamza already. */
const LETTERS: Readonly<Record<string, string>> = {
  '\u064a': '\u06cc',
  '\u0649': '\u06cc',
  '\u0643': '\u06a9',
  '\u0629': '\u0647',
  '\u06c1': '\u0647',
  '\u06d5': '\u0647',
  '\u0671': '\u0627',
};
const ARABIC_FORMS = new RegExp(`[${Object.keys(LETTERS).join('')}\u0660-\u0669\u06f0-\u06f9]`, 'g');
const ARABIC = /[\u0600-\u06ff]/;

/** Both sets of digits begin at a multiple of 16. */
const oneForm = (character: string): string => LETTERS[character] ?? String(character.charCodeAt(0) % 16);

/** Makes the Persian and Arabic forms of letters and digits equal, in a text that has lost its accents. */
export const unifyArabic = (folded: string): string =>
  ARABIC.test(folded) ? folded.replace(ARABIC_FORMS, oneForm) : folded;

const UMLAUT = /[äöüÄÖÜ\u0308]/;

/** The second spelling of a text with umlauts: "Ueber" for "Über". Texts match if they do as they are, or once both are
 *  written out. So "Über" matches "uber" and "ueber", while "Poet" never matches "Pot". */
export const writtenOut = (text: string): string =>
  UMLAUT.test(text)
    ? text
        .normalize('NFD')
        .replace(/([aou])\u0308/gi, '$1e')
        .normalize()
    : text;

/** A text, followed by its second spelling if it has one. */
export function bothSpellings(text: string): readonly string[] {
  const second = writtenOut(text);
  return second === text ? [text] : [text, second];
}

type Comparison = (one: string, other: string) => boolean;

/** Extends a comparison of two texts to their second spellings. */
export const inEitherSpelling =
  (matches: Comparison): Comparison =>
  (one, other) =>
    matches(one, other) || ((UMLAUT.test(one) || UMLAUT.test(other)) && matches(writtenOut(one), writtenOut(other)));
