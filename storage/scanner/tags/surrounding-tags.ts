// Parses a file's tags and pictures without its audio, which may be on another computer. They lie in the file's
// "edges", the bytes before the audio (prefix) and after it (suffix), which are parsed as if they were a whole file.
import type { FileDescription } from '../../../lib/music/song.ts';
import { readText } from '../../../lib/text/decode.ts';
import { readUnicode } from '../../../lib/text/unicode.ts';
import type { ByteSource } from '../byte-source.ts';
import { containerOf } from '../formats/formats.ts';
import { oggStreamAt } from '../formats/layout-ogg.ts';
import { leadingTags } from '../formats/layout-tags.ts';
import { type Id3v2, readId3v2 } from './id3v2.ts';
import { type ParsedTags, parseTags } from './parse-tags.ts';

export interface FileEdges {
  readonly prefix: Uint8Array;
  readonly suffix: Uint8Array;
}

/** A file with zeros in place of its sound. */
function silentSource({ prefix, suffix }: FileEdges, payloadBytes: number): ByteSource {
  const suffixAt = prefix.byteLength + payloadBytes;
  const size = suffixAt + suffix.byteLength;
  return {
    size,
    read(offset, length) {
      const end = Math.min(size, offset + length);
      if (offset < 0 || offset >= end) return Buffer.alloc(0);
      if (end <= prefix.byteLength) return Buffer.from(prefix.buffer, prefix.byteOffset + offset, end - offset);
      const bytes = Buffer.alloc(end - offset);
      bytes.set(prefix.subarray(offset, end));
      if (end > suffixAt)
        bytes.set(suffix.subarray(Math.max(0, offset - suffixAt), end - suffixAt), Math.max(0, suffixAt - offset));
      return bytes;
    },
  };
}

/** No text but lyrics is used from here, so a title isn't worth loading the detector of code pages. */
const decodeLyrics = (bytes: Uint8Array): string =>
  bytes.some((byte) => byte === 0x0a || byte === 0x0d) ? readText(bytes) : readUnicode(bytes);

export interface SurroundingTags {
  readonly parsed: ParsedTags;
  readonly id3v2: Id3v2 | undefined;
}

export async function surroundingTags(
  file: Pick<FileDescription, 'payloadBytes' | 'suffix'>,
  surrounding: FileEdges,
): Promise<SurroundingTags> {
  const own = containerOf(file.suffix);
  // These parsers need a header that is part of the audio. The APEv2 tag after it is read as if it ended an MP3.
  const container = (own === 'ape' || own === 'musepack') && surrounding.suffix.byteLength > 0 ? 'mp3' : own;
  // MP3 and AAC don't state the audio's length, so a parser couldn't skip the zeros. They are left out.
  const payloadBytes = container === 'mp3' || container === 'aac' ? 0 : file.payloadBytes;
  const source = silentSource(surrounding, payloadBytes);

  const start = leadingTags(source).end;
  const payload = { start: surrounding.prefix.byteLength, end: surrounding.prefix.byteLength + payloadBytes };
  const id3v2 = readId3v2(source);
  const stream = container === 'ogg' ? oggStreamAt(source, start) : undefined;
  return {
    id3v2,
    parsed: await parseTags({ source, layout: { container, payload }, stream }, { start, id3v2, decode: decodeLyrics }),
  };
}
