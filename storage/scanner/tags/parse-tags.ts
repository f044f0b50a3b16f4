// Parses a file's tags with music-metadata, reading only the blocks that it asks for. If the parser throws halfway, it
// gets a second try without the flaw, and the result is marked as partial.
import type { IAudioMetadata, IFormat, IOptions } from 'music-metadata';
import { TAG_READ_BYTES_MAX } from '../../../lib/limits.ts';
import type { Chapter } from '../../../lib/music/extended-tags.ts';
import { bufferSource, type ByteSource, replaceStart } from '../byte-source.ts';
import { type Container, CONTAINERS, isMatroska } from '../formats/formats.ts';
import { withAiffTexts } from './aiff-texts.ts';
import { id3Genres } from './id3-genres.ts';
import { type Id3v2, readId3v2, writeTag } from './id3v2.ts';
import { withKeptReadings } from './kept-readings.ts';
import { matroskaTags } from './matroska-tags.ts';
import { readDsfHead } from '../formats/layout-dsf.ts';
import { withoutTagKeys } from '../formats/layout-mp4.ts';
import { findChunk } from '../formats/layout-riff.ts';
import { ID3V2_HEADER_BYTES, leadingTags, synchsafe } from '../formats/layout-tags.ts';
import type { Layout } from '../formats/layout.ts';
import { HEAD_REPAIRS } from '../formats/repaired-heads.ts';
import { mp4AudioBytes } from '../formats/repaired-mp4.ts';
import type { OggStream } from '../formats/layout-ogg.ts';
import { flacHeadOf } from '../formats/ogg-flac.ts';

/** Implements the part of Blob that music-metadata uses, over a file. */
function blobOf(source: ByteSource, type: string): Blob {
  const { size } = source;
  const blob = {
    size,
    type,
    slice: (from = 0, to = size) => ({
      arrayBuffer: async (): Promise<ArrayBuffer> => {
        if (to - from > TAG_READ_BYTES_MAX) throw new RangeError('the tags are too large');
        return new Uint8Array(source.read(from, to - from)).buffer;
      },
    }),
  };
  return blob as unknown as Blob;
}

export interface ParsedTags {
  /** The lyrics in an ID3v2 tag that is not at the start of the file. */
  readonly lyricsFrames?: Id3v2['lyrics'];
  /** The chapters in an ID3v2 tag or a Matroska segment. */
  readonly chapters?: readonly Chapter[];
  readonly format: Partial<IFormat>;
  /** The normalised fields, regardless of tag format. */
  readonly common: Partial<IAudioMetadata['common']>;
  /** The raw tags, as they appear in the file. */
  readonly native: IAudioMetadata['native'];
  /** The ID3v2 tag at the start of the file, without the parser's changes. */
  readonly id3v2?: ReturnType<Id3v2['written']>;
  /** Set if the parser gave up, so that the file may have more tags than these. */
  readonly isPartial?: true;
}

/** Loaded on first use, so that a peer that scans nothing doesn't pay for it. */
let library: Promise<typeof import('music-metadata')> | undefined;

/** Never throws: a file whose tags cannot be read has none. */
async function parseOnce(source: ByteSource, container: Container): Promise<ParsedTags> {
  const { parseBlob } = await (library ??= import('music-metadata'));
  let partial: IAudioMetadata | undefined;
  const options: IOptions = {
    duration: false,
    observer: ({ metadata }) => {
      partial = metadata;
    },
  };

  try {
    return withKeptReadings(await parseBlob(blobOf(source, CONTAINERS[container].parser), options));
  } catch {
    return { ...(partial ? withKeptReadings(partial) : { format: {}, common: {}, native: {} }), isPartial: true };
  }
}

const fromOffset = (source: ByteSource, start: number): ByteSource => replaceStart(source, Buffer.alloc(0), start);

/** Adds the fields and the raw tags that `more` has. An empty list of genres is no field. */
function combined(parsed: ParsedTags, more: ParsedTags): ParsedTags {
  const genres = more.common.genres?.length ? more.common.genres : (parsed.common.genres ?? []);

  const native = { ...parsed.native };
  for (const [type, tags] of Object.entries(more.native)) {
    const ids = new Set(tags.map(({ id }) => id));
    native[type] = [...(native[type] ?? []).filter(({ id }) => !ids.has(id)), ...tags];
  }
  return { ...parsed, common: { ...parsed.common, ...more.common, genres }, native };
}

/** @param options.headAt the offset of the container, if the parser is also given an ID3v2 tag before it */
async function parse(
  source: ByteSource,
  { container, headAt = 0 }: { readonly container: Container; readonly headAt?: number },
): Promise<ParsedTags> {
  const parsed = await parseOnce(source, container);
  if (!parsed.isPartial) return parsed;

  const isReadable = async (file: Buffer): Promise<boolean> =>
    !(await parseOnce(bufferSource(file), container)).isPartial;
  const head = await HEAD_REPAIRS[container]?.(fromOffset(source, headAt), isReadable);
  if (head === undefined) return parsed;

  const repaired = await parseOnce(bufferSource(head), container);
  return { ...combined(parsed, repaired), format: { ...parsed.format, ...repaired.format } };
}

export interface ParsedFile {
  readonly source: ByteSource;
  readonly layout: Pick<Layout, 'container' | 'payload'>;
  /** Set for Ogg files only. */
  readonly stream: OggStream | undefined;
}

export interface ParseOptions {
  readonly start: number;
  readonly id3v2: Id3v2 | undefined;
  readonly decode: (bytes: Uint8Array) => string;
}

const genreNames = new Map<string, Promise<string | undefined>>();

/** The parser doesn't export its table of genres, so it is given a tag with nothing but this code. */
function genreOfCode(code: string): Promise<string | undefined> {
  const known = genreNames.get(code);
  if (known) return known;

  const tag = writeTag(3, [{ id: 'TCON', content: Buffer.from(`\0(${code})`) }]);
  const name = parse(bufferSource(tag), { container: 'mp3' }).then(({ common }) => common.genres?.[0]);
  genreNames.set(code, name);
  return name;
}

/** Adds what the parser misreads or skips in an ID3v2 tag. */
async function withId3v2(parsed: ParsedTags, id3v2: Id3v2, decode: ParseOptions['decode']): Promise<ParsedTags> {
  const genre = await id3Genres(parsed, (parsed.id3v2 ?? id3v2.written(decode)).texts, genreOfCode);
  return { chapters: id3v2.chapters(decode), ...parsed, ...(genre && { common: { ...parsed.common, genres: genre } }) };
}

/** An ID3v2 tag that has been cut off, with zeros for its end, so that the frames before the cut can be read. */
function withWholeId3v2(source: ByteSource): ByteSource {
  if (!leadingTags(source).cut) return source;
  const size = Math.min(TAG_READ_BYTES_MAX, ID3V2_HEADER_BYTES + (synchsafe(source.read(6, 4)) ?? 0));
  return bufferSource(Buffer.concat([source.read(0, size)], size));
}

/** Parses an ID3v2 tag after the audio, with the same repairs as one at the start of an MP3. */
async function parseTrailingId3v2(tail: ByteSource, decode: ParseOptions['decode']): Promise<ParsedTags> {
  const source = withWholeId3v2(tail);
  const id3v2 = readId3v2(source);
  const layout = { container: 'mp3', payload: { start: source.size, end: source.size } } as const;
  const parsed = await parseTags({ source, layout, stream: undefined }, { start: 0, id3v2, decode });
  return { ...parsed, lyricsFrames: id3v2?.lyrics ?? [] };
}

async function parseDsf(source: ByteSource, { start, decode }: ParseOptions): Promise<ParsedTags> {
  const head = readDsfHead(source, start);
  if (head === undefined) return { format: {}, common: {}, native: {} };

  const parsed = await parseTrailingId3v2(fromOffset(source, Math.max(head.tagAt ?? 0, head.audio.end)), decode);
  const { channels, samplesPerSecond: sampleRate, samples } = head;
  const format = { numberOfChannels: channels, sampleRate, bitsPerSample: 1, duration: samples / sampleRate };
  return { ...parsed, format };
}

async function parseChunks(
  source: ByteSource,
  container: Container,
  decode: ParseOptions['decode'],
): Promise<ParsedTags> {
  const read = await parse(source, { container });
  const parsed = container === 'aiff' ? withAiffTexts(read, source, decode) : read;
  const tagAt = findChunk(source, 0, /^id3 /i);
  if (tagAt === undefined) return parsed;

  const tail = fromOffset(source, tagAt);
  const id3v2 = readId3v2(tail);
  if (id3v2) return withId3v2(parsed, id3v2, decode);
  // The parser skips a tag that has been cut off.
  const cut = await parseTrailingId3v2(tail, decode);
  return { ...cut, ...combined(parsed, cut) };
}

async function parseMatroska({ source, layout }: ParsedFile, start: number): Promise<ParsedTags> {
  const { flacHead, pictures, format, chapters } = matroskaTags(source, { at: start, payload: layout.payload });
  const { common, native } = await parse(bufferSource(flacHead), { container: 'flac' });
  return { format, native, chapters, common: { ...common, picture: [...pictures, ...(common.picture ?? [])] } };
}

async function parseMp4(source: ByteSource): Promise<ParsedTags> {
  const read = await parse(source, { container: 'mp4' });
  // Releases up to 0.9 didn't read QuickTime's `mdta` tags, so reading them would make edits lapse.
  const hasKeys = read.native['iTunes']?.some(({ id }) => id.startsWith('mdta:'));
  const parsed = hasKeys ? await parse(withoutTagKeys(source), { container: 'mp4' }) : read;

  const { duration, bitrate } = parsed.format;
  if (!parsed.isPartial || !duration || !bitrate) return parsed;
  // A file that has been cut off is shorter than its header says, and mustn't pass for the whole recording.
  const present = (8 * mp4AudioBytes(source)) / bitrate;
  return { ...parsed, format: { ...parsed.format, duration: Math.min(duration, present) } };
}

/**
 * Parses the tags of a file, after converting them to a form that music-metadata reads correctly: a single ID3v2 tag,
 * and FLAC without its Ogg pages.
 * @param options.start the offset after the leading tags
 * @param options.id3v2 the primary one among those tags
 * @param options.decode decodes text that claims to be Latin-1
 */
export async function parseTags(
  { source, layout, stream }: ParsedFile,
  { start, id3v2, decode }: ParseOptions,
): Promise<ParsedTags> {
  const { container, payload } = layout;
  if (stream?.codec === 'flac')
    return parse(bufferSource(flacHeadOf(source, { start, end: payload.start })), { container: 'flac' });
  if (container === 'dsf') return parseDsf(source, { start, id3v2, decode });
  if (isMatroska(container)) return parseMatroska({ source, layout, stream }, start);

  const bare = fromOffset(source, start);
  if (container === 'mp4') return parseMp4(bare);
  if (container === 'wav' || container === 'aiff') return parseChunks(bare, container, decode);

  // Only these parsers can handle a leading ID3v2 tag.
  if (container !== 'mp3' && container !== 'aac' && container !== 'flac') return parse(bare, { container });
  if (id3v2 === undefined) return parse(source, { container });
  const tag = id3v2.plain(decode);
  const parsed = await parse(replaceStart(source, tag, id3v2.bytes), { container, headAt: tag.byteLength });
  return withId3v2({ id3v2: id3v2.written(decode), ...parsed }, id3v2, decode);
}
