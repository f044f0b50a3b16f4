// Reads the tags of a file on any computer, with their pictures and lyrics, without fetching all its audio. They are
// usually in the file's edges, which are the bytes before and after the audio.
import { PeerError } from '../../lib/errors.ts';
import { TAG_READ_BYTES_MAX } from '../../lib/limits.ts';
import { isCompanion } from '../../lib/music/sidecars.ts';
import type { FileDescription } from '../../lib/music/song.ts';
import { picturesIn } from '../../storage/scanner/tags/details.ts';
import { likelyPictures } from '../../storage/scanner/tags/likely-pictures.ts';
import { type FileEdges, type SurroundingTags, surroundingTags } from '../../storage/scanner/tags/surrounding-tags.ts';
import type { EdgeReader } from './edge-reader.ts';
import type { PayloadReader } from './payload-reader.ts';

/** A Windows Media file begins with a header that states its own length. The header holds the tags, but counts as part
 *  of the audio. */
const ASF_HEADER = Buffer.from('3026b2758e66cf11', 'hex');
const ASF_HEADER_BYTES_AT = 16;
/** This much is read of any other file whose tags are within its audio, such as an MP4 that was recorded in pieces. */
const HEAD_BYTES = 1024 * 1024;

const hasNoEdges = (file: FileDescription): boolean => file.prefixBytes + file.suffixBytes === 0;

function parse(file: FileDescription, edges: FileEdges): Promise<SurroundingTags> {
  const headBytes = hasNoEdges(file) ? edges.prefix.byteLength : 0;
  return surroundingTags({ suffix: file.suffix, payloadBytes: file.payloadBytes - headBytes }, edges);
}

export class TagReader {
  readonly #edges: Pick<EdgeReader, 'read'>;
  readonly #payloads: Pick<PayloadReader, 'open'>;

  constructor({
    edges,
    payloads,
  }: {
    readonly edges: Pick<EdgeReader, 'read'>;
    readonly payloads: Pick<PayloadReader, 'open'>;
  }) {
    this.#edges = edges;
    this.#payloads = payloads;
  }

  /** @throws PeerError SONG_UNAVAILABLE, CANCELLED, TOO_LARGE */
  async read(file: FileDescription, signal: AbortSignal): Promise<SurroundingTags> {
    return parse(file, await this.#edgesOf(file, signal));
  }

  /** Finds one of the pictures in a file's tags by its id, which is a hash of its bytes. @throws PeerError as `read` */
  async picture(id: string, file: FileDescription, signal: AbortSignal): Promise<Uint8Array | undefined> {
    const edges = await this.#edgesOf(file, signal);
    const isWanted = (picture: Uint8Array): boolean => isCompanion(id, picture);
    const likely = likelyPictures(edges.prefix).find(isWanted);
    return likely ?? picturesIn((await parse(file, edges)).parsed).find(({ data }) => isWanted(data))?.data;
  }

  async #edgesOf(file: FileDescription, signal: AbortSignal): Promise<FileEdges> {
    if (hasNoEdges(file)) return { prefix: await this.#head(file, signal), suffix: new Uint8Array() };

    const [prefix, suffix] = await Promise.all([
      this.#edges.read(file, 'prefix', { signal }),
      this.#edges.read(file, 'suffix', { signal }),
    ]);
    return { prefix, suffix };
  }

  async #head({ payload, payloadBytes }: FileDescription, signal: AbortSignal): Promise<Uint8Array> {
    const parts: Uint8Array[] = [];
    let bytes = 0;
    let wanted = HEAD_BYTES;
    // The whole song is requested, but leaving the loop early keeps the rest from being fetched.
    for await (const part of this.#payloads.open({ payload, payloadBytes, start: 0, end: payloadBytes, signal })) {
      if (bytes === 0 && ASF_HEADER.equals(part.subarray(0, ASF_HEADER.byteLength)))
        wanted = Number(Buffer.from(part).readBigUInt64LE(ASF_HEADER_BYTES_AT));
      if (wanted > TAG_READ_BYTES_MAX) throw new PeerError('TOO_LARGE', 'the tags are too large');
      parts.push(part);
      bytes += part.byteLength;
      if (bytes >= wanted) break;
    }
    return Buffer.concat(parts);
  }
}
