// Makes the name that a renderer announces fit for display.
import { DEVICE_NAME_CHARACTERS_MAX } from '../../lib/limits.ts';

/** Removes control characters, including those that reverse the direction of text, and limits the length. */
export function cleanName(text: string): string {
  const line = text.replace(/[\p{Cc}\s\u202a-\u202e\u2066-\u2069]+/gu, ' ').trim();
  return line
    .slice(0, DEVICE_NAME_CHARACTERS_MAX)
    .replace(/\p{Cs}/gu, '')
    .trim();
}
