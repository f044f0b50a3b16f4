// Texts of the navigation and the banners around every page.
import { number } from './intl.ts';

export const frame = {
  skip: 'Skip to main content',
  newPlaylist: 'New playlist',
  noPlaylists: 'Your playlists and shared ones will appear here.',
  library: 'Library',
  pages: 'Main navigation',
  on: (on: number, all: number): string =>
    on === all ? `${number(all)} online` : `${number(on)} of ${number(all)} online`,
  account: (name: string): string => `${name}: settings and more`,
  noPage: 'Page not found',
  noPageMore: 'The link may be wrong, or the album or playlist may have been removed.',
  toHome: 'Go to Home',
  offline: 'You’re offline. Your downloads still play.',
  otherLibrary: 'Open the library on this Wi-Fi',
  noAnswer: 'Can’t reach any of your computers.',
  noAnswerMore: 'Check that this device is on your home Wi-Fi. Reconnecting…',
  wishlist: 'Wishlist',
  openWishlist: 'Open your wishlist',
  keys: {
    title: 'Keyboard shortcuts',
    play: 'Play or pause',
    seek: 'Seek backward or forward 5 seconds',
    songs: 'Previous or next song',
    choose: 'Select a song',
    move: 'Move the selected song',
    enter: 'Play the selected song',
    search: 'Search',
    love: 'Like',
    next: 'Play next',
    add: 'Add to playlist',
    correct: 'Edit info',
    queue: 'Show queue',
    nowPlaying: 'Show Now playing and lyrics',
    several: 'Select several songs',
    selectAll: 'Select all songs in a list',
    house: 'Show your house',
    undo: 'Undo',
    all: 'Show keyboard shortcuts',
  },
  back: 'Go back',
  stations: 'Stations',
  filterPlaylists: 'Filter playlists',
  pinned: 'Pinned',
  indexing: (percent: number): string => `Indexing your library (${percent}%).`,
  syncing: 'Syncing your library.',
  joining: (percent: number): string => `This computer is fetching your library (${percent}%).`,
  joiningMore: (computer: string): string => `Meanwhile, you can listen through ${computer}.`,
  joiningPaused: 'Turn on another computer to continue.',
  indexingMore: 'All your music will appear when this has finished.',
};

export const expiredLink = {
  title: 'That link has expired or was already used.',
  allowDevice: 'Allow this device',
};

export const movedBanner = {
  title: 'The computer at this address is offline.',
  more: 'You can keep listening, but the page can’t be reloaded here.',
  move: (name: string): string => `Open it on ${name}`,
};

export const profiles = {
  title: 'Who’s listening?',
  why: 'Keep your likes, playlists and history under your own name.',
  enterName: 'Enter your name',
  notNow: 'Not now',
  switchPerson: 'Switch person',
  logOut: 'Log out',
};
