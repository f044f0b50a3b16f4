// The web app's text for each kind of problem.
import type { DiskJson } from '../../../lib/api/backup-disks.ts';
import type { Problem, ProblemKind } from '../../../lib/problems/kinds.ts';
import { shownName } from '../../api/computer-names.ts';
import { date, moment, size } from '../../locales/format.ts';
import {
  access,
  attention as words,
  backupDisks,
  goPrivate,
  networkTrouble,
  restore,
  unreachable,
} from '../../locales/later-texts.ts';
import { heldText } from '../backup-disks/held-text.ts';

/** The first sentence is the heading of a banner. */
type Sentences = readonly [string, ...(string | false | undefined)[]];

const absence = (
  text: (disk: string, computer: string) => string,
  { name, computer, seenAtMs, onlyThere }: DiskJson,
): Sentences => [
  text(name, computer.name),
  seenAtMs !== null && words.lastSeen(moment(seenAtMs)),
  onlyThere > 0 && backupDisks.onlyThere(onlyThere),
];

const TEXTS: { readonly [K in ProblemKind]: (problem: Problem<K>) => Sentences } = {
  'database-damaged': ({ computer }) => [words.databaseDamaged(computer.name), words.databaseDamagedMore],
  'database-loss': ({ computer, noticedAtMs }) => [words.lost(computer.name, date(noticedAtMs)), words.lostMore],
  'cannot-save': ({ computer, cause }) => [words.disk[cause](computer.name)],
  'mass-deletion': ({ songs, atMs, withoutCopy }) => [
    words.vanished(songs, date(atMs)),
    withoutCopy === songs ? words.notBackedUp : words.vanishedMore,
  ],
  'wiped-tags': ({ songs }) => [words.wipedTags(songs)],
  'unreadable-folders': (one) => [
    words.unreadableFolders(one.computer.name, one.folders, one.folderNames),
    one.canRestore && words.ifGone,
  ],
  'lost-songs': ({ computer, songs }) => [words.lostSongs(computer.name, songs), words.lostSongsMore],
  'ignored-songs': ({ computer, songs }) => [words.ignoredSongs(computer.name, songs)],
  'damaged-files': ({ computer }) => [words.damaged(computer.name)],
  'unreadable-files': ({ computer }) => [words.damaged(computer.name)],
  'copy-only': ({ songs }) => [words.copyOnly(songs)],
  away: ({ computer, asksIfHome }) =>
    asksIfHome ? [access.isHome, access.isHomeMore] : [access.away(computer.name), access.awayMore],
  exposed: ({ host }) => [access.exposed, access.exposedMore(host)],
  closed: ({ computer, by }) => [goPrivate.closed(computer.name, by.name), goPrivate.closedMore],
  'private-nearby': ({ nearby }) => [access.nearby(nearby.map(({ name }) => name).join(', '), nearby.length)],
  'still-open': ({ names }) => [words.stillOpen(names)],
  'locked-out': ({ person }) => [access.locked(person.name)],
  'restore-offer': ({ offer }) => [restore.offer(offer.name, offer.missing)],
  'files-on-retiring': ({ songs }) => [words.filesOnRetiring(songs)],
  'left-behind': ({ computer, songs }) => [words.leftBehind(computer.name, songs)],
  'trash-at-risk': ({ songs }) => [words.trashAtRisk(songs)],
  'offline-songs': ({ computer, songs, isUnreachable }) => [
    (isUnreachable ? words.unreachableWithSongs : words.offWithSongs)(computer.name, songs),
  ],
  'disk-holds-deleted': ({ disk }) => [heldText(disk)],
  'disk-shared': ({ disk }) => [backupDisks.shared(disk.name)],
  'disk-full': ({ disk }) => [backupDisks.full(disk.name, size(disk.neededBytes))],
  'disk-unrecognised': ({ disk }) => [backupDisks.unrecognised(disk.name)],
  'disk-failing': ({ disk }) => [backupDisks.failing(disk.name)],
  'disk-overdue': ({ disk }) =>
    absence(disk.isComputerOffline ? backupDisks.offlineTooLong : backupDisks.overdue, disk),
  'disk-unplugged': ({ disk }) =>
    absence(disk.isComputerOffline ? backupDisks.whileOffline : backupDisks.unplugged, disk),
  'disk-paused': ({ disk }) => [backupDisks.paused(disk.name)],
  'disk-unconfirmed': ({ disk }) => [backupDisks.cannotTell(disk.name)],
  'disk-not-separate': ({ disk }) => [backupDisks.sameDisk(disk.name)],
  'disk-data-failed': ({ disk }) => [words.dataFailed(disk.name)],
  'disk-data-outranked': ({ disk }) => [words.dataOutranked(disk.name)],
  'disk-data-nowhere': ({ disk }) => [words.dataNowhere(disk.name)],
  'copies-disk-missing': ({ computer }) => [words.copiesDisk(computer.name)],
  'no-space': ({ shortfall }) => [words.shortfall(shortfall.songs, size(shortfall.bytes))],
  'no-backup': ({ computer }) => [words.onlyComputer(computer.name)],
  'copies-on-same-disk': ({ songs }) => [words.sameDisk(songs)],
  'checking-files': ({ computer }) => [words.checkingFiles(computer.name)],
  'copies-off': ({ songs }) => [words.copiesOff(songs)],
  'backup-waiting': ({ songs }) => [words.noBackup(songs)],
  'no-copy': ({ songs, distant }) => [words.noBackup(songs), distant && words.elsewhere(distant.name)],
  'not-joined': ({ names }) => [words.notJoined(names)],
  'assumed-network': ({ computer, lan }) => [words.assumed(computer.name, lan.subnet)],
  'network-trouble': ({ computer, finding }) => [
    networkTrouble.trouble(computer.name),
    networkTrouble.causes[finding.id as keyof typeof networkTrouble.causes],
  ],
  unreachable: ({ computer, member: { name, via, viaName } }) => [
    unreachable.cannotReach({ here: computer.name, name, tunnel: '' }),
    unreachable.connected(name, shownName({ id: via, name: viaName })),
  ],
  'sync-failing': ({ computer, other }) => [words.syncFailing(computer.name, other.name)],
  'other-version': ({ other }) => [
    (other.isOutdated ? words.outdated : words.otherVersion)(other.name || other.address),
  ],
  'missing-libraries': ({ names }) => [words.missingLibraries(names)],
  copying: ({ songs }) => [words.copying(songs)],
  leaving: ({ computer }) => [words.leaving(computer.name)],
  'untrusted-network': ({ lan }) => [words.untrusted(`${lan.subnet} (${lan.interface})`)],
  'other-house': ({ other }) => [words.apart(other.name)],
  'not-verifying': ({ computer }) => [words.notVerifying(computer.name)],
};

export const sentencesOf = (problem: Problem): string[] =>
  (TEXTS[problem.kind] as (one: Problem) => Sentences)(problem).filter((sentence) => typeof sentence === 'string');
