// Paths as text, for disks whose names are no UTF-8. On Linux a name is any bytes, and old disks have names in Latin-1. Node turns
// such bytes into U+FFFD, and then nothing can open the file. Here each of them becomes a private-use character instead: byte
// 0xE8 is U+EFE8. A name that really contains one of these characters has its three bytes written in the same way, so every path
// comes back exactly. All other paths are plain text.
import { isUtf8 } from 'node:buffer';

const BYTE = /[\uef80-\uefff]/;
const BYTES = new RegExp(BYTE, 'g');
const FIRST = 0xef00;
const UTF8_BYTES_MAX = 4;

/** Whether Node's text of a name may not lead back to the file: the name has to be read as bytes. */
export const mayBeLossy = (name: string): boolean => /[\uef80-\uefff\ufffd]/.test(name);

/** The text of a path or name, from the bytes that the disk has. */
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

/** What the functions of node:fs take for a path. */
export function pathOnDisk(path: string): string | Buffer {
  if (!BYTE.test(path)) return path;
  return Buffer.concat(
    Array.from(path, (character) =>
      BYTE.test(character) ? Buffer.of(character.charCodeAt(0) - FIRST) : Buffer.from(character),
    ),
  );
}

/** Windows-1252 from byte 0x80 to 0x9F, with controls for bytes without a character. Above that it is Latin-1. */
const WINDOWS_1252 = '€\u0081‚ƒ„…†‡ˆ‰Š‹Œ\u008dŽ\u008f\u0090‘’“”•–—˜™š›œ\u009džŸ';

/** Text in Windows-1252, which Node 20's TextDecoder takes for Latin-1. */
export const readWindows1252 = (bytes: Uint8Array): string =>
  Buffer.from(bytes)
    .toString('latin1')
    .replace(/[\u0080-\u009f]/g, (control) => WINDOWS_1252[control.charCodeAt(0) - 0x80] as string);

/** A path for people. Bytes that are no UTF-8 are read as Windows-1252, which most such names were written in. */
export function displayPath(path: string): string {
  return path.replace(BYTES, (character) =>
    readWindows1252(Buffer.of(character.charCodeAt(0) - FIRST)).replace(/[\u0080-\u009f]/, '\ufffd'),
  );
}
