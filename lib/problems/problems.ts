// Decides what needs attention, for the `status` command and the web app's House page and banner.
import type { RestoreDisksJson } from '../api/restore-offers.ts';
import type { StatusJson } from '../api/status.ts';
import { backupProblems } from './backups.ts';
import { type Detected, KINDS, type Named, named, type Problem } from './kinds.ts';
import { isAcrossPrivacy, networkProblems } from './network.ts';

/** Facts that the status doesn't include. A caller leaves out whatever its user may not see. */
export interface Extras {
  readonly backups?: RestoreDisksJson;
  readonly profiles?: readonly (Named & { readonly locked?: boolean })[];
}

/** With `attention`, no song lacks a copy, but there is a critical problem. */
export type Headline =
  | 'retiring'
  | 'not-restored'
  | 'counting'
  | 'attention'
  | 'empty'
  | 'all-safe'
  | 'some-safe'
  | 'none-safe';

function* dataProblems({
  database,
  disk = 'ok',
  trash,
  trashAtRisk,
  missingLibraries,
}: StatusJson): Iterable<Detected> {
  if (database?.damaged) yield { kind: 'database-damaged', backup: database.backup };
  else if (database?.lossNoticedAtMs != null)
    yield { kind: 'database-loss', backup: database.backup, noticedAtMs: database.lossNoticedAtMs };
  if (disk !== 'ok') yield { kind: 'cannot-save', cause: disk };
  if (trash?.massDeletion) yield { kind: 'mass-deletion', ...trash.massDeletion };
  if (trash?.wipedTags) yield { kind: 'wiped-tags', songs: trash.wipedTags };
  if (trashAtRisk) yield { kind: 'trash-at-risk', songs: trashAtRisk };
  if (missingLibraries) yield { kind: 'missing-libraries', names: missingLibraries };
}

function* fileProblems({ peer, members, catalog, copies, copyOnly, verification }: StatusJson): Iterable<Detected> {
  const { damaged = 0, damagedSongs = [], notVerifying = [] } = verification ?? {};
  if (damaged > 0) yield { kind: 'damaged-files', songs: damaged, examples: damagedSongs };

  // Until the scan has ended, missing songs may turn up in another folder.
  const hasCopies = Boolean(copyOnly?.songs);
  if (catalog.lostSongs && !catalog.scanning)
    yield { kind: 'lost-songs', songs: catalog.lostSongs, canRestore: hasCopies };

  // Counts the songs that are reported as damaged, lost or unreadable, so that `copy-only` doesn't just repeat them.
  let repairable = damaged;
  for (const { songs, lostSongs = 0, folders, folderNames, ...computer } of copies?.unreadable ?? []) {
    repairable += lostSongs;
    if (lostSongs > 0 && computer.id !== peer.id)
      yield { kind: 'lost-songs', computer, songs: lostSongs, canRestore: hasCopies };

    const canRestore = songs > 0 && hasCopies;
    const damagedThere = computer.id === peer.id ? damaged : 0;
    if (folders === 0 && damagedThere > 0) continue;
    repairable += Math.max(0, songs - damagedThere);

    if (folders > 0) yield { kind: 'unreadable-folders', computer, songs, folders, folderNames, canRestore };
    else if (songs > 0) yield { kind: 'unreadable-files', computer, songs };
  }

  // Files that are restored on a retiring computer would be erased with it.
  const staying = peer.leaving ? members.find(({ state, leaving }) => state === 'alive' && !leaving) : peer;
  // Damaged and unplugged songs also exist only as copies, but their own problems have better remedies.
  const { onRetiring = 0 } = copyOnly ?? {};
  const withoutFile = (copyOnly?.songs ?? 0) - onRetiring;
  if (withoutFile > repairable) yield { kind: 'copy-only', songs: withoutFile, computer: staying };
  if (onRetiring > 0) yield { kind: 'files-on-retiring', songs: onRetiring, computer: staying };
  if (copyOnly?.leftBehind) yield { kind: 'left-behind', songs: copyOnly.leftBehind };

  if (catalog.ignoredSongs) yield { kind: 'ignored-songs', songs: catalog.ignoredSongs };
  for (const { id, name } of notVerifying) yield { kind: 'not-verifying', computer: { id, name } };
}

function* offlineSongs(status: StatusJson): Iterable<Detected> {
  const { copies, members, offline = [], unreachable = [] } = status;
  if (!copies?.missing) return;
  const absent = [...offline, ...members.filter(({ state }) => state === 'dead' || state === 'left')];
  for (const { id, only } of copies.machines ?? []) {
    // Switching that computer on wouldn't help, and the problem that asks to join it says what would.
    if (isAcrossPrivacy(status, id)) continue;
    const computer = absent.find((one) => one.id === id);
    const isUnreachable = unreachable.some((one) => one.id === id);
    if (computer && only > 0) yield { kind: 'offline-songs', computer, songs: only, isUnreachable };
  }
}

const CHECKS = [dataProblems, fileProblems, offlineSongs, backupProblems, networkProblems];
const ORDER = Object.keys(KINDS);

/** The most pressing problems come first. */
export function problemsOf(status: StatusJson, { backups, profiles = [] }: Extras = {}): Problem[] {
  const detected = CHECKS.flatMap((check) => [...check(status)]);
  for (const offer of backups?.disks ?? []) if (offer.offered) detected.push({ kind: 'restore-offer', offer });
  for (const person of profiles) if (person.locked) detected.push({ kind: 'locked-out', person });

  detected.sort((a, b) => ORDER.indexOf(a.kind) - ORDER.indexOf(b.kind));
  return detected.map((problem) => {
    const [severity, remedy] = KINDS[problem.kind];
    return { ...problem, severity, remedy, computer: named(problem.computer ?? status.peer) };
  });
}

/** Answers "is my music safe?". */
export function headlineOf(status: StatusJson, { backups }: Extras = {}): Headline {
  const { copies, catalog } = status;
  const problems = problemsOf(status, { backups });
  const isRestoring = backups?.isBusy && backups.disks.some(({ missing }) => missing.songs > 0);
  if (isRestoring || problems.some(({ kind }) => kind === 'restore-offer')) return 'not-restored';

  // A retiring computer doesn't count its own disks, and has a separate verdict on whether it may be erased.
  if (status.peer.leaving) return 'retiring';
  // Files that the scan hasn't reached are missing from the total.
  if (!copies?.protection || catalog.scanning || catalog.indexingPercent != null) return 'counting';

  const { songs, total } = copies.protection;
  if (songs < total) return songs === 0 ? 'none-safe' : 'some-safe';
  if (problems.some(({ severity }) => severity === 'critical')) return 'attention';
  return total === 0 ? 'empty' : 'all-safe';
}

/** Whether the house has no other computer, online or offline. */
export const isAlone = ({ members, offline = [], unreachable = [] }: StatusJson): boolean =>
  members.length + offline.length + unreachable.length === 0;
