// Texts about backups, restoring a computer and damaged files.
import type { RepairFailure } from '../../../lib/api/recovery.ts';
import { forEachCount, RESTORE_COUNTS } from '../../../lib/user-data/kinds.ts';
import { RESTORE_SKIPS, type SkipReason } from '../../../lib/user-data/restore-skips.ts';
import { common } from './common.ts';
import { counted, number, plural } from './intl.ts';

const files = counted({ one: 'file', other: 'files' });

export const backups = {
  restore: 'Restore',
  cancel: 'Cancel',
  files,

  copyOnly: 'Songs that exist only as copies',
  copyOnlyMore: 'Only spotify-peer can read them. Restore them to get ordinary files.',
  withoutOriginal: (songs: number): string =>
    `Damaged, unreadable or from a computer that is retiring or gone: ${common.songs(songs)}. A damaged file can be repaired on its own computer instead.`,
  leftBehind: (songs: number): string => `From a previous house, and not shared here: ${common.songs(songs)}.`,
  restoreAsFiles: 'Restore as files',

  computers: 'Lost computers',
  computersMore: 'Rebuild the music of a lost computer or disk from your other computers.',
  noComputers: 'No computer with music is offline.',
  failedDisk: 'Has a music disk failed?',

  backups: 'Backup files',
  backupsMore: 'Everyone’s playlists, likes, history and edits, including private ones. No music or passwords.',
  download: 'Export backup',
  upload: 'Restore from file',
  automatic: 'Daily backups',
  noAutomatic: 'None yet.',
  mergeTitle: 'Restore this backup?',
  mergeMore:
    'Anything in the backup that your library doesn’t have will be added, including playlists and likes that were removed since. Nothing is deleted.',
  tooLarge: 'That file is too large to be a backup.',
  merged: 'Restored from the backup:',
  nothingNew: 'Your library already has everything in that backup.',
  added: {
    ...forEachCount(RESTORE_COUNTS, ({ many }) => many.charAt(0).toUpperCase() + many.slice(1)),
    playlistSongs: 'Songs in playlists',
    hidden: 'Hidden music',
  },
  unknown: (songs: number): string =>
    `Not in your library: ${common.songs(songs)}. After you add the music, restore the backup again.`,
  exposed: 'Private playlists and listening are visible to everyone until you make your house private.',

  downloadOwn: 'Export your data',
  downloadOwnMore:
    'Your playlists, likes and history, including private ones, in an unencrypted file that you can restore in another house.',
  noOwnData: 'Nothing has been saved under this name yet, or your computers need an update.',

  whatToRestore: 'What to restore',
  wholeBackup: 'Everything',
  personCounts: ({ likes, plays, alarms }: Record<'likes' | 'plays' | 'alarms', number>): string =>
    `Likes: ${number(likes)} · Plays: ${number(plays)} · Alarms: ${number(alarms)}`,

  dataOnDisk: {
    label: 'Save playlists, likes and history on this disk',
    unencrypted:
      'The backups are unencrypted, so anyone who has the disk can read everyone’s data, including what is private. They contain no passwords, and stay on the disk if you turn this off.',
    outranked: 'A restore would choose this disk’s earlier playlists instead. You can combine them with yours:',
    saved: (date: string): string => `Last saved: ${date}.`,
    failed: (why: string): string => `Couldn’t save the backup (${why}).`,
  },

  whoseTitle: 'Whose data is this?',
  whoseMore: (name: string): string =>
    `This backup holds the data of ${name}, which could be mixed up with that of someone here. Enter their name if it’s the same person, or else a new one.`,
  whoseLabel: 'Restore under the name',
  accountsTitle: 'Are these the same people?',
  accountsMore: (names: string): string =>
    `These people will get the private playlists or listening of those with the same names in the backup: ${names}. This can’t be undone.`,
  samePeople: 'They’re the same people',
  restoreAnyway: 'Restore the private data anyway',
  privateAccounts: (names: string): string => `People who got private data because their names match: ${names}.`,
  restoredTo: (name: string, profile: string): string => `The data of ${name} is under the name ${profile}.`,

  incompleteStations: (names: string): string =>
    `You’ll need to enter these stations’ addresses again, because possible tokens and passwords were left out: ${names}.`,
  nothingAdded: 'Nothing was added from that backup.',
  addedOther: (count: number): string => `Names, covers and other details: ${number(count)}`,
  skipped: 'Not restored:',
  skipReasons: {
    ...RESTORE_SKIPS,
    playlistFull: 'Songs that don’t fit into a full playlist',
  } as Record<SkipReason, string>,
};

export const damage = {
  title: 'Damaged files',
  notChecked: (computer: string): string => `The files on ${computer} haven’t had a full check yet.`,
  checked: (computer: string, date: string): string => `The files on ${computer} were last checked on ${date}.`,
  damaged: (count: number): string => `${files(count)} ${plural(count, { one: 'is', other: 'are' })} damaged:`,
  more: (count: number): string => `And ${number(count)} more.`,
  accept: 'Keep changes',
  acceptMore: 'Only do this if you changed the audio on purpose. Any copy of the previous audio moves to the trash.',
  accepted: (count: number): string => `Kept the changes to ${files(count)}.`,
  check: 'Check now',
  running: 'Checking files',
  progress: (done: number, total: number): string => `Checked ${number(done)} of ${files(total)}`,
  cancel: 'Cancel',
  repair: 'Repair',
  repairTitle: (count: number): string => `Repair ${files(count)}?`,
  repairMore: 'Each file is replaced with a good copy. The damaged one stays beside it, with the ending “.damaged”.',
  intact: (count: number): string => `No damage was found in ${files(count)}.`,
  repaired: (count: number): string => `Repaired ${files(count)}.`,
  replaced: (count: number): string => `Damaged copies replaced: ${number(count)}.`,
  unreadable: (count: number): string => `Couldn’t read ${files(count)}.`,
  cancelled: 'The check was cancelled.',
  failed: (why: string): string => `The check stopped: ${why}.`,
  damagedCopy: 'The copy is damaged. It will be replaced when a computer that has the song is online.',
  failures: {
    'no-copy': 'No good copy was found. Replace the file from a backup.',
    offline: 'The good copy is on an offline computer. Turn it on, then try again.',
    'disk-full': 'The music disk is full.',
    unwritable: 'Can’t write to the music folder.',
  } satisfies Record<RepairFailure, string>,
};
