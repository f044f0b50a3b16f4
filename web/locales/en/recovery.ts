// Texts of the Recovery page.
import type { AddedJson, RepairFailure } from '../../../lib/api/recovery.ts';
import { backupTexts } from './backups.ts';
import { common } from './common.ts';
import { counted, number, plural } from './intl.ts';

const files = counted({ one: 'file', other: 'files' });

export const recovery = {
  ...backupTexts,
  title: 'Recovery',
  about: 'Restore deleted songs or a lost computer, and back up your playlists, likes and listening history.',
  open: 'Open Recovery',

  copyOnly: 'Songs that exist only as copies',
  copyOnlyMore: 'These songs are kept, but only spotify-peer can read them. Restore them to get ordinary files.',
  withoutOriginal: (songs: number): string =>
    `With files that are damaged, unreadable or on a computer that has left: ${common.songs(songs)}. To repair a damaged file in place, open this page on its computer.`,
  leftBehind: (songs: number): string => `From a previous network, and not shared here: ${common.songs(songs)}.`,
  restoreAsFiles: 'Restore as files',

  deleted: 'Recently deleted songs',
  deletedMore:
    'Copies of deleted songs are kept for up to 30 days. If space runs out, they’re removed after 7 days, unless the song is liked or in a playlist.',
  noneDeleted: 'There are no recently deleted songs.',
  deletedOn: (date: string): string => `Deleted ${date}`,
  withoutCopy: (songs: number): string => `${number(songs)} without a copy`,
  noCopy: 'No copy',
  offline: 'The copy is on an offline computer',
  replaced: 'Still in your library in another format',
  tagsOnly: 'Still in your library, but the tags were wiped',
  more: (songs: number): string => `And ${common.songs(songs)} more.`,
  restore: 'Restore',
  restoreAll: 'Restore all',
  empty: 'Empty trash',
  search: 'Search deleted songs',
  noMatches: 'No deleted songs match your search.',
  delete: 'Delete',
  deleteNamed: (name: string): string => `Delete ${name} permanently`,
  deleteMatches: 'Delete matching songs',
  deleteTitle: 'Delete permanently?',
  emptyTitle: 'Empty the trash?',
  emptyMore: (songs: number): string =>
    `The copies of ${common.songs(songs)} will be permanently deleted from all your computers. This can’t be undone.`,
  playlists: 'Deleted playlists are at the bottom of Playlists.',

  computers: 'Restore a computer',
  computersMore: 'If a computer or its disk is lost, you can rebuild its music from the copies on the others.',
  noComputers: 'No computer with music is offline.',
  files: (files: number): string => plural(files, { one: '1 file', other: `${number(files)} files` }),
  failedDisk: 'Has a music disk failed?',

  restoreTitle: (what: string): string => `Restore ${what}`,
  folder: (computer: string): string => `Folder on ${computer}`,
  folderMore: 'Songs are saved as Artist/Album/Title. Existing files are never overwritten.',
  running: 'Restoring…',
  progress: (done: number, songs: number): string => `${number(done)} of ${common.songs(songs)}`,
  canClose: 'You can close this page; the restore will continue.',
  cancel: 'Cancel',
  done: (done: number, songs: number, folder: string): string =>
    `Restored ${number(done)} of ${common.songs(songs)} to ${folder}.`,
  cancelled: 'The restore was cancelled. Start it again to continue.',
  failed: (why: string): string => `The restore stopped: ${why}. Start it again to continue.`,
  notShared: 'This isn’t one of your music folders. To share the files, move them into one.',
  problems: {
    'no-copy': (): string => 'Not restored, because no copy was found',
    offline: (computers: string): string => `Not restored yet. Turn on ${computers}, then restore again`,
    damaged: (): string => 'Not restored, because the copy on the disk is damaged or missing',
    elsewhere: (): string => 'Not restored, because their music folder isn’t on this computer',
    'other-tags': (): string => 'Restored with the tags of another computer’s file',
  },
  others: (files: number): string => `And ${number(files)} more.`,

  backups: 'Backups',
  backupsMore:
    'A backup holds everyone’s playlists, likes, ratings, listening history and edits, including private ones. It contains no music, accounts or passwords.',
  download: 'Download backup',
  upload: 'Restore from file',
  automatic: 'Automatic backups',
  noAutomatic: 'There are none yet. This computer saves one every day.',
  mergeTitle: 'Restore this backup?',
  mergeMore:
    'Anything in the backup that your library doesn’t have will be added, including playlists and likes that were removed since. Nothing is deleted.',
  tooLarge: 'That file is too large to be a backup.',
  merged: 'Restored from the backup:',
  nothingNew: 'Your library already has everything in that backup.',
  added: {
    playlists: 'Playlists',
    playlistSongs: 'Songs in playlists',
    likes: 'Likes',
    ratings: 'Ratings',
    hidden: 'Hidden songs and artists',
    plays: 'Plays',
    skips: 'Skips',
    stations: 'Radio stations',
    alarms: 'Alarms',
    bookmarks: 'Bookmarks',
    edits: 'Edits',
    settings: 'Privacy settings',
  } satisfies Partial<Record<keyof AddedJson, string>>,
  unknown: (songs: number): string =>
    `Not in your library: ${common.songs(songs)}. After you add the music, restore the backup again.`,
  exposed: 'Private playlists and listening are visible to everyone until you make your network private.',
};

export const damage = {
  title: 'Damaged files',
  notChecked: (computer: string): string => `The files on ${computer} haven’t had a full check yet.`,
  checked: (computer: string, date: string): string => `The files on ${computer} were last checked on ${date}.`,
  damaged: (count: number): string => `${files(count)} ${plural(count, { one: 'is', other: 'are' })} damaged:`,
  more: (count: number): string => `And ${number(count)} more.`,
  deliberate: 'If you changed the audio on purpose, as with mp3gain, keep your changes with:',
  check: 'Check now',
  running: 'Checking files',
  progress: (done: number, total: number): string => `Checked ${number(done)} of ${files(total)}`,
  cancel: 'Cancel',
  repair: 'Repair',
  repairTitle: (count: number): string => `Repair ${files(count)}?`,
  repairMore: 'Each file is replaced with a good copy. The damaged one stays beside it, with the ending “.damaged”.',
  intact: (count: number): string => `No damage was found in ${files(count)}.`,
  repaired: (count: number): string => `Repaired ${files(count)}.`,
  replaced: (count: number): string => `Damaged copies downloaded again: ${number(count)}.`,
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
