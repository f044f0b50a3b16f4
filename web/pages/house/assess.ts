// Answers "is my music safe?" and lists what needs attention. Every figure comes from the status.
import type { StatusJson } from '../../../lib/api/status.ts';
import { command } from '../../../lib/system/command.ts';
import { date, size } from '../../locales/format.ts';
import { attention as words, house, networkTrouble, unreachable } from '../../locales/later-texts.ts';

/** The one button of an item. */
export type Action = { readonly label: string } & (
  | { readonly kind: 'page'; readonly path: string }
  /** Opens a section of the advanced settings, which only that computer's own page can change. */
  | { readonly kind: 'settings'; readonly computer: Named; readonly section: string }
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

const settings = (label: string, computer: Named, section: string): Action => ({
  kind: 'settings',
  label,
  computer: { id: computer.id, name: nameOf(computer) },
  section,
});

const advice = (text: string, run?: string): Action => ({ kind: 'advice', label: words.howToFix, text, command: run });

function answerOf({ copies, catalog }: StatusJson): string {
  // Files that the scan hasn't reached are missing from the total.
  if (!copies?.protection || catalog.scanning || catalog.indexingPercent != null) return house.counting;
  const { songs, total } = copies.protection;
  if (total === 0) return house.empty;
  if (songs === total) return house.allSafe;
  return songs === 0 ? house.noneSafe : house.someSafe(songs, total);
}

function* vanishedSongs({ trash }: StatusJson): Iterable<Item> {
  const action: Action = { kind: 'page', label: words.openTrash, path: '/recovery' };
  if (trash?.massDeletion)
    yield { text: words.vanished(trash.massDeletion.songs, date(trash.massDeletion.atMs)), action };
  if (trash?.wipedTags) yield { text: words.wipedTags(trash.wipedTags), action };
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

function* backupDisk({ copies, peer }: StatusJson): Iterable<Item> {
  const disk = copies?.protection?.backupDisk;
  if (!disk || disk.state === 'connected') return;
  if (disk.state === 'same-disk') {
    yield { text: words.ownDisk(peer.name), action: settings(words.chooseDisk, peer, 'copies') };
    return;
  }
  const sentences = [
    words[disk.state](peer.name),
    disk.seenAtMs !== null && words.lastSeen(date(disk.seenAtMs)),
    disk.onlyThere > 0 && words.onlyThere(disk.onlyThere),
  ];
  yield { text: sentences.filter(Boolean).join(' '), action: settings(words.checkDisk, peer, 'copies') };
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
  if (protection.isOnlyComputer && !protection.backupDisk) yield item(words.onlyComputer(peer.name), words.addDisk);
  else if (protection.sameDisk === unsafe) yield item(words.sameDisk(unsafe), words.addDisk);
  else if (wanted === 1 && !protection.isOnlyComputer) yield item(words.copiesOff(unsafe), words.turnOnCopies);
  else yield item((toDo > 0 ? words.copying : words.noCopy)(unsafe), words.checkCopies);
}

function* connections({ network, peer, unreachable: cutOff = [] }: StatusJson): Iterable<Item> {
  const stillOpen = network.joining?.filter(({ state }) => state === 'open').map(({ name }) => name) ?? [];
  if (stillOpen.length > 0) {
    const action: Action = { kind: 'page', label: words.finishPrivate, path: '/settings/house#people' };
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
const CHECKS = [vanishedSongs, badFiles, songsWithoutOriginal, offlineSongs, backupDisk, missingCopies, connections];

export const assess = (status: StatusJson): Assessment => ({
  answer: answerOf(status),
  notes: status.copies?.protection?.offline.map((one) => house.reliesOn(nameOf(one), date(one.seenAtMs))) ?? [],
  items: CHECKS.flatMap((check) => [...check(status)]),
});
