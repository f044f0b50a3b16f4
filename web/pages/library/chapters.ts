// The rows of a book's page: its chapters, each with the listener's progress.
import type { BookPart, BookProgress } from '../../../lib/playback/book-progress.ts';
import { chapterIndexAt } from '../../../lib/playback/chapters.ts';
import type { BookChapter } from '../../state/library/book-chapters.ts';

export interface Chapter extends BookChapter, BookPart {
  /** Whether the book continues with it. */
  readonly isCurrent: boolean;
}

/** Only whole files are stored as finished. Inside one, the chapters before the place count as finished.
 *  @param files the chapters of each file */
export function withProgress(files: readonly (readonly BookChapter[])[], progress: BookProgress): Chapter[] {
  return files.flatMap((chapters, fileIndex) => {
    const { heardMs, isFinished } = progress.parts[fileIndex] as BookPart;
    const at = heardMs > 0 ? chapterIndexAt(chapters, heardMs) : 0;

    return chapters.map((chapter, i) => ({
      ...chapter,
      heardMs: i === at ? Math.max(0, heardMs - chapter.startMs) : 0,
      isFinished: isFinished || i < at,
      isCurrent: fileIndex === progress.at && i === at,
    }));
  });
}
