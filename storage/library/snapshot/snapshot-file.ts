// Reads and writes a snapshot file: a sequence of sections and a CRC-32 of all of them. Each section starts with three
// 32-bit numbers: its kind, the length of its array, and the number of bytes that follow. Trailing zeros of an array are
// left out. Numbers are in the computer's own byte order, since the file never leaves it.
import { type FileHandle, open, rm } from 'node:fs/promises';
import { crc32 } from 'node:zlib';
import { rename } from '../../rename.ts';
import type { Section } from './archive.ts';

const KIND = { value: 1, array: 2, end: 3 } as const;
const HEAD_BYTES = 12;
/** The event loop gets its turn after each piece. */
const PIECE_BYTES = 4 * 1024 * 1024;

const bytesOf = (array: Uint32Array, length = array.length): Uint8Array =>
  new Uint8Array(array.buffer, array.byteOffset, 4 * length);

function usedPartOf(array: Uint32Array): Uint8Array {
  let length = array.length;
  while (length > 0 && array[length - 1] === 0) length -= 1;
  return bytesOf(array, length);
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
  let checksum = 0;
  const write = async (bytes: Uint8Array): Promise<void> => {
    for (let at = 0; at < bytes.length; at += PIECE_BYTES) {
      const piece = bytes.subarray(at, at + PIECE_BYTES);
      checksum = crc32(piece, checksum);
      await file.writeFile(piece);
    }
  };
  for (const section of sections) {
    const isArray = 'array' in section;
    const body = isArray ? usedPartOf(section.array) : Buffer.from(JSON.stringify(section.value));
    await write(
      bytesOf(Uint32Array.of(isArray ? KIND.array : KIND.value, isArray ? section.array.length : 0, body.length)),
    );
    await write(body);
  }
  await write(bytesOf(Uint32Array.of(KIND.end, checksum, 0)));
}

/** @param isWanted judges the first section, so that a snapshot of no use is not read to its end
 *  @returns undefined if it isn't wanted
 *  @throws Error if the file is missing, unreadable or damaged */
export async function readSnapshot(
  path: string,
  isWanted: (first: Section) => boolean,
): Promise<Section[] | undefined> {
  const file = await open(path, 'r');
  try {
    let left = (await file.stat()).size;
    let checksum = 0;
    const read = async (bytes: Uint8Array): Promise<void> => {
      for (let at = 0; at < bytes.length;) {
        const { bytesRead } = await file.read(bytes, at, Math.min(PIECE_BYTES, bytes.length - at), null);
        if (bytesRead === 0) throw new Error('the snapshot is truncated');
        checksum = crc32(bytes.subarray(at, (at += bytesRead)), checksum);
        left -= bytesRead;
      }
    };
    const sections: Section[] = [];
    for (const head = new Uint32Array(HEAD_BYTES / 4); ;) {
      const expected = checksum;
      await read(bytesOf(head));
      const [kind, length = 0, bytes = 0] = head;
      if (kind === KIND.end && length === expected && bytes === 0) return sections;
      if ((kind !== KIND.array && kind !== KIND.value) || bytes > left) throw new Error('the snapshot is damaged');
      const array = kind === KIND.array ? new Uint32Array(length) : undefined;
      const body = array ? Buffer.from(array.buffer, 0, bytes) : Buffer.allocUnsafe(bytes);
      await read(body);
      const section = array ? { array } : { value: JSON.parse(body.toString()) as unknown };
      if (sections.push(section) === 1 && !isWanted(section)) return undefined;
    }
  } finally {
    await file.close();
  }
}

export async function removeSnapshot(path: string): Promise<void> {
  await Promise.all([path, `${path}.draft`].map((each) => rm(each, { force: true })));
}
