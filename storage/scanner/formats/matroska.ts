// The structure of Matroska (RFC 9559) and of its subset WebM: one segment that holds the track list, tags and
// attachments, and the audio in a run of clusters.
import type { ByteSource, Range } from '../byte-source.ts';
import { elementAt, elementsIn, Fields } from './ebml.ts';

/** Element ids, named as in the RFC. */
export const ID = {
  docType: 0x4282,
  segment: 0x18538067,
  info: 0x1549a966,
  timestampScale: 0x2ad7b1,
  duration: 0x4489,
  title: 0x7ba9,
  tracks: 0x1654ae6b,
  trackEntry: 0xae,
  trackType: 0x83,
  name: 0x536e,
  codecId: 0x86,
  contentEncodings: 0x6d80,
  contentEncoding: 0x6240,
  contentEncryption: 0x5035,
  audio: 0xe1,
  samplingFrequency: 0xb5,
  outputSamplingFrequency: 0x78b5,
  channels: 0x9f,
  bitDepth: 0x6264,
  cluster: 0x1f43b675,
  timestamp: 0xe7,
  simpleBlock: 0xa3,
  blockGroup: 0xa0,
  block: 0xa1,
  tags: 0x1254c367,
  tag: 0x7373,
  targets: 0x63c0,
  targetTypeValue: 0x68ca,
  tagTrackUid: 0x63c5,
  tagChapterUid: 0x63c4,
  tagAttachmentUid: 0x63c6,
  simpleTag: 0x67c8,
  tagName: 0x45a3,
  tagString: 0x4487,
  chapters: 0x1043a770,
  editionEntry: 0x45b9,
  editionFlagDefault: 0x45db,
  chapterAtom: 0xb6,
  chapterTimeStart: 0x91,
  chapterFlagHidden: 0x98,
  chapterFlagEnabled: 0x4598,
  chapterDisplay: 0x80,
  chapString: 0x85,
  attachments: 0x1941a469,
  attachedFile: 0x61a7,
  fileName: 0x466e,
  fileMediaType: 0x4660,
  fileData: 0x465c,
} as const;

export const TRACK_TYPE = { video: 1, audio: 2 } as const;

export interface Segment {
  readonly isWebm: boolean;
  readonly body: Range;
  /** The offset of the first cluster, or of whatever ends the metadata in a file without clusters. */
  readonly clustersAt: number;
  /** Everything but the clusters. */
  readonly metadata: Fields;
}

/**
 * Never reads the clusters, so it also works on a file of which only the prefix and suffix are here.
 * @param options.at the offset of the EBML header
 * @param options.clustersEnd where metadata continues after the audio, if that is known
 */
export function readSegment(
  source: ByteSource,
  { at, clustersEnd = source.size }: { readonly at: number; readonly clustersEnd?: number },
): Segment | undefined {
  const header = elementAt(source, at);
  const segment = header && header.body.end < source.size ? elementAt(source, header.body.end) : undefined;
  if (header === undefined || segment?.id !== ID.segment) return undefined;
  const { body } = segment;
  const before = elementsIn(source, body, ID.cluster);
  const after = elementsIn(source, { start: clustersEnd, end: body.end });
  return {
    isWebm: new Fields(source, elementsIn(source, header.body)).text(ID.docType) === 'webm',
    body,
    clustersAt: before.at(-1)?.body.end ?? body.start,
    metadata: new Fields(source, [...before, ...after]),
  };
}

export const tracksOf = ({ metadata }: Segment, type: number): Fields[] =>
  metadata
    .first(ID.tracks)
    .all(ID.trackEntry)
    .filter((track) => track.integer(ID.trackType) === type);

/** The unit of the segment's duration and timestamps. The file gives it in nanoseconds. */
export const tickMs = ({ metadata }: Segment): number =>
  (metadata.first(ID.info).integer(ID.timestampScale) || 1e6) / 1e6;
