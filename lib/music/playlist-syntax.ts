// The rules that the readers and the writer of playlist files share.
import { TAG_CHARACTERS_MAX } from '../limits.ts';

export const SCHEME = /^(file(?=:)|[a-z][a-z\d+.-]+(?=:\/\/))/i;
/** Characters that URLs escape, and a "%" that begins no escape. A path with one of them is a plain path. */
export const UNESCAPED = /[\s"<>\\^`{|}]|%(?![\da-f]{2})/i;

/** A text without its quotes. Windows copies paths in quotes, and some programs quote every value. */
export const unquoted = (text: string): string => text.trim().replace(/^"(.*)"$/, '$1');

/** Like `toWellFormed`, which the oldest supported browsers lack. */
export const wellFormed = (text: string): string => text.replace(/\p{Cs}/gu, '\ufffd');

/** A text as one line, with single spaces and without control characters. */
export const tidy = (text: string): string =>
  wellFormed(text.slice(0, 2 * TAG_CHARACTERS_MAX))
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .trim()
    .slice(0, TAG_CHARACTERS_MAX);
