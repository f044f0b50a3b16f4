// Extracts a file's metadata beyond title, artist and album. It is read in the same pass, for all features that use it.
import type { IPicture } from 'music-metadata';
import type { FileDetails, MusicBrainzIds } from '../../../lib/music/file-details.ts';
import { TAG_VALUES_MAX } from '../../../lib/limits.ts';
import type { Tags } from '../../../lib/music/song.ts';
import { isAudiobookGenre } from '../../../lib/playback/resumable.ts';
import { cleanNumber } from './clean-text.ts';
import { type Credit, creditOf } from './credits.ts';
import { composersOf, extendedTagsOf } from './extended-details.ts';
import { tagNames } from './native-tags.ts';
import type { ParsedTags } from './parse-tags.ts';
import { isUnknownArtist } from './path-words.ts';
import type { Silence } from './silence.ts';
import { gainsOf } from './tag-gains.ts';
import { otherNamesOf, type TagTexts } from './tags.ts';
import { sideOf } from './track-numbers.ts';

const CREDIT_NAMES = {
  artist: {
    frames: tagNames('TPE1 TP1'),
    list: tagNames('ARTISTS WM/ARTISTS DISCOGS_ARTISTS DISCOGS_ARTIST_NAME'),
    sorts: [...tagNames('ARTISTSSORT'), ...otherNamesOf('artistSort')],
  },
  albumArtist: {
    frames: tagNames('TPE2 TP2'),
    list: tagNames('ALBUMARTISTS WM/AlbumArtists'),
    sorts: [...tagNames('ALBUMARTISTSSORT'), ...otherNamesOf('albumArtistSort')],
  },
};

const uuid = (text: unknown): string =>
  typeof text === 'string' && /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i.test(text.trim())
    ? text.trim().replaceAll('-', '').toLowerCase()
    : '';
const uuids = (texts: readonly string[] | undefined): string[] =>
  (texts ?? [])
    .flatMap((text) => text.split(/[/;,\s]+/))
    .slice(0, TAG_VALUES_MAX)
    .map(uuid)
    .filter((id) => id !== '');

function musicBrainzIds({ common }: ParsedTags): MusicBrainzIds {
  return {
    recording: uuid(common.mbRecordingId),
    track: uuid(common.mbReleaseTrackId),
    release: uuid(common.mbReleaseId),
    releaseGroup: uuid(common.mbReleaseGroupId),
    artists: uuids(common.mbArtistId),
    albumArtists: uuids(common.mbAlbumArtistId),
  };
}

/** The parser's names for the picture types 7, 8 and 10 of ID3 and FLAC, best first. */
const ARTIST_TYPES = ['Lead artist/lead performer/soloist', 'Artist/performer', 'Band/Orchestra'];

export const picturesIn = ({ common }: ParsedTags): IPicture[] =>
  (common.picture ?? []).filter(({ data }) => data.byteLength > 0);

/** The front covers, or else all pictures that don't show the artist. */
export function coversIn(parsed: ParsedTags): Uint8Array[] {
  const pictures = picturesIn(parsed).filter(({ type = '' }) => !ARTIST_TYPES.includes(type));
  const fronts = pictures.filter(({ type }) => type === 'Cover (front)');
  // If the front cover is broken, a file beside the song is a better substitute than the back cover.
  return (fronts.length > 0 ? fronts : pictures).map(({ data }) => data);
}

export function artistPicturesIn(parsed: ParsedTags): Uint8Array[] {
  const pictures = picturesIn(parsed);
  return ARTIST_TYPES.flatMap((wanted) => pictures.filter(({ type }) => type === wanted)).map(({ data }) => data);
}

function creditIn(
  texts: TagTexts,
  field: keyof typeof CREDIT_NAMES,
  { shown, ids }: { readonly shown: string; readonly ids: number },
): Credit {
  const { native } = texts;
  const { frames, list, sorts } = CREDIT_NAMES[field];
  const parsed = texts.all(field);

  // The parser splits ID3v2.3 names at every '/', and drops the spaces that distinguish "A / B" from "AC/DC".
  const written = (parsed.joint === '/' ? native.find(frames) : parsed).texts.filter((text) => !isUnknownArtist(text));
  const isSeveral = written.length > 1 || written[0]?.includes('/') === true;
  const credits = isSeveral ? written : [shown];
  return creditOf({ shown, ids, credits, listed: native.find(list), sorts: native.find(sorts).texts });
}

export interface DetailsWith {
  readonly texts: TagTexts;
  readonly silence: Silence;
  readonly shown: Pick<Tags, 'albumArtist' | 'artist' | 'genre'>;
  /** The chosen cover, and the lyrics from a sidecar file. */
  readonly beside: Pick<FileDetails, 'cover' | 'lyricsFile'>;
  /** Whether the tags hold lyrics. */
  readonly hasLyrics: boolean;
}

export function detailsOf(
  parsed: ParsedTags,
  { texts, silence, shown, beside, hasLyrics }: DetailsWith,
): Omit<FileDetails, 'guessed' | 'addedMs' | 'changedMs' | 'folder' | 'formerAlbums' | 'formerArtists' | 'chapters'> {
  const { common, format } = parsed;
  const { native } = texts;

  const musicBrainz = musicBrainzIds(parsed);
  const artists = creditIn(texts, 'artist', { shown: shown.artist, ids: musicBrainz.artists.length });
  const albumArtists = creditIn(texts, 'albumArtist', {
    shown: shown.albumArtist,
    ids: musicBrainz.albumArtists.length,
  });

  const extended = extendedTagsOf(native, { isMusic: !shown.genre.some(isAudiobookGenre) });
  const side = sideOf(native);

  return {
    compilation: common.compilation === true,
    // V8 is many times slower at adding fields to a literal that begins with a spread.
    ...extended,
    discTitle: extended.discTitle || (side && `Side ${side}`),
    tracks: cleanNumber(common.trackTotal, 9_999),
    discs: cleanNumber(common.discTotal, 999),
    samplesPerSecond: cleanNumber(format.sampleRate, 100_000_000),
    channels: cleanNumber(format.numberOfChannels, 255),
    bitsPerSample: cleanNumber(format.bitsPerSample, 255),
    ...silence,
    ...gainsOf(native, format),
    cover: beside.cover,
    artistPicture: null,
    hasLyrics: hasLyrics || beside.lyricsFile !== '',
    lyricsFile: beside.lyricsFile,
    artists: artists.names,
    artistSorts: artists.sorts,
    albumArtists: albumArtists.names,
    albumArtistSorts: albumArtists.sorts,
    composers: composersOf(native),
    musicBrainz,
    sort: {
      title: texts.first('titleSort'),
      artist: texts.first('artistSort'),
      album: texts.first('albumSort'),
      albumArtist: texts.first('albumArtistSort'),
    },
  };
}
