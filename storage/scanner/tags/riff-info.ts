// Reads the bytes of a WAV file's INFO tags. They declare no encoding, and the parser doesn't say how it has read them.
import { CONTAINER_PARTS_MAX, TAG_READ_BYTES_MAX } from '../../../lib/limits.ts';
import { bufferSource, type ByteSource } from '../byte-source.ts';

interface Chunk {
  readonly id: string;
  readonly start: number;
  readonly size: number;
}

function* chunksIn(source: ByteSource, from: number): Generator<Chunk> {
  for (let i = 0, at = from; i < CONTAINER_PARTS_MAX && at + 8 <= source.size; i++) {
    const header = source.read(at, 8);
    const size = header.readUInt32LE(4);
    yield { id: header.toString('latin1', 0, 4), start: at + 8, size };
    at += 8 + size + (size % 2);
  }
}

export interface InfoTag {
  /** Such as INAM. */
  readonly id: string;
  readonly text: Buffer;
}

/** @returns none for another kind of file */
export function infoTagsOf(source: ByteSource): InfoTag[] {
  const tags: InfoTag[] = [];
  if (source.read(8, 4).toString('latin1') !== 'WAVE') return tags;

  for (const list of chunksIn(source, 12)) {
    if (list.id !== 'LIST' || source.read(list.start, 4).toString('latin1') !== 'INFO') continue;
    const body = bufferSource(source.read(list.start, Math.min(list.size, TAG_READ_BYTES_MAX)));
    for (const { id, start, size } of chunksIn(body, 4)) {
      const text = body.read(start, size);
      tags.push({ id, text: text.includes(0) ? text.subarray(0, text.indexOf(0)) : text });
    }
  }
  return tags;
}
