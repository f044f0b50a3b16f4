// Error messages that explain why songs could not be put back, or an upload could not be undone.
import type { ObstacleReason, TrashOutcomeJson } from '../../lib/api/trash-outcome.ts';
import { entryFor } from '../../lib/api/later-values.ts';
import { PeerError } from '../../lib/errors.ts';
import { printable } from './text.ts';

/** No command deletes files, so none meets the obstacles that only a deletion has. */
type Reason = Exclude<ObstacleReason, 'changed' | 'cue-track' | 'link' | 'in-backup'>;

const TEXTS: Readonly<Record<Reason, (computer: string) => string>> = {
  offline: (computer) => `${computer} is offline; switch it on and try again`,
  'old-release': (computer) =>
    `${computer} got these files with a release that couldn't undo uploads; remove them by hand`,
  'folder-missing': (computer) => `the music folder on ${computer} is gone or unplugged; connect it and try again`,
  'read-only': (computer) => `the music folder on ${computer} is read-only; allow writing and try again`,
  'disk-full': (computer) => `the disk on ${computer} is full; free up space and try again`,
  'cannot-keep': (computer) =>
    `nothing was removed, because ${computer} can't keep the files in its data folder; check its disk and free space`,
  damaged: (computer) => `some files in the trash on ${computer} are damaged, and were not put back; check its disk`,
  busy: (computer) => `${computer} is restoring other songs; try again when it has finished`,
  failed: (computer) => `${computer} could not finish; check its disk and try again`,
};

/** @throws PeerError if the outcome reports an obstacle */
export function checkOutcome({ obstacle }: TrashOutcomeJson): void {
  if (!obstacle) return;
  const textOf = entryFor(TEXTS, obstacle.reason as Reason) ?? TEXTS.failed;
  throw new PeerError('CANCELLED', printable(textOf(obstacle.computer)));
}
