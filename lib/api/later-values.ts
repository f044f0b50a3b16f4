// Lets a client handle a word that a newer computer has added to one of the API's lists.

/** Stands for every word that this release doesn't know, so that the compiler makes clients handle one. It is never sent. */
export type LaterValue = 'a value from a later release';

/** The words of an extensible list that this release knows. */
export type Known<Word> = Exclude<Word, LaterValue>;

/** Looks a word up in a table that has an entry for every known word. @returns undefined for any other word */
export function entryFor<Table extends object>(
  table: Table,
  word: keyof Table | LaterValue,
): Table[keyof Table] | undefined {
  return Object.hasOwn(table, word) ? table[word as keyof Table] : undefined;
}

/** The distinct words, in the order of a table's keys. Words that the table lacks come last. */
export function inTableOrder<Word extends string>(table: object, words: readonly Word[]): Word[] {
  const present = new Set<string>(words);
  const known = Object.keys(table).filter((word) => present.has(word)) as Word[];
  return [...new Set([...known, ...words])];
}
