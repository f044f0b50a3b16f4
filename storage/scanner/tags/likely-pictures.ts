// Finds the pictures in the usual tags without copying them, which the tag parser does several times. These are only
// guesses: the caller knows the id of the picture that it wants, and asks the parser if none of them has it.
import { bufferSource } from '../byte-source.ts';
import { leadingTags } from '../formats/layout-tags.ts';
import { framesOf } from './id3v2-frames.ts';

/** The first bytes of a JPEG and of a PNG. */
const SIGNATURES = [Buffer.from('ffd8ff', 'hex'), Buffer.from('89504e47', 'hex')];
/** An MP4 `data` atom has its size, its name, a type and a locale before its content. */
const ATOM_HEADER_BYTES = 16;

/** @returns the offset of the first picture, or the length of the bytes if there is none */
function pictureStart(bytes: Buffer): number {
  let start = bytes.byteLength;
  for (const signature of SIGNATURES) {
    const at = bytes.subarray(0, start).indexOf(signature);
    if (at >= 0) start = at;
  }
  return start;
}

/** @param prefix the bytes before a file's audio @returns views of it */
export function likelyPictures(prefix: Uint8Array): Uint8Array[] {
  const bytes = Buffer.from(prefix.buffer, prefix.byteOffset, prefix.byteLength);
  const source = bufferSource(bytes);
  const frames = leadingTags(source).tags.flatMap((tag) => framesOf(source, tag).frames);
  const contents = frames.filter(({ id }) => id === 'APIC').map((frame) => frame.content());
  if (contents.length > 0) return contents.map((content) => content.subarray(pictureStart(content)));

  const start = pictureStart(bytes);
  if (start < ATOM_HEADER_BYTES || start === bytes.byteLength) return [];
  const atom = start - ATOM_HEADER_BYTES;
  const isAtom = bytes.toString('latin1', atom + 4, atom + 8) === 'data';
  // FLAC has a picture's length just before it.
  const end = isAtom ? atom + bytes.readUInt32BE(atom) : start + bytes.readUInt32BE(start - 4);
  return [bytes.subarray(start, end)];
}
