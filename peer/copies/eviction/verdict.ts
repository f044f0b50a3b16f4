// Decides whether a cached copy may be deleted. "Eviction" in docs/reference/recovery-rules.md explains the rules.
import { LAST_COPY_KEPT_MS } from '../../../lib/limits.ts';
import type { Millis } from '../../../lib/time.ts';
import type { Evictable } from '../../../storage/cache/entry.ts';
import type { Standing } from './standing.ts';

/** The least time for which a complete copy of an unknown song is kept. The song's registers may still be on their way,
 *  as after a disk was lost or the house's key changed. */
export const UNKNOWN_MS: Millis = 3_600_000;

/** `unchecked`: its holders are being looked up. `unknown`: no computer describes it. */
export type SongState = 'unchecked' | 'inLibrary' | 'inTrash' | 'expired' | 'unknown';

export interface CachedCopy {
  readonly kind: 'cached';
  readonly song: SongState;
  /** Also true of a damaged copy, which may still be all that is left of its song. */
  readonly wasComplete: boolean;
  readonly standing: Standing;
  /** The target number of computers for each song. */
  readonly wanted: number;
  /** How long the song has been in the state `unknown`. */
  readonly unknownMs: Millis;
  /** The song's deletion, if there is one. `isLast` means that no other copy or encoding can be relied on. */
  readonly deletion: { readonly ageMs: Millis; readonly isLast: boolean; readonly isLiked: boolean } | undefined;
  readonly isPinned: boolean;
  readonly isFavourite: boolean;
  /** Whether this computer has announced an original of the song that may be gone from its music folders. */
  readonly mayLackOriginal: boolean;
  /** Whether the copy is part of this computer's full copy of the library, or of its off-site backup of other LANs'
   *  songs. */
  readonly isInFullCopy: boolean;
  /** Whether the copy has tags that were since wiped from the original, and can still be restored. */
  readonly hasWipedTags: boolean;
  /** Whether its space is needed for a pin, a song's first copy or a lower limit. */
  readonly isUrgent: boolean;
}

/** An `emptied` copy was emptied from the trash. A `leftBehind` copy is in the cache of a house that this computer has
 *  left. */
export type CopyFacts =
  | CachedCopy
  | Readonly<{ kind: 'emptied'; mayBeInLibrary: boolean }>
  | Readonly<{ kind: 'leftBehind'; wasComplete: boolean; isElsewhere: boolean; isDeleted: boolean }>;

export interface Verdict {
  /** A class of EVICTION_ORDER, or `last` for a copy that must stay. */
  readonly worth: Evictable | 'last';
  readonly reason: string;
}

const keep = (reason: string): Verdict => ({ worth: 'last', reason });
const evict = (worth: Evictable, reason: string): Verdict => ({ worth, reason });

export const LAST_COPY = keep('it may be the last copy');

/** The first rule that applies decides. */
export function verdictOn(copy: CopyFacts): Verdict {
  if (copy.kind === 'emptied') return copy.mayBeInLibrary ? keep('a song uses it') : evict('free', 'it was emptied');
  if (copy.kind === 'leftBehind') {
    if (!copy.wasComplete || copy.isElsewhere) return evict('spare', 'nothing depends on it');
    return copy.isDeleted ? evict('trash', 'it was deleted') : LAST_COPY;
  }
  const { song, wasComplete, deletion, wanted } = copy;
  const { isOwner, isCopier, isLeaving, holdersAhead, outlastsMounts, isSpareNeeded } = copy.standing;
  const isRanked = song === 'inLibrary' && !isOwner;
  const isUnsure = song === 'unchecked' || (song === 'unknown' && copy.unknownMs < UNKNOWN_MS);

  if (isUnsure && wasComplete) return LAST_COPY;
  if (isRanked && holdersAhead === 0 && (wasComplete || (isCopier && !isLeaving))) return LAST_COPY;
  if (copy.isPinned) return keep('it is pinned');
  if (outlastsMounts) return keep('the other originals may only be mounts');

  if (isRanked && holdersAhead < (isCopier ? wanted : 1))
    return evict(copy.isFavourite ? 'wanted' : 'ordinary', 'too few other computers have it');

  if (wasComplete && (song === 'inTrash' || song === 'unknown')) {
    if (deletion && !deletion.isLast) return evict('redundantTrash', 'another copy or encoding remains');
    if (deletion && (deletion.ageMs < LAST_COPY_KEPT_MS || deletion.isLiked)) return keep('it may be wanted back');
    return copy.isUrgent ? evict('trash', 'its space is needed') : keep('the new song can do without its space');
  }

  if (copy.mayLackOriginal) return keep("this computer's original may be gone");
  if (copy.isInFullCopy) return evict('ordinary', 'it would only be fetched again');
  if (copy.hasWipedTags) return evict('trash', 'it has the tags that were wiped');
  if (isSpareNeeded && wanted > 1) return evict('spare', 'it makes its song safe');
  return evict('free', 'nothing depends on it');
}
