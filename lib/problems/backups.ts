// Finds what is wrong with the backup disks, and why songs have no copy.
import type { DiskJson } from '../api/backup-disks.ts';
import type { ProtectionJson } from '../api/protection.ts';
import type { StatusJson } from '../api/status.ts';
import { type Detected, type DiskProblemKind, named } from './kinds.ts';

/** The problems that keep a disk from protecting songs. An unplugged disk is fine until the house needs it. */
function* obstaclesOf(disk: DiskJson, hasUnsafeSongs: boolean): Iterable<DiskProblemKind> {
  const { state } = disk;
  const isShared = Boolean(disk.sharedBy?.length);
  if (isShared) yield 'disk-shared';
  else if (disk.mayBeSeparate) yield 'disk-unconfirmed';
  else if (disk.isSameDisk) yield 'disk-not-separate';
  if (state === 'full' || state === 'unrecognised' || state === 'overdue') yield `disk-${state}`;
  // A disk with every song also reports `failing` when only its user data failed, which is a problem of its own.
  if (state === 'failing' && (disk.userData !== 'failed' || disk.songsLeft > 0)) yield 'disk-failing';
  if (state === 'unplugged' && (hasUnsafeSongs || disk.onlyThere > 0)) yield 'disk-unplugged';
  if (state === 'paused' && hasUnsafeSongs && !isShared) yield 'disk-paused';
}

/** Whether a backup is known to be on the music's own disk, which nobody should be invited to unplug. */
export const isOnMusicDisk = ({ isSameDisk, mayBeSeparate }: DiskJson): boolean => isSameDisk && !mayBeSeparate;

export function diskProblems(disk: DiskJson, hasUnsafeSongs: boolean): Detected<DiskProblemKind>[] {
  const kinds = [...obstaclesOf(disk, hasUnsafeSongs)];
  const data = disk.state === 'unrecognised' ? undefined : disk.userData;
  if (data === 'failed' || data === 'outranked' || data === 'nowhere') kinds.push(`disk-data-${data}`);
  if (disk.heldSongs > 0) kinds.push('disk-holds-deleted');
  return kinds.map((kind) => ({ kind, disk, computer: disk.computer }));
}

/** Explains why this many songs have no copy. The first explanation that applies is the one that is reported. */
function whyNoCopy(songs: number, copies: NonNullable<StatusJson['copies']>, protection: ProtectionJson): Detected[] {
  const { backupDisks: disks = [], isOnlyComputer } = protection;
  if (disks.some(({ state }) => state === 'copying')) return [{ kind: 'copying', songs }];

  // The disk's own problem says what would help.
  if (disks.some((disk) => [...obstaclesOf(disk, true)].length > 0)) return [];

  if (isOnlyComputer && disks.length === 0) return [{ kind: 'no-backup', songs }];
  if (protection.sameDisk >= songs) return [{ kind: 'copies-on-same-disk', songs }];
  if (copies.wanted === 1 && !isOnlyComputer) return [{ kind: 'copies-off', songs }];
  if (copies.toDo > 0) return [{ kind: 'copying', songs }];
  if (disks.some(({ state }) => state === 'waiting')) return [{ kind: 'backup-waiting', songs }];
  return [{ kind: 'no-copy', songs, distant: copies.elsewhere?.map(named)[0] }];
}

/** These problems aren't reported while every song is safe and some disk has a full backup. */
const SOLVED_BY_ANOTHER_DISK: readonly DiskProblemKind[] = ['disk-full', 'disk-not-separate'];

const isFullBackup = ({ state, songsLeft, isSameDisk }: DiskJson): boolean =>
  ['complete', 'copying', 'unplugged'].includes(state) && songsLeft === 0 && !isSameDisk;

export function* backupProblems({ peer, copies, copyOnly, copiesDiskMissing }: StatusJson): Iterable<Detected> {
  const { protection, shortfall } = copies ?? {};
  // `copiesDiskMissing` is also set when this computer's backup disk is missing. That disk's own state then decides
  // whether its absence is a problem.
  const isListedDisk = protection?.backupDisks?.some(
    ({ computer, state }) => computer.id === peer.id && !['copying', 'complete', 'waiting', 'full'].includes(state),
  );
  if (copiesDiskMissing && !isListedDisk) yield { kind: 'copies-disk-missing' };
  if (shortfall) yield { kind: 'no-space', shortfall, computer: shortfall.computers[0] };

  if (!copies || !protection) return;
  const unsafe = protection.total - protection.songs;
  const disks = protection.backupDisks ?? [];
  const hasFullBackup = unsafe === 0 && disks.some(isFullBackup);
  for (const problem of disks.flatMap((disk) => diskProblems(disk, unsafe > 0)))
    if (!hasFullBackup || !SOLVED_BY_ANOTHER_DISK.includes(problem.kind)) yield problem;

  // A song that has lost its original needs restoring, rather than another disk.
  const withoutCopy = unsafe - (copyOnly?.songs ?? 0);
  if (withoutCopy <= 0) return;

  const { checking = [] } = protection;
  for (const computer of checking) yield { kind: 'checking-files', songs: withoutCopy, computer };
  if (!shortfall && checking.length === 0) yield* whyNoCopy(withoutCopy, copies, protection);
}
