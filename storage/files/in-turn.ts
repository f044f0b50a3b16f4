// Reads one large file at a time from each disk, because a spinning disk loses half its speed to a second reader.
import { KeyedQueue } from '../../lib/async/keyed-queue.ts';
import { pathOnDisk } from '../../lib/system/path-bytes.ts';
import { BLOCK_BYTES_MAX, stat } from '../gate/fs.ts';

const turns = new KeyedQueue();

/** The turn ends with the last piece, so the next file is read while this one is being synced. */
export async function* inTurn<T>(path: string, bytes: number, pieces: AsyncIterable<T>): AsyncGenerator<T> {
  // If the file can't be found, `pieces` reports that in its own way.
  const stats = bytes > BLOCK_BYTES_MAX && (await stat(pathOnDisk(path)).catch(() => undefined));
  if (!stats) return yield* pieces;
  const endTurn = await new Promise<() => void>((begin) => {
    void turns.run(String(stats.dev), () => new Promise<void>(begin));
  });
  try {
    yield* pieces;
  } finally {
    endTurn();
  }
}
