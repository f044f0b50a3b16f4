// Texts of the import page.
import type { TableHeadings } from '../../../lib/api/imports.ts';
import { number, plural } from './intl.ts';

export const imports = {
  title: 'Import',
  about:
    'Bring your playlists, likes, ratings and listening history from another app. Your music files are not changed.',
  open: 'Import from another app',
  drop: 'Drop your exports here',
  formats:
    'Spotify, Exportify, TuneMyMusic, Apple Music and iTunes, Last.fm, ListenBrainz, CSV tables, or playlist files such as M3U',
  choose: 'Choose files',
  fromFolders: 'Look in music folders',
  makePlaylist: 'Make playlist',
  mixes: 'Folders that look like mixes',
  noScannedSongs: 'That folder has no scanned songs. Choose one inside your music folders.',
  folderTooLarge: 'That folder has too many songs for a playlist. Choose a smaller one.',
  folderIncomplete: 'That folder is still being scanned, or part of it can’t be read. Try again later.',
  follow: 'Follow playlist files',
  followMore: 'Playlists stay the same as their files in your music folders. To edit one here, detach it.',
  albumPlaylists: (files: number): string =>
    `Playlist files skipped because they only repeat an album: ${number(files)}.`,
  followed: (followed: number, files: number): string =>
    `Playlist files followed: ${number(followed)} of ${number(files)}.` +
    (followed < files ? ' The rest couldn’t be followed in a music folder, and were copied.' : ''),
  musicFolders: 'Music folders',
  chooseName: 'Choose your name first',
  noGuests: 'Guests can’t import anything.',
  reading: (name: string): string => `Reading ${name}…`,
  matching: 'Looking for the songs in your library…',
  writing: 'Importing…',
  preview: (name: string): string => `Ready to import for ${name}`,
  nothingNew: 'Nothing new to import',
  nothingInFile: 'nothing to import',
  done: (name: string): string => `Imported for ${name}`,
  apply: 'Import',
  cancel: 'Cancel',
  close: 'Done',
  canUndo: 'You can undo an import later, on this page.',
  past: 'Past imports',
  nothingAdded: 'Nothing new for the music you had then',
  undo: 'Undo',
  undoLabel: (files: string): string => `Undo import of ${files}`,
  undoTitle: 'Undo this import?',
  undoMore: (files: string): string =>
    `This removes the plays, likes, ratings and playlists that came from ${files}. Anything that you have changed since, or that is also in another import, stays.`,
  undoAction: 'Undo import',
  undone: 'Import removed',
  nothingRemoved:
    'Everything in it was already here, was still on your wishlist, has changed since, or is also in another import.',
  handedOver: 'These stay, because another import has them too. Undo that one to remove them.',
  keptPlaylists: (names: string): string => `Playlists kept because they were edited: ${names}`,
  stillBusy: 'Nothing was added, because the import is still busy. Try again when it has finished.',
  toPlaylists: 'Show playlists',
  toAdd: 'To add',
  added: 'Added',
  known: 'Already here',
  missing: 'Not in library',
  kinds: {
    playlists: 'Playlists',
    playlistSongs: 'Songs in playlists',
    likes: 'Likes',
    ratings: 'Ratings',
    hidden: 'Hidden songs',
    plays: 'Plays',
    dates: 'Dates added',
  },
  sharedDates: 'Dates added apply to everyone who uses this library.',
  droppedDates: (dates: number): string =>
    `Unclear dates left out: ${number(dates)}. This doesn’t affect their songs. To keep the dates, write them like 2025-06-13.`,
  unsureFile: (name: string): string =>
    `The letters in “${name}” may have been misread. If the missing songs look garbled, save it as UTF-8 and import it again.`,
  guessed: (name: string, format: string): string =>
    `${name} was read as the format that it most resembles (${format}). Check the result.`,
  table: (name: string, { title, artist, album, time }: TableHeadings): string =>
    `${name} was read as a ${time ? 'listening history' : 'playlist'}: titles from “${title}”, ` +
    `artists from “${artist}”${album ? `, albums from “${album}”` : ''}${time ? `, times from “${time}”` : ''}.`,
  leftOut: 'Left out',
  reasons: {
    short: 'Skipped or played for under 30 seconds',
    private: 'Played in a private session',
    repeated: 'Plays listed more than once',
    notMusic: 'Podcasts, audiobooks, videos and radio',
    incomplete: 'Missing a title, artist or time',
    future: 'Dated in the future',
  },
  privatePlaylists: 'Imported playlists are private until you share them.',
  sharedPlaylists: 'Your house is open, so everyone can see and edit imported playlists.',
  missingSongs: (songs: number): string =>
    plural(songs, { one: '1 song is not in your library', other: `${number(songs)} songs are not in your library` }),
  scanning: 'The music folders were still being scanned, so some of your songs may not have been found.',
  missingMore:
    'They keep their places in playlists, and their plays, likes, ratings, hidden marks and dates apply once you add the music.',
  andMore: (songs: string): string => `and ${songs} more`,
  tooLarge: (name: string, most: string): string => `${name} is larger than ${most}`,
  expired: 'This import has expired. Choose the files again.',
  failed: (reason: string): string =>
    `The import stopped: ${reason} You can safely run it again; nothing is added twice.`,
  how: 'How to get your exports',
  steps: [
    'Spotify: request your data under Account privacy on spotify.com, and drop the ZIP file here when it arrives. For playlists right away, use Exportify.',
    'Apple Music or iTunes: choose File > Library > Export Library.',
    'Last.fm: use an export tool that saves your scrobbles as CSV or JSON.',
    'ListenBrainz: export your data in its settings.',
    'Navidrome or another Subsonic server: use the import command in a terminal.',
  ],
};
