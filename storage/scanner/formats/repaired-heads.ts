// Makes a file that music-metadata can read from the head of one that it has given up on. The formats that aren't
// listed here keep all that came before the flaw, and have nothing of use after it.
import { CONTAINER_PARTS_MAX, TAG_READ_BYTES_MAX } from '../../../lib/limits.ts';
import type { ByteSource } from '../byte-source.ts';
import type { Container } from './formats.ts';
import { repairedAsf } from './repaired-asf.ts';
import { type IsReadable, repairedMp4 } from './repaired-mp4.ts';

const FLAC_PADDING = 1;
const FLAC_COMMENTS = 4;
const FLAC_LAST_BLOCK = 0x80;

/** The metadata blocks, with the comments turned into padding, so that a flaw in them doesn't hide a later picture. */
function flacWithoutComments(source: ByteSource): Buffer | undefined {
  const parts = [Buffer.from('fLaC')];
  for (let i = 0, at = 4; i < CONTAINER_PARTS_MAX && at + 4 <= Math.min(source.size, TAG_READ_BYTES_MAX); i++) {
    const block = Buffer.from(source.read(at, 4 + source.read(at + 1, 3).readUIntBE(0, 3)));
    const last = block.readUInt8() & FLAC_LAST_BLOCK;
    if (block.readUInt8() === (last | FLAC_COMMENTS)) block.writeUInt8(last | FLAC_PADDING);

    parts.push(block);
    if (last) return Buffer.concat(parts);
    at += block.byteLength;
  }
  return undefined;
}

/** The first block has the length and the sample rate, which the parser only reports after the last one. */
function firstWavPackBlock(source: ByteSource): Buffer | undefined {
  const size = source.size < 8 ? Infinity : 8 + source.read(4, 4).readUInt32LE();
  return size > TAG_READ_BYTES_MAX ? undefined : source.read(0, size);
}

type Repair = (source: ByteSource, isReadable: IsReadable) => Promise<Buffer | undefined> | Buffer | undefined;

export const HEAD_REPAIRS: Partial<Record<Container, Repair>> = {
  asf: repairedAsf,
  flac: flacWithoutComments,
  mp4: repairedMp4,
  wavpack: firstWavPackBlock,
};
