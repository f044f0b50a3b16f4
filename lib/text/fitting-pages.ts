// Narrows the code pages that the detector is offered. It scores pairs of letters, and knows nothing of words.
import type { Page } from './code-pages.ts';

const OTHER_ALPHABETS = /^(?:windows-(?:125[1356]|874)|koi8-u|ibm866|cp(?:737|862|720))$/;

/** Finds three bytes in a row that aren't ASCII, or a word of two. @param raw has one character for each byte */
export const hasWordInOtherScript = (raw: string): boolean =>
  /[\x80-\xff]{3}|(?<![a-zA-Z])[\x80-\xff]{2}(?![a-zA-Z])/.test(raw);

/** Leaves out the pages that can't have written a text, but would score well for it. */
export function pagesThatFit(raw: string, pages: readonly Page[]): readonly Page[] {
  // The è and à of Italian are the most common words of Russian.
  const isLatin = !hasWordInOtherScript(raw);
  // Turkish and Baltic letters are ð, þ and ý in western text, where only Icelandic has them, among acute accents.
  const isWestern = !/[ðþý]/i.test(raw) || /[áéíóú]/i.test(raw);

  const fitting = pages.filter((page) =>
    page === 'windows-1252' ? isWestern : !(isLatin && OTHER_ALPHABETS.test(page)),
  );
  return fitting.length > 0 ? fitting : pages;
}
