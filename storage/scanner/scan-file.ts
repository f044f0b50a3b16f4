// One music file from path to description: where its payload lies, its tags, and its hashes, in one pass over its bytes. A file
// that is no audio is refused by its first kilobytes, however large it is.
import { closeSync, constants, fstatSync, openSync, type Stats } from 'node:fs';
import { basename, dirname, relative } from 'node:path';
import { fileIdOf } from '../../lib/music/content.ts';
import { codeOf, PeerError } from '../../lib/errors.ts';
import { contentId } from '../../lib/ids.ts';
import { DURATION_MS_MAX, REFUSED_PICTURES_MAX, STORED_SHEET_BYTES_MAX } from '../../lib/limits.ts';
import { pathOnDisk } from '../../lib/system/path-bytes.ts';
import type { FileDescription } from '../../lib/music/song.ts';
import { type ByteSource, FileSource } from './byte-source.ts';
import { chaptersOf } from './chapters/chapters.ts';
import { type CueTracks, findCueTracks } from './cue/cue-tracks.ts';
import { sheetInFlacBlock, sheetInTags } from './cue/embedded.ts';
import { SheetReader } from './cue/folder-sheets.ts';
import type { CodePage } from './tags/code-page.ts';
import type { ArtistFile, GuestFiles } from './folders/artist-files.ts';
import type { Problem } from './folders/folder.ts';
import type { KnownFile } from './known-file.ts';
import { readUpTo } from './tags/beside-music.ts';
import { artistPicturesIn, coversIn, detailsOf } from './tags/details.ts';
import { FolderFacts, FolderFactsCache } from './tags/folder-facts.ts';
import { readId3v2 } from './tags/id3v2.ts';
import { formatOf } from './formats/formats.ts';
import { type Between, type FileHashes, hashFile } from './hash-file.ts';
import { knownHashes, type OpenFile } from './known-hashes.ts';
import { findLayout } from './formats/layout.ts';
import { oggStreamAt } from './formats/layout-ogg.ts';
import { leadingTags } from './formats/layout-tags.ts';
import { blankFrameAt } from './formats/mpeg-frames.ts';
import { video } from './formats/refusals.ts';
import { refuseUnsupported } from './formats/unsupported.ts';
import { nameNumbersOf } from './tags/name-numbers.ts';
import { type ParsedTags, parseTags } from './tags/parse-tags.ts';
import { DISC, PART } from './tags/path-words.ts';
import { silenceOf } from './tags/silence.ts';
import { lyricsInTags } from './tags/tag-lyrics.ts';
import { saySomething, tagsOf, TagTexts } from './tags/tags.ts';
import { dolbyChannels } from './formats/layout-mp4.ts';

export interface ScannedFile extends Pick<KnownFile, 'blankFrame' | 'guestStamp' | 'refusedPictures' | 'sidecars'> {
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

/** Audiobooks carry their chapters' pictures as a video track; only other brands with one are films. */
const isFilm = ({ format }: ParsedTags): boolean => format.hasVideo === true && !/^M4[AB]/.test(format.container ?? '');

/** MP4 files of codecs that the parser does not know name them in their track alone. */
const codecOf = ({ format }: ParsedTags): string => format.codec ?? format.trackInfo?.find(({ audio }) => audio !== undefined)?.codecName ?? '';

/** A number that is no sane one is unknown, 0. */
const sane = (value: number | undefined, max: number): number => (value !== undefined && value > 0 && value <= max ? Math.round(value) : 0);

const BITRATE_MAX = 100_000_000;

/** What is known of a file, or guides its reading, before it is opened. */
export interface ScanOptions {
  /** The path below its music folder: where tags say nothing, these names do. */
  readonly name?: string;
  readonly surroundings?: FolderFactsCache;
  /** Of tags that do not say theirs, where it cannot be told. */
  readonly tagEncoding?: CodePage | undefined;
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

async function scanOpenFile(descriptor: number, before: Stats, path: string, options: ScanOptions): Promise<ScannedFile> {
  const { name = basename(path), surroundings = new FolderFactsCache(), known, between = () => {} } = options;
  if (!before.isFile()) throw new PeerError('NOT_AUDIO', 'is not a regular file');
  if (before.size === 0) throw new PeerError('BAD_FILE', 'is empty');
  const source = new FileSource(descriptor, before.size);
  refuseUnsupported(path, source);
  const layout = findLayout(source);
  if (layout === undefined) throw new PeerError('NOT_AUDIO', 'is not in a supported audio format');

  const front = leadingTags(source);
  const file: OpenFile = { descriptor, source, layout, stream: layout.container === 'ogg' ? oggStreamAt(source, front.end) : undefined };
  const facts = await surroundings.of(path);
  const id3v2 = readId3v2(source);
  const decode = facts.decoderFor({ source, id3v2 }, options.tagEncoding);
  const parsed = await parseTags(file, { start: front.end, id3v2, decode });
  if (!layout.audio && !saySomething(parsed)) {
    throw new PeerError('BAD_FILE', front.cut ? 'is truncated in the middle of its tags' : 'has tags but no audio');
  }
  if (isFilm(parsed)) throw video();

  const unchanged = known && (options.isUntouched ? known : knownHashes(file, known, between));
  const hashes: Hashes = unchanged ?? hashFile(descriptor, { between, ...file });
  const after = fstatSync(descriptor);
  if (after.size !== before.size || after.mtimeMs !== before.mtimeMs) throw new PeerError('FILE_CHANGED', 'changed while being read');

  const { start, end } = layout.payload;
  const durationMs = sane(hashes.durationMs ?? (parsed.format.duration ?? 0) * 1000, DURATION_MS_MAX);
  const { prefixHash, suffixHash, payload, song } = hashes;
  const texts = new TagTexts(parsed, decode);
  const { tags, guessed } = tagsOf(parsed, texts, { name, folder: facts });
  const refused: Problem[] = [];
  const { shown: cover, file: coverFile } = await facts.covers.coversOf(path, coversIn(parsed), refused);
  const beside = { cover, lyricsFile: await facts.lyricsFor(path) };
  const { codec, extensions: [suffix] } = formatOf(layout.container, file.stream?.codec ?? codecOf(parsed));
  const blankFrame = layout.container === 'mp3' && blankFrameAt(source, start);
  const nameNumbers = nameNumbersOf(basename(path), tags);
  const scanned: ScannedFile = {
    manifest: hashes.manifest ?? null,
    sizeBytes: before.size,
    mtimeMs: before.mtimeMs,
    inode: before.ino,
    ...(hashes.audioHash && { audioHash: hashes.audioHash }),
    ...(blankFrame && { blankFrame }),
    description: {
      song,
      file: fileIdOf({ prefixHash, payload, suffixHash }),
      payload,
      tags,
      durationMs,
      codec,
      suffix,
      bitrate: sane(durationMs > 0 ? ((end - start) * 8000) / durationMs : parsed.format.bitrate, BITRATE_MAX),
      prefixBytes: start,
      payloadBytes: end - start,
      suffixBytes: before.size - end,
      prefixHash,
      suffixHash,
      details: {
        guessed,
        ...detailsOf(parsed, { texts, silence: silenceOf(file, parsed), shown: tags, beside, hasLyrics: lyricsInTags(parsed, id3v2) !== undefined }),
        ...(layout.container === 'mp4' && /^[ae]c-3$/.test(codec) && { channels: dolbyChannels(source) ?? 0 }),
        ...(cover?.place === 'tags' && coverFile && { unusedCover: coverFile.id }),
        addedMs: cameMs(before),
        folder: albumFolderId(path, tags.disc),
        formerAlbums: [],
        formerArtists: [],
        chapters: chaptersOf(file, parsed, texts.native, durationMs),
        changedMs: Math.round(before.mtimeMs),
        ...(nameNumbers.length > 0 && { nameNumbers }),
      },
    },
  };

  const sheets = await (options.sheets ?? new SheetReader()).read(dirname(path), options);
  const flac = { at: front.end, samplesPerSecond: scanned.description.details.samplesPerSecond };
  const cue = findCueTracks(path, scanned.description, {
    beside: sheets,
    embedded: [
      () => sheetInTags(parsed),
      () => (layout.container === 'flac' ? sheetInFlacBlock(source, flac) : undefined),
    ],
  });
  const [first = scanned.description, ...rest] = cue?.tracks ?? [];
  const { artistFiles = [], guestFiles } = options;
  const songs = [first, ...rest] as const;
  const pictures = { path, name, songs, artistFiles, guestFiles, embedded: artistPicturesIn(parsed) };
  const portrait = await facts.artistPictures.of(pictures, refused);
  const artistPicture = portrait && { id: portrait.id, place: portrait.place };
  const guestPicture = await facts.artistPictures.ofGuest(pictures, refused);
  const found = { artistPicture, ...(guestPicture && { guestPicture }) };
  const pictured = (song: FileDescription): FileDescription =>
    artistPicture || guestPicture ? { ...song, details: { ...song.details, ...found } } : song;
  const refusedPictures = refused
    .slice(0, REFUSED_PICTURES_MAX)
    .map((picture) => ({ ...picture, path: relative(dirname(path), picture.path) }));
  const sheet = cue?.tracks.length ? sheets.matches.get(basename(path))?.[0] : undefined;
  const sheetBytes = sheet && (await readUpTo(sheet.path, STORED_SHEET_BYTES_MAX));
  const fromFolder = (sidecar: string | undefined): string | undefined => sidecar && relative(dirname(path), sidecar);
  return {
    ...scanned,
    sidecars: {
      ...(coverFile && { cover: fromFolder(coverFile.path) }),
      ...(portrait && portrait.place !== 'tags' && { artistPicture: fromFolder(portrait.path) }),
      ...(beside.lyricsFile !== '' && { lyrics: fromFolder(facts.lyricsPathOf(path)) }),
      ...(sheetBytes && { sheet: fromFolder(sheet.path) }),
    },
    description: pictured(scanned.description),
    ...(cue && { cue: { ...cue, tracks: cue.tracks.map(pictured), ...(sheetBytes && { sheetBytes }) } }),
    ...(guestFiles && { guestStamp: guestFiles.stamp }),
    ...(refused.length > 0 && { refusedPictures }),
    ...(!sheets.isComplete && { hasUnreadSheets: true }),
  };
}

export type NamingTags = Pick<FileDescription, 'tags' | 'suffix'> & {
  readonly details: Pick<FileDescription['details'], 'compilation' | 'discs'>;
};

/** Reads what is needed to name a file that has no path. @returns undefined if it isn't audio */
export async function readNamingTags(source: ByteSource, untitled: string): Promise<NamingTags | undefined> {
  const layout = findLayout(source);
  if (layout === undefined) return undefined;
  const start = leadingTags(source).end;
  const file = { source, layout, stream: layout.container === 'ogg' ? oggStreamAt(source, start) : undefined };
  const [folder, id3v2] = [new FolderFacts('', []), readId3v2(source)];
  const decode = folder.decoderFor({ source, id3v2 }, undefined);
  const parsed = await parseTags(file, { start, id3v2, decode });
  const texts = new TagTexts(parsed, decode);
  const { tags } = tagsOf(parsed, texts, { name: untitled, folder });
  const beside = { cover: null, lyricsFile: '' };
  const details = detailsOf(parsed, { texts, silence: silenceOf(file, parsed), shown: tags, beside, hasLyrics: false });
  return { tags, details, suffix: formatOf(layout.container, file.stream?.codec ?? codecOf(parsed)).extensions[0] };
}

/** Equal for the discs of an album, each in a folder of its own. */
function albumFolderId(path: string, disc: number): string {
  const folder = dirname(path);
  // A part that isn't read as that disc is an album of its own, or has several discs.
  const part = PART.exec(basename(folder))?.[1];
  const isDisc = part === undefined ? DISC.test(basename(folder)) : Number(part) === disc;
  return contentId('folder', isDisc ? dirname(folder) : folder);
}

/** When a file came to this disk. Some file systems do not know, and say 0 or the time of the last change. */
const cameMs = ({ birthtimeMs, mtimeMs }: Stats): number => Math.round(birthtimeMs > 0 ? birthtimeMs : mtimeMs);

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
