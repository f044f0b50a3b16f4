// Texts of the Recovery page.
import { common } from './common.ts';
import { number, plural } from './intl.ts';

export const recovery = {
  title: 'Recovery',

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

  files: (files: number): string => plural(files, { one: '1 file', other: `${number(files)} files` }),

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
};
