// Reads and writes a snapshot file. It has the length and CRC-32 of a table of contents, that table as JSON, the arrays
// without their trailing zeros, and a CRC-32 of it all. Numbers are in the computer's own byte order, since the file
// never leaves it.
import { type FileHandle, open, rm } from 'node:fs/promises';
import { crc32 } from 'node:zlib';
import { rename } from '../../gate/fs.ts';
import type { Section } from './archive.ts';

/** A value, or the length of an array and the number of its words that are stored. */
type Entry = { readonly value: unknown } | readonly [length: number, stored: number];

/** The event loop gets its turn after each batch of about this size. */
const BATCH_BYTES = 2 * 1024 * 1024;
const ZEROS = Buffer.alloc(4_096);

const bytesOf = (array: Uint32Array, length = array.length): Uint8Array =>
  new Uint8Array(array.buffer, array.byteOffset, 4 * length);

function usedLengthOf(array: Uint32Array): number {
  let length = array.length;
  const block = ZEROS.length / 4;
  while (length >= block && ZEROS.equals(bytesOf(array.subarray(length - block, length)))) length -= block;
  while (length > 0 && array[length - 1] === 0) length -= 1;
  return length;
}

/** Reads or writes buffers, many with each call, because a snapshot has hundreds of small arrays.
 *  @param move returns how many bytes it has moved
 *  @returns the checksum, continued over all bytes */
async function transfer(
  buffers: readonly Uint8Array[],
  checksum: number,
  move: (batch: Uint8Array[]) => Promise<number>,
): Promise<number> {
  const left = buffers.filter(({ length }) => length > 0);
  while (left.length > 0) {
    const batch: Uint8Array[] = [];
    for (let i = 0, room = BATCH_BYTES; i < left.length && room > 0; room -= (left[i++] as Uint8Array).length)
      batch.push((left[i] as Uint8Array).subarray(0, room));

    let moved = await move(batch);
    if (moved === 0) throw new Error('the snapshot is truncated');

    while (moved > 0) {
      const buffer = left.shift() as Uint8Array;
      checksum = crc32(buffer.subarray(0, moved), checksum);
      if (moved < buffer.length) left.unshift(buffer.subarray(moved));
      moved -= buffer.length;
    }
  }
  return checksum;
}

/** Replaces the file in one step, so a crash leaves the previous snapshot. It isn't synced: the checksum exposes what a
 *  power cut has damaged, and the catalog is then rebuilt. */
export async function writeSnapshot(path: string, sections: readonly Section[]): Promise<void> {
  const draft = `${path}.draft`;
  try {
    const file = await open(draft, 'w', 0o600);
    try {
      await writeSections(file, sections);
    } finally {
      await file.close();
    }
    await rename(draft, path);
  } catch (error) {
    await rm(draft, { force: true }).catch(() => undefined); // the first error is the one to report
    throw error;
  }
}

async function writeSections(file: FileHandle, sections: readonly Section[]): Promise<void> {
  const write = async (batch: Uint8Array[]): Promise<number> => (await file.writev(batch)).bytesWritten;

  const arrays: Uint8Array[] = [];
  const entries = sections.map((section): Entry => {
    if (!('array' in section)) return section;
    const stored = usedLengthOf(section.array);
    arrays.push(bytesOf(section.array, stored));
    return [section.array.length, stored];
  });

  const contents = Buffer.from(JSON.stringify(entries));
  const head = Uint32Array.of(contents.length, crc32(contents));
  await transfer([bytesOf(head)], 0, write);
  const checksum = await transfer([contents, ...arrays], 0, write);
  await transfer([bytesOf(Uint32Array.of(checksum))], 0, write);
}

/** @param isWanted judges the first section, a value, so that a snapshot of no use is not read to its end
 *  @returns undefined if it isn't wanted
 *  @throws Error if the file is missing, unreadable or damaged */
export async function readSnapshot(
  path: string,
  isWanted: (first: Section) => boolean,
): Promise<Section[] | undefined> {
  await using file = await open(path, 'r');
  const read = async (batch: Uint8Array[]): Promise<number> => (await file.readv(batch)).bytesRead;

  const head = new Uint32Array(2);
  const tail = new Uint32Array(1);
  await transfer([bytesOf(head)], 0, read);

  const [length = 0, expected = 0] = head;
  const contents = Buffer.allocUnsafe(Math.min(length, (await file.stat()).size));
  if ((await transfer([contents], 0, read)) !== expected) throw new Error('the snapshot is damaged');
  const entries = JSON.parse(contents.toString()) as Entry[];
  if (!isWanted(entries[0] as Section)) return undefined;

  const arrays: Uint8Array[] = [];
  const sections = entries.map((entry): Section => {
    if ('value' in entry) return entry;
    const array = new Uint32Array(entry[0]);
    arrays.push(bytesOf(array, entry[1]));
    return { array };
  });

  const checksum = await transfer(arrays, expected, read);
  await transfer([bytesOf(tail)], 0, read);
  if (checksum !== tail[0]) throw new Error('the snapshot is damaged');
  return sections;
}

export async function removeSnapshot(path: string): Promise<void> {
  await Promise.all([path, `${path}.draft`].map((each) => rm(each, { force: true })));
}
