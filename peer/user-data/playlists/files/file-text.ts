// Decodes the text of a playlist file. Some files name their encoding, but most do not.
import { isUtf8 } from 'node:buffer';
import { readWindows1252 } from '../../../../lib/system/path-bytes.ts';
import { codePageNamed } from '../../../../storage/scanner/tags/code-page.ts';
import { readPlainText, utf16OrderOf } from '../../../../storage/scanner/tags/plain-text.ts';

/** The name of an encoding: `#EXTENC: windows-1251` in M3U, `<?xml version="1.0" encoding="windows-1251"?>` in XSPF. */
const NAMED = /^\s*#EXTENC\s*:\s*([\w-]+)|^\s*<\?xml[^>]*\sencoding\s*=\s*["']([\w-]+)/im;
const HEAD_BYTES = 1_024;

const LINE_FEED = 0x0a;
const RETURN = 0x0d;

export function textOf(bytes: Uint8Array): string {
  if (isUtf8(bytes) || utf16OrderOf(bytes) !== undefined) return readPlainText(bytes);
  const head = Buffer.from(bytes.subarray(0, HEAD_BYTES)).toString('latin1');
  const [, inM3u, inXml] = NAMED.exec(head) ?? [];
  // The bytes are not UTF-8 by now, even if the file says so.
  const named = codePageNamed(inM3u ?? inXml ?? 'utf-8');
  if (named === 'windows-1252') return readWindows1252(bytes);
  if (named !== undefined && named !== 'utf-8') return new TextDecoder(named).decode(bytes);
  // Only Apple's programs end lines with a return alone. An .m3u file of theirs is in the Mac's old code page.
  const isApple = bytes.includes(RETURN) && !bytes.includes(LINE_FEED);
  return isApple ? new TextDecoder('macintosh').decode(bytes) : readPlainText(bytes);
}
