// Rebuilds the header of a WMA file without its flaws: attributes that are malformed, and a wrong count of its objects,
// which ffmpeg writes into every file with chapters.
import { CONTAINER_PARTS_MAX, TAG_READ_BYTES_MAX } from '../../../lib/limits.ts';
import type { ByteSource } from '../byte-source.ts';
import type { IsReadable } from './repaired-mp4.ts';

const GUID_BYTES = 16;
/** An object starts with its GUID and its size. */
const OBJECT_HEADER_BYTES = 24;
/** The header object goes on with the number of its children and two reserved bytes. */
const FIRST_CHILD_AT = 30;
const HEADER_GUID = '3026b2758e66cf11a6d900aa0062ce6c';
const ATTRIBUTES_GUID = '40a4d0d207e3d21197f000a0c95ea850';

/** An object whose body starts with the number of its parts, in a field of `countBytes`. */
function objectOf(guid: string, countBytes: number, parts: readonly Buffer[]): Buffer {
  const bytes = Buffer.concat([Buffer.from(guid, 'hex'), Buffer.alloc(8 + countBytes), ...parts]);
  bytes.writeUInt32LE(bytes.byteLength, GUID_BYTES);
  bytes.writeUInt16LE(parts.length, OBJECT_HEADER_BYTES);
  return bytes;
}

const headerOf = (objects: readonly Buffer[]): Buffer => objectOf(HEADER_GUID, 6, objects);
const attributeListOf = (attributes: readonly Buffer[]): Buffer => objectOf(ATTRIBUTES_GUID, 2, attributes);

async function repairedAttributes(object: Buffer, isReadable: IsReadable): Promise<Buffer> {
  const attributes: Buffer[] = [];
  // An attribute is the size of its name, the name, the type of its value, the size of that, and the value.
  for (let i = 0, at = OBJECT_HEADER_BYTES + 2; i < CONTAINER_PARTS_MAX && at + 2 <= object.byteLength; i++) {
    const valueAt = at + 2 + object.readUInt16LE(at) + 4;
    if (valueAt > object.byteLength) break;

    const end = valueAt + object.readUInt16LE(valueAt - 2);
    const attribute = object.subarray(at, end);
    if (await isReadable(headerOf([attributeListOf([attribute])]))) attributes.push(attribute);
    at = end;
  }
  return attributeListOf(attributes);
}

/** @returns undefined if the header is cut off before its first object, or too large to read */
export async function repairedAsf(source: ByteSource, isReadable: IsReadable): Promise<Buffer | undefined> {
  const size = source.size < FIRST_CHILD_AT ? Infinity : source.read(GUID_BYTES, 4).readUInt32LE();
  if (size > TAG_READ_BYTES_MAX) return undefined;
  const header = source.read(0, size);

  const objects: Buffer[] = [];
  for (let at = FIRST_CHILD_AT; at + OBJECT_HEADER_BYTES <= header.byteLength;) {
    const end = at + header.readUInt32LE(at + GUID_BYTES);
    if (end < at + OBJECT_HEADER_BYTES || end > header.byteLength || objects.length === CONTAINER_PARTS_MAX) break;

    const object = header.subarray(at, end);
    const hasAttributes = object.toString('hex', 0, GUID_BYTES) === ATTRIBUTES_GUID;
    objects.push(hasAttributes ? await repairedAttributes(object, isReadable) : object);
    at = end;
  }
  return headerOf(objects);
}
