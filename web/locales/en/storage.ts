// Texts about copies and music folders.
import type { UnreadableCause } from '../../../lib/api/computer.ts';
import { common } from './common.ts';
import { number, plural } from './intl.ts';

export const copies = {
  title: 'Copies and backup disk',
  used: (used: string, all: string): string => `${used} of ${all} used.`,
  space: 'Space used for copies',
  wanted: 'Keep each song on',
  changeWanted: 'Choose how many computers keep each song',
  single: '1 computer (no copies)',
  toDo: (songs: number): string => `${common.songs(songs)} still to copy.`,
  protection: {
    summary: (safe: number, songs: number, playable: number): string =>
      `${number(safe)} of ${common.songs(songs)} safe, ${number(playable)} playable now.`,
    withoutSpare: (songs: number): string =>
      `${common.songs(songs)} ${plural(songs, { one: 'is', other: 'are' })} on more than one computer, but only as original files.`,
    sameDisk: (songs: number): string =>
      `${common.songs(songs)} ${plural(songs, { one: 'has', other: 'have' })} a copy, but it may be on the same disk or file server.`,
  },
  shortfall: (songs: number, space: string): string =>
    `${common.songs(songs)} can’t be copied: ${space} more space is needed.`,
  priority: 'Liked songs, songs in playlists and songs you’ve played are copied first.',
  raiseLimit: (computer: string, limit: string): string => `On ${computer}, raise the limit for copies to ${limit}.`,
  largerDisk: (computer: string, space: string): string =>
    `On ${computer}, move the copies to a disk with ${space} more free space, and raise the limit.`,
  restartOlder: (computer: string): string => `Restart spotify-peer on ${computer} with a larger --cache.`,
  limit: 'Limit for copies (GB)',
  save: 'Save',
  fullCopy: 'Keep a copy of every song',
  fullCopyMore: (space: string, free: string): string => `Needs another ${space}. The disk has ${free} free.`,
  fullCopyProgress: (here: number, songs: number, space: string): string =>
    `${number(here)} of ${common.songs(songs)} copied, with ${space} to go.`,
  fullCopyNoSpace: 'The disk doesn’t have enough free space for the rest.',
  fullCopyDone: 'Every song has been copied.',
  offsiteSwitch: 'Keep copies of songs from another location',
  offsiteLimit: 'Speed limit (Mbit/s)',
  offsiteNoHome: 'No computer at another location is online.',
  offsiteNeeds: (space: string): string => `Needs another ${space}.`,
  offsiteNoSongs: 'The other location has no songs of its own.',
  offsiteDone: (songs: number): string => `All copied: ${common.songs(songs)}.`,
  offsiteOffline: 'Waiting for an offline computer.',
  offsiteNoSpace: 'There isn’t enough space for the rest. Raise the limit for copies, or choose a larger disk.',
  offsiteOurs: (copied: number, songs: number): string =>
    `Songs from here with a copy online at another location: ${number(copied)} of ${number(songs)}.`,
  lowerTitle: 'Use less space?',
  lowerMore: 'This may permanently remove the last copies of songs in the trash.',
  lower: 'Continue',
  location: 'Folder for copies',
  disk: 'Backup disk',
  updateDisks: 'Keep backup disks up to date',
  locationTitle: 'Where to store copies',
  folder: 'Folder',
  folderMore: 'Enter the full path of a folder, for example on an external disk. Leave it empty for the default.',
  move: 'Move copies',
  moving: 'Moving…',
  folderMissing: 'This folder is missing. Connect its disk to use the copies on it.',
  pinnedMore: (computer: string): string => `You can also keep albums and playlists on ${computer}.`,
  findToPin: 'Find an album or playlist',
  pin: 'Keep a copy',
  pinLikes: 'Keep a copy of my Liked Songs',
  likesOf: (person: string): string => `${person}’s Liked Songs`,
  downloaded: (done: number, songs: number): string => `${number(done)} of ${common.songs(songs)} copied`,
  obstacles: {
    offline: 'Waiting for an offline computer',
    'no-space': 'Not enough space for the rest',
    incomplete: 'The rest aren’t in your library',
  },
  remove: 'Remove',
  on: (computer: string): string => `Copies on ${computer}`,
};

export const folders = {
  notBackedUp: (files: number, computer: string): string =>
    `${number(files)} other ${files === 1 ? 'file' : 'files'} in the music folders on ${computer} ${files === 1 ? 'isn’t' : 'aren’t'} backed up`,
  title: 'Music folders',
  shared: (computer: string, songs: number): string => `${computer} shares ${common.songs(songs)}.`,
  reading: (done: string, total: string): string =>
    `Scanning: ${done} of about ${total} files. You can start listening now.`,
  looking: 'Checking for new files. You can start listening now.',
  timeLeft: (time: string): string => `About ${time} left`,
  progress: 'Scan progress',
  listened: (done: string, total: string): string => `Analysed ${done} of ${total} songs for recommendations.`,
  unmeasured: (count: string): string => `${count} left to measure for loudness.`,
  resting: {
    music: (): string => 'Paused while music is playing.',
    busy: (computer: string): string => `Paused while ${computer} is busy.`,
    battery: (computer: string): string => `Paused until ${computer} is plugged in.`,
    scan: (): string => 'Waiting for the scan to finish.',
    ffmpeg: (): string => 'Waiting for a computer with ffmpeg.',
    others: (): string => 'Waiting for another computer or a disk.',
  },
  problems: (count: number): string =>
    plural(count, {
      one: '1 file or folder can’t be shared',
      other: `${number(count)} files or folders can’t be shared`,
    }),
  others: (count: number): string => `And ${number(count)} more. To see them all, run:`,
  leftOut: (count: number): string =>
    plural(count, { one: '1 folder is left out', other: `${number(count)} folders are left out` }),
  newlyLeftOut: (songs: number): string =>
    `Stopped sharing ${common.songs(songs)}. No files were deleted. To undo this, review your [music folders].`,
  lost: (songs: number): string => `${common.songs(songs)} ${plural(songs, { one: 'is', other: 'are' })} missing`,
  lostMore: 'Missing songs stay in your library, and their copies are kept.',
  restoreLost: 'Restore',
  trashLost: 'Move to trash',
  trashLostTitle: 'Move the missing songs to the trash?',
  trashLostMore: (folder: string): string =>
    `The songs that are missing from ${folder} will leave your library. Their copies will be deleted after 30 days.`,
  share: 'Share',
  shareTitle: 'Share this folder?',
  shareMore: (folder: string): string => `Everyone who uses your library will be able to play the audio in ${folder}.`,
  add: 'Add folder',
  rescan: 'Rescan',
  rescanned: 'Folders checked for changes',
  unavailable: (reason: string, _cause?: UnreadableCause): string => `This folder ${reason}.`,
  unreadable: (count: number, computer: string): string =>
    `${computer} can’t read ${plural(count, { one: '1 folder', other: `${number(count)} folders` })}.`,
  remove: 'Remove',
  removeOne: (folder: string): string => `Remove ${folder}`,
  removeTitle: 'Remove this folder?',
  removeMore: (folder: string): string =>
    `Songs that are only in ${folder} will leave the library for everyone, unless their files are missing. Your files won’t be deleted. For up to 30 days, everyone can still see the titles in the trash, and other computers keep their copies. To delete those sooner, empty the trash.`,
  inBackup: 'Inside a backup, which isn’t updated while you share this folder',
  removeUploads: 'Uploads go to this folder, so this computer will stop accepting them.',
  removeInBackup: (folder: string): string =>
    `Songs that are only in ${folder} will leave the library for everyone. They stay in the backup, from which you can restore them.`,
  show: 'Show folder and file names',
  showMore: 'Everyone can then browse it. Without tags, a path always names a song or a book’s series.',
  libraries: 'Libraries',
  librariesMore: 'Keep a folder such as Kids or Christmas apart from your other music.',
  makeLibrary: 'Make a library',
  chooseFolder: 'Choose this folder',
  libraryName: 'Library name',
  libraryNameMore: 'Everyone in your house sees this name. Folders with the same name form one library.',
  saveLibrary: 'Save',
  undoLibrary: 'Undo library',
  endLibrary: 'End this library?',
  forUploads: 'Music folder for uploads',
};
