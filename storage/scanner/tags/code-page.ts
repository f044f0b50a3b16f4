// Detects the code page of text that doesn't declare one: old tags, text files, station titles and the names in a ZIP.
// Texts from one source are decoded with every code page, and the one that looks most like a language wins. Western
// text gets a head start, because "repairing" a correct text is worse than leaving a wrong one.
import { isUtf8 } from 'node:buffer';
import { SAMPLES } from './code-page-samples.ts';
import { Language } from './language.ts';
import { type AnyPage, type CodePage, readByTable, readIn } from './page-reader.ts';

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

/** The code pages that a kind of text may be in. */
interface Candidates<Page extends AnyPage> {
  /** The choice when in doubt. */
  readonly western: Page & ('windows-1252' | 'ibm437');
  readonly leadBits: Readonly<Record<Page, number>>;
}

const IN_TEXTS: Candidates<CodePage> = { western: 'windows-1252', leadBits: LEAD_BITS };

/** The ZIP format prescribes ibm437, but Windows writes its region's DOS page, and some programs the Windows page. */
const IN_ZIP_NAMES: Candidates<AnyPage> = {
  western: 'ibm437',
  leadBits: {
    ...LEAD_BITS,
    ibm437: 0,
    ibm850: 1,
    'windows-1252': 6,
    ibm866: 10,
    ibm852: 10,
    ibm857: 10,
    ibm737: 13,
    ibm862: 13,
    ibm720: 13,
  },
};

/** Two pages that are closer than this cannot be told apart. */
const AMBIGUITY_BITS = 3;
/**
 * The bonus for the code page that the user configured: enough to settle ambiguous text, but not to override clearly
 * western text.
 */
const NAMED_BITS = 20;
/** The penalty for a UTF-8 or western text among those of another page, like a French song in a Chinese folder. */
const OUTLIER_BITS = 10;

/** The cost per byte of a text that is invalid in a code page. It exceeds the cost of any real text. */
const UNREADABLE_BITS = 20;
/** The cost per byte of valid UTF-8 in a single script, in any language. A long text isn't valid by chance. */
const UTF8_BITS = 5.5;
/** The cost of a truncated last character, which could equally be a complete one in another code page. */
const CUT_BITS = 12;

/** The range of codes that holds the common characters of each multibyte code page. */
const EVERYDAY_ROWS: Partial<Record<AnyPage, readonly [number, number]>> = {
  gbk: [0xb0a1, 0xd7f9],
  big5: [0xa440, 0xc67e],
  shift_jis: [0x889f, 0x9872],
  'euc-kr': [0xb0a1, 0xc8fe],
};

function everydayCharacters(page: AnyPage): string {
  const [first, last] = EVERYDAY_ROWS[page] ?? [0, -1];
  const codes = Array.from({ length: last - first + 1 }, (_, i) => first + i).filter((code) => (code & 0xff) >= 0x40);
  return new TextDecoder(page)
    .decode(Uint8Array.from(codes.flatMap((code) => [code >> 8, code & 0xff])))
    .replace(/[^\p{L}]|[a-z]/giu, '');
}

interface Reader<Page extends AnyPage = AnyPage> {
  readonly page: Page;
  readonly languages: readonly Language[];
}
let readers: readonly Reader[] | undefined;

/** Trains the language models on first use, because most libraries have no such tags. */
function allReaders(): readonly Reader[] {
  if (readers) return readers;

  const known = SAMPLES.map(({ pages, text }) => ({
    pages,
    language: new Language(text, everydayCharacters(pages[0] as AnyPage)),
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

const readersOf = <Page extends AnyPage>({ leadBits }: Candidates<Page>): Reader<Page>[] =>
  allReaders().filter((reader): reader is Reader<Page> => reader.page in leadBits);

/** Whether the characters above ASCII lie close together, as the letters of one script do. */
function isOneScript(text: string): boolean {
  const codes = Array.from(text, (character) => character.codePointAt(0) ?? 0).filter((code) => code >= 0x80);
  return Math.max(...codes) - Math.min(...codes) < 0x100;
}

/** The cost in bits of a text in one code page, by its best-fitting language (language.ts). Lower is more likely. */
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
function costsOf<Page extends AnyPage>(bytes: Uint8Array, candidates: Candidates<Page>): [Page, number][] {
  const costs = readersOf(candidates).map((reader) => [reader.page, costIn(reader, bytes)] as const);
  const asOutlier = costs.filter(([page]) => page === 'utf-8' || page === candidates.western);
  const stranger = Math.min(...asOutlier.map(([, cost]) => cost)) + OUTLIER_BITS;
  return costs.map(([page, cost]) => [page, Math.min(cost, stranger)]);
}

/** Picks the page with the lowest total cost, including its margin. When in doubt, it picks the western page. */
function detect<Page extends AnyPage>(texts: Iterable<Uint8Array>, candidates: Candidates<Page>, named?: Page): Page {
  const { western, leadBits } = candidates;
  // A name that all songs share counts once.
  const distinct = new Map<string, Uint8Array>();
  for (const text of texts) {
    if (distinct.size === TEXTS_MAX) break;
    const head = headOf(text);
    if (!isAscii(head)) distinct.set(Buffer.from(head).toString('latin1'), head);
  }

  const sums = new Map<Page, number>();
  for (const text of distinct.values()) {
    for (const [page, cost] of costsOf(text, candidates)) sums.set(page, (sums.get(page) ?? leadBits[page]) + cost);
  }

  const ofNamed = named && sums.get(named);
  if (named && ofNamed !== undefined) sums.set(named, ofNamed - leadBits[named] - NAMED_BITS);

  const ofWestern = sums.get(western) ?? 0;
  sums.delete(western);
  const [best, second] = [...sums].sort(([, a], [, b]) => a - b);
  if (!best || !second || best[1] >= ofWestern || (second[1] - best[1] < AMBIGUITY_BITS && best[0] !== named))
    return western;
  return best[0];
}

function decode(bytes: Uint8Array, page: AnyPage, western: Candidates<AnyPage>['western']): string {
  if (isAscii(bytes)) return readByTable(western, bytes);

  const head = headOf(bytes);
  const costs = new Map<AnyPage, number>();
  for (const reader of allReaders()) {
    if (reader.page === page) costs.set(page, costIn(reader, head));
    else if (reader.page === 'utf-8' || reader.page === western)
      costs.set(reader.page, costIn(reader, head) + OUTLIER_BITS);
  }

  const [best] = [...costs].sort(([, a], [, b]) => a - b);
  return readIn(best?.[0] ?? page, bytes)?.text ?? readByTable(western, bytes);
}

/**
 * Detects the code page of texts that belong together, such as a folder's titles, artists and albums, given as raw
 * bytes without padding. Returns 'windows-1252' when in doubt. A single short title is often enough; an album nearly
 * always is.
 * @param named the code page that the user configured for ambiguous text
 */
export const codePageOf = (texts: readonly Uint8Array[], named?: CodePage): CodePage => detect(texts, IN_TEXTS, named);

/** Never throws. A text that doesn't fit the folder's code page is decoded as UTF-8 or windows-1252 instead. */
export const decodeText = (bytes: Uint8Array, page: CodePage): string => decode(bytes, page, IN_TEXTS.western);

/** No code page uses a slash inside a character, but several use a backslash after a byte above ASCII. */
function* namesIn(paths: readonly Buffer[]): Generator<Buffer> {
  for (const path of paths)
    for (const name of path.toString('latin1').split(/\/|(?<![\x80-\xff])\\/)) yield Buffer.from(name, 'latin1');
}

/** Decodes the paths in one ZIP that declare no encoding. macOS writes UTF-8 without saying so. Never throws. */
export function decodeZipPaths(paths: readonly Buffer[]): string[] {
  if (paths.every((path) => isUtf8(path))) return paths.map(String);
  const page = detect(namesIn(paths), IN_ZIP_NAMES);
  return paths.map((path) => decode(path, page, IN_ZIP_NAMES.western));
}
