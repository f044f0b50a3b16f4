// Parses the frames of an ID3v2 tag (id3.org, versions 2.2 to 2.4) as leniently as mutagen and TagLib do. After a frame
// with a wrong size, the parser recovers every later frame that it can find.
import { CONTAINER_PARTS_MAX, FRAME_SEARCH_BYTES, TAG_READ_BYTES_MAX } from '../../../lib/limits.ts';
import { bufferSource, type ByteSource } from '../byte-source.ts';
import { ID3V2_HEADER_BYTES, type LeadingTag, synchsafe } from '../formats/layout-tags.ts';

export interface Frame {
  readonly id: string;
  /** The frame's data, without unsynchronisation or extra header fields. */
  content(): Buffer;
}

export interface Frames {
  readonly frames: readonly Frame[];
  /** Whether music-metadata would find the same frames in the unmodified tag. */
  readonly intact: boolean;
  /** The frames with lyrics, including those that are hidden from music-metadata. */
  readonly lyrics: readonly Frame[];
  readonly chapters: readonly Frame[];
}

/** Flags of a tag. */
const UNSYNCHRONISED = 0x80;
const EXTENDED = 0x40;

/** Flags of a frame, by version. ID3v2.2 has none. */
const FRAME_FLAGS = {
  3: { compressed: 0x80, encrypted: 0x40, grouped: 0x20, unsynchronised: 0, measured: 0 },
  4: { compressed: 0x08, encrypted: 0x04, grouped: 0x40, unsynchronised: 0x02, measured: 0x01 },
};

/** The limit for all texts of a tag. Real tags have a few kilobytes, of which a fingerprint is the longest. */
const TEXT_BYTES_MAX = 128 * 1024;
/** The most padding to pass to music-metadata. Every ten bytes cost it two warnings and 5 µs. */
const PADDING_BYTES_MAX = 4 * 1024;

/**
 * Reverses unsynchronisation, which inserts a zero after each 0xff. Some taggers set the flag but write plain bytes.
 * Such data contains a byte pair that unsynchronisation never produces, and is returned unchanged.
 */
function resynchronise(bytes: Buffer): Buffer {
  const plain = Buffer.allocUnsafe(bytes.byteLength);
  let length = 0;
  for (let i = 0; i < bytes.byteLength; i++) {
    plain[length++] = bytes[i] as number;
    if (bytes[i] !== 0xff) continue;
    const next = bytes[i + 1] ?? 0;
    if (next >= 0xe0) return bytes;
    if (next === 0) i += 1;
  }
  return plain.subarray(0, length);
}

/** The part of a tag that holds frames. Offsets are relative to its start, and reads stop at its end. */
function bodyOf(source: ByteSource, { version, flags, start, bodyBytes }: LeadingTag): ByteSource {
  const from = start + ID3V2_HEADER_BYTES;
  const size = Math.min(bodyBytes, TAG_READ_BYTES_MAX);
  // Before ID3v2.4, unsynchronisation also covers the frame headers.
  if (version < 4 && (flags & UNSYNCHRONISED) !== 0) return bufferSource(resynchronise(source.read(from, size)));
  return { size, read: (offset, length) => source.read(from + offset, Math.max(0, Math.min(length, size - offset))) };
}

/** Trims half a UTF-16 character from the end, which would make the parser lose the text or the whole tag. */
const wholeCharacters = (text: Buffer): Buffer =>
  (text[0] === 1 || text[0] === 2) && text.byteLength % 2 === 0 ? text.subarray(0, -1) : text;

/**
 * Frames in which a small fault makes music-metadata drop the whole tag: synchronised lyrics and chapters always,
 * others when in big-endian UTF-16. They are hidden from it, since we don't need it to read them.
 */
const isHazard = (id: string, content: () => Buffer): boolean =>
  /^(SYLT|SLT|CHAP|CTOC)$/.test(id) || (/^(COMM?|ULT|USLT|GEOB|WXXX|WFE?D)$/.test(id) && isBigEndian(content()));

const isBigEndian = (content: Buffer): boolean =>
  content[0] === 2 || (content[0] === 1 && content.includes('\xfe\xff', 1, 'latin1'));

class FrameReader {
  readonly #body: ByteSource;
  readonly #tag: LeadingTag;
  readonly #idBytes: number;
  readonly #headerBytes: number;
  readonly #frames: Frame[] = [];
  #intact: boolean;
  readonly #lyrics: Frame[] = [];
  readonly #chapters: Frame[] = [];
  /** The remaining budget, in bytes, for searching for the next frame after a malformed one. */
  #searchable = FRAME_SEARCH_BYTES;
  /** The remaining budget for text, in bytes. A longer text is dropped. */
  #textBytes = TEXT_BYTES_MAX;

  constructor(source: ByteSource, tag: LeadingTag) {
    this.#body = bodyOf(source, tag);
    this.#tag = tag;
    this.#idBytes = tag.version === 2 ? 3 : 4;
    this.#headerBytes = tag.version === 2 ? 6 : 10;
    this.#intact = tag.flags === 0 && this.#body.size === tag.bodyBytes;
  }

  read(): Frames {
    let at = this.#firstFrame();
    let parts = 0;
    while (!this.#isPadding(at) && parts < CONTAINER_PARTS_MAX) {
      at = this.#readFrame(at);
      parts += 1;
    }
    const left = this.#body.size - at;
    return {
      frames: this.#frames,
      intact: this.#intact && parts < CONTAINER_PARTS_MAX && left <= PADDING_BYTES_MAX,
      lyrics: this.#lyrics,
      chapters: this.#chapters,
    };
  }

  #firstFrame(): number {
    const { version, flags } = this.#tag;
    // Some taggers set the flag without writing an extended header.
    if (version === 2 || (flags & EXTENDED) === 0 || this.#isFrame(0) || this.#body.size < 4) return 0;
    const size = this.#body.read(0, 4);
    // The size includes its own field only in ID3v2.4.
    return version === 4 ? (synchsafe(size) ?? 0) : size.readUInt32BE() + 4;
  }

  #id(at: number): string {
    return this.#body.read(at, this.#idBytes).toString('latin1');
  }

  /** Whether a frame id starts here. The size after it starts with a low byte, unlike capital letters in a text. */
  #isFrame(at: number): boolean {
    const start = this.#body.read(at, this.#idBytes + 1).toString('latin1');
    return /^[A-Z][A-Z0-9]{2,3}[ \0]?[\0-\x1f]$/.test(start) && at + this.#headerBytes <= this.#body.size;
  }

  /** Whether only zeros follow, or fewer bytes than a frame header. */
  #isPadding(at: number): boolean {
    return at + this.#headerBytes > this.#body.size || /^\0+$/.test(this.#id(at));
  }

  /** The size of a frame's content, according to its header. */
  #sizeAt(at: number): number {
    const field = this.#body.read(at + this.#idBytes, this.#idBytes);
    const plain = field.readUIntBE(0, this.#idBytes);
    if (this.#tag.version !== 4) return plain;
    const safe = synchsafe(field);
    if (safe !== undefined && !this.#isPlainSize(at + this.#headerBytes, { safe, plain })) return safe;
    this.#intact = false;
    return plain;
  }

  /** Old versions of iTunes write plain instead of synchsafe sizes in ID3v2.4. The next bytes show which is meant. */
  #isPlainSize(start: number, { safe, plain }: { readonly safe: number; readonly plain: number }): boolean {
    if (safe === plain || this.#isFrame(start + safe)) return false;
    if (this.#isFrame(start + plain)) return true;
    return !this.#isPadding(start + safe) && start + plain <= this.#body.size && this.#isPadding(start + plain);
  }

  /** @returns where the next frame is expected */
  #readFrame(at: number): number {
    const start = at + this.#headerBytes;
    const end = start + this.#sizeAt(at);
    const known = this.#isFrame(at);
    if (end <= this.#body.size && (known || this.#isFrame(end) || this.#isPadding(end))) {
      this.#take(at, { start, end });
      return end;
    }
    this.#intact = false;
    const next = this.#findText(known ? start : at + 1);
    // A text whose size is too large ends where the next one begins.
    if (known && this.#id(at).startsWith('T')) this.#take(at, { start, end: Math.min(next, start + this.#textBytes) });
    return next;
  }

  /** Searches past malformed bytes for the next text frame. Returns its offset, or the end of the tag. */
  #findText(from: number): number {
    const bytes = this.#body.read(from, this.#searchable);
    for (let index = bytes.indexOf('T'); index >= 0; index = bytes.indexOf('T', index + 1)) {
      const at = from + index;
      const end = at + this.#headerBytes + (this.#isFrame(at) ? this.#sizeAt(at) : Infinity);
      const encoding = bytes[index + this.#headerBytes] ?? Infinity;
      // A real text frame fits into the tag, and starts with one of the encodings 0 to 3.
      if (end > this.#body.size || encoding > 3) continue;
      this.#searchable -= index;
      return at;
    }
    return this.#body.size;
  }

  /** Collects the frame whose header is at `at`, if it is readable. */
  #take(at: number, { start, end }: { readonly start: number; readonly end: number }): void {
    const id = this.#id(at);
    const { version, flags: tagFlags } = this.#tag;
    const flags = version === 2 ? 0 : (this.#body.read(at + 9, 1)[0] as number);
    const { compressed, encrypted, grouped, unsynchronised, measured } = FRAME_FLAGS[version === 4 ? 4 : 3];
    const content = (): Buffer => {
      // The group id and the data length may precede the content.
      const from = start + ((flags & grouped) === 0 ? 0 : 1) + ((flags & (compressed | measured)) === 0 ? 0 : 4);
      const bytes = this.#body.read(from, Math.max(0, end - from));
      return version === 4 && ((flags & unsynchronised) | (tagFlags & UNSYNCHRONISED)) !== 0
        ? resynchronise(bytes)
        : bytes;
    };
    if (flags !== 0) this.#intact = false;
    // Compressed and encrypted frames are in the specification, but no common tagger writes them.
    if ((flags & (encrypted | compressed)) === 0) {
      if (/^(USLT|ULT|SYLT|SLT)$/.test(id)) this.#lyrics.push({ id, content });
      if (id === 'CHAP') this.#chapters.push({ id, content });
      if (id.startsWith('T') && end - start <= this.#textBytes) return this.#takeText(id, content());
      if (!id.startsWith('T') && !isHazard(id, content)) return void this.#frames.push({ id, content });
    }
    this.#intact = false;
  }

  #takeText(id: string, written: Buffer): void {
    const text = wholeCharacters(written);
    this.#textBytes -= text.byteLength;
    if (text !== written) this.#intact = false;
    this.#frames.push({ id, content: () => text });
  }
}

/** @returns the readable frames of `tag`; none if its version is unknown */
export function framesOf(source: ByteSource, tag: LeadingTag): Frames {
  return tag.version >= 2 && tag.version <= 4
    ? new FrameReader(source, tag).read()
    : { frames: [], intact: false, lyrics: [], chapters: [] };
}
