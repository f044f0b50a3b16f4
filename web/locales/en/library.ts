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
  likedOnly: 'Show only liked',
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
  kept: 'Stored on',
  keptOn: ([first, second, ...more]: readonly string[], copies: number): string =>
    second === undefined
      ? copies > 1
        ? `${first}, with copies on other computers`
        : `${first} only`
      : more.length === 0
        ? `${first} and ${second}`
        : `${common.computers(more.length + 2)}, including ${first} and ${second}`,
  keptInParts: (copies: number): string =>
    copies === 0 ? 'Some songs are only on offline computers' : 'Spread across several computers',
  added: 'Added',
  addedFrom: (day: string, computer: string): string => `${day}, from ${computer}`,
  sound: 'Format',
  otherVersions: 'Other versions',
  splitOrMerge: 'Split or merge',
  splitOrMergeMore: 'This changes the library for everyone, but no files. You can undo it here.',
  splitOff: 'Split off a version',
  versionName: 'Name of the version, such as Mono',
  split: 'Split',
  mergeWith: 'Merge with',
  merge: 'Merge',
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
  wide: 'Wider shelves hold more songs.',
  small: (genres: number): string => plural(genres, { one: '1 more genre', other: `${genres} more genres` }),
  smallMore: (most: number): string => `Up to ${common.songs(most)} each.`,
  all: (genres: number): string => `Show all ${genres}`,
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

export const pins = {
  pin: (computer: string): string => `Keep a copy on ${computer}`,
  unpin: (computer: string): string => `Stop keeping a copy on ${computer}`,
  pinned: (computer: string): string => `Copying to ${computer}`,
  unpinned: (computer: string): string => `${computer} no longer has to keep a copy`,
};

export const songDetails = {
  title: 'Song details',
  rating: 'Your rating',
  stars: (count: number): string => plural(count, { one: '1 star', other: `${count} stars` }),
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
