// Decides whether a file's audio has to be hashed again. After a change to its status (ctime), or a release that reads
// more tags, it is enough to check the bytes before and after the audio, which is called the payload. A whole disk then
// takes minutes instead of hours.
import type { FileDescription } from '../../lib/music/song.ts';
import type { ByteSource } from './byte-source.ts';
import { type Between, type FileHashes, hashRange } from './hash-file.ts';
import type { Layout } from './formats/layout.ts';
import { OGG_HEADER_BYTES, type OggStream, PACKET_SAMPLES_MAX, parseOggPage } from './formats/layout-ogg.ts';
import { isInMidStream } from './formats/ogg-length.ts';

export interface OpenFile {
  readonly descriptor: number;
  readonly source: ByteSource;
  readonly layout: Layout;
  /** Set for Ogg files only. */
  readonly stream: OggStream | undefined;
}

/** Whether tags can only be at the ends of the file. If the layout wasn't recognised, they are part of the payload. */
const hasTagsAtEnds = ({ container, payload }: Layout, size: number): boolean =>
  container === 'mp3' || container === 'aac' || payload.end - payload.start < size;

/** Release 0.1 stored no duration for FLAC written to a pipe, and a duration of hours for internet radio recordings. */
function isLengthKnown({ source, layout, stream }: OpenFile, known: FileDescription): boolean {
  // Release 0.1 stored no modification time, so this description comes from a later release.
  if (known.details.changedMs > 0) return true;
  const page = stream && parseOggPage(source.read(layout.payload.start, OGG_HEADER_BYTES + 255));
  return known.durationMs > 0 && !(page && isInMidStream(page, PACKET_SAMPLES_MAX[stream.codec]));
}

/**
 * @param known the description from when the file last had this size and modification time
 * @returns its hashes, or undefined if they may have changed
 * @throws PeerError FILE_CHANGED
 */
export function knownHashes(
  file: OpenFile,
  known: FileDescription,
  between: Between,
): Omit<FileHashes, 'manifest'> | undefined {
  const { descriptor, source, layout } = file;
  const { start, end } = layout.payload;
  if (known.prefixBytes !== start || known.payloadBytes !== end - start || known.suffixBytes !== source.size - end)
    return undefined;
  if (!hasTagsAtEnds(layout, source.size) || !isLengthKnown(file, known)) return undefined;
  const prefixHash = hashRange(descriptor, { start: 0, end: start }, between);
  const suffixHash = hashRange(descriptor, { start: end, end: source.size }, between);
  return Buffer.compare(prefixHash, known.prefixHash) === 0 && Buffer.compare(suffixHash, known.suffixHash) === 0
    ? known
    : undefined;
}
