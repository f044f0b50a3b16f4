// MP4, M4A, M4B, QuickTime (ISO/IEC 14496-12): boxes of size and name. The encoded audio is in `mdat`; a retagger rewrites
// `moov` and the offsets in it, never the audio. With several `mdat` (fragments, edits) they are not one range.
import { CONTAINER_PARTS_MAX } from '../../../lib/limits.ts';
import type { ByteSource, Range } from '../byte-source.ts';

interface Box {
  readonly name: string;
  readonly body: Range;
}

/** The boxes of a range, one after the other; undefined ends a row of more than CONTAINER_PARTS_MAX. */
export function* boxesIn(source: ByteSource, range: Range): Generator<Box | undefined> {
  let offset = range.start;
  for (let i = 0; offset + 8 <= range.end; i++) {
    if (i === CONTAINER_PARTS_MAX) return yield undefined;
    const header = source.read(offset, 16);
    const short = header.readUInt32BE(0);
    const long = short === 1;
    if (long && header.byteLength < 16) return;
    const headerBytes = long ? 16 : 8;
    // Size 0: up to the end.
    const size = short === 0 ? range.end - offset : long ? Number(header.readBigUInt64BE(8)) : short;
    if (size < headerBytes) return;
    yield { name: header.toString('latin1', 4, 8), body: { start: offset + headerBytes, end: Math.min(range.end, offset + size) } };
    offset += size;
  }
}

/** @returns the body of the only `mdat`, or undefined when there is none or more than one */
export function findMdat(source: ByteSource): Range | undefined {
  let mdat: Range | undefined;
  for (const box of boxesIn(source, { start: 0, end: source.size })) {
    if (box === undefined) return undefined;
    if (box.name !== 'mdat') continue;
    if (mdat !== undefined) return undefined;
    mdat = box.body;
  }
  return mdat;
}

/** The sample formats of encrypted audio: Apple's FairPlay, Audible, and Common Encryption. */
const PROTECTED_FORMATS = ['drms', 'aavd', 'enca'];

export const bodiesAt = (source: ByteSource, range: Range, [name, ...rest]: readonly string[]): Range[] =>
  name === undefined
    ? [range]
    : [...boxesIn(source, range)].flatMap((box) => (box?.name === name ? bodiesAt(source, box.body, rest) : []));

const sampleDescriptions = (source: ByteSource): Range[] =>
  bodiesAt(source, { start: 0, end: source.size }, ['moov', 'trak', 'mdia', 'minf', 'stbl', 'stsd']);

export function isProtectedMp4(source: ByteSource): boolean {
  // The first sample format follows the version, the number of entries and the entry's size.
  return sampleDescriptions(source).some(({ start }) =>
    PROTECTED_FORMATS.includes(source.read(start + 12, 4).toString('latin1')),
  );
}

/** The main channels of each audio coding mode (ETSI TS 102 366). */
const DOLBY_CHANNELS = [2, 1, 2, 3, 3, 4, 4, 5];
const SAMPLE_ENTRY_BYTES = 44;

/** The sample entry of Dolby Digital always says 2 channels. A box inside it has the mode and the bass channel. */
export function dolbyChannels(source: ByteSource): number | undefined {
  for (const { start, end } of sampleDescriptions(source)) {
    for (const box of boxesIn(source, { start: start + SAMPLE_ENTRY_BYTES, end })) {
      if (box?.name !== 'dac3' && box?.name !== 'dec3') continue;
      const [, second = 0, , fourth = 0] = source.read(box.body.start, 4);
      const bits = box.name === 'dac3' ? second >> 2 : fourth;
      return (DOLBY_CHANNELS[(bits >> 1) & 7] as number) + (bits & 1);
    }
  }
  return undefined;
}

/** The channels that the sample entry of an AAC track declares. Many encoders always write 2 there. */
export function declaredAacChannels(source: ByteSource): number | undefined {
  // The entry's format is at byte 12 of the description, and the number of channels at byte 32.
  const heads = sampleDescriptions(source).map(({ start }) => source.read(start, 34));
  return heads.find((head) => head.byteLength === 34 && head.toString('latin1', 12, 16) === 'mp4a')?.readUInt16BE(32);
}

const META_PATHS = ['moov/meta', 'moov/udta/meta', 'moov/trak/meta', 'moov/trak/udta/meta'];

/** The file with its `keys` boxes renamed to `free`. They hold the names of QuickTime's `mdta` tags. */
export function withoutTagKeys(source: ByteSource): ByteSource {
  const metas = META_PATHS.flatMap((path) => bodiesAt(source, { start: 0, end: source.size }, path.split('/')));
  // In MP4, but not in QuickTime, the children of `meta` follow four bytes of version and flags.
  const keys = metas.flatMap(({ start, end }) =>
    [start, start + 4].flatMap((first) => bodiesAt(source, { start: first, end }, ['keys'])),
  );
  const renamed = keys.map(({ start }) => start - 4);

  return {
    size: source.size,
    read(offset, length) {
      const bytes = Buffer.from(source.read(offset, length));
      for (const at of renamed.filter((at) => at >= offset && at < offset + bytes.byteLength))
        bytes.write('free', at - offset, 'latin1');
      return bytes;
    },
  };
}
