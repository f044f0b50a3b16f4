// The fields of songs that smart playlists can use in rules and orders. A new field is one line in this table, one
// in lib/music/smart-fields.ts, and one in navidrome-names.ts if Navidrome has it too. Rules, orders and typed words
// derive from the table.
import type { FieldKind, FieldName } from '../../../../lib/music/smart-fields.ts';
import type { FileDetails, Loudness } from '../../../../lib/music/file-details.ts';
import type { SongId } from '../../../../lib/ids.ts';
import type { Tags } from '../../../../lib/music/song.ts';
import type { WallClock } from '../../../../lib/time.ts';
import { broaderGenres } from '../../../../lib/music/broader-genres.ts';
import { splitDisc } from '../../../../lib/music/names.ts';
import { VARIOUS_ARTISTS, withoutGuests } from '../../../../storage/library/names.ts';
import type { Row } from '../../../../storage/library/table/row.ts';
import { pathOf } from '../../../../storage/library/tag-path.ts';

/** How often something was played, and when last. Time 0 means never. */
export interface Heard {
  readonly plays: number;
  readonly heardAt: WallClock;
}

/** A song, with what one person did with it. */
export interface Facts extends Heard {
  readonly id: SongId;
  /** The id of the recording, if other albums have it too. Rules test each track, but count the recording once. */
  readonly sharedRecording?: SongId | undefined;
  readonly file: Pick<
    Row,
    | 'tags'
    | 'title'
    | 'credit'
    | 'year'
    | 'genreTags'
    | 'albumTags'
    | 'furtherDetails'
    | 'format'
    | 'durationMs'
    | 'sizeBytes'
    | 'bitrate'
    | 'changedSeconds'
    | 'cover'
  > & { readonly isExplicit?: boolean; readonly position?: number };
  /** The largest number of files that one computer has of the song. */
  readonly files: number;
  /** Time at which the first file of the song came to the network. */
  readonly addedAt: WallClock;
  readonly skips: number;
  /** 0 without a star. */
  readonly starredAt: WallClock;
  /** From 1 to 5; 0 without a rating. */
  readonly rating: number;
  readonly isAlbumStarred: boolean;
  /** Whether any of the song's artists has a star. */
  readonly isArtistStarred: boolean;
  /** From 1 to 5; 0 without a rating. */
  readonly albumRating: number;
  /** Names of playlists that hold the song. */
  readonly playlists: readonly string[];
  /** Ids of the libraries that have the song. */
  readonly libraries: readonly number[];
  /** Plays of all songs of the album. */
  readonly album: Heard;
  /** Plays of all songs of the artist. */
  readonly artist: Heard;
}

interface Common {
  /** The name that people type. `also` is a second name. */
  readonly words: string;
  readonly also?: string;
  /** Some songs lack this field, and rules can ask for them. */
  readonly optional?: true;
}

interface TextField extends Common {
  readonly kind: 'text';
  /** All texts of the field. A rule holds if one of them fits. Orders use the first. */
  readonly of: (song: Facts) => readonly string[];
  /** The first text, if it is much quicker to get alone. */
  readonly first?: (song: Facts) => string;
}

interface NumberField extends Common {
  readonly kind: 'number';
  /** The value 0 means unknown. A song with an unknown year is not "before 1990". */
  readonly zeroIsUnknown?: true;
  /** NaN when the song lacks this optional field. */
  readonly of: (song: Facts) => number;
}

interface DateField extends Common {
  readonly kind: 'date';
  /** Every song has this date. */
  readonly always?: true;
  readonly of: (song: Facts) => WallClock;
}

interface FlagField extends Common {
  readonly kind: 'flag';
  /** The words for the opposite. */
  readonly not: string;
  readonly of: (song: Facts) => boolean;
}

interface PlaylistField extends Common {
  readonly kind: 'playlist';
  readonly of: (song: Facts) => readonly string[];
}

interface LibraryField extends Common {
  readonly kind: 'library';
  readonly of: (song: Facts) => readonly number[];
}

export type Field = TextField | NumberField | DateField | FlagField | PlaylistField | LibraryField;

const tags = ({ file }: Facts): Tags => file.tags;
const artist = ({ file }: Facts): string => file.credit.text;
const details = ({ file }: Facts): FileDetails => file.furtherDetails;
const ids = (song: Facts): FileDetails['musicBrainz'] => details(song).musicBrainz;
const sort = (song: Facts): FileDetails['sort'] => details(song).sort;

/** Gain and peak of a song; NaN when unknown. A peak of 0 means unknown too. */
const gainOf = (loudness: Loudness | null): number => loudness?.gainDb ?? NaN;
const peakOf = (loudness: Loudness | null): number => loudness?.peak || NaN;

function albumArtists(song: Facts): readonly string[] {
  const { albumArtist, artist } = tags(song);
  const { albumArtists: each, compilation } = details(song);
  return [albumArtist || (compilation ? VARIOUS_ARTISTS : withoutGuests(artist)), ...each];
}

const withBroaderGenres = new WeakMap<readonly string[], readonly string[]>();
const addBroaderGenres = (own: readonly string[]): readonly string[] => own.concat(...own.map(broaderGenres));
const genres = ({ file }: Facts): readonly string[] =>
  withBroaderGenres.getOrInsertComputed(file.genreTags, addBroaderGenres);

const isExplicit = ({ file }: Facts): boolean => file.isExplicit === true;

/** Real paths differ between computers and never leave them, so rules see the two usual layouts instead:
 *  "Artist/Album/01 - Title.flac" and "Album/01 - Title.flac". */
function tagPaths(song: Facts): readonly string[] {
  const [artist = ''] = albumArtists(song);
  const path = pathOf({ ...tags(song), artist, suffix: song.file.format.suffix });
  return [path, path.slice(path.indexOf('/') + 1)];
}

export const FIELDS = {
  title: { kind: 'text', words: 'title', of: ({ file }) => [file.title] },
  artist: {
    kind: 'text',
    words: 'artist',
    optional: true,
    of: (song) => [artist(song), withoutGuests(artist(song)), ...details(song).artists],
    first: artist,
  },
  albumArtist: { kind: 'text', words: 'album artist', optional: true, of: albumArtists },
  album: {
    kind: 'text',
    words: 'album',
    optional: true,
    of: (song) => [tags(song).album, splitDisc(tags(song).album).album],
  },
  genre: { kind: 'text', words: 'genre', optional: true, of: genres },
  composer: { kind: 'text', words: 'composer', optional: true, of: (song) => details(song).composers },
  comment: { kind: 'text', words: 'comment', optional: true, of: (song) => [details(song).comment] },
  mood: { kind: 'text', words: 'mood', optional: true, of: (song) => details(song).moods },
  grouping: { kind: 'text', words: 'grouping', optional: true, of: (song) => details(song).groupings },
  work: { kind: 'text', words: 'work', optional: true, of: (song) => details(song).works },
  releaseType: {
    kind: 'text',
    words: 'release type',
    optional: true,
    of: ({ file }) => file.albumTags.releaseTypes ?? [],
  },
  isrc: { kind: 'text', words: 'isrc', optional: true, of: (song) => details(song).isrcs },
  tagPath: { kind: 'text', words: 'tag path', of: tagPaths },
  codec: { kind: 'text', words: 'codec', of: ({ file }) => [file.format.codec] },
  fileType: { kind: 'text', words: 'file type', of: ({ file }) => [file.format.suffix] },
  sortTitle: { kind: 'text', words: 'sort title', optional: true, of: (song) => [sort(song).title] },
  sortArtist: { kind: 'text', words: 'sort artist', optional: true, of: (song) => [sort(song).artist] },
  sortAlbum: { kind: 'text', words: 'sort album', optional: true, of: (song) => [sort(song).album] },
  sortAlbumArtist: { kind: 'text', words: 'sort album artist', optional: true, of: (song) => [sort(song).albumArtist] },
  // ids of MusicBrainz
  recordingId: { kind: 'text', words: 'recording id', optional: true, of: (song) => [ids(song).recording] },
  trackId: { kind: 'text', words: 'track id', optional: true, of: (song) => [ids(song).track] },
  releaseId: { kind: 'text', words: 'release id', optional: true, of: (song) => [ids(song).release] },
  releaseGroupId: { kind: 'text', words: 'release group id', optional: true, of: (song) => [ids(song).releaseGroup] },
  artistId: { kind: 'text', words: 'artist id', optional: true, of: (song) => ids(song).artists },
  albumArtistId: { kind: 'text', words: 'album artist id', optional: true, of: (song) => ids(song).albumArtists },

  year: { kind: 'number', words: 'year', zeroIsUnknown: true, of: ({ file }) => file.year },
  bpm: { kind: 'number', words: 'bpm', also: 'tempo', optional: true, of: (song) => details(song).bpm || NaN },
  track: { kind: 'number', words: 'track', zeroIsUnknown: true, of: (song) => tags(song).track },
  disc: { kind: 'number', words: 'disc', zeroIsUnknown: true, of: (song) => tags(song).disc },
  /** Whole seconds, as lists show them. */
  length: {
    kind: 'number',
    words: 'length',
    also: 'duration',
    zeroIsUnknown: true,
    of: ({ file }) => Math.round(file.durationMs / 1_000),
  },
  /** Bytes. */
  size: { kind: 'number', words: 'size', of: ({ file }) => file.sizeBytes },
  files: { kind: 'number', words: 'files', of: ({ files }) => files },
  /** Thousands of bits per second. */
  bitrate: {
    kind: 'number',
    words: 'bitrate',
    zeroIsUnknown: true,
    of: ({ file }) => Math.round(file.bitrate / 1_000),
  },
  sampleRate: {
    kind: 'number',
    words: 'sample rate',
    zeroIsUnknown: true,
    of: ({ file }) => file.format.samplesPerSecond,
  },
  bitDepth: { kind: 'number', words: 'bit depth', optional: true, of: ({ file }) => file.format.bitsPerSample || NaN },
  channels: { kind: 'number', words: 'channels', zeroIsUnknown: true, of: ({ file }) => file.format.channels },
  /** Gains are in dB. */
  trackGain: { kind: 'number', words: 'track gain', optional: true, of: (song) => gainOf(details(song).trackLoudness) },
  trackPeak: { kind: 'number', words: 'track peak', optional: true, of: (song) => peakOf(details(song).trackLoudness) },
  albumGain: { kind: 'number', words: 'album gain', optional: true, of: (song) => gainOf(details(song).albumLoudness) },
  albumPeak: { kind: 'number', words: 'album peak', optional: true, of: (song) => peakOf(details(song).albumLoudness) },
  plays: { kind: 'number', words: 'plays', of: ({ plays }) => plays },
  albumPlays: { kind: 'number', words: 'album plays', of: ({ album }) => album.plays },
  artistPlays: { kind: 'number', words: 'artist plays', of: ({ artist }) => artist.plays },
  skips: { kind: 'number', words: 'skips', of: ({ skips }) => skips },
  rating: { kind: 'number', words: 'rating', of: ({ rating }) => rating },
  albumRating: { kind: 'number', words: 'album rating', of: ({ albumRating }) => albumRating },

  added: { kind: 'date', words: 'added', always: true, of: ({ addedAt }) => addedAt },
  changed: { kind: 'date', words: 'changed', always: true, of: ({ file }) => 1_000 * file.changedSeconds },
  heard: { kind: 'date', words: 'heard', also: 'played', of: ({ heardAt }) => heardAt },
  albumHeard: { kind: 'date', words: 'album heard', also: 'album played', of: ({ album }) => album.heardAt },
  artistHeard: { kind: 'date', words: 'artist heard', also: 'artist played', of: ({ artist }) => artist.heardAt },
  starredAt: { kind: 'date', words: 'starred', of: ({ starredAt }) => starredAt },

  starred: { kind: 'flag', words: 'starred', not: 'not starred', of: ({ starredAt }) => starredAt > 0 },
  albumStarred: {
    kind: 'flag',
    words: 'on a liked album',
    also: 'liked album',
    not: 'not on a liked album',
    of: ({ isAlbumStarred }) => isAlbumStarred,
  },
  artistStarred: {
    kind: 'flag',
    words: 'by a liked artist',
    also: 'liked artist',
    not: 'not by a liked artist',
    of: ({ isArtistStarred }) => isArtistStarred,
  },
  compilation: {
    kind: 'flag',
    words: 'on a compilation',
    not: 'not on a compilation',
    of: (song) => details(song).compilation,
  },
  cover: { kind: 'flag', words: 'with a cover', not: 'without a cover', of: ({ file }) => file.cover !== '' },
  lyrics: { kind: 'flag', words: 'with lyrics', not: 'without lyrics', of: (song) => details(song).hasLyrics },
  explicit: { kind: 'flag', words: 'explicit', not: 'not explicit', of: isExplicit },
  clean: {
    kind: 'flag',
    words: 'clean version',
    not: 'not a clean version',
    of: (song) => !isExplicit(song) && details(song).explicit === 'clean',
  },

  playlist: { kind: 'playlist', words: 'in playlist', of: ({ playlists }) => playlists },
  library: { kind: 'library', words: 'library', of: ({ libraries }) => libraries },
} as const satisfies { readonly [Name in FieldName]: Extract<Field, { readonly kind: FieldKind<Name> }> };

export type { FieldName };
export const FIELD_NAMES = Object.keys(FIELDS) as readonly FieldName[];
export type FieldOf<Kind extends Field['kind']> = {
  [Name in FieldName]: (typeof FIELDS)[Name] extends { readonly kind: Kind } ? Name : never;
}[FieldName];

/** A field by its name, typed as any `Field`. */
export const fieldOf = (name: FieldName): Field => FIELDS[name];
