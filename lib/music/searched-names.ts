// Folds and compares names for searches, which take both ways of typing a letter as one (typed-letters.ts).
import { fold } from './fold.ts';
import { plainName } from './names.ts';
import { inEitherSpelling, unifyArabic, writtenOut } from './typed-letters.ts';

/** `fold` for searches. */
export const foldTyped = (text: string): string => unifyArabic(fold(text));

/** `plainName` for searches. */
export const typedName = (text: string): string => unifyArabic(plainName(text));

export const isTypedName = inEitherSpelling((name, typed) => typedName(name) === typedName(typed));

interface Named {
  readonly name: string;
  /** The result of `plainName`, if it is at hand. */
  readonly plainName?: string;
}

/** Makes a function that gives 0 for exactly the typed name, 1 for a name that begins with it, and 2 for any other. */
export function nameRanker(typed: string): (named: Named) => 0 | 1 | 2 {
  const first = typedName(typed);
  const second = typedName(writtenOut(typed));
  const mayMeanUmlaut = /[aou]e/.test(second);

  return (named) => {
    const name = unifyArabic(named.plainName ?? plainName(named.name));
    if (name === first) return 0;

    const spelled = mayMeanUmlaut ? typedName(writtenOut(named.name)) : name;
    if (spelled === second) return 0;
    return name.startsWith(first) || spelled.startsWith(second) ? 1 : 2;
  };
}
