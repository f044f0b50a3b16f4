// Decodes bytes strictly in one code page. Bytes that are invalid in it give no result.
import { readWindows1252 } from '../../../lib/system/path-bytes.ts';
import { type DosPage, isDosPage, readDosPage } from './dos-pages.ts';

/** Labels of TextDecoder. KOI8-U has all letters of KOI8-R. */
export type CodePage =
  | 'utf-8'
  | 'windows-1252'
  | 'windows-1250'
  | 'windows-1254'
  | 'windows-1251'
  | 'koi8-u'
  | 'ibm866'
  | 'windows-1253'
  | 'windows-1255'
  | 'windows-1256'
  | 'windows-874'
  | 'gbk'
  | 'big5'
  | 'shift_jis'
  | 'euc-kr';

export type AnyPage = CodePage | DosPage;

/** ID3v1 truncates at 30 bytes, or 29 with a terminator. A text this long may end in half a character. */
const CUT_TEXT_BYTES = 29;

/** Control and private-use characters indicate bytes that the code page leaves unassigned. */
const NO_TEXT = /[\u0080-\u009f\ufffd\p{Co}]/u;

/** Decodes the pages that TextDecoder lacks or gets wrong. Never fails. */
export const readByTable = (page: 'windows-1252' | DosPage, bytes: Uint8Array): string =>
  page === 'windows-1252' ? readWindows1252(bytes) : readDosPage(page, bytes);

function decode(page: AnyPage, bytes: Uint8Array, options: { readonly stream: boolean }): string | undefined {
  try {
    const text =
      page === 'windows-1252' || isDosPage(page)
        ? readByTable(page, bytes)
        : new TextDecoder(page, { fatal: true }).decode(bytes, options);
    return NO_TEXT.test(text) ? undefined : text;
  } catch {
    return undefined;
  }
}

export interface Reading {
  readonly text: string;
  /** Whether a truncated last character was dropped. */
  readonly isCut: boolean;
}

/** @returns undefined if the bytes aren't valid text in this code page */
export function readIn(page: AnyPage, bytes: Uint8Array): Reading | undefined {
  const whole = decode(page, bytes, { stream: false });
  if (whole !== undefined) return { text: whole, isCut: false };
  // In streaming mode, the decoder holds back an incomplete last character.
  const start = bytes.length >= CUT_TEXT_BYTES ? decode(page, bytes, { stream: true }) : undefined;
  return start === undefined ? undefined : { text: start, isCut: true };
}

/** Names are lowercase, without hyphens and without 'cp' or 'windows' before the number. */
const NAMES: Record<string, CodePage> = {
  utf8: 'utf-8',
  latin1: 'windows-1252',
  iso88591: 'windows-1252',
  1252: 'windows-1252',
  1250: 'windows-1250',
  1251: 'windows-1251',
  1253: 'windows-1253',
  1254: 'windows-1254',
  1255: 'windows-1255',
  1256: 'windows-1256',
  koi8: 'koi8-u',
  koi8r: 'koi8-u',
  koi8u: 'koi8-u',
  866: 'ibm866',
  874: 'windows-874',
  tis620: 'windows-874',
  gbk: 'gbk',
  gb2312: 'gbk',
  gb18030: 'gbk',
  936: 'gbk',
  big5: 'big5',
  950: 'big5',
  shiftjis: 'shift_jis',
  sjis: 'shift_jis',
  932: 'shift_jis',
  euckr: 'euc-kr',
  uhc: 'euc-kr',
  949: 'euc-kr',
};

/** Parses a code page name as users type it: 'gbk', 'cp1251', 'Shift-JIS', 'EUC-KR'. Undefined when unknown. */
export function codePageNamed(text: string): CodePage | undefined {
  const name = text
    .toLowerCase()
    .replace(/[^a-z0-9]/g, '')
    .replace(/^(cp|windows|win|ibm)(?=\d)/, '');
  return Object.hasOwn(NAMES, name) ? NAMES[name] : undefined;
}
