// Turns bytes into text. Text that declares its encoding or is valid UTF-8 is read as that. For the rest, jschardet
// picks one code page for the whole album, file or archive, and iconv-lite converts it.
import { isUtf8 } from 'node:buffer';
import { createRequire } from 'node:module';
import { codePageNamed, DETECTOR_NAMES, DOUBLE_BYTE_PAGES, FILE_PAGES, type Page, ZIP_PAGES } from './code-pages.ts';
import { hasWordInOtherScript, pagesThatFit } from './fitting-pages.ts';
import { isUnicode, readUnicode } from './unicode.ts';

// The libraries take about 70 MB, so they stay outside the bundle and are loaded by the first text that needs them.
const load = createRequire(import.meta.url);
const iconv = (): typeof import('iconv-lite') => load('iconv-lite');
const jschardet = (): typeof import('jschardet') => load('jschardet');

export type Decode = (bytes: Uint8Array) => string;

export interface Guess {
  readonly page: Page;
  readonly isSure: boolean;
}

/** Below this confidence lie most wrong readings, and a tenth of the right ones. */
const CONFIDENCE_MIN = 0.08;

/** A value without the syntax around it. No code page uses these separators inside a character. */
const FIELD = /[^\0-\x1f",/:;<=>]+/g;
const NOT_ASCII = /[^\0-\x7f]/;
/** About 16 kB of text, which is as much as jschardet scores. */
const SAMPLE_FIELDS_MAX = 500;
/** An album's worth. The English titles of a long playlist would outvote its Polish ones. */
const ASCII_FIELDS_MAX = 12;

/** Bytes are searched as strings that have one character for each of them. */
export const rawOf = (bytes: Uint8Array): string =>
  Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('latin1');
const bytesOf = (raw: string): Buffer => Buffer.from(raw, 'latin1');
const isUtf8Field = (raw: string): boolean => isUtf8(bytesOf(raw));

/** ID3v1 cuts its texts at 30 bytes, so half a character at the end is dropped. */
export const convert = (raw: string, page: Page): string =>
  page === 'utf-8'
    ? bytesOf(raw).toString()
    : iconv()
        .decode(bytesOf(raw), page)
        .replace(/\ufffd$/, '');

/** Replaces each field that isn't ASCII with its reading. */
export const decodeFields = (bytes: Uint8Array, read: (field: string) => string): string =>
  rawOf(bytes)
    .replace(/^\xef\xbb\xbf/, '')
    .replace(FIELD, (field) => (NOT_ASCII.test(field) ? read(field) : field));

/** The distinct fields of texts that belong together, such as the tags of an album. Nothing here throws. */
export class Sample {
  /** The fields that are neither ASCII nor UTF-8. */
  readonly legacy: readonly string[];
  readonly #ascii = new Set<string>();
  readonly #isMostlyUtf8: boolean;

  constructor(texts: readonly Uint8Array[]) {
    const others = new Set<string>();
    for (const [field] of texts.values().flatMap((text) => rawOf(text).matchAll(FIELD))) {
      if (NOT_ASCII.test(field)) others.add(field);
      else if (this.#ascii.size < ASCII_FIELDS_MAX && /[a-z]/i.test(field)) this.#ascii.add(field);
      if (others.size === SAMPLE_FIELDS_MAX) break;
    }
    this.legacy = [...others].filter((field) => !isUtf8Field(field));
    this.#isMostlyUtf8 = 2 * this.legacy.length < others.size;
  }

  /** @param offered the first is the choice if none fits */
  guess(offered: readonly Page[]): Guess {
    const text = this.legacy.join('\n');
    const pages = pagesThatFit(text, offered);
    // Words without accents tell Spanish from Czech, but would make Russian beside English pass for western text.
    const context = hasWordInOtherScript(text) ? [] : this.#ascii;
    const names = pages.map((page) => DETECTOR_NAMES[page] ?? page.replace('windows-', 'cp'));
    const options = { includeEncodings: names, noMatchEncoding: names[0]!, compatNames: false };
    const found = jschardet().chardet.detect(bytesOf(`${[text, ...context].join('\n')}\n`), options);

    const page = pages[names.indexOf(found.encoding ?? '')] ?? pages[0]!;
    // Russian and Greek capitals are small letters in KOI8, and score well as those.
    return { page, isSure: found.confidence >= CONFIDENCE_MIN && page !== 'koi8-u' };
  }

  /** @param guess is only asked if the field needs it */
  read(field: string, guess: () => Guess): string {
    const isUnicodeField = isUtf8Field(field) && (this.#isMostlyUtf8 || !DOUBLE_BYTE_PAGES.includes(guess().page));
    return convert(field, isUnicodeField ? 'utf-8' : guess().page);
  }
}

export interface Decoder {
  readonly decode: Decode;
  /** Whether a text that has been decoded needed a code page, and the detector had little confidence in its choice. */
  readonly isUnsure: () => boolean;
}

/** Makes a decoder for texts that belong together. Their code page is detected once. */
export function decoderFor(texts: readonly Uint8Array[], pages: readonly Page[] = FILE_PAGES): Decoder {
  const sample = new Sample(texts);
  let guess: Guess | undefined;
  return {
    decode: (bytes) => decodeFields(bytes, (field) => sample.read(field, () => (guess ??= sample.guess(pages)))),
    isUnsure: () => guess?.isSure === false,
  };
}

/** `#EXTENC: windows-1251` in M3U, `<?xml version="1.0" encoding="windows-1251"?>` in XML. */
const DECLARATION = /^\s*#EXTENC\s*:\s*([\w-]+)|^\s*<\?xml[^>]*\sencoding\s*=\s*["']([\w-]+)/im;
const DECLARATION_BYTES_MAX = 1_024;

/** Makes a decoder for a file that isn't Unicode. @param pieces the start of the file, and any later parts */
export function fileDecoderFor(pieces: readonly Uint8Array[]): Decoder {
  const head = rawOf(pieces[0]?.subarray(0, DECLARATION_BYTES_MAX) ?? new Uint8Array());
  const [, inM3u, inXml] = DECLARATION.exec(head) ?? [];
  const name = inM3u ?? inXml ?? '';
  const declared = codePageNamed(name) ?? name;

  // The file isn't Unicode, even if it says so.
  if (/^(?:$|utf|ucs|(?:us-?)?ascii)/i.test(declared) || !iconv().encodingExists(declared)) return decoderFor(pieces);
  return { decode: (bytes) => iconv().decode(bytes, declared), isUnsure: () => false };
}

/** Reads a whole file, or a text that stands alone. */
export function readFileText(bytes: Uint8Array): { readonly text: string; readonly isUnsure: boolean } {
  if (isUnicode(bytes)) return { text: readUnicode(bytes), isUnsure: false };
  const { decode, isUnsure } = fileDecoderFor([bytes]);
  return { text: decode(bytes), isUnsure: isUnsure() };
}

export const readText = (bytes: Uint8Array): string => readFileText(bytes).text;

/** Reads the paths in one ZIP that declare no encoding. macOS writes UTF-8 without saying so. */
export const readZipPaths = (paths: readonly Uint8Array[]): string[] => paths.map(decoderFor(paths, ZIP_PAGES).decode);
