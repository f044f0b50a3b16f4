// Finds the losses in the trash that people are told about: mass deletions, and songs that were left out, which
// means that their files still exist, but are no longer shared.
import type { Millis, WallClock } from '../../../lib/time.ts';
import type { DeletedSong } from './deleted-song.ts';

/** Many songs that left the library at about the same time. */
export interface MassDeletion {
  readonly songs: number;
  /** The number of these songs that no computer has a copy of. */
  readonly withoutCopy: number;
  /** When the last of them was deleted. */
  readonly atMs: WallClock;
}

/** Fewer songs than a short album are probably deliberate. */
const MASS_DELETION_SONGS = 5;
/** Deletions that are less far apart count as one. */
const MASS_DELETION_GAP_MS: Millis = 600_000;
const MASS_DELETION_SHOWN_MS: Millis = 7 * 86_400_000;

/** The latest mass deletion of the past week. @param songs the latest deletion first */
export function massDeletionIn(songs: readonly DeletedSong[], now: WallClock): MassDeletion | undefined {
  let group: MassDeletion = { songs: 0, withoutCopy: 0, atMs: 0 };
  let previousMs = Infinity;
  for (const { vanished, deletedAtMs, isLeftOut, copiers, isUnplugged } of songs) {
    if (now - deletedAtMs > MASS_DELETION_SHOWN_MS) break;
    if (vanished === 0 || isLeftOut) continue;

    // A long gap ends a group of deletions. A large group is the answer, and a small one is dropped.
    const isSeparate = previousMs - deletedAtMs > MASS_DELETION_GAP_MS;
    if (isSeparate && group.songs >= MASS_DELETION_SONGS) break;
    if (isSeparate) group = { songs: 0, withoutCopy: 0, atMs: deletedAtMs };

    const withoutCopy = group.withoutCopy + (copiers.length === 0 && !isUnplugged ? vanished : 0);
    group = { ...group, songs: group.songs + vanished, withoutCopy };
    previousMs = deletedAtMs;
  }
  return group.songs >= MASS_DELETION_SONGS ? group : undefined;
}

/** The songs in the trash that were left out, and when the last one was. @param songs the latest deletion first */
export function leftOutIn(songs: readonly DeletedSong[]): Omit<MassDeletion, 'withoutCopy'> | undefined {
  const found = songs.filter(({ isLeftOut, vanished }) => isLeftOut && vanished > 0);
  return found[0] && { songs: found.reduce((sum, { vanished }) => sum + vanished, 0), atMs: found[0].deletedAtMs };
}
