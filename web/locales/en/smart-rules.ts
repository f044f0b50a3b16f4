// Texts that describe the rules of a smart playlist.
import type { FieldName } from '../../../lib/music/smart-fields.ts';
import { strong } from '../shared/strong.ts';

interface Condition {
  readonly field: FieldName;
  readonly op: string;
  readonly value: unknown;
}

export const smartRules = {
  fields: {
    starred: 'Liked',
    albumStarred: 'Liked album',
    artistStarred: 'Liked artist',
    heard: 'Last played',
    plays: 'Play count',
    rating: 'Rating',
    albumRating: 'Album rating',
    skips: 'Skip count',
    starredAt: 'Date liked',
    albumPlays: 'Album play count',
    artistPlays: 'Artist play count',
    albumHeard: 'Album last played',
    artistHeard: 'Artist last played',
    playlist: 'Playlist',
    library: 'Library',
    title: 'Title',
    artist: 'Artist',
    album: 'Album',
    albumArtist: 'Album artist',
    genre: 'Genre',
    composer: 'Composer',
    comment: 'Comment',
    mood: 'Mood',
    grouping: 'Grouping',
    work: 'Work',
    releaseType: 'Release type',
    isrc: 'ISRC',
    tagPath: 'Path from tags',
    bpm: 'BPM',
    explicit: 'Explicit',
    clean: 'Clean version',
    year: 'Year',
    track: 'Track',
    disc: 'Disc',
    added: 'Date added',
    changed: 'Date modified',
    length: 'Duration',
    size: 'Size',
    files: 'Files on one computer',
    codec: 'Codec',
    fileType: 'File type',
    bitrate: 'Bitrate',
    sampleRate: 'Sample rate',
    bitDepth: 'Bit depth',
    channels: 'Channels',
    trackGain: 'Track gain',
    trackPeak: 'Track peak',
    albumGain: 'Album gain',
    albumPeak: 'Album peak',
    compilation: 'Compilation',
    cover: 'Has cover',
    lyrics: 'Has lyrics',
    sortTitle: 'Sort title',
    sortArtist: 'Sort artist',
    sortAlbum: 'Sort album',
    sortAlbumArtist: 'Sort album artist',
    recordingId: 'Recording ID',
    trackId: 'Track ID',
    releaseId: 'Release ID',
    releaseGroupId: 'Release group ID',
    artistId: 'Artist ID',
    albumArtistId: 'Album artist ID',
  },
  operators: {
    is: 'is',
    isNot: 'is not',
    contains: 'contains',
    notContains: 'does not contain',
    startsWith: 'starts with',
    endsWith: 'ends with',
    moreThan: 'is more than',
    lessThan: 'is less than',
    atLeast: 'is at least',
    atMost: 'is at most',
    between: 'is between',
    inTheLast: 'is in the last',
    notInTheLast: 'is not in the last',
    before: 'is before',
    since: 'is on or after',
    exists: 'is set',
  },
  orders: {
    artist: 'by artist',
    random: 'in random order',
    heardLongAgo: 'least recently played first',
    mostPlayed: 'most played first',
    newest: 'recently added first',
    bestRated: 'highest rated first',
    latestYear: 'newest release first',
    earliestYear: 'oldest release first',
    title: 'by title',
  },
  units: { length: 'seconds', bitrate: 'kbit/s', size: 'bytes' } as Partial<Record<FieldName, string>>,
  days: 'days',
  songs: 'Songs',
  together: { all: (list: string): string => `both ${list}`, any: (list: string): string => `either ${list}` },
  atMost: (limit: string, order: string): string => `Up to ${limit}, ${order}.`,
  /**
   * A clause after 'Songs', for conditions that have better wording than 'where “Year” is 1990'.
   * @param who the person whose likes and plays count, or null for the reader
   */
  clause(
    { field, op, value }: Condition,
    [shown = '', last = '']: readonly string[],
    who: string | null,
  ): string | undefined {
    const [i, have, loves] = who === null ? ['you', 'have', 'like'] : [who, 'has', 'likes'];
    const not = value === false ? 'without' : 'with';
    switch (`${field} ${op}`) {
      case 'starred is':
        return strong(value === true ? `that ${i} ${loves}` : `that ${i} ${who === null ? 'do' : 'does'} not like`);
      case 'albumStarred is':
        return strong(`${value === false ? 'not ' : ''}on an album that ${i} ${loves}`);
      case 'artistStarred is':
        return strong(`${value === false ? 'not ' : ''}by an artist that ${i} ${loves}`);
      case 'heard notInTheLast':
        return `that ${i} ${have} not played for ${strong(`${shown} days`)}`;
      case 'heard inTheLast':
        return `that ${i} played in the last ${strong(`${shown} days`)}`;
      case 'added inTheLast':
        return `added in the last ${strong(`${shown} days`)}`;
      case 'added notInTheLast':
        return `added more than ${strong(`${shown} days`)} ago`;
      case 'plays is':
        return value === 0 ? strong(`that ${i} ${have} never played`) : undefined;
      case 'year between':
        return `from ${strong(`${shown} to ${last}`)}`;
      case 'year is':
        return `from ${strong(shown)}`;
      case 'title contains':
      case 'artist contains':
      case 'album contains':
        return `with ${strong(`“${shown}”`)} in the ${field}`;
      case 'artist is':
        return `by ${strong(shown)}`;
      case 'artist isNot':
        return `not by ${strong(shown)}`;
      case 'album is':
        return `from the album ${strong(shown)}`;
      case 'playlist is':
        return `in the playlist ${strong(shown)}`;
      case 'playlist isNot':
        return `not in the playlist ${strong(shown)}`;
      case 'library is':
        return `in the library ${strong(shown)}`;
      case 'library isNot':
        return `not in the library ${strong(shown)}`;
      case 'explicit is':
        return strong(value === false ? 'that are not explicit' : 'that are explicit');
      case 'clean is':
        return strong(value === false ? 'that are not clean versions' : 'that are clean versions');
      case 'lyrics is':
        return strong(`${not} lyrics`);
      case 'cover is':
        return strong(`${not} a cover`);
      case 'compilation is':
        return strong(value === false ? 'not on a compilation' : 'on a compilation');
    }
    return undefined;
  },
  whose: (field: string, operator: string, value: string): string => `where “${field}” ${operator} ${value}`,
  and: ' and ',
};
