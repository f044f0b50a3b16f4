// The ways to write a query with a space more or less: "sugar cane" as "sugarcane", and "moonlight" as "moon light".

export interface Spacing {
  /** The positions of the typed words that it replaces. They are equal if one word is divided. */
  readonly first: number;
  readonly last: number;
  readonly words: readonly [joined: string] | readonly [head: string, tail: string];
  /** Whether its last word may be the beginning of a longer one, because somebody is still typing it. */
  readonly isUnfinished: boolean;
}

/** With fewer letters too much would match: "the r" would find "There", and "ther" would find "The Rain". */
const UNFINISHED_LETTERS_MIN = 6;
const UNFINISHED_TAIL_MIN = 2;

const isDigit = (character = ''): boolean => character >= '0' && character <= '9';

/** A space between digits is never a slip: "1 2" isn't 12. */
const mayJoin = (head: string, tail: string): boolean => !isDigit(head.at(-1)) || !isDigit(tail[0]);

/** Each word joined with the next, and each word divided at every letter. */
export function spacingsOf(typed: readonly string[]): Spacing[] {
  const spacings: Spacing[] = [];
  const mayBeUnfinished = (last: number, text: string): boolean =>
    last === typed.length - 1 && text.length >= UNFINISHED_LETTERS_MIN;

  for (const [first, word] of typed.entries()) {
    const last = first + 1;
    const next = typed[last];
    if (next !== undefined && mayJoin(word, next))
      spacings.push({ first, last, words: [word + next], isUnfinished: mayBeUnfinished(last, word + next) });

    for (let at = 1; at < word.length; at++) {
      const head = word.slice(0, at);
      const tail = word.slice(at);
      const isUnfinished = mayBeUnfinished(first, word) && tail.length >= UNFINISHED_TAIL_MIN;
      if (mayJoin(head, tail)) spacings.push({ first, last: first, words: [head, tail], isUnfinished });
    }
  }
  return spacings;
}

/** Whether a text has the words of a spacing, one after the other.
 *  @param text words with a space before each */
export function hasSpacing(text: string, { words, isUnfinished }: Spacing): boolean {
  const phrase = ` ${words.join(' ')}`;
  return isUnfinished ? text.includes(phrase) : text.includes(`${phrase} `) || text.endsWith(phrase);
}
