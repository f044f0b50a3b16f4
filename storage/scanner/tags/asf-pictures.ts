// Pictures in Windows Media files, where music-metadata finds the wrong bytes. They are attributes called WM/Picture,
// in one of two objects of the header: small ones in the extended content description, all others in the metadata
// library.
import type { IPicture } from 'music-metadata';
import { CONTAINER_PARTS_MAX, TAG_READ_BYTES_MAX } from '../../../lib/limits.ts';
import type { ByteSource } from '../byte-source.ts';

/** The first 8 bytes of the objects' GUIDs. */
const DESCRIPTION = '40a4d0d207e3d211';
const EXTENSION = 'b503bf5f2ea9cf11';
const LIBRARY = '941c23449894d149';

const OBJECT_HEADER_BYTES = 24;
/** Nested objects start here: after a count in the file's header, after fixed fields in the extension. */
const HEADER_BYTES = 30;
const EXTENSION_BYTES = 46;
const NAME = 'WM/Picture';
/** The picture types that matter here, under the names that music-metadata gives them in other formats. */
const TYPES: ReadonlyMap<number, string> = new Map([
  [3, 'Cover (front)'],
  [7, 'Lead artist/lead performer/soloist'],
  [8, 'Artist/performer'],
  [10, 'Band/Orchestra'],
]);

interface Attribute {
  readonly name: string;
  readonly value: Buffer;
}

/** Yields the start of the GUID and the body of each object in a series. */
function* objectsIn(bytes: Buffer): Generator<readonly [guid: string, body: Buffer]> {
  for (let at = 0, i = 0; at + OBJECT_HEADER_BYTES <= bytes.byteLength && i < CONTAINER_PARTS_MAX; i++) {
    const size = Number(bytes.readBigUInt64LE(at + 16));
    if (size < OBJECT_HEADER_BYTES) return;
    yield [bytes.toString('hex', at, at + 8), bytes.subarray(at + OBJECT_HEADER_BYTES, at + size)];
    at += size;
  }
}

/** @param lengthsOf locates the name and the value of the attribute that begins at `at` */
function* attributesIn(
  body: Buffer,
  lengthsOf: (at: number) => {
    readonly nameAt: number;
    readonly nameBytes: number;
    readonly valueAt: number;
    readonly valueBytes: number;
  },
): Generator<Attribute> {
  const count = body.byteLength < 2 ? 0 : body.readUInt16LE(0);
  for (let at = 2, i = 0; i < Math.min(count, CONTAINER_PARTS_MAX); i++) {
    const { nameAt, nameBytes, valueAt, valueBytes } = lengthsOf(at);
    yield {
      name: body.toString('utf16le', nameAt, nameAt + nameBytes).replace(/\0+$/, ''),
      value: body.subarray(valueAt, valueAt + valueBytes),
    };
    at = valueAt + valueBytes;
  }
}

function* attributesOf(header: Buffer): Generator<Attribute> {
  for (const [guid, body] of objectsIn(header)) {
    if (guid === EXTENSION) yield* attributesOf(body.subarray(EXTENSION_BYTES - OBJECT_HEADER_BYTES));
    if (guid === DESCRIPTION) {
      yield* attributesIn(body, (at) => {
        const nameBytes = body.readUInt16LE(at);
        return {
          nameAt: at + 2,
          nameBytes,
          valueAt: at + 6 + nameBytes,
          valueBytes: body.readUInt16LE(at + 4 + nameBytes),
        };
      });
    }
    if (guid === LIBRARY) {
      yield* attributesIn(body, (at) => {
        const nameBytes = body.readUInt16LE(at + 4);
        return { nameAt: at + 12, nameBytes, valueAt: at + 12 + nameBytes, valueBytes: body.readUInt32LE(at + 8) };
      });
    }
  }
}

/** The image follows its type (1 byte), its length (4 bytes), and its MIME type and description in UTF-16. */
function pictureOf(value: Buffer): IPicture | undefined {
  if (value.byteLength < 9) return undefined;
  const afterText = (at: number): number => {
    let end = at;
    while (end + 2 <= value.byteLength && value.readUInt16LE(end) !== 0) end += 2;
    return end + 2;
  };
  const format = value.toString('utf16le', 5, afterText(5) - 2);
  const data = value.subarray(afterText(afterText(5)));
  const type = TYPES.get(value.readUInt8(0));
  return { format, data, ...(type && { type }) };
}

/**
 * @param start the offset of the ASF header, after any leading tags
 * @returns the pictures; from a damaged header, those that come before the damage
 */
export function asfPictures(source: ByteSource, start: number): IPicture[] {
  const pictures: IPicture[] = [];
  try {
    const bytes = Number(source.read(start, HEADER_BYTES).readBigUInt64LE(16));
    const header = source.read(start + HEADER_BYTES, Math.min(bytes, TAG_READ_BYTES_MAX) - HEADER_BYTES);
    for (const { name, value } of attributesOf(header)) {
      const picture = name === NAME ? pictureOf(value) : undefined;
      if (picture !== undefined) pictures.push(picture);
    }
  } catch (error) {
    // A RangeError means that a length points outside the header.
    if (!(error instanceof RangeError)) throw error;
  }
  return pictures;
}
