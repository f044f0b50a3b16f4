// Texts of the Restore page, and of the card that offers a restore.
import { forEachCount, OFFERED_COUNTS } from '../../../lib/user-data/kinds.ts';
import { type Missing, missingList } from '../shared/missing.ts';
import { common } from './common.ts';
import { counted } from './intl.ts';

const list = missingList('en-GB', {
  songs: common.songs,
  ...forEachCount(OFFERED_COUNTS, ({ one, many }) => counted({ one, other: many })),
});

const isOne = (missing: Missing): boolean =>
  OFFERED_COUNTS.reduce((sum, { name }) => sum + missing[name], missing.songs) === 1;

export const restore = {
  offer: (disk: string, missing: Missing): string =>
    `${disk} has ${list(missing)} that ${isOne(missing) ? 'isn’t' : 'aren’t'} here.`,
  title: 'Restore',
  fromBackup: 'Restore from a backup',
  dismiss: 'Dismiss',
  everything: 'Restore everything',
  look: 'Find backup',
  looking: 'Looking for backups…',
  notFound: 'There’s no backup in that folder. Enter the one that contains “spotify-peer backup”.',
  from: (disk: string): string => `Restore from ${disk}`,
  amount: (songs: number, size: string): string => `${common.songs(songs)} · ${size}`,
  free: (size: string): string => `${size} free`,
  mayNotFit: 'The music may not fit. Free up some space, or choose another folder.',
  onlyMissing: 'Only what’s missing is added. Nothing is overwritten or deleted.',
  unreadable: 'Some backups on this disk are damaged or can’t be read, so recent changes may be missing.',
  wasPrivate: 'This backup is from a private house, so yours has to become private first.',
  goPrivate: 'Make private and restore',
  who: 'Who are you?',
  ownerMore: 'You’ll be an owner. Passwords can’t be restored, so choose a new one.',
  ownerAgain: 'This restore was interrupted. To finish it, enter your password.',
  recoverDatabase: 'Recover database',
  recoverMore:
    'spotify-peer restarts and keeps everything that is still readable. The rest comes from your other computers, ' +
    'or from the daily backup if you have only this one. Your music files aren’t changed.',
  recoverPrivate:
    'Passwords and recent privacy changes may be lost. The house stays private, and you stay logged in here.',
  recovered: 'Database recovered',
  recoveredBackup: 'What was missing has been added from the daily backup. Newer changes may be lost.',
  recoveredOthers: 'Turn on your other computers. They send back the rest, including any logins.',
  recoveredOffer: 'If something stays missing, restore a backup. That may bring back things that you deleted.',
  damagedKept: 'The damaged database is kept in:',
  inviteOthers: 'Send the others their invitations now, so that they can choose new passwords.',
  send: (name: string): string => `Send this link only to ${name}. It works once.`,
  finish: 'Finish restoring',
  keepBackingUp: (disk: string): string => `Keep backing up to ${disk}`,
  keepMore: 'Includes playlists, likes and history, which anyone who has the disk can read.',
  continueAs: (name: string): string => `Continue as ${name}`,
  someoneElse: 'Someone else',
  done: 'Done',
};
