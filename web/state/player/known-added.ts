// Remembers which songs this page has seen queued, so that the peers can tell one that has played from one it missed.
import type { EntryId, Listed } from '../../../lib/music/queue-edits.ts';

/** The added entries that this page's queue has had since it last matched a peer's. One that it lacks by now has played
 *  or was removed here. Any other that a peer has is still waiting. */
export const knownAdded = new Set<EntryId>();

export function noteAdded({ entries }: { readonly entries: readonly Listed[] }): void {
  for (const { id, isAdded } of entries) if (isAdded) knownAdded.add(id);
}
