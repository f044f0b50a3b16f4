// ID3v2 tags for music-metadata, which maps frames to fields, but reads some tags wrongly: those with unsynchronisation, an
// extended header, wrapped or malformed frames, or a code page that no frame can name. It is handed a tag without any of these.
import type { ByteSource } from '../byte-source.ts';
import { type Frame, type Frames, framesOf } from './id3v2-frames.ts';
import { type TagText, textsOfFrame } from './id3v2-texts.ts';
import { readPlainText } from './plain-text.ts';
import { ID3V2_HEADER_BYTES, type LeadingTag, leadingTags } from '../formats/layout-tags.ts';

export interface Id3v2 {
  /** Of all ID3v2 tags at the file's start, headers included: the audio follows. */
  readonly bytes: number;
  /** Texts that claim to be Latin-1 and have bytes above 0x7f: titles, names, genres and TXXX, each value by itself. */
  readonly latin1: readonly Uint8Array[];
  /** Bytes of the album's name, as they stand in the tag: equal for the songs of one album. */
  readonly album: Uint8Array;
  /** Frames with lyrics, some of which music-metadata is not shown. */
  readonly lyrics: readonly Frame[];
  /**
   * The tag as music-metadata reads it right. A tag that needs no change is not copied.
   * @param decode called for each of `latin1`, whose code page the caller knows better
   */
  plain(decode: (bytes: Uint8Array) => string): Buffer;
  /** The tag's texts as they were written, and its type as music-metadata names it. */
  written(decode: (bytes: Uint8Array) => string): { readonly type: string; readonly texts: readonly TagText[] };
}

/** Frames that say what a song is. */
const NAMES = new Set(['TIT2', 'TPE1', 'TALB', 'TT2', 'TP1', 'TAL']);

/** Frames with texts that people read, in ID3v2.3 and 2.4, then in 2.2. Others may have a © that says nothing of a code page. */
const TEXTS = new Set([
  ...[
    'TIT1',
    'TIT2',
    'TIT3',
    'TPE1',
    'TPE2',
    'TPE3',
    'TPE4',
    'TALB',
    'TCOM',
    'TEXT',
    'TCON',
    'TSOT',
    'TSOP',
    'TSOA',
    'TSO2',
    'TSOC',
    'TXXX',
  ],
  ...[
    'TT1',
    'TT2',
    'TT3',
    'TP1',
    'TP2',
    'TP3',
    'TP4',
    'TAL',
    'TCM',
    'TXT',
    'TCO',
    'TST',
    'TSP',
    'TSA',
    'TS2',
    'TSC',
    'TXX',
  ],
]);

/** Encoding byte and byte order mark of a text in UTF-16. */
const UTF16 = Buffer.from([1, 0xff, 0xfe]);

/** The frame's content, with what claims to be Latin-1 and is no ASCII written as UTF-16. */
function unicodeOf({ id, content }: Frame, decode: (bytes: Uint8Array) => string): Buffer {
  const bytes = content();
  if (!TEXTS.has(id) || bytes[0] !== 0 || bytes.every((byte) => byte < 0x80)) return bytes;
  const values = bytes.toString('latin1', 1).split('\0');
  const decoded = values.map((value) => (/[\x80-\xff]/.test(value) ? decode(Buffer.from(value, 'latin1')) : value));
  return Buffer.concat([UTF16, Buffer.from(decoded.join('\0'), 'utf16le')]);
}

function sizeField(size: number, version: number): Buffer {
  const field = Buffer.alloc(4);
  if (version === 4) field.set([size >>> 21, (size >>> 14) & 0x7f, (size >>> 7) & 0x7f, size & 0x7f]);
  else field.writeUInt32BE(size);
  return version === 2 ? field.subarray(1) : field;
}

function writeTag(version: number, frames: readonly { readonly id: string; readonly content: Buffer }[]): Buffer {
  const flags = Buffer.alloc(version === 2 ? 0 : 2);
  const parts = frames.flatMap(({ id, content }) => [
    Buffer.from(id, 'latin1'),
    sizeField(content.byteLength, version),
    flags,
    content,
  ]);
  const bodyBytes = parts.reduce((sum, part) => sum + part.byteLength, 0);
  // The tag's own size is written as ID3v2.4 writes those of frames.
  return Buffer.concat([Buffer.from('ID3'), Buffer.from([version, 0, 0]), sizeField(bodyBytes, 4), ...parts]);
}

/** The first tag that names the song: a tagger that did not find the old tag puts the new one in front of it. */
function primaryTag(
  source: ByteSource,
  tags: readonly LeadingTag[],
): (Frames & { readonly tag: LeadingTag }) | undefined {
  let first: (Frames & { readonly tag: LeadingTag }) | undefined;
  for (const tag of tags) {
    const read = { tag, ...framesOf(source, tag) };
    if (read.frames.some(({ id, content }) => NAMES.has(id) && content().byteLength > 1)) return read;
    first ??= read;
  }
  return first;
}

/** @returns what the ID3v2 tags at the file's start say; undefined where there is none, or the file ends within the first */
export function readId3v2(source: ByteSource): Id3v2 | undefined {
  const { tags, end } = leadingTags(source);
  const counts = primaryTag(source, tags);
  if (counts === undefined) return undefined;
  const { tag, frames, intact, lyrics } = counts;
  const latin1: Uint8Array[] = [];
  for (const frame of frames) {
    if (TEXTS.has(frame.id)) unicodeOf(frame, (bytes) => (latin1.push(bytes), ''));
  }
  return {
    bytes: end,
    latin1,
    album:
      frames
        .find(({ id }) => id === 'TALB' || id === 'TAL')
        ?.content()
        .subarray(1) ?? Buffer.alloc(0),
    lyrics,
    plain(decode) {
      if (intact && latin1.length === 0) return source.read(tag.start, ID3V2_HEADER_BYTES + tag.bodyBytes);
      return writeTag(
        tag.version,
        frames.map((frame) => ({ id: frame.id, content: unicodeOf(frame, decode) })),
      );
    },
    written(decode) {
      // Where all names are ASCII, a © in a comment must not decide the code page of the album.
      const read = latin1.length > 0 ? decode : readPlainText;
      return { type: `ID3v2.${tag.version}`, texts: frames.flatMap((frame) => textsOfFrame(frame, read)) };
    },
  };
}
