// Collects the texts that claim to be Latin-1 or declare no encoding. Old taggers wrote them in the local code page.
import { isAscii, isUtf8 } from 'node:buffer';
import type { ByteSource } from '../byte-source.ts';
import type { Id3v2 } from './id3v2.ts';
import { infoTagsOf } from './riff-info.ts';

export interface Latin1Texts {
  /** The same for all songs of an album; empty when the tags name none. */
  readonly album: string;
  /** The song's names, and any other text that isn't ASCII, from which the code page is detected. */
  readonly texts: readonly Uint8Array[];
}

/** The title, artist, album and genre of a WAV file. */
const INFO_NAMES = ['INAM', 'IART', 'IPRD', 'IGNR'];

const ID3V1_BYTES = 128;
/** The offsets of title, artist and album. */
const ID3V1_TEXTS = [3, 33, 63];
const ID3V1_TEXT_BYTES = 30;

function id3v1Texts(source: ByteSource): Buffer[] {
  const tag = source.read(source.size - ID3V1_BYTES, ID3V1_BYTES);
  if (tag.toString('latin1', 0, 3) !== 'TAG') return [];
  return ID3V1_TEXTS.map((start) => {
    const text = tag.subarray(start, start + ID3V1_TEXT_BYTES);
    const end = text.indexOf(0);
    return end < 0 ? text : text.subarray(0, end);
  });
}

/** ID3v1 cuts a text at 30 bytes, or at 29 with a terminator, and converters copy such texts to ID3v2. */
const mayBeCut = ({ length }: Uint8Array): boolean => length === ID3V1_TEXT_BYTES || length === ID3V1_TEXT_BYTES - 1;

/** Drops the half character at the end of a text in UTF-8 that was cut. */
export function withoutCutUtf8(text: Uint8Array): Uint8Array {
  if (!mayBeCut(text) || isUtf8(text)) return text;
  const lastLead = text.findLastIndex((byte) => byte >= 0xc0);
  const start = text.subarray(0, lastLead);
  return text.length - lastLead < 4 && !isAscii(start) && isUtf8(start) ? start : text;
}

/** Half a character would make the detector rule out the double-byte code pages. */
function withWholePairs(text: Uint8Array): Uint8Array {
  const highBytesAtEnd = text.length - 1 - text.findLastIndex((byte) => byte < 0x80);
  return mayBeCut(text) && highBytesAtEnd % 2 === 1 && !isUtf8(text) ? text.subarray(0, -1) : text;
}

/** @param front the ID3v2 tag of the same file, if it has one */
export function latin1TextsOf(source: ByteSource, front: Id3v2 | undefined): Latin1Texts {
  const end = id3v1Texts(source);
  const info = infoTagsOf(source).filter(({ id }) => INFO_NAMES.includes(id));
  const album = front?.album ?? end[2] ?? info.find(({ id }) => id === 'IPRD')?.text ?? [];
  const asciiNames = front?.names.filter((name) => isAscii(name)) ?? [];
  return {
    // ID3v1 only stores the first 30 bytes of a name.
    album: Buffer.from(album).toString('latin1', 0, ID3V1_TEXT_BYTES).trim(),
    texts: [...asciiNames, ...(front?.latin1 ?? []), ...end, ...info.map(({ text }) => text)].map((text) =>
      withWholePairs(withoutCutUtf8(text)),
    ),
  };
}
