// The form in which imported names are compared with those in the library.
import { plainName } from '../../../../lib/music/names.ts';
import { simplified } from '../../../../storage/library/search/chinese.ts';

export const matchName = (text: string): string => simplified(plainName(text));
