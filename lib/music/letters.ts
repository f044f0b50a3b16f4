// The alphabetical index of a sorted list. Each Latin letter has its own label. Each other script has a single label,
// because a listener who reads one alphabet jumps to another one as a whole. Texts are folded first (fold.ts), so that
// É counts as E, and katakana as hiragana.

/** Labels of other scripts, in the order in which their songs follow Z, each with the characters that it stands for. */
const SCRIPTS: readonly (readonly [sign: string, characters: RegExp])[] = [
  ['αω', /\p{sc=Grek}/u],
  ['ая', /\p{sc=Cyrl}/u],
  ['あ', /[\p{scx=Hira}\p{scx=Kana}]/u],
  ['漢', /\p{sc=Han}/u],
  ['한', /\p{sc=Hang}/u],
  ['ع', /\p{sc=Arab}/u],
  ['א', /\p{sc=Hebr}/u],
  ['अ', /\p{sc=Deva}/u],
  ['ก', /\p{sc=Thai}/u],
];
const LETTER = /\p{L}/u;
const LATIN = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ';

/** All labels, in list order. `#` stands for digits and symbols, and `…` for all remaining scripts. */
export const LETTERS: readonly string[] = ['#', ...LATIN, ...SCRIPTS.map(([sign]) => sign), '…'];
/** The index for an empty text, such as the album name of a song without an album. It comes last, and has no label. */
export const NAMELESS = LETTERS.length;

const A = 0x61;

/** The index in LETTERS of the label that a word is listed under.
 *  @param codePoint the first character of the folded word */
export function letterOf(codePoint: number): number {
  if (codePoint < 0x80) return codePoint >= A && codePoint < A + LATIN.length ? codePoint - A + 1 : 0;
  const character = String.fromCodePoint(codePoint);
  if (!LETTER.test(character)) return 0;
  const script = SCRIPTS.findIndex(([, characters]) => characters.test(character));
  return script < 0 ? LETTERS.length - 1 : script + 1 + LATIN.length;
}

export interface LetterOffset {
  readonly letter: string;
  readonly offset: number;
}

/** The first offset of each letter in a list.
 *  @param sorts the results of `sortText` that the list is ordered by */
export function letterOffsets(sorts: readonly string[]): LetterOffset[] {
  const offsets = new Map<string, number>();
  sorts.forEach((sort, offset) => {
    const letter = sort && LETTERS[letterOf(sort.codePointAt(0) ?? 0)];
    if (letter && !offsets.has(letter)) offsets.set(letter, offset);
  });
  return Array.from(offsets, ([letter, offset]) => ({ letter, offset }));
}
