// Decodes text without a declared encoding, as in text files, old tags and station titles.
import { isUtf8 } from 'node:buffer';
import { readWindows1252 } from '../../../lib/system/path-bytes.ts';
import { codePageOf, decodeText } from './code-page.ts';

/** The number of bytes checked for alternating zeros, which indicate western text in UTF-16. */
const LOOKED_AT_BYTES = 64;

const utf16 = (bytes: Uint8Array, order: 'le' | 'be'): string => new TextDecoder(`utf-16${order}`).decode(bytes);

/** Detects the byte order of UTF-16; undefined for any other encoding. */
export function utf16OrderOf(bytes: Uint8Array): 'le' | 'be' | undefined {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'le';
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return 'be';
  const zeros = [0, 0];
  const head = bytes.subarray(0, LOOKED_AT_BYTES);
  head.forEach((byte, i) => byte === 0 && (zeros[i % 2]! += 1));
  const [even = 0, odd = 0] = zeros;
  if (odd > head.byteLength / 8 && even === 0) return 'le';
  return even > head.byteLength / 8 && odd === 0 ? 'be' : undefined;
}

/** Whether the text is UTF-8 with a few corrupt bytes. In another code page, hardly any character is valid UTF-8. */
function isMostlyUtf8(text: string): boolean {
  let damaged = 0;
  let good = 0;
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    if (unit === 0xfffd) damaged += 1;
    else if (unit > 0x7f) good += 1;
  }
  return good > 2 * damaged;
}

/**
 * The most lines to decode individually, at 0.1 ms each. Lyrics have fewer. A playlist with thousands of lines was
 * written by one program in one code page.
 */
const JUDGED_LINES_MAX = 1_000;

/** The first lines for which `isMeant` is true. */
function firstLines(bytes: Uint8Array, most: number, isMeant: (line: Uint8Array) => boolean): Uint8Array[] {
  const lines: Uint8Array[] = [];
  for (let at = 0; at <= bytes.byteLength && lines.length < most;) {
    const found = bytes.indexOf(0x0a, at);
    const end = found < 0 ? bytes.byteLength : found;
    const line = bytes.subarray(at, end);
    if (isMeant(line)) lines.push(line);
    at = end + 1;
  }
  return lines;
}

/**
 * Never throws. Text in a legacy code page is decoded line by line, so that a corrupt line affects no other.
 * @param related other texts from the same source, whose code page is preferred when this one is ambiguous
 */
export function readPlainText(bytes: Uint8Array, related: readonly Uint8Array[] = []): string {
  const order = utf16OrderOf(bytes);
  if (order !== undefined) return utf16(bytes, order);
  const unicode = new TextDecoder().decode(bytes);
  if (isUtf8(bytes) || isMostlyUtf8(unicode)) return unicode;
  const lines = firstLines(bytes, JUDGED_LINES_MAX + 1, () => true);
  if (lines.length <= JUDGED_LINES_MAX) {
    const usual = related.length > 0 ? codePageOf(related) : 'windows-1252';
    const page = usual === 'windows-1252' ? codePageOf(lines) : codePageOf(lines, usual);
    return lines.map((line) => decodeText(line, page)).join('\n');
  }
  const page = codePageOf(firstLines(bytes, JUDGED_LINES_MAX, (line) => line.some((byte) => byte >= 0x80)));
  return page === 'windows-1252' ? readWindows1252(bytes) : new TextDecoder(page).decode(bytes);
}
