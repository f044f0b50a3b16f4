// Reads the structure of picture files without decoding them.
import { imageDimensionsFromData } from 'image-dimensions';
import { pictureTypeOf } from './picture-type.ts';

const START_OF_SCAN = 0xda;
/** Markers from 0xc0 to 0xcf start a frame, except for these tables. */
const TABLES = new Set([0xc4, 0xc8, 0xcc]);

const bufferOf = (bytes: Uint8Array): Buffer => Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);

/** Finds the frame header of a JPEG, and the offset of its first scan. */
function jpegLayout(file: Buffer): { readonly frame: Buffer; readonly scanAt: number } | undefined {
  let frame: Buffer | undefined;
  for (let at = file.indexOf(0xff, 2); at >= 0 && at + 4 <= file.length; at = file.indexOf(0xff, at)) {
    const marker = file.readUInt8(at + 1);
    if (marker === START_OF_SCAN) return frame && { frame, scanAt: at };
    // Padding, and markers without a length.
    if (marker === 0xff || marker <= 0x01 || (marker >= 0xd0 && marker <= 0xd9)) {
      at += 1;
      continue;
    }
    const end = at + 2 + file.readUInt16BE(at + 2);
    if (marker >> 4 === 0xc && !TABLES.has(marker)) frame ??= file.subarray(at + 4, end);
    at = end;
  }
  return undefined;
}

/** Samples per pixel of a JPEG: 3 for full colour, 1.5 for the usual chroma subsampling. */
export function jpegSamplesPerPixel(bytes: Uint8Array): number | undefined {
  // After six bytes, each component has three: an id, two sampling factors of four bits, and a table.
  const factors = [...(jpegLayout(bufferOf(bytes))?.frame.subarray(6, 18) ?? [])].filter((_, i) => i % 3 === 1);
  const samples = factors.reduce((sum, factor) => sum + (factor >> 4) * (factor & 0xf), 0);
  if (samples === 0) return undefined;
  return (
    samples / Math.max(...factors.map((factor) => factor >> 4)) / Math.max(...factors.map((factor) => factor & 0xf))
  );
}

/** The number of pixels that a picture's header claims; 0 if it is unknown. */
export function pixelsOf(bytes: Uint8Array): number {
  const { width = 0, height = 0 } = imageDimensionsFromData(bytes) ?? {};
  return width * height;
}

function isCompleteBmp(file: Buffer): boolean {
  if (file.length < 34) return false;
  // The original OS/2 header has 12 bytes, with 16-bit sizes and no compression.
  const isOld = file.readUInt32LE(14) === 12;
  const [width, height, bits] = isOld
    ? [file.readUInt16LE(18), file.readUInt16LE(20), file.readUInt16LE(24)]
    : [file.readInt32LE(18), Math.abs(file.readInt32LE(22)), file.readUInt16LE(28)];
  // Methods 0 (RGB) and 3 (bit fields) store plain pixels. For the others, the size of the data isn't checked.
  const isCompressed = !isOld && ![0, 3].includes(file.readUInt32LE(30));
  const pixelBytes = isCompressed ? 1 : (width * height * bits) / 8;
  return width > 0 && height > 0 && pixelBytes > 0 && file.readUInt32LE(10) + pixelBytes <= file.length;
}

/** Whether a file has the essential parts of its format. This is the best available check where there is no decoder: it
 *  catches other kinds of files and truncated ones, but not damaged pixel data. */
export function looksComplete(bytes: Uint8Array): boolean {
  const file = bufferOf(bytes);
  switch (pictureTypeOf(file)) {
    case 'image/jpeg': {
      const layout = jpegLayout(file);
      return layout !== undefined && file.lastIndexOf('\xff\xd9', 'latin1') >= layout.scanAt;
    }
    case 'image/png':
      return file.indexOf('IHDR') === 12 && file.includes('IDAT') && file.lastIndexOf('IEND') > 0;
    case 'image/webp':
      return file.indexOf('VP8') === 12 && file.readUInt32LE(4) + 8 <= file.length;
    case 'image/gif':
      return file.includes('\0;', 13);
    case 'image/avif':
      return file.includes('av1C') && file.includes('mdat');
    case 'image/bmp':
      return isCompleteBmp(file);
    default:
      return false;
  }
}
