// Rebuilds the boxes that describe an MP4 file, without its flaws. music-metadata gives up on the whole file at the
// first box that is malformed or doesn't fit, while players skip such a box.
import { CONTAINER_PARTS_MAX, TAG_READ_BYTES_MAX } from '../../../lib/limits.ts';
import { bufferSource, type ByteSource } from '../byte-source.ts';
import { boxesIn } from './layout-mp4.ts';

/** The children that we need of each box. QuickTime's `keys` isn't among them, because `mdta` tags aren't read. */
const CHILDREN = new Map(
  Object.entries({
    moov: ['mvhd', 'trak', 'mvex', 'udta', 'meta'],
    trak: ['tkhd', 'mdia', 'udta', 'meta'],
    mdia: ['mdhd', 'hdlr', 'minf'],
    minf: ['stbl'],
    stbl: ['stsd', 'stts', 'stsz'],
    udta: ['meta'],
    meta: ['ilst'],
  }),
);

/** Says whether the parser reads a file to its end. */
type IsReadable = (file: Buffer) => Promise<boolean>;

function box(name: string, parts: readonly Buffer[]): Buffer {
  const bytes = Buffer.concat([Buffer.from(`\0\0\0\0${name}`, 'latin1'), ...parts]);
  bytes.writeUInt32BE(bytes.byteLength);
  return bytes;
}

/** A box that is too long ends with its parent, and a few bytes after the last one are left out. */
function childrenOf(body: Buffer): { readonly name: string; readonly body: Buffer }[] {
  return [...boxesIn(bufferSource(body), { start: 0, end: body.byteLength })]
    .filter((child) => child !== undefined)
    .map(({ name, body: { start, end } }) => ({ name, body: body.subarray(start, end) }));
}

/**
 * The items of a tag list that the parser accepts. They are found by the name of their first child, so that an item
 * with a wrong size doesn't hide those after it.
 */
async function readableItems(list: Buffer, isReadable: IsReadable): Promise<Buffer[]> {
  const items: Buffer[] = [];
  const children = list.toString('latin1').matchAll(/data|mean|name/g);
  let taken = 0;

  for (const { index } of children.filter(({ index }) => index - 12 >= taken).take(CONTAINER_PARTS_MAX)) {
    const start = index - 12;
    const end = start + list.readUInt32BE(start);
    if (end <= index || end > list.byteLength) continue;

    const item = list.subarray(start, end);
    if (!(await isReadable(box('moov', [box('udta', [box('ilst', [item])])])))) continue;
    items.push(item);
    taken = end;
  }
  return items;
}

async function mendedBox(name: string, body: Buffer, isReadable: IsReadable): Promise<Buffer> {
  if (name === 'ilst') return box(name, await readableItems(body, isReadable));
  const wanted = CHILDREN.get(name);
  if (wanted === undefined) return box(name, [body]);

  // In MP4, but not in QuickTime, the children of `meta` follow four bytes of version and flags.
  const hasVersion = name === 'meta' && body.toString('latin1', 4, 8) !== 'hdlr';
  const children = childrenOf(body.subarray(hasVersion ? 4 : 0)).filter((child) => wanted.includes(child.name));

  const parts: Buffer[] = [];
  for (const child of children) parts.push(await mendedBox(child.name, child.body, isReadable));
  return box(name, name === 'meta' ? [Buffer.alloc(4), box('hdlr', [Buffer.alloc(25)]), ...parts] : parts);
}

export interface MendedMp4 {
  /** A file with the tags and the description of the tracks, but without audio. */
  readonly head: Buffer;
  /** The size of the audio that is really there. Undefined if the file has too many boxes to tell. */
  readonly audioBytes: number | undefined;
}

/** @returns undefined if the file has no `moov` box, or one that is too large to read */
export async function mendMp4(source: ByteSource, isReadable: IsReadable): Promise<MendedMp4 | undefined> {
  const found = [...boxesIn(source, { start: 0, end: source.size })];
  const boxes = found
    .filter((each) => each !== undefined)
    .map(({ name, body }) => ({ name, start: body.start, bytes: body.end - body.start }));
  const isComplete = boxes.length === found.length;
  const sizeOf = (some: typeof boxes): number => some.reduce((sum, { bytes }) => sum + bytes, 0);

  // A fragment (`moof`) gives the length of the audio after it, so the last box of a file that was cut off is of no use.
  const fragments = isComplete ? boxes.slice(0, -1).filter(({ name }) => name === 'moof') : [];
  const movie = boxes.find(({ name }) => name === 'moov');
  if (movie === undefined) return undefined;
  const needed = [...boxes.slice(0, 1).filter(({ name }) => name === 'ftyp'), movie, ...fragments];
  if (sizeOf(needed) > TAG_READ_BYTES_MAX) return undefined;

  const parts: Buffer[] = [];
  for (const { name, start, bytes } of needed) parts.push(await mendedBox(name, source.read(start, bytes), isReadable));
  const audioBytes = isComplete ? sizeOf(boxes.filter(({ name }) => name === 'mdat')) : undefined;
  return { head: Buffer.concat(parts), audioBytes };
}
