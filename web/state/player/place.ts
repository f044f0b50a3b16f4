// Remembers what this browser was playing, so that it is there at once after a reload, at the exact second.
import { session } from '../../api/session.ts';
import { store, storedJson } from '../../api/stored.ts';
import type { Queue } from './queue.ts';
import type { Owner } from './shared-queue.ts';

const STORED = 'place';
/** Enough to play on until a peer has sent the queue. */
const KEPT_SONGS = 20;

export interface KeptPlace {
  readonly owner: Owner;
  readonly queue: Queue;
  readonly seconds: number;
}

const userHere = (): string | null => session.peek()?.user?.name ?? null;

/** This has to be quick, since the page may be closing. */
export function keepPlace({ owner, queue, seconds }: KeptPlace): void {
  const { entries, index, before, after } = queue;
  const kept = entries.slice(index, index + KEPT_SONGS);
  const rest = entries.length - index - kept.length;
  const short = { ...queue, entries: kept, index: 0, before: before + index, after: after + rest };
  store(STORED, JSON.stringify({ owner, queue: short, seconds, user: userHere() }));
}

/** Nobody resumes what another account was playing. */
export function keptPlace(): KeptPlace | undefined {
  const place = storedJson<KeptPlace & { readonly user: string | null }>(STORED);
  return place?.queue?.entries[0] !== undefined && place.user === userHere() ? place : undefined;
}
