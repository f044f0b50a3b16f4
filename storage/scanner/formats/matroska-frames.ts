// Reads the encoded audio out of Matroska clusters. Retagging with ffmpeg or mkvmerge writes a new file, in which the
// same frames are grouped into different blocks and clusters, so only the frames can identify the song.
import { CHUNK_BYTES } from '../../../lib/limits.ts';
import type { ByteSource, Range } from '../byte-source.ts';
import { type Element, elementAt, Fields, vintBytes } from './ebml.ts';
import { leadingTags } from './layout-tags.ts';
import { ID, readSegment, tickMs } from './matroska.ts';
import { damaged } from './refusals.ts';

/** Lacing packs several frames into one block, behind a count and a list of their sizes. */
const LACING = { mask: 0b110, none: 0, xiph: 0b010, ebml: 0b110 } as const;

/** @returns a block's time relative to its cluster, and the offset of its first frame */
function readBlock(source: ByteSource, { body }: Element): { readonly ticks: number; readonly framesAt: number } {
  const byteAt = (offset: number): number => {
    if (offset >= body.end) throw damaged('part of its audio is unreadable');
    return source.read(offset, 1)[0] ?? 0;
  };

  // A block begins with its track number, a signed 16-bit time and flags.
  let at = body.start + vintBytes(byteAt(body.start));
  const ticks = ((byteAt(at) << 24) >> 16) | byteAt(at + 1);
  const lacing = byteAt(at + 2) & LACING.mask;
  at += 3;

  let sizes = lacing === LACING.none ? 0 : byteAt(at++);
  if (lacing === LACING.ebml) for (; sizes > 0; sizes--) at += vintBytes(byteAt(at));
  if (lacing === LACING.xiph) while (sizes > 0) if (byteAt(at++) < 0xff) sizes--;
  return { ticks, framesAt: at };
}

/**
 * Passes the bytes of all frames to `each`, in order.
 * @returns the duration: the declared one, or else the time of the last block, since live recorders declare none
 * @throws PeerError BAD_FILE
 */
export function readMatroskaFrames(source: ByteSource, payload: Range, each: (bytes: Buffer) => void): number {
  const segment = readSegment(source, { at: leadingTags(source).end, clustersEnd: payload.end });
  if (segment === undefined) throw damaged('its Matroska header is invalid');

  let clusterTicks = 0;
  let firstTicks = Infinity;
  let lastTicks = 0;
  for (let at = segment.clustersAt; at < payload.end;) {
    const element = elementAt(source, at);
    const isParent = element?.id === ID.cluster || element?.id === ID.blockGroup;
    if (element === undefined || (!isParent && element.body.end > payload.end)) {
      if (segment.body.end === Infinity) break;
      throw damaged('part of its audio is unreadable');
    }

    at = isParent ? element.body.start : element.body.end;
    if (element.id === ID.timestamp) clusterTicks = new Fields(source, [element]).integer(ID.timestamp) ?? 0;
    if (element.id !== ID.simpleBlock && element.id !== ID.block) continue;

    const { ticks, framesAt } = readBlock(source, element);
    firstTicks = Math.min(firstTicks, clusterTicks + ticks);
    lastTicks = Math.max(lastTicks, clusterTicks + ticks);
    for (let from = framesAt; from < at; from += CHUNK_BYTES) each(source.read(from, Math.min(CHUNK_BYTES, at - from)));
  }

  if (firstTicks === Infinity) throw damaged('it contains no audio');
  return (segment.metadata.first(ID.info).float(ID.duration) || lastTicks - firstTicks) * tickMs(segment);
}
