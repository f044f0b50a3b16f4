// Texts of the Trash page, and of restoring songs into a folder.
import type { ObstacleReason } from '../../../lib/api/trash-outcome.ts';
import { common } from './common.ts';
import { number, plural } from './intl.ts';

const files = (count: number): string => plural(count, { one: '1 file', other: `${number(count)} files` });

export const recovery = {
  title: 'Trash',

  deletedMore: 'Deleted songs that were backed up stay here for 30 days, or at least 7 if space runs out.',
  noneDeleted: 'There are no songs in the trash.',
  deletedOn: (date: string): string => `Deleted ${date}`,
  leftOutOn: (date: string): string => `No longer shared since ${date}`,
  shareAgain: 'To bring this music back, share its folder again on the computer that has it',
  undoneOn: (date: string): string => `Upload undone ${date}`,
  filesFrom: (count: number, computer: string): string => `${count === 1 ? 'File' : 'Files'} from ${computer}`,
  withoutCopy: (songs: number): string => `${number(songs)} not backed up`,
  noCopy: 'Not backed up',
  offline: 'The copy is on an offline computer',
  replaced: 'Still in your library in another format',
  tagsOnly: 'Still in your library, but the tags were wiped',
  more: (songs: number): string => `And ${common.songs(songs)} more.`,
  restore: 'Restore',
  restoreElsewhere: 'Restore to a folder',
  putBack: 'Put back',
  putBackAll: 'Put back all',
  putBackNamed: (name: string): string => `Put back ${name}`,
  puttingBack: 'Putting back…',
  wasPutBack: (songs: number, missing: number): string =>
    `Put back ${common.songs(songs)}.${missing > 0 ? ` No backup was found of ${common.songs(missing)}.` : ''}`,
  notInTrash: 'These songs are no longer in the trash.',
  ownersOnly: 'Ask an owner to put songs back.',
  noOwnerYet: 'Anyone can use an open house, so putting songs back has to be allowed first.',
  allowDevice: 'Allow this device',
  obstacles: {
    offline: (computer) => `${computer} is offline. Switch it on and try again.`,
    'old-release': (computer) => `This upload is too old to undo. Delete its files on ${computer}.`,
    'folder-missing': (computer) => `The music folder on ${computer} is gone or unplugged. Connect it and try again.`,
    'read-only': (computer) => `The music folder on ${computer} is read-only. Allow changes to it and try again.`,
    'disk-full': (computer) => `The disk on ${computer} is full. Free up some space and try again.`,
    'cannot-keep': (computer) =>
      `Nothing was removed, because ${computer} can’t keep the files in the trash. Free up some space on it and try again.`,
    damaged: (computer) => `Some files in the trash on ${computer} are damaged, and weren’t put back. Check its disk.`,
    busy: (computer) => `${computer} is restoring other songs. Try again when it has finished.`,
    failed: (computer) => `${computer} couldn’t finish. Check its disk and try again.`,
    changed: () => 'Nothing was deleted, because a file has changed or moved. Close this and try again in a moment.',
    'cue-track': () => 'This file holds all tracks of a cue sheet, so it can’t be deleted here.',
    link: () => 'Nothing was deleted, because a file is only a link. Delete the file that it points to instead.',
    'in-backup': () => 'Nothing was deleted, because a file is part of a backup.',
  } satisfies Record<ObstacleReason, (computer: string) => string>,
  empty: 'Empty trash',
  search: 'Search the trash',
  noMatches: 'No deleted songs match your search.',
  delete: 'Delete',
  deleteNamed: (name: string): string => `Delete ${name} permanently`,
  deleteMatches: 'Delete matching songs',
  deleteTitle: 'Delete permanently?',
  emptyTitle: 'Empty the trash?',
  emptyMore: (songs: number): string =>
    `${common.songs(songs)} will be permanently deleted from all your computers. This can’t be undone.`,
  emptyHere: (songs: number): string =>
    `${common.songs(songs)} will be permanently deleted from this computer and its disks.`,
  leftElsewhere: (songs: number, computers: string): string =>
    `In an open house, other computers and their disks keep the ${common.songs(songs)} deleted on ${computers}. To delete those copies too, empty the trash on ${computers}.`,

  files,
  songsInFiles: (songs: number, count: number): string => `${common.songs(songs)} in ${files(count)}`,

  restoreTitle: (what: string): string => `Restore ${what}`,
  folder: (computer: string): string => `Folder on ${computer}`,
  namesWithheld: 'Files were named after their tags, because the computer that has the originals is online.',
  folderMore: 'Files keep their original names and subfolders. Existing files are never overwritten.',
  running: 'Restoring…',
  progress: (done: number, total: string): string => `${number(done)} of ${total}`,
  timeLeft: (seconds: number): string => `About ${common.length(seconds * 1_000)} left.`,
  canClose: 'You can close this page; the restore will continue.',
  cancel: 'Cancel',
  done: (done: number, total: string, folder: string): string => `Restored ${number(done)} of ${total} to ${folder}.`,
  cancelled: 'The restore was cancelled. Start it again to continue.',
  failed: (why: string): string => `The restore stopped: ${why}. Start it again to continue.`,
  notShared: 'This isn’t one of your music folders. To share the files, move them into one.',
  problems: {
    'no-copy': (): string => 'Not restored, because no backup was found',
    offline: (computers: string): string => `Not restored yet. Turn on ${computers}, then restore again`,
    damaged: (): string => 'Not restored, because the file on the disk is damaged or missing',
    elsewhere: (): string => 'Not restored, because their folder is unplugged or on another computer',
    unwritable: (): string => 'Not restored, because they couldn’t be written',
    changed: (): string => 'Copied, but they differ from what was backed up and may be damaged',
    unlisted: (): string => 'Copied without a check, because the disk’s index doesn’t list them',
    earlier: (): string => 'Earlier versions of songs that were later replaced',
    edited: (): string => 'Restored with changes that were made on the disk',
    'other-tags': (): string => 'Restored with the tags of another computer’s file',
  },
  unverified: (files: number): string => `Files that couldn’t be checked for damage: ${number(files)}.`,
  others: (files: number): string => `And ${number(files)} more.`,
};

export const deleteFiles = {
  more: 'Deleted files stay in the trash for 30 days, where you can put them back. Their space is freed when the trash is emptied.',
  all: 'Select all',
  action: (count: number): string => (count === 0 ? 'Delete' : `Delete ${files(count)}`),
  deleting: 'Deleting…',
  noneHere: 'There are no files to delete on this computer.',
  elsewhere: (count: number, computer: string): string =>
    `${files(count)} on ${computer}. To delete files there, open the app on that computer.`,
  offline: (count: number, computer: string): string =>
    `${files(count)} on ${computer}, which is offline. Switch it on to delete files there.`,
  done: (count: number, left: number): string =>
    `Moved ${files(count)} to the trash.${left > 0 ? ` Skipped ${files(left)} that changed.` : ''}`,
};

export const replacement = {
  question: (old: string): string => `Does this replace ${old}?`,
  lastSeen: (day: string): string => `Last seen: ${day}.`,
  about: (old: string, own: string): string =>
    `If ${old} is gone for good, ${own} can restore its music and take over its alarms.`,
  no: 'No',
  yes: 'Yes, it’s gone for good',
  folderMore: 'Files keep their original names, and nothing is overwritten. The folder is shared with your house.',
  ownAlarms: 'Only your own alarms move. Other people need to choose a new speaker for theirs.',
  title: (old: string): string => `Replacing ${old}`,
  stopped: 'The replacement was interrupted.',
  verifying: (songs: number): string => `Verifying… ${common.songs(songs)} so far.`,
  verified: (songs: number): string => `Verified ${common.songs(songs)}.`,
  pending: (songs: number): string =>
    `${common.songs(songs)} can still be restored. Turn on your other computers, then continue.`,
  needsSpeaker: (own: string): string => `Turn on ${own}’s speaker so that the alarms can ring`,
  again: 'Continue',
  keep: (old: string): string => `Keep ${old}`,
  forget: (old: string): string => `Forget ${old}`,
  nothingMissing: 'Forgetting removes that computer from House. None of its songs are missing.',
  acceptMissing: (songs: number): string =>
    `No computer has a copy of ${common.songs(songs)}, which will leave your library. If you have a backup disk, restore from it first.`,
  resets: (own: string, old: string): string =>
    `${own} takes over resetting forgotten passwords from ${old}. Anyone who can run commands on ${own} can reset them.`,
  done: (own: string, old: string): string => `${own} has replaced ${old}.`,
};
