// What a file's tags and headers say beyond title, artist and album: read once with them, for everything that is built on songs.
import { coverId } from '../../../lib/music/sidecars.ts';
import type { Cover, FileDetails, Loudness, MusicBrainzIds } from '../../../lib/music/file-details.ts';
import { TAG_VALUES_MAX } from '../../../lib/limits.ts';
import type { ParsedTags } from './parse-tags.ts';
import type { Silence } from './silence.ts';
import { cleanNumber, cleanText, isUnknownArtist, type TagTexts } from './tags.ts';

/** Opus gains are relative to -23 LUFS in steps of 1/256 dB (RFC 7845), those of ReplayGain 2 to -18. */
const R128_STEPS_PER_DB = 256;
const R128_TO_REPLAYGAIN_DB = 5;
/** Beyond this a gain is a typing error that would hurt somebody's ears. */
const GAIN_DB_MAX = 60;
const PEAK_MAX = 100;

/** Two names in one text, as people and players write them; 'AC/DC' has no spaces. */
const BETWEEN_NAMES = /\s*;\s*|\s+\/\s+/;

const loudness = (gainDb: number | undefined, peak: number | undefined): Loudness | null =>
  gainDb === undefined || !Number.isFinite(gainDb) || Math.abs(gainDb) > GAIN_DB_MAX ? null : { gainDb, peak: peak !== undefined && peak > 0 && peak < PEAK_MAX ? peak : 0 };

function r128(parsed: ParsedTags, name: string): number | undefined {
  const value = parsed.native.vorbis?.find(({ id }) => id.toUpperCase() === name)?.value;
  const steps = typeof value === 'string' && /^\s*[+-]?\d+\s*$/.test(value) ? Number(value) : undefined;
  return steps === undefined ? undefined : steps / R128_STEPS_PER_DB + R128_TO_REPLAYGAIN_DB;
}

const uuid = (text: unknown): string => (typeof text === 'string' && /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i.test(text.trim()) ? text.trim().replaceAll('-', '').toLowerCase() : '');
const uuids = (texts: readonly string[] | undefined): string[] => (texts ?? []).flatMap((text) => text.split(/[/;,\s]+/)).slice(0, TAG_VALUES_MAX).map(uuid).filter((id) => id !== '');

function musicBrainzIds({ common }: ParsedTags): MusicBrainzIds {
  return {
    recording: uuid(common.musicbrainz_recordingid),
    track: uuid(common.musicbrainz_trackid),
    release: uuid(common.musicbrainz_albumid),
    releaseGroup: uuid(common.musicbrainz_releasegroupid),
    artists: uuids(common.musicbrainz_artistid),
    albumArtists: uuids(common.musicbrainz_albumartistid),
  };
}

/** The front cover, else the first picture. */
export function pictureIn({ common }: ParsedTags): Uint8Array | undefined {
  const pictures = (common.picture ?? []).filter(({ data }) => data.byteLength > 0);
  return (pictures.find(({ type }) => type === 'Cover (front)') ?? pictures[0])?.data;
}

function coverIn(parsed: ParsedTags): Cover | null {
  const picture = pictureIn(parsed);
  return picture === undefined ? null : { id: coverId(picture), place: 'tags' };
}

/** Names one by one; none where the text that is shown is the only one. */
function names(texts: readonly string[], shown: string): string[] {
  const each = [...new Set(texts.flatMap((text) => text.split(BETWEEN_NAMES)).filter((name) => name !== '' && !isUnknownArtist(name)))].slice(0, TAG_VALUES_MAX);
  return each.length === 1 && each[0] === shown ? [] : each;
}

export interface DetailsWith {
  readonly texts: TagTexts;
  readonly silence: Silence;
  readonly shown: { readonly artist: string; readonly albumArtist: string };
  /** What lies beside the file. */
  readonly beside: Pick<FileDetails, 'cover' | 'lyricsFile'>;
  /** Whether the tags hold lyrics. */
  readonly hasLyrics: boolean;
}

export function detailsOf(parsed: ParsedTags, { texts, silence, shown, beside, hasLyrics }: DetailsWith): Omit<FileDetails, 'guessed' | 'addedMs' | 'changedMs' | 'folder' | 'formerAlbums'> {
  const { common, format } = parsed;
  // ID3v2.3 parts names by '/', also those that have one: there only a tag for several artists tells them apart.
  const artists = texts.all('artist');
  const several = parsed.native['ID3v2.3']?.some(({ id }) => id === 'TXXX:ARTISTS') || artists.joint !== '/';
  // A tag for several artists adds names. The parser also fills this list from the artist alone, in the wrong code page.
  const listed = (common.artists ?? []).map((name) => cleanText(name));
  const albumArtists = texts.all('albumartist');
  const track = loudness(common.replaygain_track_gain?.dB ?? r128(parsed, 'R128_TRACK_GAIN') ?? format.trackGain, common.replaygain_track_peak?.ratio ?? format.trackPeakLevel);
  return {
    compilation: common.compilation === true,
    tracks: cleanNumber(common.track?.of, 9_999),
    discs: cleanNumber(common.disk?.of, 999),
    samplesPerSecond: cleanNumber(format.sampleRate, 100_000_000),
    channels: cleanNumber(format.numberOfChannels, 255),
    bitsPerSample: cleanNumber(format.bitsPerSample, 255),
    ...silence,
    trackLoudness: track,
    albumLoudness: loudness(common.replaygain_album_gain?.dB ?? r128(parsed, 'R128_ALBUM_GAIN'), common.replaygain_album_peak?.ratio),
    cover: coverIn(parsed) ?? beside.cover,
    hasLyrics: hasLyrics || beside.lyricsFile !== '',
    lyricsFile: beside.lyricsFile,
    artists: several ? names(listed.length > artists.texts.length ? listed : artists.texts, shown.artist) : [],
    albumArtists: albumArtists.joint === '/' ? [] : names(albumArtists.texts, shown.albumArtist),
    composers: (common.composer ?? []).slice(0, TAG_VALUES_MAX).map((name) => cleanText(name)).filter((name) => name !== ''),
    musicBrainz: musicBrainzIds(parsed),
    sort: {
      title: texts.first('titlesort'),
      artist: texts.first('artistsort'),
      album: texts.first('albumsort'),
      albumArtist: texts.first('albumartistsort'),
    },
  };
}
