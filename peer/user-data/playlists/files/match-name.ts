// The form in which imported names are compared with those in the library.
import { plainName } from '../../../../lib/music/names.ts';
import { inEitherSpelling, unifyArabic } from '../../../../lib/music/typed-letters.ts';
import { simplified } from '../../../../storage/library/search/chinese.ts';

/** For stored ids, so it must be the same in every release. */
export const nameInIds = (text: string): string => simplified(plainName(text));

export const matchName = (text: string): string => unifyArabic(nameInIds(text));

export const isSameName = inEitherSpelling((a, b) => matchName(a) === matchName(b));
