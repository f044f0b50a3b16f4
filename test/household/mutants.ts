// Faults that the product once had or could easily get, and that the simulation has to find:
// `npm run simulate -- household --mutants`.
import type { Mutation } from '../sim/mutation.ts';
import { FAULTS } from '../sim/mutations/faults.ts';

interface Mutant extends Mutation {
  /** Actions that tend to reveal it when they follow each other. Stories that have them early are played first. */
  readonly revealedBy: readonly string[];
  /** Where whole stories reveal it too rarely, these steps of one story are played instead. */
  readonly excerpt?: { readonly seed: number; readonly steps: readonly number[] };
}

const fault = (name: string, revealedBy: readonly string[]): Mutant => ({
  ...(FAULTS.find((each) => each.name === name) as Mutation),
  revealedBy,
});

const SONG_MUTANTS: readonly Mutant[] = [
  {
    ...fault('last-copy-swept', ['leave', 'changeNetwork', 'passMonth']),
    excerpt: { seed: 370, steps: [0, 1, 2, 3, 29, 30, 31, 32] },
  },
  {
    name: 'copies-not-brought',
    why: '--bring leaves behind the songs that exist only as copies.',
    revealedBy: ['leave', 'changeNetwork'],
    excerpt: { seed: 266, steps: [0, 1, 2, 3, 10, 17, 21, 35, 36] },
    patches: [{ file: 'peer/core/networks/migration.ts', find: 'await leftBehind.toBring(move)', replace: '[]' }],
  },
  {
    name: 'leave-trusts-records',
    why: 'leave says that it is safe without having the copies read.',
    revealedBy: ['damageCopy', 'leave'],
    excerpt: { seed: 18, steps: [0, 1, 3, 4, 11, 12] },
    patches: [
      {
        file: 'peer/verification/departure-check.ts',
        find: '(await this.#options.verify(file, signal))',
        replace: "'intact'",
      },
    ],
  },
  fault('damaged-original-wins', ['damageOriginal', 'verify']),
  fault('truncated-original-wins', ['truncate', 'play']),
  {
    name: 'wiping-deletes-songs',
    why: 'Deleting the files on a computer that has left deletes its songs for everyone.',
    revealedBy: ['leave'],
    excerpt: { seed: 258, steps: [0, 1, 2, 3, 8] },
    patches: [
      {
        file: 'peer/replication/own-registers.ts',
        find: '!(await this.#hasCopyElsewhere(song)) || !this.#leaving',
        replace: 'true',
      },
    ],
  },
  {
    name: 'unreadable-files-count',
    why: 'The files on an unplugged disk still count as protection.',
    revealedBy: ['unplugDisk'],
    patches: [
      {
        file: 'peer/copies/holders/unreadable-files.ts',
        find: 'await this.#find(unreadable)',
        replace: 'new Map()',
      },
    ],
  },
  {
    ...fault('trash-trusts-deleting-clock', ['setClockWrong', 'deleteSong']),
    excerpt: { seed: 106, steps: [0, 1, 3, 4, 43, 44] },
  },
];

const PROTECTION_RULE = 'peer/copies/protection/rule.ts';

const DISK_MUTANTS: readonly Mutant[] = [
  {
    name: 'nas-counts-twice',
    why: 'Two computers that mount one NAS folder count as two places.',
    revealedBy: ['setUpWithNas', 'addAlbum', 'addAlbum', 'shareFolder'],
    patches: [
      {
        file: PROTECTION_RULE,
        find: 'return spares.some(',
        replace: 'return owners.filter(view.includes).length > 1 || spares.some(',
      },
    ],
  },
  {
    name: 'mirrors-get-no-spare',
    why: 'A song in two mirrored folders gets no spare, so deleting it loses it.',
    revealedBy: ['shareFolder', 'waitForSpares', 'deleteInTurns'],
    patches: [{ file: PROTECTION_RULE, find: '!copiers.includes(peer)', replace: 'false' }],
  },
  {
    name: 'shares-are-one-disk',
    why: 'The albums that a share loses with one of its drives count as deleted, because the other albums are unchanged.',
    revealedBy: ['setUpWithNas'],
    patches: [{ file: 'storage/scanner/vanished-songs.ts', find: 'songs > rule.songsMax', replace: 'false' }],
  },
  fault('one-disk-counts-twice', ['addComputer', 'addAlbum', 'addAlbum', 'addBackupFolder']),
];

const SERIES = 'peer/recovery/disk-data/series.ts';

const BACKUP_MUTANTS: readonly Mutant[] = [
  {
    name: 'full-disk-evicts',
    why: 'A full disk removes songs that it has, to make room for new ones.',
    revealedBy: ['deleteSong', 'fillBackupDisk', 'addAlbum', 'waitForBackups'],
    patches: [
      { file: 'peer/backup-disks/tidy-plan.ts', find: 'of expired.sort(', replace: 'of index.songs.toSorted(' },
    ],
  },
  {
    name: 'mass-deletion-reaches-disk',
    why: 'Deleting most songs takes them out of the backup, although nobody confirmed it.',
    revealedBy: ['deleteMostSongs', 'swapBackupDisks'],
    patches: [{ file: 'peer/backup-disks/deletions.ts', find: 'isMassDeletion &&', replace: 'false &&' }],
  },
  {
    name: 'unshared-backup-is-trashed',
    why: 'Emptying the trash erases the songs of a backup that is no longer shared as a music folder.',
    revealedBy: ['stopSharingBackup', 'emptyTrash'],
    patches: [
      {
        file: 'peer/core/this-computer/local-music.ts',
        find: 'this.foldersInBackups.stillHas(file.path, cause)',
        replace: 'false',
      },
    ],
  },
  {
    name: 'disk-known-by-path',
    why: 'A disk is taken for the one that had its mount point before.',
    revealedBy: ['addAlbum', 'swapBackupDisks', 'waitForBackups'],
    patches: [
      {
        file: 'peer/backup-disks/connected-disk.ts',
        find: 'identity?.id === this.id &&',
        replace: 'Boolean(identity) || false &&',
      },
    ],
  },
  {
    name: 'largest-data-restores',
    why: "A second rebuild brings back the first computer's likes and playlists, because there were more of them.",
    revealedBy: ['rebuildWithData', 'unlike', 'deletePlaylist', 'saveUserData'],
    patches: [{ file: SERIES, find: 'rankOf(b) - rankOf(a) || ', replace: '' }],
  },
  {
    name: 'new-database-outranks',
    why: "A computer that hasn't restored a disk's user data replaces it with its own.",
    revealedBy: ['rebuildFromDisk', 'like', 'saveUserData', 'restoreEveryDisk'],
    patches: [{ file: SERIES, find: 'return isIncluded', replace: 'return true' }],
  },
];

const LOSS_MUTANTS: readonly Mutant[] = [
  fault('unshared-song-is-sent', ['stopSharing']),
  {
    name: 'deletion-needs-no-evidence',
    why: "A dead disk's songs count as deleted once the music folder has other files.",
    revealedBy: ['replaceDiskWithAlbum'],
    patches: [{ file: 'storage/scanner/folders/evidence.ts', find: "'away' : 'lost'", replace: "'away' : 'deleted'" }],
  },
  {
    name: 'dead-link-is-deletion',
    why: 'Songs whose files are links to an unplugged disk count as deleted.',
    revealedBy: ['unplugLinkedFiles'],
    patches: [{ file: 'storage/scanner/folders/evidence.ts', find: 'if (isDeadLink)', replace: 'if (false)' }],
  },
];

const PEOPLE_MUTANTS: readonly Mutant[] = [
  {
    name: 'bring-unites-namesakes',
    why: '--bring takes two people with the same name for one.',
    revealedBy: ['switchListening', 'moveIn'],
    patches: [
      {
        file: 'peer/core/networks/people/arrivals.ts',
        find: 'sharedGuest(from)',
        replace: 'residents.find(({ profile }) => profile === from.profile)',
      },
    ],
  },
  {
    name: 'restore-takes-old-visibility',
    why: 'A playlist that was made private and deleted returns from a backup as shared.',
    revealedBy: ['dropPlaylist', 'loadBackup'],
    patches: [
      {
        file: 'peer/user-data/playlists/playlist-backup.ts',
        find: 'strictest(record.visibility, ...earlier)',
        replace: 'record.visibility',
      },
      { file: 'peer/user-data/playlists/playlist-details.ts', find: 'all.earlierIds.get(id)', replace: 'undefined' },
    ],
  },
  {
    name: 'open-needs-no-consent',
    why: "network open takes everyone's private data along.",
    revealedBy: ['hidePlaylist', 'switchListening', 'openNetwork'],
    patches: [{ file: 'peer/core/networks/people/transfer.ts', find: "exposed === 'everyone'", replace: 'true' }],
  },
  {
    name: 'app-publishes-playlist',
    why: 'An edit that comes with public=true publishes a private playlist.',
    revealedBy: ['hidePlaylist', 'editInApp'],
    patches: [{ file: 'peer/http/subsonic/playlists.ts', find: ' && (wasPublic || mayPublish)', replace: '' }],
  },
];

export const MUTANTS = [
  ...SONG_MUTANTS.map((mutant) => ({ ...mutant, topic: 'songs' as const })),
  ...DISK_MUTANTS.map((mutant) => ({ ...mutant, topic: 'disks' as const })),
  ...BACKUP_MUTANTS.map((mutant) => ({ ...mutant, topic: 'backups' as const })),
  ...LOSS_MUTANTS.map((mutant) => ({ ...mutant, topic: 'losses' as const })),
  { ...fault('busier-computer-loosens-privacy', ['hidePlaylistApart']), topic: 'privacy' as const },
  ...PEOPLE_MUTANTS.map((mutant) => ({ ...mutant, topic: 'people' as const })),
];
