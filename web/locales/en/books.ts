// Texts about audiobooks and podcasts.
import { counted } from './intl.ts';

export const books = {
  count: counted({ one: 'book', other: 'books' }),
  chapters: counted({ one: 'chapter', other: 'chapters' }),
  episodes: counted({ one: 'episode', other: 'episodes' }),
  inPart: (part: number, title: string): string => `Part ${part} · ${title}`,
  chaptersLeftOut: (chapters: string): string =>
    `A file has too many chapters, so the list leaves out ${chapters}, but the whole book plays.`,
  episodeList: 'Episodes',
  continue: 'Continue',
  playAgain: 'Play again',
  markedFinished: 'Marked as finished',
  markFinished: 'Mark as finished',
  markUnfinished: 'Mark as not finished',
  like: 'Like this book',
  filter: 'Filter books',
  byAuthor: 'By author',
  unfinished: 'Continue listening',
  podcasts: 'Podcasts',
  otherBooks: 'Other books',
  number: (part: string): string => `Book ${part}`,
  numberIn: (part: string): string => `Book ${part} of`,
  partOf: 'Part of',
  none: 'No books yet',
  noneLiked: 'No liked books yet',
  noneMore: 'Audiobooks and podcasts from all your computers will appear here.',
};
