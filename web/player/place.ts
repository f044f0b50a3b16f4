// The place of this browser in its queue, kept here for a reload.
import { session } from '../api/session.ts';
import { store, storedJson } from '../api/stored.ts';
import type { Entry, Queue, Source } from './queue.ts';

const STORED = 'place';
/** Songs of a long queue that are kept: those around the current one. */
const KEPT_SONGS = 400;

interface Place {
  readonly entries: readonly Entry[];
  readonly index: number;
  readonly source: Source | null;
  readonly isShuffled: boolean;
  readonly seconds: number;
  /** Account of the listener. Nobody else goes on there. */
  readonly user: string | null;
}

const userHere = (): string | null => session.peek()?.user?.name ?? null;

/** The part of the queue that is kept and shared, with the current song in it. */
export function around({ entries, index, ...rest }: Queue): Queue {
  const start = Math.max(0, Math.min(index - 20, entries.length - KEPT_SONGS));
  return { ...rest, entries: entries.slice(start, start + KEPT_SONGS), index: index - start };
}

/** Keeps the place in this browser alone. It has to be quick, since the page may be closing. */
export function keepPlace(queue: Queue, seconds: number): void {
  store(STORED, JSON.stringify({ ...around(queue), seconds, user: userHere() } satisfies Place));
}

export function keptPlace(): { readonly queue: Queue; readonly seconds: number } | undefined {
  const place = storedJson<Place>(STORED);
  if (place?.entries?.[place.index] === undefined || place.user !== userHere()) return undefined;
  const { seconds, user: _, ...queue } = place;
  return { queue, seconds };
}
