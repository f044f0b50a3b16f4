// Texts about albums, artists, genres and song details.
import { common } from './common.ts';
import { plural } from './intl.ts';

type Field = 'album' | 'artist' | 'cover' | 'title' | 'track' | 'year';

export const lists = {
  order: 'Sort by',
  albumOrders: {
    newest: 'Recently added',
    artist: 'By artist',
    name: 'By name',
    year: 'By year',
    played: 'Most played',
  },
  asList: 'Show as list',
  menu: 'Sort and filter',
  liked: 'Liked',
  onlyFrom: (computer: string): string => `Only from ${computer}`,
  clearFilter: (filter: string): string => `Clear filter: ${filter}`,
  filterAlbums: 'Filter albums',
  filterArtists: 'Filter artists',
  noneWith: (words: string): string => `No results for “${words}”`,
  noneWithMore: 'Try fewer words, or search your whole library.',
  searchAll: (words: string): string => `Search library for “${words}”`,
  noLovedAlbums: 'No liked albums yet',
  noLovedArtists: 'No liked artists yet',
  noLovedMore: 'Press the heart on an album or artist page to save it here.',
  nonePlayed: 'No albums played yet',
  nonePlayedMore: 'The most played albums will appear here.',
  noAlbums: 'No albums yet',
  noAlbumsMore: 'Albums from all your computers will appear here. Go to Home to add your music.',
  noArtists: 'No artists yet',
  noArtistsMore: 'Artists from all your computers will appear here. Go to Home to add your music.',
};

export const albumPage = {
  waiting: 'Loading album',
  love: 'Like this album',
  disc: (disc: number): string => `Disc ${disc}`,
  minutesLeft: (minutes: number): string => `${minutes} min left`,
  moreBy: (name: string): string => `More by ${name}`,
  everything: 'See all',
  gone: 'Album not found',
  goneMore: 'It may have been removed from your library.',
  allAlbums: 'All albums',
  added: 'Added',
  sound: 'Format',
  otherPieces: 'Other pieces',
  otherVersions: 'Other versions',
  splitOrMerge: 'Split or merge',
  splitOrMergeMore: 'This changes the library for everyone, but no files. You can undo it here.',
  splitOff: 'Split off a version',
  versionName: 'Name of the version, such as Mono',
  split: 'Split',
  mergeWith: 'Merge with',
  merge: 'Merge',
  trackNumber: (track: number): string => `Track ${track}`,
  fileNumber: (numbers: string): string => `File no. ${numbers}`,
  addedAt: (moment: string): string => `Added ${moment}`,
  versionNumber: (number: number): string => `Version ${number}`,
  undoGrouping: 'Undo split or merge',
  regrouped: 'Library updated',
};

export const artistPage = {
  waiting: 'Loading artist',
  love: 'Like this artist',
  has: (albums: number, songs: number): string =>
    albums === 0 ? common.songs(songs) : `${common.albums(albums)}, ${common.songs(songs)}`,
  with: (others: string): string => `with ${others}`,
  noYear: 'Unknown year',
  loved: (songs: number): string => `Liked (${songs})`,
  allSongs: (songs: number): string => `Show all ${common.songs(songs)}`,
  appearsOn: 'Appears on',
  gone: 'Artist not found',
  goneMore: 'Their songs may have been removed from your library.',
  allArtists: 'All artists',
  topSongs: 'Top songs',
};

export const genrePages = {
  none: 'No genres yet',
  noneMore: 'Genres are read from the tags in your music files.',
  has: (songs: number, albums: number): string =>
    albums === 0 ? common.songs(songs) : `${common.albums(albums)}, ${common.songs(songs)}`,
  years: 'By decade',
  yearsMore: 'Select a decade to filter the albums',
  decade: (year: number): string => (year >= 1930 ? `${String(year % 100).padStart(2, '0')}s` : `${year}s`),
  next: 'Related genres',
  gone: 'Genre not found',
  goneMore: 'Its songs may have been removed from your library.',
  allGenres: 'All genres',
};

export const correctPage = {
  title: 'Edit info',
  about: 'Everyone will see your changes, on every computer and app. Your music files aren’t modified.',
  what: 'Apply changes to',
  wholeAlbum: (songs: number): string => `Whole album (${common.songs(songs)})`,
  onlySong: (title: string): string => `Only “${title}”`,
  fields: {
    album: 'Album',
    artist: 'Artist',
    cover: 'Cover',
    title: 'Title',
    track: 'Track',
    year: 'Year',
  } as Readonly<Record<Field, string>>,
  fieldOf: (field: 'title' | 'track', song: string): string =>
    field === 'title' ? `Title of “${song}”` : `Track number of “${song}”`,
  different: 'Multiple values',
  numberOnly: 'Enter a number with up to four digits',
  was: 'Previously:',
  otherCover: 'Change cover',
  newCover: 'New cover',
  noPicture: 'This image can’t be used. Choose a JPEG, PNG or WebP file.',
  titles: (songs: number): string => `Titles and track numbers (${songs})`,
  save: (songs: number): string => plural(songs, { one: 'Save', other: `Save ${common.songs(songs)}` }),
  saved: (songs: number): string => plural(songs, { one: 'Song updated', other: `${common.songs(songs)} updated` }),
  takenBack: 'Your edits were removed',
  cancel: 'Cancel',
  before: 'Previous edits',
  /** 'Album, Year, 11 songs' */
  corrected: (fields: string, songs: number): string => (songs === 1 ? fields : `${fields}, ${common.songs(songs)}`),
};

export const songDetails = {
  title: 'Song details',
  rating: 'Your rating',
  stars: (count: number): string => plural(count, { one: '1 star', other: `${count} stars` }),
  playingAs: (format: string): string => `Playing as ${format}`,
  credits: 'Credits',
  artist: 'Artist',
  albumArtist: 'Album artist',
  composer: 'Composer',
  roles: {
    conductor: 'Conductor',
    lyricist: 'Lyricist',
    performer: 'Performer',
    producer: 'Producer',
    arranger: 'Arranger',
    remixer: 'Remixer',
    engineer: 'Engineer',
    mixer: 'Mixing',
    djmixer: 'DJ mix',
  },
  about: 'About',
  album: 'Album',
  work: 'Work',
  disc: 'Disc',
  track: 'Track',
  year: 'Year',
  genre: 'Genre',
  duration: 'Duration',
  comment: 'Comment',
  formats: 'Formats',
  bits: (bits: number): string => `${bits}-bit`,
  channels: (count: number): string => ['Mono', 'Stereo'][count - 1] ?? `${count} channels`,
  storedOn: (computers: string): string => `Stored on ${computers}`,
  offline: (computer: string): string => `${computer} (offline)`,
  downloading: (song: string): string => `Saving ${song} as a file`,
};

export const near = {
  like: 'Songs like',
  likeIt: 'Similar songs',
  likeOf: (title: string): string => `Songs like ${title}`,
  lead: 'Transition to this song',
  none: 'No similar songs found',
  noneMore: 'Songs are matched by their sound, their tags and what people play together.',
  gone: 'Song not found',
  goneMore: 'It may have been removed from your library.',
  artists: (name: string): string => `Artists similar to ${name}`,
};

export const search = {
  hint: 'Use the arrow keys to select, Enter to play and Esc to go back.',
  artist: 'Artist',
  album: 'Album',
  all: 'All',
  allOf: (count: string): string => `See all ${count}`,
  playlists: 'Playlists and mixes',
  type: 'What do you want to play?',
  typeMore: 'Search for songs, artists, albums, playlists, stations, genres or years.',
  none: (words: string): string => `No results for “${words}”`,
  noneMore: 'Check the spelling, or try fewer words.',
  source: 'your search',
  recent: 'Recent searches',
  clearRecent: 'Clear searches',
};

export const scanNotice = {
  incomplete: 'Your library is incomplete.',
  reason: {
    ok: (computer: string): string => `${computer} is still scanning its music.`,
    full: (computer: string): string => `The disk on ${computer} is full. Free up some space to resume the scan.`,
    failing: (computer: string): string => `${computer} can’t write to its disk, so its scan is paused.`,
  },
  files: (done: string, total: string): string => `${done} of ${total} files`,
  timeLeft: (time: string): string => `about ${time} left`,
  noProgress: 'Songs appear as they are scanned.',
  noResultsYet: 'Some of your music hasn’t been scanned yet. Any matches will appear here automatically.',
};
