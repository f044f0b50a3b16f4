// What a person knows already. Notices follow from facts that all machines share, such as the time when an album came.
// So it makes no difference which machine answers, or how often.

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
/** Time in which a trouble that comes and goes is told once. */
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

/** Finds the troubles to tell of.
 *  @param present what is wrong now, with the time for which it may be so */
export function learnTroubles(
  known: Known,
  present: ReadonlyMap<string, number>,
  nowMs: number,
): { known: Known; due: readonly string[]; nextMs: number | undefined } {
  const troubles: Record<string, Trouble> = {};
  // One that went away is remembered for a while: it may only have been away for the machine that answered.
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
