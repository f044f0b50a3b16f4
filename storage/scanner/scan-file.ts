// One music file from path to description: where its payload lies, its tags, and its hashes, in one pass over its bytes.
import { closeSync, constants, fstatSync, openSync, type Stats } from 'node:fs';
import { basename, dirname, relative } from 'node:path';
import { codeOf, PeerError } from '../../lib/errors.ts';
import { FILE_REMARKS_MAX, STORED_SHEET_BYTES_MAX } from '../../lib/limits.ts';
import { pathOnDisk } from '../../lib/system/path-bytes.ts';
import type { FileDescription } from '../../lib/music/song.ts';
import { type ByteSource, FileSource } from './byte-source.ts';
import { type CueTracks, findCueTracks } from './cue/cue-tracks.ts';
import { sheetInFlacBlock, sheetInTags } from './cue/embedded.ts';
import { SheetReader } from './cue/folder-sheets.ts';
import { dividesFiles } from './cue/sheet.ts';
import { namedBySheet } from './cue/untagged-songs.ts';
import { describeFile } from './describe-file.ts';
import type { ArtistFile, GuestFiles } from './folders/artist-files.ts';
import type { Problem } from './folders/folder.ts';
import type { KnownFile, SidecarPaths } from './known-file.ts';
import { readUpTo } from './tags/beside-music.ts';
import { artistPicturesIn, coversIn, detailsOf } from './tags/details.ts';
import { FolderFacts, FolderFactsCache } from './tags/folder-facts.ts';
import { withFolderSeries } from './tags/folder-series.ts';
import { type Between, type FileHashes, hashFile } from './hash-file.ts';
import { knownHashes, type OpenFile } from './known-hashes.ts';
import { findLayout } from './formats/layout.ts';
import { blankFrameAt } from './formats/mpeg-frames.ts';
import { codecAndSuffixOf, parseAudio, type ParsedAudio, refuseUnlessSong, supportedLayout } from './parsed-audio.ts';
import { silenceOf } from './tags/silence.ts';
import { withStoredTags } from './tags/stored-tags.ts';
import { type EarlierReading, unsureRemark } from './tags/tag-decoder.ts';
import { tagsOf, TagTexts } from './tags/tags.ts';

export interface ScannedFile extends Pick<KnownFile, 'blankFrame' | 'guestStamp' | 'remarks' | 'sidecars'> {
  readonly description: FileDescription;
  /** Null where it is that of the description that was known. */
  readonly manifest: Uint8Array | null;
  readonly sizeBytes: number;
  readonly mtimeMs: number;
  readonly inode: number;
  readonly cue?: CueTracks;
  readonly audioHash?: string;
  /** Set if a cue sheet in the folder could not be read, so the file should be scanned again later. */
  readonly hasUnreadSheets?: true;
  /** Set if its tags or a cue sheet in its folder are in a code page, which had to be chosen. */
  readonly hasLegacyText?: true;
}

const REASONS: Record<string, string> = {
  EACCES: 'cannot be read (permission denied)',
  EPERM: 'cannot be read (permission denied)',
  EIO: 'cannot be read (disk error)',
};

function unreadable(cause: unknown): unknown {
  const code = codeOf(cause);
  if (cause instanceof PeerError || code === undefined) return cause;
  if (code === 'ENOENT') return new PeerError('NOT_FOUND', 'no longer exists', { cause });
  return new PeerError('UNREADABLE', REASONS[code] ?? `cannot be read (${code})`, { cause });
}

/** What is known of a file, or guides its reading, before it is opened. */
export interface ScanOptions {
  /** The path below its music folder: where tags say nothing, these names do. */
  readonly name?: string;
  /** The name of the music folder itself. */
  readonly rootName?: string | undefined;
  readonly surroundings?: FolderFactsCache;
  /** The code pages that the user has named for old tags and cue sheets, separated by commas. */
  readonly tagEncoding?: string | undefined;
  /** Text that is already stored. It decides the code page of old tags and cue sheets. */
  readonly earlier?: EarlierReading | undefined;
  /** How the file was described when size and time were as they are now. Its sound is not read again unless it has changed. */
  readonly known?: FileDescription | undefined;
  /** The file itself has not changed since `known` was read, so none of it is hashed again. */
  readonly isUntouched?: boolean;
  readonly sheets?: SheetReader;
  /** The state of the folder's cue sheets, from `stampSheets`. */
  readonly sheetStamp?: number;
  readonly artistFiles?: readonly ArtistFile[] | undefined;
  readonly guestFiles?: GuestFiles | undefined;
  readonly between?: Between;
}

type Hashes = Omit<FileHashes, 'manifest'> & { readonly manifest?: Uint8Array };

/** Reads the audio, unless its known hashes still hold. @throws PeerError FILE_CHANGED */
function hashesOf(file: OpenFile, before: Stats, { known, isUntouched, between = () => {} }: ScanOptions): Hashes {
  const unchanged = known && (isUntouched ? known : knownHashes(file, known, between));
  const hashes = unchanged ?? hashFile(file.descriptor, { between, ...file });

  const after = fstatSync(file.descriptor);
  if (after.size !== before.size || after.mtimeMs !== before.mtimeMs) throw new PeerError('FILE_CHANGED', 'changed while being read');
  return hashes;
}

/** A file whose audio and tags have been read. The later steps add what lies beside it. */
interface DescribedFile {
  readonly path: string;
  readonly name: string;
  readonly audio: ParsedAudio;
  readonly description: FileDescription;
}

interface FoundCue {
  /** The whole file, with the names that a sheet gives it if it is untagged. */
  readonly song: FileDescription;
  readonly cue: CueTracks | undefined;
  /** The sheet beside the file, if it has given tracks or names and is small enough to store. */
  readonly sheetPath: string | undefined;
  readonly hasUnreadSheets: boolean;
  readonly hasLegacySheets: boolean;
  /** The path of the sheet that was used, if its code page is a doubtful guess. */
  readonly unsureSheet: string | undefined;
}

/** Splits a file into tracks by a cue sheet beside it or inside it, or names an untagged track after its sheet. */
async function findCue({ path, audio, description }: DescribedFile, options: ScanOptions): Promise<FoundCue> {
  const { source, layout } = audio.file;
  const sheets = await (options.sheets ?? new SheetReader()).read(dirname(path), options);
  const flac = { at: audio.front.end, samplesPerSecond: description.details.samplesPerSecond };
  const cue = findCueTracks(path, description, {
    beside: sheets,
    embedded: [
      () => sheetInTags(audio.parsed),
      () => (layout.container === 'flac' ? sheetInFlacBlock(source, flac) : undefined),
    ],
  });

  const matches = sheets.matches.get(basename(path)) ?? [];
  const naming = cue?.tracks.length ? undefined : matches.find(({ sheet }) => !dividesFiles(sheet));
  const song = namedBySheet(description, naming?.file.tracks[0]);

  const dividing = cue?.tracks.length ? matches.find(({ sheet }) => dividesFiles(sheet)) : undefined;
  const sheet = song === description ? dividing : naming;
  const sheetBytes = sheet && (await readUpTo(sheet.path, STORED_SHEET_BYTES_MAX));
  return {
    song,
    cue: sheetBytes ? { tracks: [], problems: [], ...cue, sheetBytes } : cue,
    sheetPath: sheetBytes && sheet.path,
    hasUnreadSheets: !sheets.isComplete,
    hasLegacySheets: sheets.hasLegacyText === true,
    unsureSheet: sheet?.isUnsure ? sheet.path : undefined,
  };
}

interface FoundPortraits {
  /** Adds the pictures to the description of the file or of one of its tracks. */
  readonly addTo: (song: FileDescription) => FileDescription;
  /** The artist's picture, if it is a file of its own. */
  readonly picturePath: string | undefined;
}

/** Finds the pictures of the artist and of a guest. @param refused collects the pictures that can't be used */
async function findPortraits(
  { path, name, audio, description }: DescribedFile,
  cue: CueTracks | undefined,
  { artistFiles = [], guestFiles }: ScanOptions,
  refused: Problem[],
): Promise<FoundPortraits> {
  const [first = description, ...rest] = cue?.tracks ?? [];
  const songs = [first, ...rest] as const;
  const pictures = { path, name, songs, artistFiles, guestFiles, embedded: artistPicturesIn(audio.parsed) };
  const portrait = await audio.folder.artistPictures.of(pictures, refused);
  const guestPicture = await audio.folder.artistPictures.ofGuest(pictures, refused);

  const artistPicture = portrait && { id: portrait.id, place: portrait.place };
  const found = { artistPicture, ...(guestPicture && { guestPicture }) };
  return {
    addTo: (song) => (artistPicture || guestPicture ? { ...song, details: { ...song.details, ...found } } : song),
    picturePath: portrait && portrait.place !== 'tags' ? portrait.path : undefined,
  };
}

/** Keeps the sidecars that exist, with their paths relative to the song's folder. */
function sidecarsOf(song: string, paths: SidecarPaths): SidecarPaths {
  const existing = Object.entries(paths).flatMap(([kind, path]) => (path ? [[kind, relative(dirname(song), path)]] : []));
  return Object.fromEntries(existing);
}

async function scanOpenFile(descriptor: number, stats: Stats, path: string, options: ScanOptions): Promise<ScannedFile> {
  const { name = basename(path), rootName, surroundings = new FolderFactsCache(), tagEncoding, guestFiles } = options;
  if (!stats.isFile()) throw new PeerError('NOT_AUDIO', 'is not a regular file');
  if (stats.size === 0) throw new PeerError('BAD_FILE', 'is empty');

  const source = new FileSource(descriptor, stats.size);
  const layout = supportedLayout(path, source);
  const folder = await surroundings.of(path);
  const audio = await parseAudio(source, layout, { folder, tagEncoding, earlier: options.earlier });
  refuseUnlessSong(audio);

  const hashes = hashesOf({ descriptor, ...audio.file }, stats, options);
  const blankFrame = layout.container === 'mp3' && blankFrameAt(source, layout.payload.start);

  const refused: Problem[] = [];
  const covers = await folder.covers.coversOf(path, coversIn(audio.parsed), refused);
  const lyricsFile = await folder.lyricsFor(path);
  const read = describeFile(audio, { path, name, rootName, stats, hashes, covers, lyricsFile });
  const description = audio.parsed.isPartial ? withStoredTags(read, options.known) : read;

  const described = { path, name, audio, description };
  const { song, cue, sheetPath, hasUnreadSheets, hasLegacySheets, unsureSheet } = await findCue(described, options);
  const portraits = await findPortraits({ ...described, description: song }, cue, options, refused);

  const sidecars = sidecarsOf(path, {
    cover: covers.file?.path,
    artistPicture: portraits.picturePath,
    lyrics: lyricsFile === '' ? undefined : folder.lyricsPathOf(path),
    sheet: sheetPath,
  });
  const unsure = [
    ...(audio.isUnsure() ? [unsureRemark(dirname(path), song)] : []),
    ...(unsureSheet ? [unsureRemark(unsureSheet, cue?.tracks[0] ?? song)] : []),
  ];
  const remarks = [...unsure, ...refused]
    .slice(0, FILE_REMARKS_MAX)
    .map((remark) => ({ ...remark, path: relative(dirname(path), remark.path) }));

  return {
    manifest: hashes.manifest ?? null,
    sizeBytes: stats.size,
    mtimeMs: stats.mtimeMs,
    inode: stats.ino,
    ...(hashes.audioHash && { audioHash: hashes.audioHash }),
    ...(blankFrame && { blankFrame }),
    description: portraits.addTo(withFolderSeries(song, name, cue?.tracks)),
    sidecars,
    ...(cue && { cue: { ...cue, tracks: cue.tracks.map(portraits.addTo) } }),
    ...(guestFiles && { guestStamp: guestFiles.stamp }),
    ...(remarks.length > 0 && { remarks }),
    ...(hasUnreadSheets && { hasUnreadSheets }),
    ...((hasLegacySheets || audio.hasLegacyText()) && { hasLegacyText: true }),
  };
}

export type NamingTags = Pick<FileDescription, 'tags' | 'suffix'> & {
  readonly details: Pick<FileDescription['details'], 'compilation' | 'discs'>;
};

/** Reads what is needed to name a file that has no path. @returns undefined if it isn't audio */
export async function readNamingTags(source: ByteSource, untitled: string): Promise<NamingTags | undefined> {
  const layout = findLayout(source);
  if (layout === undefined) return undefined;

  const folder = new FolderFacts('', []);
  const audio = await parseAudio(source, layout, { folder });
  const { file, parsed, decode } = audio;

  const texts = new TagTexts(parsed, decode);
  const { tags } = tagsOf(parsed, texts, { name: untitled, folder });
  const beside = { cover: null, lyricsFile: '' };
  const details = detailsOf(parsed, { texts, silence: silenceOf(file, parsed), shown: tags, beside, hasLyrics: false });
  return { tags, details, suffix: codecAndSuffixOf(audio).suffix };
}

/**
 * @throws PeerError NOT_AUDIO or BAD_FILE: as long as the file does not change, it is no song; FILE_CHANGED, UNREADABLE
 *   and NOT_FOUND: it may be one the next time. The message continues a sentence that begins with the file's name.
 */
export async function scanFile(path: string, options: ScanOptions = {}): Promise<ScannedFile> {
  let descriptor: number | undefined;
  try {
    // Without O_NONBLOCK a named pipe called song.mp3 would hold the worker for ever.
    descriptor = openSync(pathOnDisk(path), constants.O_RDONLY | (constants.O_NONBLOCK ?? 0));
    return await scanOpenFile(descriptor, fstatSync(descriptor), path, options);
  } catch (error) {
    throw unreadable(error);
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}
