// Texts about whose data a backup holds, and what a restore left out. They are part of the `recovery` group.
import { RESTORE_SKIPS, type SkipReason } from '../../../lib/restore-skips.ts';
import { number } from './intl.ts';

export const backupTexts = {
  downloadOwn: 'Download your data',
  downloadOwnMore:
    'Your playlists, likes and listening history, including private ones, in a file that you can restore in another home. It isn’t encrypted.',
  noOwnData: 'Nothing has been saved under this name yet, or this computer needs an update.',

  whatToRestore: 'What to restore',
  wholeBackup: 'Everything',
  personCounts: ({ likes, plays, alarms }: Record<'likes' | 'plays' | 'alarms', number>): string =>
    `Likes: ${number(likes)} · Plays: ${number(plays)} · Alarms: ${number(alarms)}`,

  dataOnDisk: {
    label: 'Save playlists, likes and history on this disk',
    question: 'Also save playlists, likes and history?',
    unencrypted:
      'The daily backups are unencrypted, so anyone who has the disk can read everyone’s data, including what is private. They contain no passwords, and stay on the disk if you turn this off.',
    agree: 'Save on this disk',
    saved: (date: string): string => `Last saved: ${date}.`,
    failed: (why: string): string => `Couldn’t save the backup (${why}).`,
  },
  fromDisk: {
    title: 'Restore from a backup disk',
    choose: 'Choose backup disk',
    next: 'Continue',
    notFound: 'There are no copies in that folder. Choose the one that contains “spotify-peer copies”.',
    to: 'Folder for the restored music',
    withData: (names: string, date: string): string =>
      `Music, and the playlists, likes and history of ${names} (${date})`,
    onlyMusic: 'Only music',
    unreadable: 'Some backups on this disk are damaged or can’t be read, so they aren’t listed.',
    wasPrivate:
      'This backup is from a private network, so yours will be made private first. The disk holds no passwords.',
    password: (name: string): string => `New password for ${name}`,
  },

  whoseTitle: 'Whose data is this?',
  whoseMore: (name: string): string =>
    `This backup holds the data of ${name}, which could be mixed up with that of someone here who has or had the same name. Enter that name if it’s the same person, or else a new one.`,
  whoseLabel: 'Restore to profile',
  accountsTitle: 'Are these the same people?',
  accountsMore: (names: string): string =>
    `These accounts will get the private playlists or listening of the people with the same names in the backup: ${names}. This can’t be undone.`,
  samePeople: 'They’re the same people',
  restoreAnyway: 'Restore the private data anyway',
  privateAccounts: (names: string): string => `Accounts that got private data because their names match: ${names}.`,
  restoredTo: (name: string, profile: string): string => `The data of ${name} is in the profile ${profile}.`,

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
