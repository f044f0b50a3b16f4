// The names that Navidrome uses for fields and operators of smart playlists, beside ours.
import { type Field, type FieldName, fieldOf } from './fields.ts';
import { type Condition, refuse } from './rules.ts';

/** Navidrome's operators, with ours. When several mean the same, the first is written. */
export const OPERATORS: Readonly<Record<Field['kind'], Readonly<Record<string, Condition['op']>>>> = {
  text: {
    is: 'is',
    isNot: 'isNot',
    contains: 'contains',
    notContains: 'notContains',
    startsWith: 'startsWith',
    endsWith: 'endsWith',
  },
  number: {
    is: 'is',
    isNot: 'isNot',
    gt: 'moreThan',
    lt: 'lessThan',
    inTheRange: 'between',
    after: 'moreThan',
    before: 'lessThan',
  },
  // Navidrome compares with the first moment of a day, so `after` includes the day itself
  date: {
    after: 'since',
    before: 'before',
    inTheRange: 'between',
    inTheLast: 'inTheLast',
    notInTheLast: 'notInTheLast',
    gt: 'since',
    lt: 'before',
  },
  flag: { is: 'is' },
  playlist: { inPlaylist: 'is', notInPlaylist: 'isNot' },
  // Navidrome's `library_id` is a number that only means something on its own server.
  library: {},
};

/** End of an open range. Navidrome has no "at least", so a range up to this number says it. */
export const OPEN_END = Number.MAX_SAFE_INTEGER;

/** Navidrome's names for our fields. */
const NAMES = {
  title: 'title',
  artist: 'artist',
  albumArtist: 'albumartist',
  album: 'album',
  genre: 'genre',
  composer: 'composer',
  comment: 'comment',
  mood: 'mood',
  grouping: 'grouping',
  work: 'work',
  releaseType: 'releasetype',
  isrc: 'isrc',
  tagPath: 'filepath',
  bpm: 'bpm',
  codec: 'codec',
  fileType: 'filetype',
  sortTitle: 'sorttitle',
  sortArtist: 'sortartist',
  sortAlbum: 'sortalbum',
  sortAlbumArtist: 'sortalbumartist',
  recordingId: 'mbz_recording_id',
  trackId: 'mbz_release_track_id',
  releaseId: 'mbz_album_id',
  releaseGroupId: 'mbz_release_group_id',
  artistId: 'mbz_artist_id',
  albumArtistId: 'mbz_album_artist_id',
  year: 'year',
  track: 'tracknumber',
  disc: 'discnumber',
  length: 'duration',
  size: 'size',
  bitrate: 'bitrate',
  sampleRate: 'samplerate',
  bitDepth: 'bitdepth',
  channels: 'channels',
  trackGain: 'rgtrackgain',
  trackPeak: 'rgtrackpeak',
  albumGain: 'rgalbumgain',
  albumPeak: 'rgalbumpeak',
  plays: 'playcount',
  albumPlays: 'albumplaycount',
  artistPlays: 'artistplaycount',
  rating: 'rating',
  albumRating: 'albumrating',
  added: 'dateadded',
  changed: 'datemodified',
  heard: 'lastplayed',
  albumHeard: 'albumlastplayed',
  artistHeard: 'artistlastplayed',
  starredAt: 'dateloved',
  starred: 'loved',
  albumStarred: 'albumloved',
  artistStarred: 'artistloved',
  compilation: 'compilation',
  cover: 'hascoverart',
  explicit: 'explicitstatus',
  lyrics: 'lyrics',
} as const satisfies Partial<Record<FieldName, string>>;

export const OURS = new Map<string, FieldName>(
  Object.entries(NAMES).map(([ours, theirs]) => [theirs, ours as FieldName]),
);

/** @throws PeerError BAD_USAGE */
export function navidromeNameOf(field: FieldName): string {
  if (field === 'library')
    refuse('cannot export the library rule, because Navidrome has its own library IDs; remove it, or export as M3U');

  const names: Partial<Record<FieldName, string>> = NAMES;
  return names[field] ?? refuse(`cannot export this playlist: Navidrome has no rule for ${fieldOf(field).words}`);
}
