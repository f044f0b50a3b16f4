// The extra metadata of a file: sort names, loudness, ids and its cover. Release 0.1 doesn't write these fields, so
// they come last in a `holding` register, and a file without them has NO_DETAILS.
//
// The details are a tuple whose trailing elements may be omitted. In this table, "16" marks an id of 16 bytes:
//
// 0        [guessed, added ms, changed ms, number in the file's name, …]; bit i of `guessed` is set if GUESSABLE[i]
//          was guessed
// 1        [compilation, number of tracks on the disc, number of discs]
// 2        [sample rate, channels, bits per sample, leading silent samples, trailing silent samples]
// 3        [track loudness, album loudness], each null or [gain in units of 0.01 dB, peak in units of 0.0001]
// 4        [cover 16 or null, 1 if the cover is a separate file, 1 if there are lyrics, id 16 of a lyrics file or null,
//          id 16 of an artist picture, its place, id 16 of another artist's picture, that artist's name,
//          id 16 of a cover file that isn't shown]
// 5, 6, 9  artists, album artists, composers
// 7        MusicBrainz ids: [recording, track, release, release group, [artists], [album artists]]
// 8        sort names: [title, artist, album, album artist]
// 10       [id 16 of the folder, id 16 of an album that the file previously belonged to, …]
// 11       [id 16 of an artist that the file was previously credited to, …]
// 12       [[sort name of each artist], [sort name of each album artist], [tag, hash of another reading of it], …]
// 13       [disc title, album version, release date, original release date, track version if there is one]
// 14       [[release types], [record labels], for a book or podcast [1 if it has its own folder, number of chapters
//          left out, series, number in the series, implied series, number in that]]
// 15       [beats per minute, 1 if explicit or 2 if clean, [ISRCs], [moods], [groupings]]
// 16       [[works], [[movement name, number, count], …]]
// 17       contributors, each [role, name] or [role, name, instrument]
// 18       [comment]
// 19       chapters, each [start ms, title]
//
// An artist picture's place is 0 for a folder named after the album artist, up to three levels above the file, 1 for
// the album's folder, and 2 for the tags, where it shows the song's first artist. An artist gets the picture that most
// songs name, from the lowest place. It is fetched like a cover.
import { checker } from '../check.ts';
import { decodeValue } from '../codec.ts';
import { PeerError } from '../errors.ts';
import { idToBytes } from '../ids.ts';
import { decodeExtendedTags, encodeExtendedTags, type ExtendedTags, NO_EXTENDED_TAGS } from './extended-tags.ts';
import { NAME_NUMBERS_MAX, TAG_CHARACTERS_MAX, TAG_VALUES_MAX, VALUE_BYTES_MAX } from '../limits.ts';

/** The fields of Tags that can be guessed from the names of the file and its folders when no tag provides them. */
export const GUESSABLE = ['title', 'artist', 'album', 'albumArtist', 'track', 'disc', 'year'] as const;
export type Guessable = (typeof GUESSABLE)[number];

export interface Loudness {
  /** The gain that a player applies to reach the ReplayGain 2 level (-18 LUFS), in dB. */
  readonly gainDb: number;
  /** The highest sample, 1 at full scale; 0 when unknown. */
  readonly peak: number;
}

export interface Cover {
  /** A hash of the image, so identical images are one cover. */
  readonly id: string;
  /** Whether the image is embedded in the tags or is a file in the same folder. */
  readonly place: 'tags' | 'folder';
}

/** Best first. The position in this list is what a register stores. */
export const ARTIST_PICTURE_PLACES = ['artist folder', 'album folder', 'tags'] as const;

/** A picture of one of a song's artists. `picturedArtist` says which. */
export interface ArtistPicture {
  readonly id: string;
  readonly place: (typeof ARTIST_PICTURE_PLACES)[number];
}

/** A picture file of one of a song's other artists. */
export interface GuestPicture {
  readonly id: string;
  readonly artist: string;
}

/** Each id has 32 hexadecimal digits, like all our ids, and is empty when unknown. */
export interface MusicBrainzIds {
  readonly recording: string;
  readonly track: string;
  readonly release: string;
  readonly releaseGroup: string;
  readonly artists: readonly string[];
  readonly albumArtists: readonly string[];
}

export interface FileDetails extends ExtendedTags {
  readonly guessed: readonly Guessable[];
  /** When the file was added to its machine, and when it was last modified. Unix time, 0 when unknown. */
  readonly addedMs: number;
  readonly changedMs: number;
  /** The numbers in the file's own name, which order songs whose tags don't. Absent if the name has none, or begins
   *  with the track number. */
  readonly nameNumbers?: readonly number[];
  readonly compilation: boolean;
  /** The number of tracks on the disc, and of discs in the album; 0 when unknown. */
  readonly tracks: number;
  readonly discs: number;
  readonly samplesPerSecond: number;
  readonly channels: number;
  readonly bitsPerSample: number;
  /** Silent samples that the encoder added at the start and end. Players trim them for gapless playback. */
  readonly encoderDelay: number;
  readonly encoderPadding: number;
  readonly trackLoudness: Loudness | null;
  readonly albumLoudness: Loudness | null;
  readonly cover: Cover | null;
  /** The id of the folder's cover, if the one in the tags is shown instead. It may still be the album's cover. */
  readonly unusedCover?: string;
  readonly artistPicture: ArtistPicture | null;
  readonly guestPicture?: GuestPicture;
  readonly hasLyrics: boolean;
  /** The id of the sidecar lyrics file; empty when there is none. */
  readonly lyricsFile: string;
  /** The individual names, if the tags list several. Tags has them joined in one string. */
  readonly artists: readonly string[];
  readonly albumArtists: readonly string[];
  readonly composers: readonly string[];
  readonly musicBrainz: MusicBrainzIds;
  /** The same for all files in one folder of one machine, including an album's disc folders; empty when unknown. */
  readonly folder: string;
  /** The ids of the file's albums before it was retagged, newest first. Apps store such ids. */
  readonly formerAlbums: readonly string[];
  /** The ids of the artists that the file used to be credited to, without `ar-`, newest first. */
  readonly formerArtists: readonly string[];
  /** Sort names, such as 'Beatles, The'; empty without a sort tag. */
  readonly sort: {
    readonly title: string;
    readonly artist: string;
    readonly album: string;
    readonly albumArtist: string;
  };
}

export const NO_DETAILS: FileDetails = {
  guessed: [],
  addedMs: 0,
  changedMs: 0,
  compilation: false,
  tracks: 0,
  discs: 0,
  samplesPerSecond: 0,
  channels: 0,
  bitsPerSample: 0,
  encoderDelay: 0,
  encoderPadding: 0,
  trackLoudness: null,
  albumLoudness: null,
  cover: null,
  artistPicture: null,
  hasLyrics: false,
  lyricsFile: '',
  artists: [],
  albumArtists: [],
  composers: [],
  musicBrainz: { recording: '', track: '', release: '', releaseGroup: '', artists: [], albumArtists: [] },
  folder: '',
  formerAlbums: [],
  formerArtists: [],
  sort: { title: '', artist: '', album: '', albumArtist: '' },
  ...NO_EXTENDED_TAGS,
};

const check = checker('BAD_OPERATION');

/** Integers encode in fewer bytes than fractions. */
const STEPS_PER_DB = 100;
const STEPS_OF_PEAK = 10_000;

const encodeLoudness = (loudness: Loudness | null): unknown =>
  loudness && [Math.round(loudness.gainDb * STEPS_PER_DB), Math.round(loudness.peak * STEPS_OF_PEAK)];
const encodeId = (id: string): unknown => (id === '' ? null : idToBytes(id));

/** Empty fields at the end are omitted, so that a new field doesn't change the registers of files that lack it. */
function encodeSidecarIds({ lyricsFile, artistPicture, guestPicture, unusedCover = '' }: FileDetails): unknown[] {
  const fields = [
    [encodeId(lyricsFile)],
    artistPicture ? [idToBytes(artistPicture.id), ARTIST_PICTURE_PLACES.indexOf(artistPicture.place)] : [null, 0],
    guestPicture ? [idToBytes(guestPicture.id), guestPicture.artist] : [null, ''],
    [encodeId(unusedCover)],
  ];
  return fields.slice(0, fields.findLastIndex(([id]) => id !== null) + 1).flat();
}

/**
 * Encodes a tuple that can be truncated: the least important and potentially longest elements come last.
 * @returns an empty tuple for NO_DETAILS
 */
export function encodeDetails(details: FileDetails): unknown[] {
  const { guessed, cover, musicBrainz: ids, sort } = details;
  const groups: unknown[][] = [
    [
      GUESSABLE.reduce((bits, field, i) => bits + (guessed.includes(field) ? 2 ** i : 0), 0),
      details.addedMs,
      details.changedMs,
      ...(details.nameNumbers ?? []),
    ],
    [details.compilation ? 1 : 0, details.tracks, details.discs],
    [details.samplesPerSecond, details.channels, details.bitsPerSample, details.encoderDelay, details.encoderPadding],
    [encodeLoudness(details.trackLoudness), encodeLoudness(details.albumLoudness)],
    [
      cover && idToBytes(cover.id),
      cover?.place === 'folder' ? 1 : 0,
      details.hasLyrics ? 1 : 0,
      ...encodeSidecarIds(details),
    ],
    [...details.artists],
    [...details.albumArtists],
    [
      ...[ids.recording, ids.track, ids.release, ids.releaseGroup].map(encodeId),
      ids.artists.map(encodeId),
      ids.albumArtists.map(encodeId),
    ],
    [sort.title, sort.artist, sort.album, sort.albumArtist],
    [...details.composers],
    [encodeId(details.folder), ...details.formerAlbums.map(encodeId)],
    details.formerArtists.map(encodeId),
    ...encodeExtendedTags(details),
  ];

  const isEmpty = (value: unknown): boolean =>
    value === 0 || value === null || value === '' || (Array.isArray(value) && value.every(isEmpty));
  return groups
    .slice(0, groups.findLastIndex((group) => !isEmpty(group)) + 1)
    .map((group) => (isEmpty(group) ? [] : group));
}

/** The details that tell which pictures and lyrics a song has, and whose pictures it could have. */
export type PictureDetails = Pick<
  FileDetails,
  'albumArtists' | 'artistPicture' | 'artists' | 'cover' | 'lyricsFile' | 'unusedCover'
>;

/** @returns NO_DETAILS for a missing or invalid value, because a song can play without details */
export const decodeDetails = (value: unknown): FileDetails => decodeLeniently(value, decodeGroups);

/** Like `decodeDetails`, in a fraction of the time. */
export const decodePictureDetails = (value: unknown): PictureDetails => decodeLeniently(value, decodePictureGroups);

function decodeLeniently<T>(value: unknown, decodeList: (groups: readonly unknown[]) => T): T | FileDetails {
  if (value === undefined) return NO_DETAILS;
  try {
    return decodeList(check.list(decodeValue(check.bytes(value, { atMost: VALUE_BYTES_MAX }))));
  } catch (error) {
    if (error instanceof PeerError) return NO_DETAILS;
    throw error;
  }
}

// Each of these decoders gives an omitted element its empty value, and throws a PeerError for an invalid one.
const decodeCount = (value: unknown): number => (value === undefined ? 0 : check.count(value));
const decodeId = (value: unknown): string => (value === undefined || value === null ? '' : check.id<string>(value));
const decodeText = (value: unknown): string => (value === undefined ? '' : check.text(value, TAG_CHARACTERS_MAX));
const decodeTexts = (values: unknown[]): string[] => values.slice(0, TAG_VALUES_MAX).map(decodeText);
const decodeIds = (value: unknown): string[] =>
  value === undefined ? [] : check.list(value).slice(0, TAG_VALUES_MAX).map(decodeId);

function decodeLoudness(value: unknown): Loudness | null {
  if (value === undefined || value === null) return null;
  const [gain, peak] = check.list(value, 2);
  return {
    gainDb: Number.isSafeInteger(gain) ? (gain as number) / STEPS_PER_DB : check.fail('a gain'),
    peak: check.count(peak) / STEPS_OF_PEAK,
  };
}

function decodeCover(id: unknown, isSeparateFile: unknown): Cover | null {
  if (id === undefined || id === null) return null;
  return { id: decodeId(id), place: isSeparateFile === 1 ? 'folder' : 'tags' };
}

function decodeArtistPicture(id: unknown, placeIndex: unknown): ArtistPicture | null {
  const place = ARTIST_PICTURE_PLACES[decodeCount(placeIndex)];
  return decodeId(id) === '' || !place ? null : { id: decodeId(id), place };
}

function decodeMusicBrainzIds(group: unknown[]): MusicBrainzIds {
  const [recording, track, release, releaseGroup, artists, albumArtists] = group;
  return {
    recording: decodeId(recording),
    track: decodeId(track),
    release: decodeId(release),
    releaseGroup: decodeId(releaseGroup),
    artists: decodeIds(artists),
    albumArtists: decodeIds(albumArtists),
  };
}

function decodeSortNames(group: unknown[]): FileDetails['sort'] {
  const [title = '', artist = '', album = '', albumArtist = ''] = group.map(decodeText);
  return { title, artist, album, albumArtist };
}

function decodePictureGroups(groups: readonly unknown[]): PictureDetails {
  const [sidecars = [], artists = [], albumArtists = []] = groups.slice(4);
  const [cover, isCoverFile, , lyricsFile, artistPicture, artistPlace, , , unusedCover] = check.list(sidecars);
  return {
    cover: decodeCover(cover, isCoverFile),
    unusedCover: decodeId(unusedCover),
    artistPicture: decodeArtistPicture(artistPicture, artistPlace),
    lyricsFile: decodeId(lyricsFile),
    artists: decodeTexts(check.list(artists)),
    albumArtists: decodeTexts(check.list(albumArtists)),
  };
}

/** The numbers of the groups are those in the table at the top of this file. */
function decodeGroups(groups: readonly unknown[]): FileDetails {
  const group = (i: number): unknown[] => (groups[i] === undefined ? [] : check.list(groups[i]));

  const [guessedBits, addedMs, changedMs, ...nameNumbers] = group(0).map(decodeCount);
  const [compilation, tracks, discs] = group(1).map(decodeCount);
  const [samplesPerSecond, channels, bitsPerSample, encoderDelay, encoderPadding] = group(2).map(decodeCount);
  const [trackLoudness, albumLoudness] = group(3);
  const [cover, isCoverFile, hasLyrics, lyricsFile, artistPicture, artistPlace, guestPicture, guestName, unusedCover] =
    group(4);
  const [folder, ...formerAlbums] = decodeIds(groups[10]);

  return {
    guessed: GUESSABLE.filter((_, i) => ((guessedBits ?? 0) & (2 ** i)) !== 0),
    addedMs: addedMs ?? 0,
    changedMs: changedMs ?? 0,
    ...(nameNumbers.length > 0 && { nameNumbers: nameNumbers.slice(0, NAME_NUMBERS_MAX) }),
    compilation: compilation === 1,
    tracks: tracks ?? 0,
    discs: discs ?? 0,
    samplesPerSecond: samplesPerSecond ?? 0,
    channels: channels ?? 0,
    bitsPerSample: bitsPerSample ?? 0,
    encoderDelay: encoderDelay ?? 0,
    encoderPadding: encoderPadding ?? 0,
    trackLoudness: decodeLoudness(trackLoudness),
    albumLoudness: decodeLoudness(albumLoudness),
    cover: decodeCover(cover, isCoverFile),
    ...(decodeId(unusedCover) !== '' && { unusedCover: decodeId(unusedCover) }),
    artistPicture: decodeArtistPicture(artistPicture, artistPlace),
    ...(decodeId(guestPicture) !== '' && {
      guestPicture: { id: decodeId(guestPicture), artist: decodeText(guestName) },
    }),
    hasLyrics: hasLyrics === 1,
    lyricsFile: decodeId(lyricsFile),
    artists: decodeTexts(group(5)),
    albumArtists: decodeTexts(group(6)),
    composers: decodeTexts(group(9)),
    folder: folder ?? '',
    formerAlbums,
    formerArtists: decodeIds(groups[11]),
    musicBrainz: decodeMusicBrainzIds(group(7)),
    sort: decodeSortNames(group(8)),
    ...decodeExtendedTags(groups.slice(12)),
  };
}
