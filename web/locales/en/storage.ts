// Texts about copies and music folders.
import { common } from './common.ts';
import { number, plural } from './intl.ts';

export const copies = {
  title: 'Storage and copies',
  more: 'This computer keeps copies of songs from your other computers, so you can play them when those are offline.',
  used: (used: string, all: string): string => `${used} of ${all} used.`,
  whenFull: 'When space runs out, songs with the most copies are removed first.',
  space: 'Space used for copies',
  wanted: 'Keep each song on',
  wantedIs: (computers: number): string => `The goal is to keep each song ${common.keptOn(computers)}.`,
  single: '1 computer (no copies)',
  done: 'No copies are waiting to be made.',
  toDo: (songs: number): string => `${common.songs(songs)} still to copy. Copying runs in the background.`,
  tooFew: (computers: number): string =>
    `Only ${common.computers(computers)} ${plural(computers, { one: 'is', other: 'are' })} online. Start spotify-peer on another one to keep more copies.`,
  missing: (songs: number): string => `${common.songs(songs)} unavailable: no online computer has a copy.`,
  protection: {
    summary: (safe: number, songs: number, playable: number): string =>
      `${number(safe)} of ${common.songs(songs)} protected, ${number(playable)} playable right now.`,
    offline: (computer: string, date: string): string => `That counts ${computer}, last seen on ${date}.`,
    withoutSpare: (songs: number): string =>
      `${common.songs(songs)} ${plural(songs, { one: 'is', other: 'are' })} on more than one computer, with no spare yet.`,
    sameDisk: (songs: number): string =>
      `${common.songs(songs)} ${plural(songs, { one: 'has', other: 'have' })} a spare, but it may be on the same disk or file server.`,
    offer: 'To add a backup disk, choose it as the location for copies in Settings, and turn on the full copy.',
    unplugged: (date: string): string => `The backup disk is unplugged, and was last seen on ${date}.`,
    overdue: (date: string): string =>
      `The backup disk hasn’t been seen since ${date}, so it no longer counts. Connect it.`,
    ownDisk: 'The copies seem to be on the music’s own disk, so they won’t survive its failure. Choose another disk.',
    onlyThere: (songs: number): string =>
      `The unplugged disk has the last ${plural(songs, { one: 'copy', other: 'copies' })} of ${common.songs(songs)}. Connect it before you change the location.`,
  },
  shortfall: (songs: number, space: string): string =>
    `${common.songs(songs)} can’t be copied: ${space} more space is needed.`,
  priority: 'Liked songs, songs in playlists and songs you’ve played are copied first.',
  raiseLimit: (computer: string, limit: string): string =>
    `On ${computer}, raise the limit for copies to ${limit} in Settings.`,
  largerDisk: (computer: string, space: string): string =>
    `On ${computer}, move the copies to a disk with ${space} more free space, and raise the limit in Settings.`,
  restartOlder: (computer: string): string => `Restart spotify-peer on ${computer} with a larger --cache.`,
  limit: 'Limit for copies (GB)',
  save: 'Save',
  fullCopy: 'Keep a full copy of the library on this computer',
  fullCopyMore: (space: string, free: string): string => `Needs another ${space}. The disk has ${free} free.`,
  fullCopyProgress: (here: number, songs: number, space: string): string =>
    `${number(here)} of ${common.songs(songs)} copied, with ${space} to go.`,
  fullCopyNoSpace: 'The disk doesn’t have enough free space for the rest.',
  fullCopyDone: 'The full copy is complete.',
  offsite: 'Keep a copy at the other home',
  offsiteMore:
    'Copies normally stay within one home. For an off-site backup, turn this on at the computer that should store it.',
  offsiteSwitch: 'Keep the other home’s songs on this computer',
  offsiteLimit: 'Speed limit (Mbit/s)',
  offsiteLimitMore: 'The limit doesn’t apply to playback or pins.',
  offsiteNoHome: 'No computer at another home is online.',
  offsiteNeeds: (space: string): string => `Needs another ${space}.`,
  offsiteNoSongs: 'The other home has no songs of its own.',
  offsiteDone: (songs: number): string => `The backup is complete: ${common.songs(songs)}.`,
  offsiteOffline: 'Waiting for an offline computer.',
  offsiteNoSpace: 'There isn’t enough space for the rest. Raise the limit for copies, or choose a larger disk.',
  offsiteOurs: (copied: number, songs: number): string =>
    `Songs from this home that are also on an online computer elsewhere: ${number(copied)} of ${number(songs)}.`,
  lowerTitle: 'Use less space?',
  lowerMore: 'This may permanently remove the last copies of recently deleted songs.',
  lower: 'Continue',
  location: 'Location',
  change: 'Change',
  locationTitle: 'Where to store copies',
  folder: 'Folder',
  folderMore: 'Enter the full path of a folder, for example on an external disk. Leave it empty for the default.',
  move: 'Move copies',
  moving: 'Moving…',
  folderMissing: 'This folder is missing. Connect its disk to use the copies on it.',
  pinned: 'Available offline on this computer',
  pinnedMore: 'To add an album or a playlist, open its menu and choose “Keep on …”.',
  pinLikes: 'Keep my Liked Songs on this computer',
  likesOf: (person: string): string => `${person}’s Liked Songs`,
  downloaded: (done: number, songs: number): string => `${number(done)} of ${common.songs(songs)} downloaded`,
  obstacles: {
    offline: 'Waiting for an offline computer',
    'no-space': 'Not enough space for the rest',
    incomplete: 'The rest aren’t in your library',
  },
  remove: 'Remove',
};

export const folders = {
  title: 'Music folders',
  more: (name: string): string => `On ${name}, the computer you’re connected to. Your files are never modified.`,
  shared: (songs: number): string => `Sharing ${common.songs(songs)}.`,
  reading: (done: string, total: string): string =>
    `Scanning: ${done} of about ${total} files. You can start listening now.`,
  looking: 'Checking for new files. You can start listening now.',
  progress: 'Scan progress',
  allFine: 'No problems found.',
  listened: (done: string, total: string): string => `Analysed ${done} of ${total} songs for recommendations.`,
  resting: {
    music: 'Paused while music is playing.',
    busy: 'Paused while this computer is busy.',
    battery: 'Paused until this computer is plugged in.',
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
    `Stopped sharing ${common.songs(songs)} in folders that are now left out. To share them, open Settings on their computer.`,
  share: 'Share',
  shareTitle: 'Share this folder?',
  shareMore: (folder: string): string => `Everyone who uses your library will be able to play the audio in ${folder}.`,
  add: 'Add folder',
  rescan: 'Rescan',
  rescanned: 'Folders checked for changes',
  unavailable: (reason: string): string => `This folder ${reason}.`,
  remove: 'Remove',
  removeOne: (folder: string): string => `Remove ${folder}`,
  removeTitle: 'Remove this folder?',
  removeMore: (folder: string): string =>
    `Songs that are only in ${folder} will leave the library for everyone. Your files won’t be deleted. For up to 30 days, everyone can still see the titles under Recovery, and other computers keep their copies. To delete those sooner, empty the trash there.`,
};
