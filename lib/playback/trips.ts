// Decides what becomes of a trip's listening if the person has also listened at home since. The trip wins if it got
// further, and the house's place has only moved forward by under five minutes, without a jump. A computer decides that
// once, when the reports arrive. Otherwise the returning device offers its place.
import type { Millis } from '../time.ts';
import { offsetOf } from './jumps.ts';
import { openBookmark } from './marks.ts';
import { bookKeyOf, type Progress, type Report } from './progress.ts';
import { isAtEnd } from './resumable.ts';
import { trailOf } from './trail.ts';

const isFinish = ({ isFinished, isOver, positionMs, recording }: Report): boolean =>
  isFinished ?? isOver ?? isAtEnd(positionMs, recording.durationMs);

/** @param last the trip's last place, which was heard before the house's */
function beatsHouse(last: Report, progress: Progress): boolean {
  const { recording, lateByMs = 0 } = last;
  const house = progress.continuationOf(recording);
  const trail = house && trailOf(openBookmark(progress.marksOf(house.recording.id)));
  if (!house || !trail?.some(({ at }) => at < progress.now - lateByMs)) return false;

  const parts = progress.sharingPlaceWith(recording);
  const tripMs = offsetOf(recording.id, isFinish(last) ? recording.durationMs : last.positionMs, parts) ?? 0;
  return tripMs > (offsetOf(house.recording.id, house.positionMs, parts) ?? Infinity);
}

/** The reports of one book that count although they are older than the house's place.
 *  @param reports the oldest first */
function winnersAmong(reports: readonly Report[], progress: Progress): readonly Report[] {
  // Marking a chapter isn't listening to it, but finishing the last one ends the book.
  const endsBook = ({ isFinished, recording }: Report): boolean =>
    isFinished === true && progress.sharingPlaceWith(recording).at(-1)?.id === recording.id;
  const last = reports.findLast((one) => one.isFinished === undefined || endsBook(one));
  if (!last) return [];

  const isTakenBack = reports.slice(reports.indexOf(last)).some(({ isFinished }) => isFinished === false);
  const wins = !progress.isOutdated(last) || (!isTakenBack && beatsHouse(last, progress));
  return wins ? reports.filter((one) => (one === last || isFinish(one)) && progress.isOutdated(one)) : [];
}

/** Makes a winning trip's place and finished parts count as heard just after the house's place, so that they get the
 *  greatest stamps. */
export function withWinningTrips(reports: readonly Report[], progress: Progress): Report[] {
  const oldestFirst = reports.toSorted((a, b) => (b.lateByMs ?? 0) - (a.lateByMs ?? 0));
  const books = Map.groupBy(
    oldestFirst.filter(({ lateByMs }) => lateByMs !== undefined),
    ({ recording }) => bookKeyOf(recording),
  );
  const winners = new Set([...books.values()].flatMap((some) => winnersAmong(some, progress)));

  const justAfterHouse = ({ recording }: Report): Millis => progress.now - progress.latestStampIn(recording) - 1;
  return oldestFirst.map((report) => (winners.has(report) ? { ...report, lateByMs: justAfterHouse(report) } : report));
}
