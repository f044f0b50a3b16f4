// Combines what several imports say about one recording. The result doesn't depend on the order of the imports.
import type { Millis, WallClock } from '../../../lib/time.ts';
import type { CountEntry, PlayEntry } from './entries.ts';

/** An entry, and the import that it belongs to. */
export interface Listed {
  readonly entry: PlayEntry;
  readonly from: { readonly id: string; readonly atMs: WallClock };
}

/** The plays that one import lists in one format. */
interface History {
  readonly format: string;
  readonly importedAt: WallClock;
  readonly times: readonly WallClock[];
  readonly lengths: ReadonlyMap<WallClock, Millis>;
  /** The times at which Spotify logged the plays that it logged late, by their starts. */
  readonly late: ReadonlyMap<WallClock, WallClock>;
}

/** Plays from an imported play count have no date, and are stored with times on the first day of 1970. */
export const UNDATED_BEFORE: WallClock = 86_400_000;
/** Services disagree on when a play began: some note only the minute, and Spotify notes the end, pauses included. */
export const SAME_PLAY_MS: Millis = 3 * 60_000;
/** Spotify's short history has the logged times of the extended one, but only to the minute. */
const SAME_LOG_MS: Millis = 60_000;

const sorted = (times: Iterable<WallClock>): WallClock[] => [...times].sort((a, b) => a - b);

/** Spotify's plays are in no other program's play count, whereas a scrobble may be. */
const isStreamed = ({ format }: History): boolean => format.startsWith('Spotify');

/** The `times` that have no `known` play within `SAME_PLAY_MS`. Each known play stands for at most one of them, so a
 *  song on repeat keeps all its plays. Both lists are in order. */
function timesNotIn(times: readonly WallClock[], known: readonly WallClock[]): WallClock[] {
  const offered = new Set(times);
  const exact = new Set(known);
  const others = known.filter((at) => !offered.has(at));
  let next = 0;
  return times.filter((at) => {
    if (exact.has(at)) return false;
    while ((others[next] ?? Infinity) < at - SAME_PLAY_MS) next += 1;
    if ((others[next] ?? Infinity) > at + SAME_PLAY_MS) return true;
    next += 1;
    return false;
  });
}

/** Orders histories by what they contain, Spotify's first, so that the order of the imports doesn't matter. */
function byContent(a: History, b: History): number {
  const differing = a.times.findIndex((at, i) => at !== b.times[i]);
  return (
    Number(isStreamed(b)) - Number(isStreamed(a)) ||
    a.format.localeCompare(b.format, 'en') ||
    b.late.size - a.late.size ||
    b.times.length - a.times.length ||
    (a.times[differing] ?? 0) - (b.times[differing] ?? 0)
  );
}

function historiesIn(listed: readonly Listed[]): History[] {
  const all = new Map<
    string,
    { format: string; importedAt: WallClock; lengths: Map<WallClock, Millis>; late: Map<WallClock, WallClock> }
  >();
  for (const { entry, from } of listed) {
    if (entry.type !== 'plays') continue;
    const { format, times, delays = [] } = entry;
    const history = all.getOrInsertComputed(from.id + format, () => ({
      format,
      importedAt: from.atMs,
      lengths: new Map(),
      late: new Map(),
    }));

    for (let i = 0; i < times.length; i += 2) if (times[i]) history.lengths.set(times[i] as number, times[i + 1] ?? 0);
    for (const [i, delayMs] of delays.entries()) {
      const at = times[2 * i];
      if (at && delayMs > 0) history.late.set(at, at + delayMs);
    }
  }

  return Array.from(all.values(), (history) => ({ ...history, times: sorted(history.lengths.keys()) })).sort(byContent);
}

function countsIn(listed: readonly Listed[]): (CountEntry & { readonly importedAt: WallClock })[] {
  const end = ({ lastAt }: CountEntry): number => lastAt ?? Number.MAX_SAFE_INTEGER;
  return listed
    .flatMap(({ entry, from }) => (entry.type === 'playCount' ? { ...entry, importedAt: from.atMs } : []))
    .sort((a, b) => end(a) - end(b) || a.count - b.count);
}

/** Replaces the times at which Spotify logged late plays with their real starts. Its short history has only the former,
 *  and so have the plays that release 0.3 imported. */
function withRealStarts(times: readonly WallClock[], late: History['late']): readonly WallClock[] {
  if (late.size === 0) return times;

  const result = sorted(times);
  const moved = new Map<number, WallClock>();
  const byLog = [...late].sort((a, b) => a[1] - b[1] || a[0] - b[0]);

  // Many plays may have been logged at once. Late plays that have no play near their real start are matched first.
  const lacking = new Set(timesNotIn(sorted(late.keys()), result));
  for (const isLacking of [true, false]) {
    let next = 0;
    for (const [start, loggedAt] of byLog.filter(([at]) => lacking.has(at) === isLacking)) {
      while (moved.has(next) || late.has(result[next] ?? 0) || (result[next] ?? Infinity) < loggedAt - SAME_LOG_MS)
        next += 1;
      if ((result[next] ?? Infinity) <= loggedAt + SAME_LOG_MS) moved.set(next, start);
    }
  }

  return sorted(result.map((at, i) => moved.get(i) ?? at));
}

/** The plays that imports add to a person's own. What was played after an import is never taken to be part of it. */
export function combinePlays(
  listed: readonly Listed[],
  stored: readonly WallClock[],
): { at: WallClock; listenedMs: Millis }[] {
  const histories = historiesIn(listed);
  const late = new Map(histories.flatMap((history) => [...history.late]));
  const own = withRealStarts(stored, late);
  const added = new Map<WallClock, Millis>();
  const knownUpTo = (end: WallClock): WallClock[] => sorted([...own, ...added.keys()].filter((at) => at <= end));

  let streamed: WallClock[] = [];
  for (const history of histories) {
    const { lengths, importedAt } = history;
    const times = isStreamed(history) && history.late.size === 0 ? withRealStarts(history.times, late) : history.times;
    for (const at of timesNotIn(times, knownUpTo(importedAt))) added.set(at, lengths.get(at) ?? 0);
    if (isStreamed(history)) streamed = sorted([...streamed, ...timesNotIn(times, streamed)]);
  }

  // Two programs may have counted the same plays, so the counts are not added up. Only a count's last play has a date.
  // The others count towards the song's total, but belong to no week or year.
  for (const { count, lastAt, importedAt } of countsIn(listed)) {
    const known = knownUpTo(importedAt);
    const counted = timesNotIn(known, streamed).filter((at) => at <= (lastAt ?? Infinity) + SAME_PLAY_MS);
    const wanted = added.size + count - counted.length;
    if (added.size < wanted && lastAt && (counted.at(-1) ?? 0) < lastAt - SAME_PLAY_MS && !known.includes(lastAt))
      added.set(lastAt, 0);
    let at = known.findLast((time) => time < UNDATED_BEFORE) ?? 0;
    while (added.size < wanted) added.set((at += 1), 0);
  }

  return Array.from(added, ([at, listenedMs]) => ({ at, listenedMs }));
}

/** Returns a test for the times at which `combinePlays` may have added a play for these entries. */
export function explainedBy(listed: readonly Listed[]): (at: WallClock) => boolean {
  const counts = countsIn(listed);
  const dated = new Set([...historiesIn(listed).flatMap(({ times }) => times), ...counts.map(({ lastAt }) => lastAt)]);
  return (at) => dated.has(at) || (at < UNDATED_BEFORE && counts.length > 0);
}
