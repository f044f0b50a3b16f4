// Remembers what this browser was playing, so that it is there at once after a reload, at the exact second.
import { signal } from '@preact/signals';
import type { QueueJson } from '../../../lib/api/playback.ts';
import type { EntryId } from '../../../lib/music/queue-edits.ts';
import { needsLogin, session } from '../../api/session.ts';
import { store, storedJson } from '../../api/stored.ts';
import { knownAdded } from './known-added.ts';
import type { Queue } from './queue.ts';
import type { Owner } from './shared-queue.ts';

const STORED = 'place';
/** Enough to play on until a peer has sent the queue. */
const KEPT_SONGS = 20;

/** What has changed in the queue without the peers knowing: only the position in it, or its songs too. */
export const unsent = signal<'list' | 'place' | undefined>(undefined);

/** Releases before 0.5 didn't store the optional fields. */
export interface KeptPlace extends Partial<Pick<QueueJson, 'repeat' | 'sleep'>> {
  readonly unsent?: typeof unsent.value;
  /** The added entries that have had their turn or were removed. */
  readonly spent?: readonly EntryId[];
  readonly owner: Owner;
  readonly queue: Queue;
  readonly seconds: number;
}

const userHere = (): string | null => session.peek()?.user?.name ?? null;

/** This has to be quick, since the page may be closing. */
export function keepPlace({ queue, ...place }: KeptPlace): void {
  // Another tab may have logged out, and removed the place.
  if (needsLogin.peek()) return;

  const { entries, index, before, after } = queue;
  const kept = entries.slice(index, index + KEPT_SONGS);
  const rest = entries.length - index - kept.length;
  const short = { ...queue, entries: kept, index: 0, before: before + index, after: after + rest };
  // The upcoming entries may not all come back after a reload, and the peers must then keep them.
  const upcoming = new Set(entries.slice(index).map(({ id }) => id));
  const spent = [...knownAdded].filter((id) => !upcoming.has(id));
  const networkTag = session.peek()?.networkTags?.[0];
  store(STORED, JSON.stringify({ ...place, queue: short, spent, unsent: unsent.peek(), user: userHere(), networkTag }));
}

export function forgetPlace(): void {
  unsent.value = undefined;
  knownAdded.clear();
  store(STORED, 'null');
}

/** Nobody resumes what another account, or another house at this address, was playing. */
export function keptPlace(): KeptPlace | undefined {
  const place = storedJson<KeptPlace & { readonly user: string | null; readonly networkTag?: string }>(STORED);
  if (place?.networkTag && session.peek()?.networkTags?.includes(place.networkTag) === false) return undefined;
  return place?.queue?.entries[0] !== undefined && place.user === userHere() ? place : undefined;
}
