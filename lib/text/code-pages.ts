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
const DOS_PAGES = ['cp437', 'cp850', 'cp852', 'cp857', 'cp737', 'cp862', 'cp720'] as const;

export type CodePage = (typeof CODE_PAGES)[number] | 'utf-8';
export type Page = CodePage | (typeof DOS_PAGES)[number];

/** Macs saved playlists and tables in Mac Roman, but hardly any tags, where offering it garbles western albums. */
export const FILE_PAGES: readonly CodePage[] = CODE_PAGES;
export const TAG_PAGES: readonly CodePage[] = CODE_PAGES.filter((page) => page !== 'macintosh');
export const ZIP_PAGES: readonly Page[] = [...DOS_PAGES, ...TAG_PAGES];
export const ALL_PAGES: readonly Page[] = ['utf-8', ...CODE_PAGES, ...DOS_PAGES];

/** A word or two in these pages is often valid UTF-8 by chance. */
export const DOUBLE_BYTE_PAGES: readonly Page[] = ['gbk', 'big5', 'shift_jis', 'euc-kr'];

/** jschardet's names for the pages that it calls differently, or knows only as part of a larger one. */
export const DETECTOR_NAMES: Partial<Record<Page, string>> = {
  macintosh: 'mac-roman',
  ibm866: 'cp866',
  gbk: 'gb18030',
  big5: 'big5hkscs',
  shift_jis: 'cp932',
  'euc-kr': 'cp949',
};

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

/** The pages in a list such as 'cp1251, gbk', in a fixed order. UTF-8 isn't among them, as it is always recognised. */
export function pagesNamedIn(list: string): CodePage[] {
  const named = list.split(',').map(codePageNamed);
  return CODE_PAGES.filter((page) => named.includes(page));
}
