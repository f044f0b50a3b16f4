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
}

/** Plays from an imported play count have no date, and are stored with times on the first day of 1970. */
export const UNDATED_BEFORE: WallClock = 86_400_000;
/** Services disagree on when a play began: some note only the minute, and Spotify notes the end, pauses included. */
const SAME_PLAY_MS: Millis = 3 * 60_000;

const sorted = (times: Iterable<WallClock>): WallClock[] => [...times].sort((a, b) => a - b);

/** Spotify's plays are in no other program's play count, whereas a scrobble may be. */
const isStreamed = ({ format }: History): boolean => format.startsWith('Spotify');

/** Each known play stands for at most one of `times`, so a song on repeat keeps all its plays. Both are in order. */
function timesNotIn(times: readonly WallClock[], known: readonly WallClock[]): WallClock[] {
  const [offered, exact] = [new Set(times), new Set(known)];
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

function byContent(a: History, b: History): number {
  const differing = a.times.findIndex((at, i) => at !== b.times[i]);
  return (
    Number(isStreamed(b)) - Number(isStreamed(a)) ||
    a.format.localeCompare(b.format, 'en') ||
    b.times.length - a.times.length ||
    (a.times[differing] ?? 0) - (b.times[differing] ?? 0)
  );
}

function historiesIn(listed: readonly Listed[]): History[] {
  const all = new Map<string, { format: string; importedAt: WallClock; lengths: Map<WallClock, Millis> }>();
  for (const { entry, from } of listed) {
    if (entry.type !== 'plays') continue;
    const { format, times } = entry;
    const history = all.get(from.id + format) ?? { format, importedAt: from.atMs, lengths: new Map() };
    all.set(from.id + format, history);
    for (let i = 0; i < times.length; i += 2) if (times[i]) history.lengths.set(times[i], times[i + 1] ?? 0);
  }
  return Array.from(all.values(), (history) => ({ ...history, times: sorted(history.lengths.keys()) })).sort(byContent);
}

function countsIn(listed: readonly Listed[]): (CountEntry & { readonly importedAt: WallClock })[] {
  const end = ({ lastAt }: CountEntry): number => lastAt ?? Number.MAX_SAFE_INTEGER;
  return listed
    .flatMap(({ entry, from }) => (entry.type === 'playCount' ? { ...entry, importedAt: from.atMs } : []))
    .sort((a, b) => end(a) - end(b) || a.count - b.count);
}

/** The plays that imports add to a person's own. What was played after an import is never taken to be part of it. */
export function combinePlays(
  listed: readonly Listed[],
  own: readonly WallClock[],
): { at: WallClock; listenedMs: Millis }[] {
  const added = new Map<WallClock, Millis>();
  const knownUpTo = (end: WallClock): WallClock[] => sorted([...own, ...added.keys()].filter((at) => at <= end));
  let streamed: WallClock[] = [];
  for (const history of historiesIn(listed)) {
    const { times, lengths, importedAt } = history;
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
