// Runs the scanner's synchronous parsers on a file without blocking this thread on its disk. A parser that asks for
// bytes that aren't loaded yet is run again once they are.
import { pathOnDisk } from '../../lib/system/path-bytes.ts';
import { readFromDisk } from '../disks/away.ts';
import { constants, open } from '../gate/fs.ts';
import { readAt } from '../open-files.ts';
import type { ByteSource } from './byte-source.ts';

/** The read-ahead doubles with each run of the parser, so that walking through a whole file takes few runs. */
const FIRST_READ_BYTES = 64 * 1024;
const READ_BYTES_MAX = 4 * 1024 * 1024;

async function load(path: string, start: number, length: number) {
  await using file = await open(pathOnDisk(path), constants.O_RDONLY | (constants.O_NONBLOCK ?? 0));
  return { start, end: start + length, size: (await file.stat()).size, bytes: await readAt(file, start, length) };
}

/** @throws DiskAway, and the errors of the file and of `parse` */
export async function withSource<T>(path: string, parse: (source: ByteSource) => Promise<T>): Promise<T> {
  const first = await readFromDisk(path, () => load(path, 0, FIRST_READ_BYTES));
  const parts = [first];
  const { size } = first;
  for (;;) {
    const lacking: [offset: number, length: number][] = [];
    const read = (offset: number, length: number): Buffer => {
      const end = Math.min(size, offset + length);
      if (offset < 0 || offset >= end) return Buffer.alloc(0);
      const part = parts.find((each) => each.start <= offset && end <= each.end);
      if (part) return part.bytes.subarray(offset - part.start, end - part.start);
      lacking.push([offset, end - offset]);
      throw new Error('these bytes are not loaded yet');
    };
    const result = parse({ size, read });
    // A parser may catch the error that `read` throws, so `lacking` decides whether it has to run again.
    await result.catch(() => undefined);
    if (!lacking[0]) return result;
    const [offset, length] = lacking[0];
    const ahead = Math.min(READ_BYTES_MAX, FIRST_READ_BYTES * 2 ** parts.length);
    parts.push(await readFromDisk(path, () => load(path, offset, length + ahead)));
  }
}
