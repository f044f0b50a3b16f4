// Tracks what a person has been notified of. Notifications derive from replicated facts, such as the time when an album
// was added, so it doesn't matter which computer responds.

interface AddedAlbum {
  readonly id: string;
  readonly name: string;
  readonly addedAtMs: number;
  /** Id of the machine that added it; null if unknown. */
  readonly addedBy: string | null;
}

interface Trouble {
  readonly sinceMs: number;
  /** Absent until it was told. */
  readonly toldMs?: number;
}

/** Stored by the browser, for each person. */
export interface Known {
  /** When the latest album of the first visit came. All of that time is no news. */
  readonly sinceMs: number;
  /** For each machine, when its latest known album came. The clocks of machines differ. */
  readonly machines: Readonly<Record<string, number>>;
  /** Albums that were told. Some get their songs one by one. */
  readonly albums: readonly string[];
  readonly troubles: Readonly<Record<string, Trouble>>;
}

const ALBUMS_MAX = 200;
/** A recurring problem is reported only once in this period. */
const AGAIN_MS = 24 * 60 * 60_000;

export const firstVisit = (albums: readonly AddedAlbum[], troubles: Iterable<string>, nowMs: number): Known => ({
  sinceMs: Math.max(0, ...albums.map(({ addedAtMs }) => addedAtMs)),
  machines: latestOf({}, albums),
  albums: [],
  troubles: Object.fromEntries([...troubles].map((trouble) => [trouble, { sinceMs: nowMs, toldMs: nowMs }])),
});

function latestOf(machines: Known['machines'], albums: readonly AddedAlbum[]): Known['machines'] {
  const latest: Record<string, number> = { ...machines };
  for (const { addedBy, addedAtMs } of albums) latest[addedBy ?? ''] = Math.max(latest[addedBy ?? ''] ?? 0, addedAtMs);
  return latest;
}

/** Finds the albums that came since. */
export function learnAlbums<T extends AddedAlbum>(
  known: Known,
  albums: readonly T[],
): { known: Known; added: readonly T[] } {
  const { sinceMs, machines } = known;
  const added = albums.filter(
    ({ id, addedAtMs, addedBy }) => addedAtMs > (machines[addedBy ?? ''] ?? sinceMs) && !known.albums.includes(id),
  );
  const told = [...known.albums, ...added.map(({ id }) => id)].slice(-ALBUMS_MAX);
  return { known: { ...known, machines: latestOf(machines, albums), albums: told }, added };
}

/** Finds the problems to report. @param present the current problems, each with its grace period */
export function learnTroubles(
  known: Known,
  present: ReadonlyMap<string, number>,
  nowMs: number,
): { known: Known; due: readonly string[]; nextMs: number | undefined } {
  const troubles: Record<string, Trouble> = {};
  // A resolved problem is remembered for a while, because it may only look resolved to the computer that responded.
  for (const [name, trouble] of Object.entries(known.troubles))
    if (present.has(name) || nowMs - (trouble.toldMs ?? 0) < AGAIN_MS) troubles[name] = trouble;
  const due: string[] = [];
  const waits: number[] = [];
  for (const [name, patienceMs] of present) {
    const trouble = troubles[name] ?? { sinceMs: nowMs };
    const waitMs = trouble.sinceMs + patienceMs - nowMs;
    const isDue = trouble.toldMs === undefined && waitMs <= 0;
    if (isDue) due.push(name);
    else if (trouble.toldMs === undefined) waits.push(waitMs);
    troubles[name] = isDue ? { ...trouble, toldMs: nowMs } : trouble;
  }
  return { known: { ...known, troubles }, due, nextMs: waits.length === 0 ? undefined : Math.min(...waits) };
}
