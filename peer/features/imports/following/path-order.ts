// Sorts paths as `sort -V` does: 2 comes before 10, and the order is the same in every locale.
import { sep } from 'node:path';

const EXTENSIONS = /(?:\.[A-Za-z~][A-Za-z\d~]*)+$/;

/** A tilde sorts first, followed by the end of a text, letters and all other bytes. */
const rankOf = (byte: string): string => (byte === '~' ? '\x01' : String.fromCharCode(256 + byte.charCodeAt(0)));

const keyOf = (bytes: string): string =>
  bytes.replace(/(\D*)0*(\d*)/g, (_, text: string, digits: string) =>
    [text.replace(/[^A-Za-z]/g, rankOf), '\x02', String.fromCharCode(digits.length), digits].join(''),
  );

export function inNaturalOrder(paths: readonly string[]): string[] {
  const keyed = paths.map((path) => {
    const bytes = Buffer.from(path.replaceAll(sep, '/')).toString('latin1');
    return { path, key: [keyOf(bytes.replace(EXTENSIONS, '')), keyOf(bytes), bytes].join('\0') };
  });
  return keyed.sort((a, b) => (a.key < b.key ? -1 : 1)).map(({ path }) => path);
}
