// Answers "is my music safe?" and lists what needs attention. Every figure comes from the status.
import type { DiskJson } from '../../../lib/api/backup-disks.ts';
import type { RestoreDisksJson } from '../../../lib/api/restore-offers.ts';
import type { StatusJson } from '../../../lib/api/status.ts';
import { command } from '../../../lib/system/command.ts';
import { date, size } from '../../locales/format.ts';
import { attention as words, backupDisks, house, networkTrouble, unreachable } from '../../locales/later-texts.ts';

/** The one button of an item. */
export type Action = { readonly label: string } & (
  | { readonly kind: 'page'; readonly path: string }
  /** Opens a section of the advanced settings, which only that computer's own page can change. */
  | { readonly kind: 'settings'; readonly computer: Named; readonly section: string; readonly addsDisk?: boolean }
  /** Lists the songs that only this computer has. */
  | { readonly kind: 'songs'; readonly computer: Named }
  /** Explains something that can't be fixed from a browser. */
  | { readonly kind: 'advice'; readonly text: string; readonly command?: string }
);

export interface Item {
  readonly text: string;
  readonly action: Action;
}

export interface Assessment {
  readonly answer: string;
  /** Names the offline computers that the answer relies on. */
  readonly notes: readonly string[];
  /** The most urgent come first. */
  readonly items: readonly Item[];
}

interface Named {
  readonly id: string;
  readonly name: string;
}

const nameOf = ({ id, name }: Named): string => name || id.slice(0, 8);

const settings = (label: string, computer: Named, section: string): Action & { readonly kind: 'settings' } => ({
  kind: 'settings',
  label,
  computer: { id: computer.id, name: nameOf(computer) },
  section,
});

const addDisk = (computer: Named): Action => ({ ...settings(backupDisks.add, computer, 'copies'), addsDisk: true });

const openTrash: Action = { kind: 'page', label: words.openTrash, path: '/recovery' };

const advice = (text: string, run?: string): Action => ({ kind: 'advice', label: words.howToFix, text, command: run });

function answerOf({ copies, catalog }: StatusJson, backups?: RestoreDisksJson): string {
  if (backups?.disks.some(({ offered, missing }) => offered || (backups.isBusy && missing.songs > 0)))
    return house.notRestored;
  // Files that the scan hasn't reached are missing from the total.
  if (!copies?.protection || catalog.scanning || catalog.indexingPercent != null) return house.counting;
  const { songs, total } = copies.protection;
  if (total === 0) return house.empty;
  if (songs === total) return house.allSafe;
  return songs === 0 ? house.noneSafe : house.someSafe(songs, total);
}

function* vanishedSongs({ trash }: StatusJson): Iterable<Item> {
  if (trash?.massDeletion)
    yield { text: words.vanished(trash.massDeletion.songs, date(trash.massDeletion.atMs)), action: openTrash };
  if (trash?.wipedTags) yield { text: words.wipedTags(trash.wipedTags), action: openTrash };
}

function* songsWithoutOriginal({ copyOnly, verification, peer }: StatusJson): Iterable<Item> {
  // A damaged song also exists only as copies, and repairing it is better than restoring it.
  if (copyOnly?.songs && !verification?.damaged)
    yield { text: words.copyOnly(copyOnly.songs), action: settings(words.restoreFiles, peer, 'copy-only') };
}

function* badFiles({ copies, verification, peer, disk = 'ok' }: StatusJson): Iterable<Item> {
  if (disk !== 'ok') yield { text: words.disk[disk](peer.name), action: advice(words.diskAdvice[disk]) };
  const unreadable = copies?.unreadable ?? [];
  for (const computer of unreadable.filter(({ folders }) => folders > 0)) {
    const text = words.unreadableFolders(nameOf(computer), computer.folders, computer.folderNames);
    yield { text, action: settings(words.checkFolders, computer, 'folders') };
  }
  const damaged = new Map<string, Named>(unreadable.filter(({ folders }) => folders === 0).map((one) => [one.id, one]));
  if (verification?.damaged) damaged.set(peer.id, peer);
  for (const computer of damaged.values())
    yield { text: words.damaged(nameOf(computer)), action: settings(words.repair, computer, 'damaged') };
}

function* offlineSongs({ copies, members, offline = [], unreachable: cutOff = [] }: StatusJson): Iterable<Item> {
  if (!copies?.missing) return;
  const absent = [...offline, ...members.filter(({ state }) => state === 'dead' || state === 'left')];
  for (const { id, only } of copies.machines ?? []) {
    const computer = absent.find((one) => one.id === id);
    if (!computer || only === 0) continue;
    const say = cutOff.some((one) => one.id === id) ? words.unreachableWithSongs : words.offWithSongs;
    const action: Action = { kind: 'songs', label: words.showSongs, computer: { id, name: nameOf(computer) } };
    yield { text: say(nameOf(computer), only), action };
  }
}

function absence(text: string, { seenAtMs, onlyThere }: DiskJson): string {
  const lastSeen = seenAtMs !== null && words.lastSeen(date(seenAtMs));
  return [text, lastSeen, onlyThere > 0 && backupDisks.onlyThere(onlyThere)].filter(Boolean).join(' ');
}

/** A disk in a drawer only needs attention once the house depends on it for something. */
function diskProblem(disk: DiskJson, hasUnsafeSongs: boolean): Item | undefined {
  const { name, computer, state, sharedBy = [] } = disk;
  if (disk.cannotPause)
    return { text: backupDisks.cannotPause(name, computer.name), action: advice(backupDisks.unshare(sharedBy)) };
  if (sharedBy.length > 0) return { text: backupDisks.shared(name), action: advice(backupDisks.unshare(sharedBy)) };
  if (state === 'full') return { text: backupDisks.full(name, size(disk.neededBytes)), action: addDisk(computer) };
  if (state === 'unrecognised') return { text: backupDisks.unrecognised(name), action: addDisk(computer) };
  if (state === 'failing')
    return { text: backupDisks.failing(name), action: advice(`${words.diskAdvice.failing} (${disk.error})`) };
  if (state === 'overdue' || (state === 'unplugged' && (hasUnsafeSongs || disk.onlyThere > 0)))
    return { text: absence(backupDisks[state](name), disk), action: advice(backupDisks.connect) };
  if (state === 'paused' && hasUnsafeSongs)
    return { text: backupDisks.paused(name), action: settings(words.checkDisk, computer, 'copies') };
  if (disk.mayBeSeparate)
    return { text: backupDisks.cannotTell(name), action: settings(words.checkDisk, computer, 'copies') };
  return disk.isSameDisk ? { text: backupDisks.sameDisk(name), action: addDisk(computer) } : undefined;
}

function* disks({ copies, copiesDiskMissing, peer }: StatusJson): Iterable<Item> {
  if (!copies?.protection) return;
  const { songs, total, backupDisk, backupDisks: all = [] } = copies.protection;
  for (const disk of all) {
    if (disk.heldSongs > 0) yield { text: backupDisks.held(disk.name, disk.heldSongs), action: openTrash };
    const problem = diskProblem(disk, songs < total);
    if (problem) yield problem;
  }
  if (copiesDiskMissing && !backupDisk)
    yield { text: words.copiesDisk(peer.name), action: settings(words.checkCopies, peer, 'copies') };
}

function* missingCopies({ copies, peer }: StatusJson): Iterable<Item> {
  if (!copies?.protection) return;
  const { shortfall, protection, wanted, toDo } = copies;
  if (shortfall) {
    const [computer] = shortfall.computers;
    const target = computer ?? peer;
    const label = words.makeSpace(nameOf(target));
    const isOlder = computer?.suggestedCacheBytes === null;
    const action = isOlder ? advice(words.restartOlder(nameOf(target))) : settings(label, target, 'copies');
    yield { text: words.shortfall(shortfall.songs, size(shortfall.bytes)), action };
    return;
  }
  const unsafe = protection.total - protection.songs;
  if (unsafe === 0) return;
  const item = (text: string, label: string): Item => ({ text, action: settings(label, peer, 'copies') });
  const needsDisk = (text: string): Item => ({ text, action: addDisk(peer) });
  const { backupDisks: all = [], isOnlyComputer } = protection;
  const [distant] = copies.elsewhere ?? [];
  if (all.some(({ state }) => state === 'copying')) yield item(words.copying(unsafe), words.checkCopies);
  // That disk's own item says what would help.
  else if (all.some((disk) => diskProblem(disk, true))) return;
  else if (isOnlyComputer && all.length === 0) yield needsDisk(words.onlyComputer(peer.name));
  else if (protection.sameDisk === unsafe) yield needsDisk(words.sameDisk(unsafe));
  else if (wanted === 1 && !isOnlyComputer) yield item(words.copiesOff(unsafe), words.turnOnCopies);
  else if (toDo > 0) yield item(words.copying(unsafe), words.checkCopies);
  else if (all.some(({ state }) => state === 'waiting'))
    yield { text: words.noCopy(unsafe), action: advice(backupDisks.waiting) };
  else yield needsDisk(distant ? `${words.noCopy(unsafe)} ${words.elsewhere(nameOf(distant))}` : words.noCopy(unsafe));
}

function* connections({ network, peer, unreachable: cutOff = [] }: StatusJson): Iterable<Item> {
  const stillOpen = network.joining?.filter(({ state }) => state === 'open').map(({ name }) => name) ?? [];
  if (stillOpen.length > 0) {
    const action: Action = { kind: 'page', label: words.finishPrivate, path: '/house#people' };
    yield { text: words.stillOpen(stillOpen), action };
  }
  if (network.finding) {
    const cause = networkTrouble.causes[network.finding.id as keyof typeof networkTrouble.causes] ?? '';
    const text = `${networkTrouble.trouble(peer.name)} ${cause}`;
    yield { text, action: advice(networkTrouble.whatToDo(peer.name), `${command()} doctor`) };
  }
  for (const { name, viaName, cause, tunnel } of cutOff) {
    const names = { here: peer.name, name, tunnel: tunnel ?? '' };
    const text = `${unreachable.cannotReach(names)} ${unreachable.connected(name, viaName)}`;
    yield { text, action: advice(unreachable.advice[cause]?.(names) ?? '') };
  }
}

// Reconnecting a folder brings its originals back, so that advice comes before restoring them.
const CHECKS = [vanishedSongs, badFiles, songsWithoutOriginal, offlineSongs, disks, missingCopies, connections];

export const assess = (status: StatusJson, backups?: RestoreDisksJson): Assessment => ({
  answer: answerOf(status, backups),
  notes: status.copies?.protection?.offline.map((one) => house.reliesOn(nameOf(one), date(one.seenAtMs))) ?? [],
  items: CHECKS.flatMap((check) => [...check(status)]),
});
