// Texts of song lists, their menus and search.
import { common } from './common.ts';
import { plural } from './intl.ts';

export const marks = {
  unliked: 'Removed from Liked Songs',
  hidden: (songs: number): string => plural(songs, { one: 'Song hidden', other: `${common.songs(songs)} hidden` }),
  hide: {
    album: 'Hide album',
    genre: 'Hide genre',
    computer: 'Hide from shuffle and mixes',
    playlist: 'Hide from shuffle and mixes',
  },
  unhide: {
    album: 'Unhide album',
    genre: 'Unhide genre',
    computer: 'Include in shuffle and mixes',
    playlist: 'Include in shuffle and mixes',
  },
  leftOut: 'Hidden from your shuffle, radio and mixes',
  includedAgain: 'No longer hidden',
  explicitOff: 'Explicit songs are turned off',
  heardAgain: (songs: number): string =>
    plural(songs, { one: 'Song no longer hidden', other: `${common.songs(songs)} no longer hidden` }),
};

export const songMenu = {
  playNext: 'Play next',
  addToQueue: 'Add to queue',
  playLast: 'Play last',
  addToPlaylist: 'Add to playlist',
  goToAlbum: 'Go to album',
  goToArtist: 'Go to artist',
  details: 'Details',
  deleteFile: 'Delete file',
  download: 'Save file',
  correct: 'Edit info',
  loveNoMore: 'Remove from Liked Songs',
  never: 'Hide song',
  playAgain: 'Unhide song',
  isNext: (songs: number): string =>
    plural(songs, { one: 'Playing next', other: `Playing ${common.songs(songs)} next` }),
  isInQueue: (songs: number): string =>
    plural(songs, { one: 'Added to queue', other: `${common.songs(songs)} added to queue` }),
  addTo: (playlist: string): string => `Add to ${playlist}`,
  moreAbout: (name: string): string => `More options for ${name}`,
  playNow: (name: string): string => `Play ${name}`,
  copyLink: 'Copy link',
  linkCopied: 'Link copied',
  linkNotCopied: (url: string): string => `Couldn’t copy the link: ${url}`,
};

export const songs = {
  playFor: (length: string): string => `· ${length}`,
  shuffleAll: 'Shuffle all',
  filter: 'Filter songs',
  unplayed: 'Never played',
  state: 'Status',
  title: 'Title',
  artist: 'Artist',
  album: 'Album',
  added: 'Added',
  plays: 'Plays',
  time: 'Time',
  dateAdded: 'Date added',
  letters: 'Jump to a letter',
  none: 'No songs found',
  noneMore: 'Try a different search or filter.',
  noMusicMore: 'Go to Home to add your music.',
  fromList: 'All songs',
  queuedSome: (songs: string): string => `Queued ${songs} songs from this list`,
  gone: 'Song not found',
  goneMore: 'It may have been removed from your library.',
  show: 'Show',
};

export const songList = {
  move: (song: string): string => `Move ${song}`,
  explicit: 'Explicit',
  moveHow: 'Drag to reorder, or press Alt with ↑ or ↓',
  select: 'Select',
  toTop: 'Move to top',
  withSelected: (songs: string): string => `Actions for ${songs}`,
  clear: 'Clear selection',
  selectedSome: (songs: string): string => `You can select up to ${songs} songs at a time`,
  like: (song: string): string => `Like ${song}`,
};
