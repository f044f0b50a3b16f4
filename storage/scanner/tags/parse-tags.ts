// Parses a file's tags with music-metadata, reading only the blocks that it asks for. If the parser throws halfway, the
// tags read so far are kept, and marked as partial.
import type { IAudioMetadata, IFormat, IOptions } from 'music-metadata';
import { TAG_READ_BYTES_MAX } from '../../../lib/limits.ts';
import type { Chapter } from '../../../lib/music/extended-tags.ts';
import { bufferSource, type ByteSource, replaceStart } from '../byte-source.ts';
import { type Container, CONTAINERS, isMatroska } from '../formats/formats.ts';
import { id3Genres } from './id3-genres.ts';
import { type Id3v2, readId3v2, writeTag } from './id3v2.ts';
import { withKeptReadings } from './kept-readings.ts';
import { matroskaTags } from './matroska-tags.ts';
import { readDsfHead } from '../formats/layout-dsf.ts';
import { withoutTagKeys } from '../formats/layout-mp4.ts';
import { findId3Chunk } from '../formats/layout-riff.ts';
import type { Layout } from '../formats/layout.ts';
import { mendMp4 } from '../formats/mended-mp4.ts';
import type { OggStream } from '../formats/layout-ogg.ts';
import { flacHeadOf } from '../formats/ogg-flac.ts';

/** Implements the part of Blob that music-metadata uses, over a file from byte `start`. */
function blobOf(source: ByteSource, { start, type }: { readonly start: number; readonly type: string }): Blob {
  const size = source.size - start;
  const blob = {
    size,
    type,
    slice: (from = 0, to = size) => ({
      arrayBuffer: async (): Promise<ArrayBuffer> => {
        if (to - from > TAG_READ_BYTES_MAX) throw new RangeError('the tags are too large');
        return new Uint8Array(source.read(start + from, to - from)).buffer;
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
async function parse(
  source: ByteSource,
  { container, start }: { readonly container: Container; readonly start: number },
): Promise<ParsedTags> {
  const { parseBlob } = await (library ??= import('music-metadata'));
  let partial: IAudioMetadata | undefined;
  const options: IOptions = {
    duration: false,
    observer: ({ metadata }) => {
      partial = metadata;
    },
  };

  try {
    return withKeptReadings(await parseBlob(blobOf(source, { start, type: CONTAINERS[container].parser }), options));
  } catch {
    return { ...(partial ? withKeptReadings(partial) : { format: {}, common: {}, native: {} }), isPartial: true };
  }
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
  const name = parse(bufferSource(tag), { container: 'mp3', start: 0 }).then(({ common }) => common.genres?.[0]);
  genreNames.set(code, name);
  return name;
}

/** Adds what the parser misreads or skips in an ID3v2 tag. */
async function withId3v2(parsed: ParsedTags, id3v2: Id3v2, decode: ParseOptions['decode']): Promise<ParsedTags> {
  const genre = await id3Genres(parsed, (parsed.id3v2 ?? id3v2.written(decode)).texts, genreOfCode);
  return { chapters: id3v2.chapters(decode), ...parsed, ...(genre && { common: { ...parsed.common, genres: genre } }) };
}

/** The ID3v2 tag at the end of a DSF file needs the same repairs as one at the start of an MP3. */
async function parseDsf({ source, layout }: ParsedFile, { start, decode }: ParseOptions): Promise<ParsedTags> {
  const head = readDsfHead(source, start);
  if (head === undefined) return { format: {}, common: {}, native: {} };

  const tail = replaceStart(source, Buffer.alloc(0), Math.max(head.tagAt ?? 0, head.audio.end));
  const id3v2 = readId3v2(tail);
  const asMp3: ParsedFile = { source: tail, layout: { ...layout, container: 'mp3' }, stream: undefined };
  const parsed = await parseTags(asMp3, { start: 0, id3v2, decode });

  const { channels, samplesPerSecond: sampleRate, samples } = head;
  const format = { numberOfChannels: channels, sampleRate, bitsPerSample: 1, duration: samples / sampleRate };
  return { ...parsed, format, lyricsFrames: id3v2?.lyrics ?? [] };
}

async function parseMatroska({ source, layout }: ParsedFile, start: number): Promise<ParsedTags> {
  const { flacHead, pictures, format, chapters } = matroskaTags(source, { at: start, payload: layout.payload });
  const { common, native } = await parse(bufferSource(flacHead), { container: 'flac', start: 0 });
  return { format, native, chapters, common: { ...common, picture: [...pictures, ...(common.picture ?? [])] } };
}

const parseMp4Bytes = (source: ByteSource): Promise<ParsedTags> => parse(source, { container: 'mp4', start: 0 });

async function parseMendedMp4(source: ByteSource): Promise<ParsedTags | undefined> {
  const mended = await mendMp4(source, async (file) => !(await parseMp4Bytes(bufferSource(file))).isPartial);
  if (mended === undefined) return undefined;

  const parsed = await parseMp4Bytes(bufferSource(mended.head));
  const { duration, bitrate } = parsed.format;
  if (!duration || !bitrate || mended.audioBytes === undefined) return parsed;
  // A file that was cut off is shorter than its header says, and mustn't pass for the whole recording.
  return { ...parsed, format: { ...parsed.format, duration: Math.min(duration, (8 * mended.audioBytes) / bitrate) } };
}

async function parseMp4(source: ByteSource): Promise<ParsedTags> {
  const parsed = await parseMp4Bytes(source);
  if (parsed.isPartial) return (await parseMendedMp4(source)) ?? parsed;

  // Releases up to 0.9 didn't read QuickTime's `mdta` tags. Reading them would pass for retagging, and make edits lapse.
  const hasKeys = parsed.native['iTunes']?.some(({ id }) => id.startsWith('mdta:'));
  return hasKeys ? parseMp4Bytes(withoutTagKeys(source)) : parsed;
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
    return parse(bufferSource(flacHeadOf(source, { start, end: payload.start })), { container: 'flac', start: 0 });
  if (container === 'dsf') return parseDsf({ source, layout, stream }, { start, id3v2, decode });
  if (container === 'mp4') return parseMp4(replaceStart(source, Buffer.alloc(0), start));
  if (isMatroska(container)) return parseMatroska({ source, layout, stream }, start);

  if (container === 'wav' || container === 'aiff') {
    const parsed = await parse(source, { container, start });
    const tagAt = findId3Chunk(source, start);
    const inner = tagAt === undefined ? undefined : readId3v2(replaceStart(source, Buffer.alloc(0), tagAt));
    return inner ? withId3v2(parsed, inner, decode) : parsed;
  }

  // Only these parsers can handle a leading ID3v2 tag.
  if (container !== 'mp3' && container !== 'aac' && container !== 'flac') return parse(source, { container, start });
  if (id3v2 === undefined) return parse(source, { container, start: 0 });
  const parsed = await parse(replaceStart(source, id3v2.plain(decode), id3v2.bytes), { container, start: 0 });
  return withId3v2({ id3v2: id3v2.written(decode), ...parsed }, id3v2, decode);
}
