// The code pages that old tags and text files are read in, and the names that people and files give them.

/** Labels of iconv-lite, the most common first. KOI8-U has all letters of KOI8-R. */
export const CODE_PAGES = [
  'windows-1252',
  'windows-1250',
  'windows-1254',
  'windows-1257',
  'macintosh',
  'windows-1251',
  'koi8-u',
  'ibm866',
  'windows-1253',
  'windows-1255',
  'windows-1256',
  'windows-874',
  'gbk',
  'big5',
  'shift_jis',
  'euc-kr',
] as const;

/** Windows still writes the names in a ZIP in its region's DOS page. */
export const DOS_PAGES = ['cp437', 'cp850', 'cp852', 'cp857', 'cp737', 'cp862', 'cp720'] as const;

export type CodePage = (typeof CODE_PAGES)[number] | 'utf-8';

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
  1257: 'windows-1257',
  macintosh: 'macintosh',
  macroman: 'macintosh',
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
