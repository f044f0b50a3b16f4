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

const bodiesAt = (source: ByteSource, range: Range, [name, ...rest]: readonly string[]): Range[] =>
  name === undefined
    ? [range]
    : [...boxesIn(source, range)].flatMap((box) => (box?.name === name ? bodiesAt(source, box.body, rest) : []));

export function isProtectedMp4(source: ByteSource): boolean {
  const path = ['moov', 'trak', 'mdia', 'minf', 'stbl', 'stsd'];
  // The first sample format follows the version, the number of entries and the entry's size.
  return bodiesAt(source, { start: 0, end: source.size }, path).some(({ start }) =>
    PROTECTED_FORMATS.includes(source.read(start + 12, 4).toString('latin1')),
  );
}
