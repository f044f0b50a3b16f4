// Describes each track of a cue sheet as a song. Tags come from the sheet and fall back on those of the whole file.
import {
  type FileDetails,
  GUESSABLE,
  type Guessable,
  type Loudness,
  NO_DETAILS,
} from '../../../lib/music/file-details.ts';
import { type FileDescription, framesToMs, type Tags } from '../../../lib/music/song.ts';
import { cleanNumber, cleanText } from '../tags/clean-text.ts';
import { namesInCredit } from '../tags/credits.ts';
import { isTrackNumber } from '../tags/guess-tags.ts';
import { isUnknownArtist, keyBeforeBrackets, UNKNOWN_ALBUM } from '../tags/path-words.ts';
import { loudness } from '../tags/tag-gains.ts';
import { isAudiobookGenre } from '../../../lib/playback/resumable.ts';
import { withAudiobookGenre } from '../../library/spoken/signs.ts';
import { genresOf } from '../tags/tags.ts';
import { isNumberedCd } from '../tags/unknown-cd.ts';
import type { CueFields, CueFile, CueSheet, CueTrack } from './sheet.ts';

/** The discs of an album often share a folder, as "Album CD1.flac" and "Album CD2.flac". */
const DISC_IN_NAME = /(?<![a-z])(?:cd|dis[ck])[ _.-]?(\d{1,2})(?!\d)/i;

const numberIn = (text: string | undefined, max: number): number => cleanNumber(Number.parseInt(text ?? '', 10), max);

/** Rippers write placeholders such as "Unknown Artist" for a disc that is not in their database. */
function textIn(value: string | undefined, isPlaceholder: (text: string) => boolean): string {
  const text = cleanText(value).normalize('NFC');
  return isPlaceholder(text) ? '' : text;
}

const isUnknownAlbum = (name: string): boolean =>
  UNKNOWN_ALBUM.has(keyBeforeBrackets(name)) || /^unknown title$/i.test(name);

/** The default names that rippers give to a CD image. */
const NAMELESS_IMAGE = /^(?:(?:cd ?)?image|range|audio ?cd|unknown(?: title| album.*)?)$/i;

/** The album's name where neither the sheet nor the tags have one. The title of a whole disc is that of its album. */
function guessAlbum({ album }: CueTrack, { tags, details }: FileDescription): string {
  const fromFolder = details.guessed.includes('title') && !isUnknownAlbum(tags.album) ? tags.album : '';
  const name = fromFolder || tags.title;
  const placeholders = [cleanText(album['TITLE']).normalize('NFC'), tags.album];
  return (NAMELESS_IMAGE.test(name) && placeholders.find(isNumberedCd)) || name;
}

export const titleOf = ({ fields }: CueTrack): string => textIn(fields['TITLE'], isTrackNumber);

function gainIn(fields: CueFields, scope: 'TRACK' | 'ALBUM'): Loudness | null {
  const read = (name: string): number =>
    Number.parseFloat(fields[`REPLAYGAIN_${scope}_${name}`]?.replace(',', '.') ?? '');
  return loudness(read('GAIN'), read('PEAK'));
}

/** The tags that the sheet itself gives a track. Those that it lacks are empty or 0. */
export function tagsInSheet(track: CueTrack): Omit<Tags, 'genre'> {
  const { fields, album } = track;
  const performer = textIn(album['PERFORMER'], isUnknownArtist);
  return {
    title: titleOf(track),
    artist: textIn(fields['PERFORMER'], isUnknownArtist) || performer,
    album: textIn(album['TITLE'], isUnknownAlbum),
    albumArtist: performer,
    track: track.number,
    disc: numberIn(album['DISCNUMBER'] ?? album['DISC'], 999),
    year: numberIn(/\d{4}/.exec(album['DATE'] ?? fields['DATE'] ?? '')?.[0], 9_999),
  };
}

function tagsOf(track: CueTrack, whole: FileDescription, fileName: string): { tags: Tags; guessed: Guessable[] } {
  const { fields, album } = track;
  const { tags: file, details } = whole;
  const text = (field: 'artist' | 'albumArtist' | 'album'): string =>
    details.guessed.includes(field) ? '' : file[field];
  const number = (field: 'disc' | 'year'): number => (details.guessed.includes(field) ? 0 : file[field]);

  const sheet = tagsInSheet(track);
  const stated = {
    ...sheet,
    artist: sheet.artist || text('artist') || text('albumArtist'),
    album: sheet.album || text('album'),
    albumArtist: sheet.albumArtist || text('albumArtist') || text('artist'),
    disc: sheet.disc || number('disc'),
    year: sheet.year || number('year'),
  };

  const genre = genresOf([(fields['GENRE'] ?? album['GENRE'])?.normalize('NFC')]);
  const tags = {
    title: stated.title || `Track ${String(track.number).padStart(2, '0')}`,
    artist: stated.artist || file.artist,
    album: stated.album || guessAlbum(track, whole),
    albumArtist: stated.albumArtist || (stated.artist === '' ? file.albumArtist : ''),
    track: stated.track,
    disc: stated.disc || file.disc || numberIn(DISC_IN_NAME.exec(fileName)?.[1], 99),
    year: stated.year || file.year,
    genre: genre.length > 0 ? withAudiobookGenre(genre, file.genre.findLast(isAudiobookGenre)) : file.genre,
  };

  return { tags, guessed: GUESSABLE.filter((field) => tags[field] !== stated[field]) };
}

/** Only details that hold for the whole album are inherited; lyrics, track gain and track ids are not. */
function detailsOf({ fields, album }: CueTrack, tags: Tags, whole: FileDescription): FileDetails {
  const { details } = whole;
  const { addedMs, changedMs, compilation, samplesPerSecond, channels, bitsPerSample, cover, folder } = details;
  const { discTitle, albumVersion, originalReleaseDate, releaseTypes, recordLabels, musicBrainz: ids, sort } = details;
  const isrc = (fields['ISRC'] ?? '').replaceAll('-', '').toUpperCase();
  const isSameArtist = tags.artist === whole.tags.artist;
  const isSameAlbumArtist = tags.albumArtist === (whole.tags.albumArtist || whole.tags.artist);
  const composer = cleanText(fields['SONGWRITER'] ?? fields['COMPOSER'] ?? album['SONGWRITER'] ?? album['COMPOSER']);

  return {
    ...NO_DETAILS,
    ...{ addedMs, changedMs, compilation, samplesPerSecond, channels, bitsPerSample, cover, folder },
    ...{ discTitle, albumVersion, originalReleaseDate, releaseTypes, recordLabels },
    ...(details.unusedCover && { unusedCover: details.unusedCover }),
    releaseDate: tags.year === whole.tags.year ? details.releaseDate : '',
    // Rippers write zeros for a disc without ISRCs.
    isrcs: /^[A-Z]{2}[A-Z\d]{3}\d{7}$/.test(isrc) ? [isrc] : [],
    discs: numberIn(album['TOTALDISCS'], 999) || details.discs,
    trackLoudness: gainIn(fields, 'TRACK'),
    albumLoudness: gainIn(album, 'ALBUM') ?? details.albumLoudness,
    artists: isSameArtist ? details.artists : namesInCredit(tags.artist),
    artistSorts: isSameArtist ? details.artistSorts : [],
    albumArtistSorts: isSameAlbumArtist ? details.albumArtistSorts : [],
    albumArtists: isSameAlbumArtist ? details.albumArtists : namesInCredit(tags.albumArtist),
    composers: composer === '' ? details.composers : [composer],
    musicBrainz: { ...ids, recording: '', track: '', artists: isSameArtist ? ids.artists : [] },
    sort: {
      ...NO_DETAILS.sort,
      artist: isSameArtist ? sort.artist : '',
      album: tags.album === whole.tags.album ? sort.album : '',
      albumArtist: isSameAlbumArtist ? sort.albumArtist : '',
    },
  };
}

/**
 * The tracks cover all of the file's audio: a pause belongs to the track before it, and anything before the first
 * track belongs to that track.
 */
export function describeTracks(
  { sheet, file }: { readonly sheet: CueSheet; readonly file: CueFile },
  whole: FileDescription,
  fileName: string,
): FileDescription[] {
  const trackCount = sheet.files.reduce((sum, { tracks }) => sum + tracks.length, 0);
  return file.tracks.map((track, i) => {
    const startFrames = i === 0 && !file.startsWithData ? 0 : track.startFrames;
    const endFrames = file.tracks[i + 1]?.startFrames ?? null;
    const { tags, guessed } = tagsOf(track, whole, fileName);
    return {
      ...whole,
      tags,
      durationMs: (endFrames === null ? whole.durationMs : framesToMs(endFrames)) - framesToMs(startFrames),
      details: { ...detailsOf(track, tags, whole), guessed, tracks: trackCount },
      excerpt: { index: i + 1, startFrames, endFrames },
    };
  });
}
