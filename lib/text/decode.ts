// Turns bytes into text. Text that declares its encoding or is valid UTF-8 is read as that. For the rest, jschardet
// picks one code page for the whole album, file or archive, and iconv-lite converts it.
import { isUtf8 } from 'node:buffer';
import { createRequire } from 'node:module';
import { CODE_PAGES, type CodePage, codePageNamed, DOS_PAGES } from './code-pages.ts';
import { isUnicode, readUnicode } from './unicode.ts';

// The libraries take about 70 MB, so they stay outside the bundle and are loaded by the first text that needs them.
const load = createRequire(import.meta.url);
const iconv = (): typeof import('iconv-lite') => load('iconv-lite');
const jschardet = (): typeof import('jschardet') => load('jschardet');

type Page = CodePage | (typeof DOS_PAGES)[number];

export type Decode = (bytes: Uint8Array) => string;

/** The text that an earlier scan stored for the same file, or for others from the same album. */
export interface EarlierReading {
  readonly text: string;
  /** The `--tag-encoding` of that scan. */
  readonly named: CodePage | undefined;
}

export interface DecodeHints {
  /** The code page that the user chose for ambiguous text. */
  readonly named?: CodePage | undefined;
  readonly earlier?: EarlierReading | undefined;
}

/** jschardet's names for the pages that it calls differently, or knows only as part of a larger one. */
const DETECTOR_NAMES: Partial<Record<Page, string>> = {
  macintosh: 'mac-roman',
  ibm866: 'cp866',
  gbk: 'gb18030',
  big5: 'big5hkscs',
  shift_jis: 'cp932',
  'euc-kr': 'cp949',
};

interface Weights {
  /** Added to jschardet's confidence. Without it, one accent among English words would often pass for another page. */
  readonly headStarts: Partial<Record<Page, number>>;
  /** Taken from the confidence of another alphabet, whose one-letter words look like the è and à of Italian. */
  readonly otherAlphabetHandicap: number;
}

/** Mac Roman is held back because it reads the dash of Windows as ñ, which scores well. */
const WEIGHTS: Weights = { headStarts: { 'windows-1252': 0.02, macintosh: -0.015 }, otherAlphabetHandicap: 0.1 };
/** For the names in a ZIP, where the western pages are those of DOS. */
const DOS_WEIGHTS: Weights = {
  headStarts: { cp437: 0.025, cp850: 0.025, 'windows-1252': 0.025 },
  otherAlphabetHandicap: 0.05,
};
/** Puts the user's page level with western text, so that it wins only where no page is clearly better. */
const NAMED_HEAD_START = 0.02;

/** A word or two in these pages is often valid UTF-8 by chance. */
const DOUBLE_BYTE_PAGES: readonly Page[] = ['gbk', 'big5', 'shift_jis', 'euc-kr'];

/** The single-byte pages of alphabets other than Latin. */
const OTHER_ALPHABETS = /^(?:windows-(?:125[1356]|874)|koi8-u|ibm866|cp(?:737|862|720))$/;

/** A value without the syntax around it. No code page uses these separators inside a character. */
const FIELD = /[^\0-\x1f",/:;<=>]+/g;
const NOT_ASCII = /[^\0-\x7f]/;
/** About 16 kB of text, which is as much as jschardet scores. */
const SAMPLE_FIELDS_MAX = 500;
/** Longer than any title. Only this much of a field is looked for in the earlier text. */
const COMPARED_CHARACTERS_MAX = 100;

/** Bytes are searched as strings that have one character for each of them. */
const rawOf = (bytes: Uint8Array): string =>
  Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('latin1');
const bytesOf = (raw: string): Buffer => Buffer.from(raw, 'latin1');
const isUtf8Field = (raw: string): boolean => isUtf8(bytesOf(raw));

/** ID3v1 cuts its texts at 30 bytes, so half a character at the end is dropped. */
const convert = (raw: string, page: Page): string =>
  page === 'utf-8'
    ? bytesOf(raw).toString()
    : iconv()
        .decode(bytesOf(raw), page)
        .replace(/\ufffd$/, '');

/** The first distinct fields that aren't ASCII. */
function sampleOf(texts: readonly Uint8Array[]): string[] {
  const fields = new Set<string>();
  for (const text of texts) {
    for (const [field] of rawOf(text).matchAll(FIELD)) {
      if (NOT_ASCII.test(field)) fields.add(field);
      if (fields.size === SAMPLE_FIELDS_MAX) return [...fields];
    }
  }
  return [...fields];
}

/** jschardet rules out Korean if Node can't decode the text, and Node lacks Windows' extra syllables, such as 똠. */
function withoutExtraSyllables(sample: string): string {
  const standard = sample.replace(/[\x80-\xff]./g, (pair) => (/^[\xa1-\xfe]{2}$/.test(pair) ? pair : ''));
  const hasFew = sample.length - standard.length <= standard.replace(/[\0-\x7f]/g, '').length;
  return hasFew && !convert(sample, 'euc-kr').includes('\ufffd') ? standard : sample;
}

/** @param pages the first is the choice when in doubt */
function detect(fields: readonly string[], pages: readonly Page[], named: CodePage | undefined): Page {
  const [usual = 'windows-1252'] = pages;
  const sample = `${fields.join('\n')}\n`;
  if (pages.every((page) => convert(sample, page) === convert(sample, usual))) return usual;

  const byName = new Map(pages.map((page) => [DETECTOR_NAMES[page] ?? page.replace('windows-', 'cp'), page]));
  const results = jschardet().chardet.detectAll(bytesOf(withoutExtraSyllables(sample)), {
    includeEncodings: byName.keys(),
    noMatchEncoding: byName.keys().next().value as string,
    ignoreThreshold: true,
    compatNames: false,
  });
  const confidences = new Map(results.map(({ encoding, confidence }) => [byName.get(encoding ?? ''), confidence]));

  const { headStarts, otherAlphabetHandicap } = usual === 'cp437' ? DOS_WEIGHTS : WEIGHTS;
  const scoreOf = (page: Page): number => {
    const confidence = confidences.get(page) ?? -Infinity;
    const handicap = OTHER_ALPHABETS.test(page) ? otherAlphabetHandicap : 0;
    const headStart = headStarts[page] ?? 0;
    if (page !== named) return confidence - handicap + headStart;

    // The user's page keeps at least half of its confidence, which is low for Russian in capitals.
    return Math.max(confidence - handicap, confidence / 2) + Math.max(headStart, 0) + NAMED_HEAD_START;
  };
  return pages.reduce((best, page) => (scoreOf(page) > scoreOf(best) ? page : best));
}

/** Whether this reading of a field is in the earlier text. ASCII words at its ends may be syntax, and don't count. */
function isInEarlier(reading: string, { text }: EarlierReading): boolean {
  const start = reading.slice(0, COMPARED_CHARACTERS_MAX).normalize();
  const words = /[a-z]*[^\0-\x7f](?:.*[^\0-\x7f])?[a-z]*/i.exec(start)?.[0].trim();
  return words !== undefined && words !== '' && text.includes(words);
}

/** The pages that give the most of the earlier text: all of them, if none gives any. */
function pagesThatGave(earlier: EarlierReading, fields: readonly string[]): Page[] {
  const counts = CODE_PAGES.map((page) => fields.filter((field) => isInEarlier(convert(field, page), earlier)).length);
  return CODE_PAGES.filter((_, i) => counts[i] === Math.max(...counts));
}

interface Choice {
  readonly page: Page;
  /** Set unless a change of `--tag-encoding` has overruled it. */
  readonly earlier?: EarlierReading | undefined;
}

/** Names that were stored stay as they are, whatever the detector would say. Only `--tag-encoding` changes them. */
function choose(fields: readonly string[], { named, earlier }: DecodeHints, pages: readonly Page[]): Choice {
  if (earlier === undefined) return { page: detect(fields, pages, named) };

  const gave = pagesThatGave(earlier, fields);
  if (earlier.named !== named) {
    const page = detect(fields, pages, named);

    // A page that was used only because the user had named it has no claim any more.
    const wasNamed = earlier.named !== undefined && gave.includes(earlier.named);
    if (wasNamed || (page === named && !gave.includes(page))) return { page };
  }
  return { page: detect(fields, gave, named), earlier };
}

/**
 * Makes a decoder for texts that belong together, such as the tags of an album. It never throws.
 * @param texts those from which the code page is detected, once
 */
export function decoderFor(
  texts: readonly Uint8Array[],
  hints: DecodeHints = {},
  pages: readonly Page[] = CODE_PAGES,
): Decode {
  const sample = sampleOf(texts);
  const legacy = sample.filter((field) => !isUtf8Field(field));
  const isMostlyUtf8 = 2 * legacy.length < sample.length;
  let choice: Choice | undefined;

  const decodeField = (field: string): string => {
    if (!NOT_ASCII.test(field)) return field;
    const asUtf8 = isUtf8Field(field) ? convert(field, 'utf-8') : undefined;
    if (asUtf8 && isMostlyUtf8 && (hints.earlier === undefined || isInEarlier(asUtf8, hints.earlier))) return asUtf8;

    const { page, earlier } = (choice ??= choose(legacy, hints, pages));
    const text = asUtf8 && (isMostlyUtf8 || !DOUBLE_BYTE_PAGES.includes(page)) ? asUtf8 : convert(field, page);
    if (earlier === undefined || isInEarlier(text, earlier)) return text;

    // Releases up to 0.9 could read one text of an album in another page than the rest.
    const others = (['utf-8', ...CODE_PAGES] as const).map((other) => convert(field, other));
    return others.find((other) => isInEarlier(other, earlier)) ?? text;
  };
  return (bytes) =>
    rawOf(bytes)
      .replace(/^\xef\xbb\xbf/, '')
      .replace(FIELD, decodeField);
}

/** `#EXTENC: windows-1251` in M3U, `<?xml version="1.0" encoding="windows-1251"?>` in XML. */
const DECLARATION = /^\s*#EXTENC\s*:\s*([\w-]+)|^\s*<\?xml[^>]*\sencoding\s*=\s*["']([\w-]+)/im;
const DECLARATION_BYTES_MAX = 1_024;

/** Makes a decoder for a file that isn't Unicode. @param pieces the start of the file, and any later parts */
export function fileDecoderFor(pieces: readonly Uint8Array[], hints?: DecodeHints): Decode {
  const head = rawOf(pieces[0]?.subarray(0, DECLARATION_BYTES_MAX) ?? new Uint8Array());
  const [, inM3u, inXml] = DECLARATION.exec(head) ?? [];
  const name = inM3u ?? inXml ?? '';
  const declared = codePageNamed(name) ?? name;

  // The file isn't Unicode, even if it says so.
  if (/^(?:$|utf|ucs|(?:us-?)?ascii)/i.test(declared) || !iconv().encodingExists(declared))
    return decoderFor(pieces, hints);
  return (bytes) => iconv().decode(bytes, declared);
}

/** Reads a whole file, or a text that stands alone. Never throws. */
export const readText = (bytes: Uint8Array, hints?: DecodeHints): string =>
  isUnicode(bytes) ? readUnicode(bytes) : fileDecoderFor([bytes], hints)(bytes);

/** Reads the paths in one ZIP that declare no encoding. macOS writes UTF-8 without saying so. */
export const readZipPaths = (paths: readonly Uint8Array[]): string[] =>
  paths.map(decoderFor(paths, {}, [...DOS_PAGES, ...CODE_PAGES.filter((page) => page !== 'macintosh')]));
