// The order of names in every script, and their headings in an index. The locale is fixed, so that all computers agree.

/** Creating it takes a noticeable part of a start. */
let collator: Intl.Collator | undefined;

/** Compares two results of `sortText`. Numbers count by their value. */
export const compareSortTexts = (a: string, b: string): number =>
  a === b ? 0 : (collator ??= new Intl.Collator('en', { numeric: true, sensitivity: 'base' })).compare(a, b);

/** Scripts with too many characters for each to be a heading, and the headings that dictionaries use. */
const HEADINGS = [
  [/\p{sc=Hira}/u, [...'あかさたなはまやらわ']],
  [/\p{sc=Hang}/u, [...'ㄱㄴㄷㄹㅁㅂㅅㅇㅈㅊㅋㅌㅍㅎ']],
  [/\p{sc=Han}/u, ['漢']],
] as const;

/** @param sort a result of `sortText` */
export function headingOf(sort: string): string {
  const [first = ''] = sort;
  if (!/\p{L}/u.test(first)) return '#';
  const headings: readonly string[] = HEADINGS.find(([script]) => script.test(first))?.[1] ?? [];
  return headings.findLast((heading) => compareSortTexts(heading, first) <= 0) ?? headings[0] ?? first.toUpperCase();
}
