// Decodes a cue sheet, which never names its encoding.
import { isUtf8 } from 'node:buffer';
import { CUE_LINE_CHARACTERS_MAX } from '../../../lib/limits.ts';
import { type CodePage, codePageOf, decodeText } from '../tags/code-page.ts';
import { readPlainText, utf16OrderOf } from '../tags/plain-text.ts';

/** A line as command, value and whatever follows the closing quote. No code page uses `"` inside a character. */
const PARTS = /^([ \t]*(?:REM[ \t]+)?\w+[ \t]+"?|)(.*?)("[ \t\w]*|)$/is;

/** @param named the code page that the user chose for text whose encoding cannot be detected */
export function decodeSheet(bytes: Buffer, named?: CodePage): string {
  if (utf16OrderOf(bytes) !== undefined || isUtf8(bytes)) return readPlainText(bytes);
  // The code page is detected from the values alone, because the English commands would make every sheet look western.
  const lines = bytes
    .toString('latin1')
    .replace(/^\xef\xbb\xbf/, '')
    .split(/\r{0,2}\n|\r/)
    .map((line) => {
      const [, before = '', value = '', after = ''] = PARTS.exec(line.slice(0, CUE_LINE_CHARACTERS_MAX)) ?? [];
      return { before, value: Buffer.from(value, 'latin1'), after };
    });
  const values = lines.map(({ value }) => value);
  const page = codePageOf(values, named);
  return lines.map(({ before, value, after }) => before + decodeText(value, page) + after).join('\n');
}
