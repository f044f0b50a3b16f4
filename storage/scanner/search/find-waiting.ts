// Finds the files that are waiting to be scanned and match a search. It splits words as the library's own search does,
// and accepts the same other spacings, such as "sugarcane" for "sugar cane".
import { setImmediate } from 'node:timers/promises';
import { QUERY_WORDS_MAX, REQUESTED_FILES_MAX, REQUESTED_FOLDERS_MAX } from '../../../lib/limits.ts';
import { compareSortTexts } from '../../../lib/music/collation.ts';
import { spacingsOf } from '../../../lib/music/spacings.ts';
import { wantedWords, wordsOf } from '../../library/search/words.ts';
import type { SeenFile } from '../folders/folder.ts';
import { NAME_END, type WaitingFolder, type WaitingNames } from './waiting-names.ts';

/** The files to match before yielding to the event loop. They take a few milliseconds. */
const FILES_PER_TURN = 1_000;

/** How well a file matches, the best first. */
const WHOLE_NAME = 0;
const WHOLE_WORDS = 1;
const BEGINNINGS = 2;

interface FolderMatch {
  readonly folder: WaitingFolder;
  readonly rank: number;
  /** The files that match this well. */
  readonly files: readonly SeenFile[];
}

interface Query {
  /** For each word, a pattern of its beginning and its other spacings. */
  readonly terms: readonly RegExp[];
  /** Ranks a text of `WaitingNames` that has all terms. */
  rankOf(text: string): number;
}

function parseQuery(query: string): Query | undefined {
  const typed = wordsOf(query).words.slice(0, QUERY_WORDS_MAX);
  const wanted = wantedWords(query).slice(0, QUERY_WORDS_MAX);
  const words = wanted.map(([word]) => word);
  // One letter is only the start of what somebody is typing.
  if (/^[a-z\d]?$/.test(words.join(''))) return undefined;

  const spacings = spacingsOf(words);
  const terms = wanted.map((spellings, i) => {
    const respaced = spacings
      .filter(({ first, last }) => first === i || last === i)
      .map((spacing) => spacing.words.join(' ') + (spacing.isUnfinished ? '' : ' '));
    return new RegExp(` (?:${[...new Set(spellings), ...respaced].map(RegExp.escape).join('|')})`);
  });

  const wholeName = `${NAME_END} ${typed.join(' ')}${NAME_END}`;
  const rankOf = (text: string): number => {
    if (text.includes(wholeName)) return WHOLE_NAME;
    const hasWholeWords = wanted.every((spellings) => spellings.some((word) => text.includes(` ${word} `)));
    return hasWholeWords ? WHOLE_WORDS : BEGINNINGS;
  };
  return { terms, rankOf };
}

const byName = (a: SeenFile, b: SeenFile): number => compareSortTexts(a.path, b.path);

/** The matching files, and then the rest of their folder unless it is too large to be an album. */
function filesToRead({ folder, files }: FolderMatch, isUnread: (file: SeenFile) => boolean): SeenFile[] {
  const matching = files.slice(0, REQUESTED_FILES_MAX).sort(byName);
  if (folder.files.length > REQUESTED_FILES_MAX) return matching;

  return [...matching, ...folder.files.filter((file) => isUnread(file) && !matching.includes(file)).sort(byName)];
}

/** @returns the files to read from each of the best few folders, the best first */
export async function findWaiting(
  words: string,
  names: WaitingNames,
  isUnread: (file: SeenFile) => boolean,
): Promise<SeenFile[][]> {
  const query = parseQuery(words);
  if (!query) return [];

  const best: FolderMatch[] = [];
  let done = 0;
  for (const folder of names.folders) {
    const inFolder = names.wordsOfFolder(folder);
    const missing = query.terms.filter((term) => !term.test(inFolder));

    const byRank: SeenFile[][] = [[], [], []];
    for (const file of folder.files) {
      if (++done % FILES_PER_TURN === 0) await setImmediate();
      const inFile = names.wordsOfFile(file);
      if (missing.every((term) => term.test(inFile)) && isUnread(file))
        byRank[query.rankOf(inFolder + inFile)]?.push(file);
    }

    const rank = byRank.findIndex(({ length }) => length > 0);
    if (rank < 0) continue;
    best.push({ folder, rank, files: byRank[rank] as SeenFile[] });
    best.sort((a, b) => a.rank - b.rank).splice(REQUESTED_FOLDERS_MAX);
  }

  return best.map((match) => filesToRead(match, isUnread));
}
