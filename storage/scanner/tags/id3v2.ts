// Rewrites ID3v2 tags for music-metadata. It maps frames to fields, but misreads tags with unsynchronisation, an
// extended header, wrapped or malformed frames, or an undeclared code page. The rewritten tag has none of these.
import type { Chapter } from '../../../lib/music/extended-tags.ts';
import { bufferSource, type ByteSource } from '../byte-source.ts';
import { type Frame, type Frames, framesOf } from './id3v2-frames.ts';
import { type TagText, textsOfFrame } from './id3v2-texts.ts';
import { ID3V2_HEADER_BYTES, type LeadingTag, leadingTags } from '../formats/layout-tags.ts';

export interface Id3v2 {
  /** The size of all ID3v2 tags at the start of the file, including headers. The audio follows them. */
  readonly bytes: number;
  /** Texts that claim to be Latin-1 and have bytes above 0x7f: each value of the titles, names, genres and TXXX. */
  readonly latin1: readonly Uint8Array[];
  /** The title, artist and album, if they claim to be Latin-1. Unlike `latin1`, these may be ASCII. */
  readonly names: readonly Uint8Array[];
  /** The raw bytes of the album name, which are the same for all songs of an album. */
  readonly album: Uint8Array;
  /** Frames with lyrics, some of which are hidden from music-metadata. */
  readonly lyrics: readonly Frame[];
  chapters(decode: (bytes: Uint8Array) => string): Chapter[];
  /**
   * The tag in a form that music-metadata reads correctly. A tag that needs no change isn't rewritten.
   * @param decode called for each text in `latin1`, because only the caller knows the real code page
   */
  plain(decode: (bytes: Uint8Array) => string): Buffer;
  /** The tag's texts as they were written, and its type as music-metadata names it. */
  written(decode: (bytes: Uint8Array) => string): { readonly type: string; readonly texts: readonly TagText[] };
}

/** The frames that identify a song. */
const NAMES = new Set(['TIT2', 'TPE1', 'TALB', 'TT2', 'TP1', 'TAL']);

/** Frames with displayed text, in ID3v2.3 and 2.4, then in 2.2. A © in other frames doesn't indicate a code page. */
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

/** The frame's content, with non-ASCII text that claims to be Latin-1 converted to UTF-16. */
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

export function writeTag(
  version: number,
  frames: readonly { readonly id: string; readonly content: Buffer }[],
): Buffer {
  const flags = Buffer.alloc(version === 2 ? 0 : 2);
  const parts = frames.flatMap(({ id, content }) => [
    Buffer.from(id, 'latin1'),
    sizeField(content.byteLength, version),
    flags,
    content,
  ]);
  const bodyBytes = parts.reduce((sum, part) => sum + part.byteLength, 0);
  // The size of the tag itself is always synchsafe, like frame sizes in ID3v2.4.
  return Buffer.concat([Buffer.from('ID3'), Buffer.from([version, 0, 0]), sizeField(bodyBytes, 4), ...parts]);
}

/** A CHAP frame has an id, four numbers of which the first is the start, and then frames of its own. */
function chapterOf(content: Buffer, tag: LeadingTag, decode: (bytes: Uint8Array) => string): Chapter[] {
  const numbersAt = content.indexOf(0) + 1;
  const framesAt = numbersAt + 16;
  if (numbersAt === 0 || framesAt > content.byteLength) return [];
  const inner = { ...tag, flags: 0, start: framesAt - ID3V2_HEADER_BYTES, bodyBytes: content.byteLength - framesAt };
  const titles = framesOf(bufferSource(content), inner).frames.filter(({ id }) => id === 'TIT2');
  const [title] = titles.flatMap((frame) => textsOfFrame(frame, decode));
  return [{ startMs: content.readUInt32BE(numbersAt), title: title?.value ?? '' }];
}

/** The first tag that names the song. A tagger that overlooks the old tag writes the new one before it. */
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

/** Reads the ID3v2 tags at the start of a file. @returns undefined if there is none, or the first is truncated */
export function readId3v2(source: ByteSource): Id3v2 | undefined {
  const { tags, end } = leadingTags(source);
  const counts = primaryTag(source, tags);
  if (counts === undefined) return undefined;
  const { tag, frames, intact, lyrics, chapters } = counts;
  const latin1: Uint8Array[] = [];
  for (const frame of frames) {
    if (TEXTS.has(frame.id)) unicodeOf(frame, (bytes) => (latin1.push(bytes), ''));
  }
  return {
    bytes: end,
    latin1,
    names: frames.flatMap(({ id, content }) => (NAMES.has(id) && content()[0] === 0 ? [content().subarray(1)] : [])),
    album:
      frames
        .find(({ id }) => id === 'TALB' || id === 'TAL')
        ?.content()
        .subarray(1) ?? Buffer.alloc(0),
    lyrics,
    chapters: (decode) => chapters.flatMap(({ content }) => chapterOf(content(), tag, decode)),
    plain(decode) {
      if (intact && latin1.length === 0) return source.read(tag.start, ID3V2_HEADER_BYTES + tag.bodyBytes);
      return writeTag(
        tag.version,
        frames.map((frame) => ({ id: frame.id, content: unicodeOf(frame, decode) })),
      );
    },
    written(decode) {
      return { type: `ID3v2.${tag.version}`, texts: frames.flatMap((frame) => textsOfFrame(frame, decode)) };
    },
  };
}
