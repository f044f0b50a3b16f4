// Texts that several pages use.
import { shortLength } from '../shared/short-length.ts';
import { counted } from './intl.ts';

const minutes = counted({ one: 'minute', other: 'minutes' });
const hours = counted({ one: 'hour', other: 'hours' });
const days = counted({ one: 'day', other: 'days' });

export const common = {
  guest: 'Guest',
  songs: counted({ one: 'song', other: 'songs' }),
  albums: counted({ one: 'album', other: 'albums' }),
  computers: counted({ one: 'computer', other: 'computers' }),
  /** 'on 3 computers' */
  keptOn: (count: number): string => `on ${common.computers(count)}`,
  /** How long some music takes: '44 minutes', '2 hours 9 minutes', '298 days'. */
  length(ms: number): string {
    const allMinutes = Math.round(ms / 60_000);
    if (allMinutes < 60) return minutes(Math.max(1, allMinutes));
    const allHours = Math.floor(allMinutes / 60);
    if (allHours >= 48) return days(Math.round(allHours / 24));
    return allMinutes % 60 === 0 ? hours(allHours) : `${hours(allHours)} ${minutes(allMinutes % 60)}`;
  },
  timeLeft: (ms: number): string => `${shortLength(ms)} left`,
  finished: 'Finished',
  home: 'Home',
  search: 'Search',
  searchLibrary: 'Search your library',
  albumsPage: 'Albums',
  artistsPage: 'Artists',
  booksPage: 'Books',
  songsPage: 'Songs',
  stationsPage: 'Internet radio',
  genresPage: 'Genres',
  playlistsPage: 'Playlists',
  alarmsPage: 'Alarms',
  downloadsPage: 'Downloads',
  likedPage: 'Liked Songs',
  historyPage: 'Listening history',
  housePage: 'House',
  settingsPage: 'Settings',
  play: 'Play',
  pause: 'Pause',
  shuffle: 'Shuffle',
  more: 'More options',
  close: 'Close',
  undo: 'Undo',
  love: 'Like',
  loved: 'Liked',
  live: 'Live',
  internetRadio: 'Internet radio',
  unknownArtist: 'Unknown artist',
  readBy: 'Read by',
  unknownTitle: 'Untitled',
  tryAgain: 'Try again',
  wentWrong: 'Something went wrong. Try reloading the page.',
  didNotCome: 'Couldn’t load this page',
  needsUpdate: (computer: string): string =>
    `${computer} runs an older version that can’t do this. Update spotify-peer there.`,
  ownComputerOffline: 'Can’t reach the computer at this address. Check that it is on, and that you are at home.',
  nobodyAnswered: 'Can’t reach any of your computers. Check that this device is on your home Wi-Fi.',
  needsComputer: 'This needs one of your computers. Connect to your home Wi-Fi.',
  noneDownloaded: 'Nothing downloaded here',
  onlyDownloads: 'Only your downloads are shown while you’re offline.',
  notOffline: 'Can’t open this offline',
  downloaded: 'Downloaded',
  downloadedWithoutApp: 'Downloaded, but may not open offline yet',
  notDownloaded: 'Not downloaded',
  notDownloadedMore: 'Not downloaded. Connect to your home Wi-Fi to play it.',
  theParty: 'The party',
  advisory: { clean: 'Clean', explicit: 'Explicit' },
};
