// Represents paths that aren't valid UTF-8 as strings. On Linux a name can be any bytes, and old disks have names in
// Latin-1. Node decodes such bytes to U+FFFD, after which the file can't be opened. Here each of them becomes a
// private-use character instead: byte 0xE8 is U+EFE8. A name that really contains one of these characters has its three
// bytes escaped in the same way, so every path round-trips exactly. All other paths are unchanged.
import { isUtf8 } from 'node:buffer';

/** Matches a character that stands for one byte from 0x80 to 0xFF. */
const BYTE = /[\uef80-\uefff]/;
const BYTES = new RegExp(BYTE, 'g');
const FIRST = 0xef00;
const UTF8_BYTES_MAX = 4;

/** Whether Node's decoding of a name may not lead back to the file. Such a name has to be read as bytes. */
export const mayBeLossy = (name: string): boolean => /[\uef80-\uefff\ufffd]/.test(name);

/** Converts the bytes of a path or name on disk to a string. */
export function pathFromBytes(bytes: Buffer): string {
  let text = '';
  for (let at = 0; at < bytes.length;) {
    let end = at + 1;
    while (end < bytes.length && end - at < UTF8_BYTES_MAX && !isUtf8(bytes.subarray(at, end))) end += 1;
    const character = bytes.subarray(at, end);
    if (isUtf8(character) && !BYTE.test(character.toString())) {
      text += character.toString();
      at = end;
    } else {
      text += String.fromCharCode(FIRST + bytes[at]!);
      at += 1;
    }
  }
  return text;
}

/** Converts a path to the form that node:fs needs. */
export function pathOnDisk(path: string): string | Buffer {
  if (!BYTE.test(path)) return path;
  return Buffer.concat(
    Array.from(path, (character) =>
      BYTE.test(character) ? Buffer.of(character.charCodeAt(0) - FIRST) : Buffer.from(character),
    ),
  );
}

/** Formats a path for display. Invalid UTF-8 is decoded as Windows-1252, the encoding of most such names. */
export function displayPath(path: string): string {
  return path.replace(BYTES, (character) =>
    new TextDecoder('windows-1252')
      .decode(Buffer.of(character.charCodeAt(0) - FIRST))
      .replace(/[\u0080-\u009f]/, '\ufffd'),
  );
}
