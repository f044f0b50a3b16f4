// Finds the audio of a Matroska or WebM file: its clusters. Taggers edit the elements before and after them.
import { PeerError } from '../../../lib/errors.ts';
import type { ByteSource, Range } from '../byte-source.ts';
import { type Element, ELEMENT_HEADER_BYTES_MAX, elementAt } from './ebml.ts';
import { ID, readSegment, type Segment, TRACK_TYPE, tracksOf } from './matroska.ts';
import { damaged, PROTECTED, truncated, video } from './refusals.ts';

/** Only the children of the segment have ids of four bytes, so such an id ends a cluster of unknown size. */
const isTopLevel = ({ id }: Element): boolean => id > 0xff_ffff;

/** A live recording may stop in the middle of a block. Its cluster then ends with the last complete one. */
function endOfOpenCluster(source: ByteSource, { body }: Element): number {
  for (let at = body.start; ;) {
    const child = elementAt(source, at);
    if (child === undefined || isTopLevel(child) || child.body.end > source.size) return at;
    at = child.body.end;
  }
}

function findClusters(source: ByteSource, { body, clustersAt }: Segment): Range {
  const isLive = body.end === Infinity;
  const segmentEnd = Math.min(body.end, source.size);
  let end = clustersAt;
  for (let at = clustersAt; at < segmentEnd;) {
    const element = elementAt(source, at);
    if (element === undefined) {
      if (isLive && at + ELEMENT_HEADER_BYTES_MAX > segmentEnd) break;
      throw damaged('part of its audio is unreadable');
    }

    const isCluster = element.id === ID.cluster;
    at = isCluster && element.body.end === Infinity ? endOfOpenCluster(source, element) : element.body.end;
    if (at > segmentEnd && !isLive) throw damaged('part of its audio is unreadable');
    if (isCluster) end = Math.min(at, segmentEnd);
  }

  if (end === clustersAt) throw new PeerError('BAD_FILE', 'has tags but no audio');
  return { start: clustersAt, end };
}

const isEncrypted = (segment: Segment): boolean =>
  tracksOf(segment, TRACK_TYPE.audio)
    .flatMap((track) => track.first(ID.contentEncodings).all(ID.contentEncoding))
    .some((encoding) => encoding.bytes(ID.contentEncryption) !== undefined);

/** @param at the offset of the EBML header @throws PeerError BAD_FILE, NOT_AUDIO */
export function findMatroskaAudio(
  source: ByteSource,
  at: number,
): { readonly container: 'matroska' | 'webm'; readonly payload: Range } {
  const segment = readSegment(source, { at });
  if (segment === undefined) {
    const headerEnd = elementAt(source, at)?.body.end ?? at;
    throw headerEnd + ELEMENT_HEADER_BYTES_MAX > source.size ? truncated() : damaged('its Matroska header is invalid');
  }

  // This comes first so that a film of many gigabytes is refused after one read.
  if (tracksOf(segment, TRACK_TYPE.video).length > 0) throw video();
  if (segment.body.end > source.size && segment.body.end !== Infinity) throw truncated();
  const payload = findClusters(source, segment);

  // mkvpropedit moves a track list that has outgrown its place to the end of the file.
  const whole = readSegment(source, { at, clustersEnd: payload.end }) ?? segment;
  if (tracksOf(whole, TRACK_TYPE.video).length > 0) throw video();
  if (tracksOf(whole, TRACK_TYPE.audio).length === 0) throw damaged('it has no audio track');
  if (isEncrypted(whole)) throw new PeerError('NOT_AUDIO', PROTECTED);

  return { container: segment.isWebm ? 'webm' : 'matroska', payload };
}
