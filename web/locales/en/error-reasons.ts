// Error messages by reason, for the forms that load after the first screen.
import type { ReasonTexts } from '../../../lib/error-reasons.ts';
import { common } from './common.ts';
import type { loginErrorReasons } from './errors.ts';

export const errorReasons: Omit<ReasonTexts, keyof typeof loginErrorReasons> = {
  notFullPath: 'That is not a full path. Enter it from the start of the disk.',
  cannotRead: ({ folder }) => `Couldn’t read ${folder}. Check its disk and its permissions.`,
  cannotWrite: ({ folder, why }) => `Couldn’t write to ${folder} (${why}).`,
  sharedByParent: ({ parent }) => `This folder is shared as part of ${parent}. Remove that folder first.`,
  sharedByLink: ({ link }) => `The link ${link} still shares this folder. Delete the link to stop that.`,
  wholeHome: 'That would share your whole home folder. Choose a folder inside it.',
  insideBackup: 'That folder is part of a backup. Choose a folder somewhere else.',
  diskTooSmall: ({ needed, free }) => `Not enough space: ${needed} needed, ${free} available. Choose a larger disk.`,
  diskNotConnected: 'That disk isn’t connected. Connect it and try again.',
  sameDisk: 'That backup is on the same disk as your music. Choose another disk.',
  stillScanning: 'This disk has a backup that may be yours. Try again when your music has been scanned.',
  noSpaceForCopies: 'There isn’t enough space for copies. Stop keeping something, or raise the limit.',
  badBackup: 'That file is damaged, incomplete or not a backup that this version can read. Nothing was changed.',
  restoreRunning: 'Other songs are still being put back. Wait for that to finish, or cancel it.',
  nothingToRestore: 'There’s nothing left to put back.',
  noMusicFolder: 'The music folders are empty or missing. Connect their disk, or add a folder.',
  originalsOnline: 'The computer that has these files is online. Copy them from it, or stop it and try again.',
  privateDataHeldBack:
    'Nothing was restored. Choose “Restore private data” on the computer’s page in House, then try again.',
  hasAccounts: 'People already log in to this house. Log in as an owner, then restore the disk’s playlists.',
  stillSyncing: 'Your library is still syncing. Try again in a moment.',
  alreadyReplacing: 'A computer is already being replaced. Wait for that to finish.',
  restoreFirst: 'Some of that computer’s songs haven’t been restored yet. Restore them first.',
  missingSongsChanged: 'The number of missing songs has changed. Review them and try again.',
  notReplaceable: 'Only an offline computer of this house can be replaced.',
  outdatedComputer:
    'That computer was running an old version just now. Update it, or stop it and try again in five minutes.',
  needsOwner: 'Log in as an owner, then try again.',
  needsComputerLogin: 'Open spotify-peer on the computer itself, and try again there.',
  needsPrivateHouse: 'Make your house private and add its people first.',
  noOwner: 'This house has no owner yet. Add yourself under People first.',
  resetElsewhere: ({ computer }) => `Reset this password on ${computer}, or ask an owner to change it.`,
  needsUpdate: ({ computers }) => common.needsUpdate(computers),
  passwordTooShort: ({ min }) => `A password must have at least ${min} characters.`,
  notPlaylist: 'That file is not a playlist. Choose an M3U, PLS, XSPF, WPL or NSP file.',
  followsFile: 'This playlist follows a file or folder. Change that, or detach the playlist from it.',
  partyLinkExpired: 'This invitation has expired. Ask someone at the party for a new one.',
  partyFull: 'This party is full.',
  partySongLimit: ({ max }) => `You can have ${max} songs in the queue at a time. Give the others a turn.`,
  hiddenAtParty: 'Someone at the party has hidden this song.',
  alreadyPlaying: 'That song is playing right now.',
  noCopyYet: 'Some songs have no copy yet. Try again in a moment.',
};
