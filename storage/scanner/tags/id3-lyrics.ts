// Reads lyrics from ID3v2 frames: USLT has plain text, and SYLT has a time for each line or syllable. Frames that would
// make music-metadata fail are hidden from it, and only read here.
import { LYRICS_BYTES_MAX } from '../../../lib/limits.ts';
import { type Decode, decoderFor } from '../../../lib/text/decode.ts';
import type { Frame } from './id3v2-frames.ts';
import { type TimedText, wordsOf } from './lrc-line.ts';
import { type Lyrics, type LyricsLine, parseLyrics } from './lyrics.ts';

/** The SYLT time format for milliseconds. The alternative is MPEG frames, which no common tagger writes. */
const MILLISECONDS = 2;
/** The SYLT content types that are sung: other, lyrics and transcription. The rest include chords, events and links. */
const SUNG_KINDS = [0, 1, 2];

/** Reads a frame's fields in order. The frame's first byte names the text encoding, where 1 and 2 are UTF-16. */
class FrameText {
  readonly #bytes: Buffer;
  readonly #encoding: number;
  #at: number;

  constructor(bytes: Buffer, at: number) {
    this.#bytes = bytes;
    this.#encoding = bytes[0] ?? 0;
    this.#at = at;
  }

  get #isUtf16(): boolean {
    return this.#encoding === 1 || this.#encoding === 2;
  }

  get isOver(): boolean {
    return this.#at >= this.#bytes.byteLength;
  }

  /** Reads up to the next null terminator, or to the end. */
  bytes(): Buffer {
    const width = this.#isUtf16 ? 2 : 1;
    let end = this.#at;
    while (end < this.#bytes.byteLength && (this.#bytes[end] !== 0 || (width === 2 && this.#bytes[end + 1] !== 0)))
      end += width;
    const text = this.#bytes.subarray(this.#at, Math.min(end, this.#bytes.byteLength));
    this.#at = end + width;
    return text;
  }

  /** One code page holds for all texts of a frame. */
  decoderFor(texts: readonly Uint8Array[]): Decode {
    if (!this.#isUtf16) return decoderFor(texts).decode;
    return (text) => {
      const isBigEndian = text[0] === 0xfe && text[1] === 0xff ? true : this.#encoding === 2;
      return new TextDecoder(isBigEndian ? 'utf-16be' : 'utf-16le').decode(text);
    };
  }

  timeMs(): number {
    const time = this.#at + 4 <= this.#bytes.byteLength ? this.#bytes.readUInt32BE(this.#at) : 0;
    this.#at += 4;
    return time;
  }
}

/** A USLT frame has an encoding (1 byte), a language (3 bytes), a content descriptor and the text. */
function unsynced(content: Buffer): Lyrics | undefined {
  const frame = new FrameText(content, 4);
  // Skips the content descriptor.
  frame.bytes();
  const text = frame.bytes();
  return parseLyrics(frame.decoderFor([text])(text), content.toString('latin1', 1, 4));
}

function lineOf(syllables: readonly TimedText[]): LyricsLine & { readonly startMs: number } {
  const words = wordsOf(syllables);
  const text = words.map((word) => word.text).join('');
  return { text, startMs: syllables[0]?.startMs ?? 0, ...(words.length > 1 && { words }) };
}

/** A SYLT frame has encoding, language (3 bytes), time format, content type and descriptor, then timed texts. */
function synced(content: Buffer): Lyrics | undefined {
  if (!SUNG_KINDS.includes(content[5] ?? 0)) return undefined;

  const frame = new FrameText(content, 6);
  frame.bytes();
  const timed: { readonly bytes: Buffer; readonly startMs: number }[] = [];
  while (!frame.isOver) timed.push({ bytes: frame.bytes(), startMs: frame.timeMs() });

  const decode = frame.decoderFor(timed.map(({ bytes }) => bytes));
  const parts = timed.map(({ bytes, startMs }): TimedText => ({ text: decode(bytes), startMs }));

  // If line breaks are marked, a part without one is the next syllable of the current line.
  const areSyllables = parts.slice(1).some(({ text }) => /^[\r\n]/.test(text));
  const lines: TimedText[][] = [];
  for (const part of parts) {
    const last = lines.at(-1);
    if (areSyllables && last !== undefined && !/^[\r\n]/.test(part.text)) last.push(part);
    else lines.push([part]);
  }

  const sung = lines.map(lineOf).sort((a, b) => a.startMs - b.startMs);
  const plain = parseLyrics(sung.map(({ text }) => text).join('\n'), content.toString('latin1', 1, 4));
  return plain && content[4] === MILLISECONDS ? { ...plain, synced: true, lines: sung } : plain;
}

/** @param frames from `Id3v2.lyrics` @returns the lyrics of each readable frame */
export const id3Lyrics = (frames: readonly Frame[]): Lyrics[] =>
  frames.flatMap(
    ({ id, content }) => (id.startsWith('S') ? synced : unsynced)(content().subarray(0, LYRICS_BYTES_MAX)) ?? [],
  );
