// Detects the code page of tags that claim to be Latin-1. Old Windows taggers wrote their local code page instead. The
// texts of a folder are decoded with every code page, and the one that looks most like a language wins. Western text
// gets a head start, because "repairing" a correct tag is worse than leaving a wrong one.
import { readWindows1252 } from '../../../lib/path-bytes.ts';
import { SAMPLES } from './code-page-samples.ts';
import { Language } from './language.ts';
import { type CodePage, readIn } from './page-reader.ts';

export { type CodePage, codePageNamed } from './page-reader.ts';

/** Limits on the work per folder. About 6 KB of text is enough to decide. */
const TEXTS_MAX = 64;
const TEXT_BYTES_MAX = 96;

/**
 * The margin in bits by which a code page has to beat windows-1252. UTF-8 needs none, since hardly any other text is
 * valid UTF-8. The margin is higher for pages that are rare in tags, and highest for those that share letters with
 * windows-1252.
 */
const LEAD_BITS: Record<CodePage, number> = {
  'windows-1252': 0,
  'utf-8': 0,
  gbk: 10,
  big5: 10,
  shift_jis: 10,
  'euc-kr': 10,
  'windows-1251': 10,
  'koi8-u': 13,
  ibm866: 13,
  'windows-1253': 13,
  'windows-1255': 13,
  'windows-1256': 13,
  'windows-874': 13,
  'windows-1250': 16,
  'windows-1254': 16,
};
/** Two pages that are closer than this cannot be told apart. */
const AMBIGUITY_BITS = 3;
/**
 * The bonus for the code page that the user configured: enough to settle ambiguous text, but not to override clearly
 * western text.
 */
const NAMED_BITS = 20;
/** The penalty for a UTF-8 or windows-1252 text among those of another page, like a French song in a Chinese folder. */
const OUTLIER_BITS = 10;

/** The cost per byte of a text that is invalid in a code page. It exceeds the cost of any real text. */
const UNREADABLE_BITS = 20;
/** The cost per byte of valid UTF-8 in a single script, in any language. A long text isn't valid by chance. */
const UTF8_BITS = 5.5;
/** The cost of a truncated last character, which could equally be a complete one in another code page. */
const CUT_BITS = 12;

/** The range of codes that holds the common characters of each multibyte code page. */
const EVERYDAY_ROWS: Partial<Record<CodePage, readonly [number, number]>> = {
  gbk: [0xb0a1, 0xd7f9],
  big5: [0xa440, 0xc67e],
  shift_jis: [0x889f, 0x9872],
  'euc-kr': [0xb0a1, 0xc8fe],
};

function everydayCharacters(page: CodePage): string {
  const [first, last] = EVERYDAY_ROWS[page] ?? [0, -1];
  const codes = Array.from({ length: last - first + 1 }, (_, i) => first + i).filter((code) => (code & 0xff) >= 0x40);
  return new TextDecoder(page)
    .decode(Uint8Array.from(codes.flatMap((code) => [code >> 8, code & 0xff])))
    .replace(/[^\p{L}]|[a-z]/giu, '');
}

interface Reader {
  readonly page: CodePage;
  readonly languages: readonly Language[];
}
let readers: readonly Reader[] | undefined;

/** Trains the language models on first use, because most libraries have no such tags. */
function allReaders(): readonly Reader[] {
  if (readers) return readers;
  const known = SAMPLES.map(({ pages, text }) => ({
    pages,
    language: new Language(text, everydayCharacters(pages[0] as CodePage)),
  }));
  const pages = new Set(known.flatMap((sample) => sample.pages));
  readers = [
    { page: 'utf-8', languages: known.map(({ language }) => language) },
    ...[...pages].map((page) => ({
      page,
      languages: known.filter((sample) => sample.pages.includes(page)).map(({ language }) => language),
    })),
  ];
  return readers;
}

/** Whether the characters above ASCII lie close together, as the letters of one script do. */
function isOneScript(text: string): boolean {
  const codes = Array.from(text, (character) => character.codePointAt(0) ?? 0).filter((code) => code >= 0x80);
  return Math.max(...codes) - Math.min(...codes) < 0x100;
}

function costIn({ page, languages }: Reader, bytes: Uint8Array): number {
  const reading = readIn(page, bytes);
  if (reading === undefined) return bytes.length * UNREADABLE_BITS;
  const inNoLanguage = page === 'utf-8' && isOneScript(reading.text) ? bytes.length * UTF8_BITS : Infinity;
  return (
    Math.min(inNoLanguage, ...languages.map((language) => language.costOf(reading.text))) +
    (reading.isCut ? CUT_BITS : 0)
  );
}

const isAscii = (bytes: Uint8Array): boolean => bytes.every((byte) => byte < 0x80);
const headOf = (bytes: Uint8Array): Uint8Array => bytes.subarray(0, TEXT_BYTES_MAX);

/** The cost of one text in each code page, capped at its cost as an outlier. */
function costsOf(bytes: Uint8Array): Map<CodePage, number> {
  const costs = new Map(allReaders().map((reader) => [reader.page, costIn(reader, bytes)]));
  const stranger = Math.min(costs.get('utf-8') ?? Infinity, costs.get('windows-1252') ?? Infinity) + OUTLIER_BITS;
  return new Map([...costs].map(([page, cost]) => [page, Math.min(cost, stranger)]));
}

/**
 * Detects the code page of one folder's titles, artists and albums, given as raw bytes without padding. Returns
 * 'windows-1252' when in doubt. A single short title is often enough; an album nearly always is.
 * @param named the code page that the user configured for ambiguous text
 */
export function codePageOf(texts: readonly Uint8Array[], named?: CodePage): CodePage {
  // A name that all songs share counts once.
  const distinct = new Map<string, Uint8Array>();
  for (const text of texts) {
    if (distinct.size === TEXTS_MAX) break;
    const head = headOf(text);
    if (!isAscii(head)) distinct.set(Buffer.from(head).toString('latin1'), head);
  }
  const sums = new Map<CodePage, number>();
  for (const text of distinct.values()) {
    for (const [page, cost] of costsOf(text)) sums.set(page, (sums.get(page) ?? LEAD_BITS[page]) + cost);
  }
  const ofNamed = named && sums.get(named);
  if (named && ofNamed !== undefined) sums.set(named, ofNamed - LEAD_BITS[named] - NAMED_BITS);
  const western = sums.get('windows-1252') ?? 0;
  sums.delete('windows-1252');
  const [best, second] = [...sums].sort(([, a], [, b]) => a - b);
  if (!best || !second || best[1] >= western || (second[1] - best[1] < AMBIGUITY_BITS && best[0] !== named))
    return 'windows-1252';
  return best[0];
}

/** Never throws. A text that doesn't fit the folder's code page is decoded as UTF-8 or windows-1252 instead. */
export function decodeText(bytes: Uint8Array, page: CodePage): string {
  if (isAscii(bytes)) return readWindows1252(bytes);
  const head = headOf(bytes);
  const costs = new Map<CodePage, number>();
  for (const reader of allReaders()) {
    if (reader.page === page) costs.set(page, costIn(reader, head));
    else if (reader.page === 'utf-8' || reader.page === 'windows-1252')
      costs.set(reader.page, costIn(reader, head) + OUTLIER_BITS);
  }
  const [best] = [...costs].sort(([, a], [, b]) => a - b);
  return readIn(best?.[0] ?? page, bytes)?.text ?? readWindows1252(bytes);
}
