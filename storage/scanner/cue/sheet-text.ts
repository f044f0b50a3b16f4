// Turns the bytes of a cue sheet into text, in the way of an album's tags.
import { rawOf } from '../../../lib/text/decode.ts';
import { isUnicode, readUnicode } from '../../../lib/text/unicode.ts';
import { type DecodeHints, tagDecoderFor } from '../tags/tag-decoder.ts';

const NAMING_COMMAND = /^[ \t]*(?:TITLE|PERFORMER)\b/i;

/** The album's text, without the commands and times that would hide its language from the detector. */
const textsIn = (bytes: Uint8Array): Buffer[] =>
  rawOf(bytes)
    .split(/[\r\n]+/)
    .filter((line) => NAMING_COMMAND.test(line) || /[^\0-\x7f]/.test(line))
    .map((line) => Buffer.from(line.replace(/^[ \t]*[a-z]+\b/i, ''), 'latin1'));

export function sheetTextOf(bytes: Uint8Array, hints: DecodeHints): { text: string; isUnsure: boolean } {
  if (isUnicode(bytes)) return { text: readUnicode(bytes), isUnsure: false };
  const { decode, isUnsure } = tagDecoderFor(textsIn(bytes), hints);
  return { text: decode(bytes), isUnsure: isUnsure() };
}
