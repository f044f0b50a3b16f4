// Reads text that is Unicode. This needs no library, and guesses no code page.
import { isUtf8 } from 'node:buffer';

/** The number of bytes checked for alternating zeros, which indicate western text in UTF-16. */
const LOOKED_AT_BYTES = 64;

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

export const isUnicode = (bytes: Uint8Array): boolean => isUtf8(bytes) || utf16OrderOf(bytes) !== undefined;

/** Reads UTF-8 or UTF-16, without the byte order mark. Invalid bytes become U+FFFD. */
export function readUnicode(bytes: Uint8Array): string {
  const order = utf16OrderOf(bytes);
  return new TextDecoder(order === undefined ? 'utf-8' : `utf-16${order}`).decode(bytes);
}
