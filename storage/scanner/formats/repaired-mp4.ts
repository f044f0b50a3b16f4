// Rebuilds the boxes that describe an MP4 file, without its flaws. music-metadata gives up on the whole file at the
// first box that is malformed or doesn't fit, while players skip such a box.
import { CONTAINER_PARTS_MAX, TAG_READ_BYTES_MAX } from '../../../lib/limits.ts';
import { bufferSource, type ByteSource } from '../byte-source.ts';
import { bodiesAt, boxesIn } from './layout-mp4.ts';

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
export type IsReadable = (file: Buffer) => Promise<boolean>;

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

const ITEM_PARTS = /data|mean|name/g;

/** @returns the end of the row of an item's parts that starts at `start` */
function endOfParts(list: Buffer, start: number): number {
  let end = start;
  while (end + 8 <= list.byteLength && list.toString('latin1', end + 4, end + 8).match(ITEM_PARTS)) {
    const size = list.readUInt32BE(end);
    if (size < 8 || end + size > list.byteLength) break;
    end += size;
  }
  return end;
}

/** The items of a tag list that the parser accepts. They are found by their parts, as their own sizes may be wrong. */
async function readableItems(list: Buffer, isReadable: IsReadable): Promise<Buffer[]> {
  const items: Buffer[] = [];
  let done = 0;
  // An item's size and name take 8 bytes, and the name of its first part comes 4 bytes later.
  const starts = list
    .toString('latin1')
    .matchAll(ITEM_PARTS)
    .map(({ index }) => index - 4);

  for (const start of starts.filter((start) => start - 8 >= done).take(CONTAINER_PARTS_MAX)) {
    const end = endOfParts(list, start);
    if (end === start) continue;

    const item = box(list.toString('latin1', start - 4, start), [list.subarray(start, end)]);
    if (await isReadable(box('moov', [box('udta', [box('ilst', [item])])]))) items.push(item);
    done = end;
  }
  return items;
}

async function repairedBox(name: string, body: Buffer, isReadable: IsReadable): Promise<Buffer> {
  if (name === 'ilst') return box(name, await readableItems(body, isReadable));
  const wanted = CHILDREN.get(name);
  if (wanted === undefined) return box(name, [body]);

  // In MP4, but not in QuickTime, the children of `meta` follow four bytes of version and flags.
  const hasVersion = name === 'meta' && body.toString('latin1', 4, 8) !== 'hdlr';
  const children = childrenOf(body.subarray(hasVersion ? 4 : 0)).filter((child) => wanted.includes(child.name));

  const parts: Buffer[] = [];
  for (const child of children) parts.push(await repairedBox(child.name, child.body, isReadable));
  return box(name, name === 'meta' ? [Buffer.alloc(4), box('hdlr', [Buffer.alloc(25)]), ...parts] : parts);
}

/** @returns undefined if there are too many to list */
function topBoxesOf(source: ByteSource): { name: string; start: number; bytes: number }[] | undefined {
  const boxes = [...boxesIn(source, { start: 0, end: source.size })];
  if (!boxes.every((each) => each !== undefined)) return undefined;
  return boxes.map(({ name, body }) => ({ name, start: body.start, bytes: body.end - body.start }));
}

const sizeOf = (boxes: readonly { readonly bytes: number }[]): number =>
  boxes.reduce((sum, { bytes }) => sum + bytes, 0);

/** The size of the audio that is really there, or Infinity if that can't be told. */
export function mp4AudioBytes(source: ByteSource): number {
  return sizeOf(topBoxesOf(source)?.filter(({ name }) => name === 'mdat') ?? [{ bytes: Infinity }]);
}

/** @returns a file with the tags and the description of the tracks, or undefined if they are missing or too large */
export async function repairedMp4(source: ByteSource, isReadable: IsReadable): Promise<Buffer | undefined> {
  const first = (name: string) =>
    bodiesAt(source, { start: 0, end: source.size }, [name])
      .slice(0, 1)
      .map(({ start, end }) => ({ name, start, bytes: end - start }));
  const movie = first('moov');
  // A fragment (`moof`) gives the length of the audio after it, so one at the very end has been cut off.
  const fragments = (topBoxesOf(source) ?? []).slice(0, -1).filter(({ name }) => name === 'moof');
  const needed = [...first('ftyp'), ...movie, ...fragments];
  if (movie.length === 0 || sizeOf(needed) > TAG_READ_BYTES_MAX) return undefined;

  const parts: Buffer[] = [];
  for (const { name, start, bytes } of needed)
    parts.push(await repairedBox(name, source.read(start, bytes), isReadable));
  return Buffer.concat(parts);
}
