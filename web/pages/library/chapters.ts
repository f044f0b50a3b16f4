// The rows of a book's page: the chapters inside its one file, or else its files.
import type { TrackJson } from '../../../lib/api/library.ts';
import type { BookPart } from '../../../lib/playback/book-progress.ts';
import { titleOf } from '../../components/names.ts';
import { player } from '../../locales/texts.ts';
import type { BookProgress } from '../../state/library/book-progress.ts';

export interface Chapter extends BookPart {
  readonly song: TrackJson;
  readonly title: string;
  /** Its place in the book, from 1. */
  readonly number: number;
  /** Undefined if the chapter is the whole file. */
  readonly startMs?: number;
  /** Whether the book continues with it. */
  readonly isCurrent: boolean;
}

interface Mark {
  readonly startMs: number;
  readonly title: string;
}

/** Only whole files are stored as finished. Inside one, the chapters before the place count as finished. */
function chaptersInside(file: Chapter, marks: readonly Mark[]): Chapter[] {
  const startedMarks = marks.findLastIndex(({ startMs }) => startMs <= file.heardMs);
  const at = file.isCurrent ? Math.max(0, startedMarks) : marks.length;

  return marks.map(({ startMs, title }, i) => ({
    song: file.song,
    title: title || player.chapter(i + 1),
    number: i + 1,
    startMs,
    durationMs: Math.max(0, (marks[i + 1]?.startMs ?? file.durationMs) - startMs),
    heardMs: i === at ? Math.max(0, file.heardMs - startMs) : 0,
    isFinished: i < at,
    isCurrent: i === at,
  }));
}

/** @param marks the chapters inside the file, if the book has only one */
export function chaptersOf(tracks: readonly TrackJson[], progress: BookProgress, marks?: readonly Mark[]): Chapter[] {
  const files = tracks.map((song, i) => ({
    ...(progress.parts[i] as BookPart),
    song,
    title: titleOf(song),
    number: i + 1,
    isCurrent: i === progress.at,
  }));
  return files[0] && marks ? chaptersInside(files[0], marks) : files;
}
