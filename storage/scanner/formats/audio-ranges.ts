// Finds the audio in files whose payload is the whole file, tags included: WMA, and MP4 that was recorded in fragments.
import type { ByteSource, Range } from '../byte-source.ts';
import { boxesIn } from './layout-mp4.ts';
import { leadingTags, trailingTags } from './layout-tags.ts';
import type { Layout } from './layout.ts';

const ASF_DATA_GUID = '3626b2758e66cf11a6d900aa0062ce6c';
/** An ASF object starts with its GUID and its size. */
const ASF_OBJECT_HEADER_BYTES = 24;
/** The data object goes on with a packet count and the file's GUID, which an editor may replace. */
const ASF_DATA_HEADER_BYTES = 50;

/** The data object follows the header object, which has all the tags. */
function asfPackets(source: ByteSource): Range[] {
  const sizeAt = (offset: number): number => {
    const head = source.read(offset, ASF_OBJECT_HEADER_BYTES);
    return head.byteLength < ASF_OBJECT_HEADER_BYTES ? 0 : Number(head.readBigUInt64LE(16));
  };
  const headerAt = leadingTags(source).end;
  const dataAt = headerAt + sizeAt(headerAt);
  if (source.read(dataAt, 16).toString('hex') !== ASF_DATA_GUID) return [];
  const start = dataAt + ASF_DATA_HEADER_BYTES;
  const end = dataAt + sizeAt(dataAt);
  // A recorded stream doesn't state its size.
  return [{ start, end: end > start && end <= source.size ? end : trailingTags(source, start) }];
}

function mp4Fragments(source: ByteSource): Range[] {
  const boxes = [...boxesIn(source, { start: 0, end: source.size })];
  return boxes.includes(undefined) ? [] : boxes.flatMap((box) => (box?.name === 'mdat' ? box.body : []));
}

/** @returns nothing if the payload excludes the tags already, or the audio can't be found */
export function findAudioRanges(source: ByteSource, { container, payload }: Layout): Range[] {
  if (payload.end - payload.start < source.size) return [];
  const ranges = container === 'asf' ? asfPackets(source) : container === 'mp4' ? mp4Fragments(source) : [];
  return ranges.filter(({ start, end }) => start < end);
}
