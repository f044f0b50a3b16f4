// Normalises the names of artists and albums, for comparing and sorting them.
import { fold } from './fold.ts';

const AND = /\s*&\s*|\s+\+\s+/g;
export const NOT_IN_NAMES = /[^\p{L}\p{N}\p{M}]+/gu;
const LEADING_THE = /^the (?=\S)/;

/** Cataloguing one song asks for the same few names several times. */
const RECENT_NAMES = 8;
const recentTexts = Array<string>(RECENT_NAMES).fill('');
const recentNames = Array<string>(RECENT_NAMES).fill('');
let oldest = 0;

/** A key that is equal for spellings that a listener takes for one name: "Beyoncé" and "BEYONCE", "The Beatles" and
 *  "Beatles", "AC/DC" and "AC-DC", "Rock & Rye" and "Rock and Rye". A name of symbols, such as "!!!", keeps them.
 *  Ids are derived from this key, so changing it would give albums other ids than they have in other releases, and in
 *  people's music apps. */
export function plainName(text: string): string {
  const recent = recentTexts.indexOf(text);
  if (recent >= 0) return recentNames[recent] as string;
  const name = plainAscii(text) || plainUnicode(text);
  oldest = (oldest + 1) % RECENT_NAMES;
  recentTexts[oldest] = text;
  recentNames[oldest] = name;
  return name;
}

function plainUnicode(text: string): string {
  const folded = fold(text).replace(/\s+/g, ' ').trim();
  return folded.replace(LEADING_THE, '').replace(AND, ' and ').replace(NOT_IN_NAMES, '') || folded;
}

/** A shortcut for printable ASCII without "&", "+" or a leading space. It returns '' for any other text. */
function plainAscii(text: string): string {
  if (/[^ -%'-*,-~]|^ /.test(text)) return '';
  return text.toLowerCase().replace(/^the |[^a-z0-9]+/g, '');
}

/** A disc at the end of an album's name: "CD2", "(Disc 1 of 2)", "[disc 2: Night]". */
const DISC = new RegExp(
  [
    /[\s,:-](?:cd|dis[ck]) ?#?(\d{1,2})(?: ?(?:of|\/) ?\d{1,2})?[)\]}]*$/,
    /[([{](?:cd|dis[ck]|disque|disco) ?#?(\d{1,2})(?: ?(?:of|de|von|sur|\/) ?\d{1,2})?[)\]}]*$/,
    /[([{](?:cd|dis[ck]) ?#?(\d{1,2})(?: of \d{1,2})? ?[:–-] [^()[\]{}]+[)\]}]$/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'i',
);

/** Splits a disc number off an album's name, so that its discs form one album. `disc` is 0 if the name has none. */
export function splitDisc(album: string): { readonly album: string; readonly disc: number } {
  const found = DISC.exec(album);
  let end = found?.index ?? 0;
  while (end > 0 && /[\s,:-]/.test(album.charAt(end - 1))) end -= 1;
  if (found === null || end === 0) return { album, disc: 0 };
  return { album: album.slice(0, end), disc: Number(found[1] ?? found[2] ?? found[3]) };
}

/** Unicode treats Й as an accented И, but Russian sorts it as a letter of its own, so it must not be folded. */
const SHORT_I = /й/i;
const LEADING_PUNCTUATION = /^[\p{P}\s]+(?=[\p{L}\p{N}])/u;
const ARTICLE = /^(?:the|el|la|los|las|le|les) (?=\S)/;

/** The text by which a name is sorted, without a leading article. If the tags have a sort name (`sort`), that is used
 *  and keeps its article, except for the "The" that taggers copy into it. */
export const sortText = (name: string, sort = ''): string =>
  (sort || name)
    .normalize()
    .split(SHORT_I)
    .map(fold)
    .join('й')
    .trim()
    .replace(LEADING_PUNCTUATION, '')
    .replace(sort === '' ? ARTICLE : LEADING_THE, '');
