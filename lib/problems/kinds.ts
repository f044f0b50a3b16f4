// Every kind of problem, with its facts, its severity and its remedy. Each view has a table of texts for these kinds.
import type { DiskJson } from '../api/backup-disks.ts';
import type { ShortfallJson } from '../api/copies.ts';
import type { JoiningJson, LanJson } from '../api/network.ts';
import type { RestoreDiskJson } from '../api/restore-offers.ts';
import type { OtherVersionJson, StatusJson, UnreachableJson } from '../api/status.ts';

/**
 * The severity and the remedy of each kind, in the order in which problems are listed.
 * - critical: data is lost or at risk, so the headline never says that all is safe. It gets a banner.
 * - urgent: the wrong people have or lack access. It gets a banner.
 * - warning: someone should act.
 * - notice: it may be intended, or pass by itself.
 *
 * The remedy `advice` is for what the app can't do, such as connecting a disk.
 */
export const KINDS = {
  'database-damaged': ['critical', 'recover-database'],
  'database-loss': ['critical', 'restore-user-data'],
  'cannot-save': ['critical', 'advice'],
  'mass-deletion': ['critical', 'open-trash'],
  'wiped-tags': ['critical', 'open-trash'],
  'lost-songs': ['critical', 'check-folders'],
  'unreadable-folders': ['warning', 'check-folders'],
  'damaged-files': ['critical', 'repair'],
  'unreadable-files': ['warning', 'repair'],
  'copy-only': ['critical', 'restore-copies'],
  away: ['urgent', 'trust-network'],
  exposed: ['urgent', 'make-private'],
  closed: ['urgent', 'join-house'],
  'private-nearby': ['urgent', 'join-house'],
  'still-open': ['urgent', 'finish-private'],
  'locked-out': ['urgent', 'invite'],
  'other-version': ['urgent', 'advice'],
  'restore-offer': ['warning', 'restore-disk'],
  'missing-libraries': ['warning', 'set-libraries'],
  'files-on-retiring': ['warning', 'restore-copies'],
  'left-behind': ['warning', 'restore-copies'],
  'trash-at-risk': ['warning', 'open-trash'],
  'offline-songs': ['warning', 'show-songs'],
  'disk-holds-deleted': ['warning', 'open-trash'],
  'disk-shared': ['warning', 'advice'],
  'disk-full': ['warning', 'add-disk'],
  'disk-unrecognised': ['warning', 'add-disk'],
  'disk-failing': ['warning', 'advice'],
  'disk-overdue': ['warning', 'advice'],
  'disk-unplugged': ['warning', 'advice'],
  'disk-paused': ['warning', 'check-disk'],
  'disk-unconfirmed': ['warning', 'check-disk'],
  'disk-not-separate': ['warning', 'add-disk'],
  'disk-data-failed': ['warning', 'check-disk'],
  'disk-data-outranked': ['warning', 'restore-disk'],
  'disk-data-nowhere': ['warning', 'check-disk'],
  'copies-disk-missing': ['warning', 'check-copies'],
  'no-space': ['warning', 'make-space'],
  'no-backup': ['warning', 'add-disk'],
  'copies-on-same-disk': ['warning', 'add-disk'],
  'checking-files': ['warning', 'advice'],
  'copies-off': ['warning', 'turn-on-copies'],
  'backup-waiting': ['warning', 'advice'],
  'no-copy': ['warning', 'add-disk'],
  'not-joined': ['warning', 'finish-private'],
  'assumed-network': ['warning', 'trust-network'],
  'network-trouble': ['warning', 'check-network'],
  unreachable: ['warning', 'advice'],
  'sync-failing': ['warning', 'check-network'],
  'ignored-songs': ['notice', 'check-folders'],
  copying: ['notice', 'check-copies'],
  leaving: ['notice', 'cancel-leaving'],
  'untrusted-network': ['notice', 'trust-network'],
  'other-house': ['notice', 'advice'],
  'not-verifying': ['notice', 'turn-on-check'],
} as const;

export type ProblemKind = keyof typeof KINDS;
export type Severity = (typeof KINDS)[ProblemKind][0];
export type Remedy = (typeof KINDS)[ProblemKind][1];
export type DiskProblemKind = Extract<ProblemKind, `disk-${string}`>;

export interface Named {
  readonly id: string;
  readonly name: string;
}

type Songs = { songs: number };

interface Facts extends Record<DiskProblemKind, { disk: DiskJson }> {
  'database-damaged': { backup: string | null };
  'database-loss': { backup: string | null; noticedAtMs: number };
  'cannot-save': { cause: 'full' | 'failing' };
  'mass-deletion': Songs & { atMs: number; withoutCopy?: number };
  'wiped-tags': Songs;
  'unreadable-folders': Songs & { folders: number; folderNames: readonly string[]; canRestore: boolean };
  'damaged-files': Songs & { examples: readonly { title: string; artist: string }[] };
  'lost-songs': Songs & { canRestore: boolean };
  'unreadable-files': Songs;
  'copy-only': Songs;
  away: { lans: readonly LanJson[]; asksIfHome: boolean };
  exposed: { host: string };
  closed: { by: Named; nearby: readonly { peer: string; name: string }[] };
  'private-nearby': { nearby: readonly { peer: string; name: string }[] };
  'still-open': { joining: readonly JoiningJson[]; names: readonly string[] };
  'locked-out': { person: Named };
  'restore-offer': { offer: RestoreDiskJson };
  'missing-libraries': { names: readonly string[] };
  'files-on-retiring': Songs;
  'left-behind': Songs;
  'trash-at-risk': Songs;
  'offline-songs': Songs & { isUnreachable: boolean };
  'copies-disk-missing': object;
  'no-space': { shortfall: ShortfallJson };
  'no-backup': Songs;
  'copies-on-same-disk': Songs;
  'checking-files': Songs;
  'copies-off': Songs;
  'backup-waiting': Songs;
  'no-copy': Songs & { distant?: Named };
  'not-joined': { joining: readonly JoiningJson[]; names: readonly string[] };
  'assumed-network': { lan: LanJson };
  'network-trouble': { finding: NonNullable<StatusJson['network']['finding']> };
  unreachable: { member: UnreachableJson };
  'sync-failing': { other: Named; why: string; attempts: number; retryInMs: number };
  'other-version': { other: OtherVersionJson; ownVersion: number };
  'ignored-songs': Songs;
  copying: Songs;
  leaving: object;
  'untrusted-network': { lan: LanJson };
  'other-house': { house: string; other: Named };
  'not-verifying': object;
}

/** A problem as a check reports it. `computer` defaults to this computer. */
export type Detected<K extends ProblemKind = ProblemKind> = {
  [P in K]: Readonly<{ kind: P; computer?: Named } & Facts[P]>;
}[K];

/** `computer` is where the remedy applies. Its name is never empty. */
export type Problem<K extends ProblemKind = ProblemKind> = {
  [P in K]: Readonly<{ kind: P; severity: Severity; remedy: Remedy; computer: Named } & Facts[P]>;
}[K];

export const named = ({ id, name }: Named): Named => ({ id, name: name || id.slice(0, 8) });
