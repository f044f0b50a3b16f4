// Reads places in the cue tracks of a book as places in its file. Release 0.9 stored them under the tracks' ids, and
// music apps and a phone's downloads go on reporting them. This version stores a place under the file's id.
import { isFinished as isFinishedIn } from '../../lib/playback/marks.ts';
import type { Progress, Report } from '../../lib/playback/progress.ts';
import { isAtEnd, type Recording } from '../../lib/playback/resumable.ts';
import type { Millis } from '../../lib/time.ts';
import { type CueChapter, positionInFile } from '../../storage/library/spoken/cue-chapters.ts';

/** A report whose `recording` is a whole file, while its position and mark may be about one chapter. */
export type ChapterReport = Report & { readonly chapter?: CueChapter | undefined };

/** Hearing a chapter to its end leads to the next one. Only the last finishes the book. */
export function placeInFile({ chapter, ...report }: ChapterReport): Report {
  if (!chapter) return report;

  const { startMs, endMs, isLast } = chapter;
  const isOver = report.isOver ?? isAtEnd(report.positionMs, endMs - startMs);
  const positionMs = isOver ? endMs : positionInFile(chapter, report.positionMs);
  return { ...report, positionMs, isOver: isOver && isLast };
}

/** A file has only one mark. Finishing its last chapter sets that, and marking all chapters as unfinished takes it
 *  back. Any other mark on a chapter moves the place past it, or back to it. */
export function reportsInFiles(reports: readonly ChapterReport[], progress: Progress): Report[] {
  const keyOf = ({ recording, isFinished, lateByMs }: Report): string => `${recording.id} ${isFinished} ${lateByMs}`;
  const withFirst = new Set(reports.filter(({ chapter }) => chapter?.startMs === 0).map(keyOf));
  const marksFile = (report: ChapterReport): boolean =>
    report.chapter?.isLast === true && (report.isFinished === true || withFirst.has(keyOf(report)));
  const wholeFiles = new Set(reports.filter(marksFile).map(keyOf));

  const storedMsOf = (file: Recording): Millis =>
    isFinishedIn(progress.marksOf(file.id)) ? file.durationMs : progress.resumeMsOf(file);
  const places = new Map<string, Millis>();
  const oldestFirst = reports.toSorted((a, b) => (b.lateByMs ?? 0) - (a.lateByMs ?? 0));
  return oldestFirst.flatMap((report): Report | [] => {
    const { chapter, recording, isFinished, lateByMs } = report;
    if (!chapter) return report;
    if (isFinished !== undefined && wholeFiles.has(keyOf(report)))
      return chapter.isLast ? { recording, positionMs: 0, isFinished, lateByMs } : [];

    const beforeMs = places.get(recording.id) ?? storedMsOf(recording);
    const place =
      isFinished === undefined
        ? placeInFile(report)
        : { recording, positionMs: isFinished ? chapter.endMs : chapter.startMs, isOver: false, lateByMs };
    const isTrueAlready = isFinished ? beforeMs >= chapter.endMs : isFinished === false && beforeMs <= chapter.startMs;
    if (isTrueAlready) return [];

    places.set(recording.id, place.positionMs);
    return place;
  });
}
