// Decides what became of known files that are no longer there. A deleted song's copies expire, so a deletion needs
// evidence. A place is a music folder, or a mount or link in one. Its disk may have been replaced, so it is judged as a
// whole.
import { isUnchanged, type Stamp } from './file-index.ts';
import type { SeenFile } from './folder.ts';

/** - `deleted`: its song goes to the trash.
 *  - `away`: its disk may only be unplugged. It is judged again when the place has something in it.
 *  - `lost`: it stays in the library until it returns or somebody gives it up. */
export type Verdict = 'deleted' | 'away' | 'lost';

type Times = 'sizeBytes' | 'mtimeMs' | 'ctimeMs' | 'inode';

/** A known file that is still there. */
export interface Survivor {
  readonly known: Pick<Stamp, Times | 'lostFrom'>;
  readonly seen: Pick<SeenFile, Times | 'isOnOtherDisk'>;
}

export interface PlaceFacts {
  /** What became of the place since the previous look. `unknown` is for the first look, and for another folder in its
   *  place. */
  readonly history: 'stayed' | 'was-away' | 'unknown';
  /** It is still shared, but empty or not there. */
  readonly isVacant: boolean;
  readonly survivors: readonly Survivor[];
}

export interface MissingFile {
  /** This program removed it, or a person gave it up. */
  readonly isConfirmed: boolean;
  /** The watcher has just reported a change in its folder or above. Unmounting a disk does that too. */
  readonly hasEvent: boolean;
  readonly wasLost: boolean;
  /** It is a link that is still there, but leads nowhere. */
  readonly isDeadLink: boolean;
}

const isSameFile = ({ known, seen }: Survivor): boolean => known.inode === seen.inode && known.ctimeMs === seen.ctimeMs;

/** Whether a file shows that its place is still on the same disk. A copy or a restored file doesn't, although it may
 *  have the same path, size and time. */
function isWitness(survivor: Survivor, { history }: PlaceFacts): boolean {
  const { known, seen } = survivor;
  // A file whose tags are due to be read again has no ctime in the index, and so never counts as unchanged. That also
  // keeps the songs of an absent bind mount after an upgrade, although the records of 0.10 don't name their mount.
  // An inode alone proves nothing, because a new disk may repeat the numbers.
  if (known.lostFrom !== undefined || seen.isOnOtherDisk || !isUnchanged(known, seen)) return false;

  // On exFAT, a restored file also passes for unchanged.
  return history !== 'was-away' || isSameFile(survivor);
}

/** Whether a place may be on a new disk although it has witnesses, because those could be restored files on exFAT. */
export const mayBeOtherDisk = ({ history, survivors }: PlaceFacts): boolean =>
  history !== 'stayed' && !survivors.some(isSameFile);

/** @returns the judge of the files that are missing from this place */
export function judgeOf(place: PlaceFacts): (file: MissingFile) => Verdict {
  const hasWitness = place.survivors.some((survivor) => isWitness(survivor, place));

  return ({ isConfirmed, hasEvent, wasLost, isDeadLink }) => {
    if (isConfirmed) return 'deleted';
    if (isDeadLink) return 'lost';

    const wasWatched = hasEvent && place.history === 'stayed';
    // What happens on a new disk says nothing about the files that were lost with the old one.
    if (!wasLost && (wasWatched || hasWitness)) return 'deleted';
    return place.isVacant ? 'away' : 'lost';
  };
}
