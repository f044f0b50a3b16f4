// Helpers that wait for music from several sources. A wait ends with the bytes, with an error that says why there are
// none, or with a cancellation when the listener leaves.
import { DISK_IS_AWAY, NO_MACHINE_HAS_IT, PeerError } from '../../lib/errors.ts';
import { firstToRead, isDiskAway, type ReadSource } from '../../storage/files/first-to-read.ts';

export const unavailable = (cause?: unknown): PeerError =>
  new PeerError('SONG_UNAVAILABLE', isDiskAway(cause) ? DISK_IS_AWAY : NO_MACHINE_HAS_IT, { cause });

/** For `catch`: skips a local file that has changed, which LocalFiles has already reported. The error of a disk that is
 *  away (missing or not answering) is thrown again. */
export function skipUnlessAway(error: unknown): null {
  if (isDiskAway(error)) throw error;
  return null;
}

/** @throws PeerError SONG_UNAVAILABLE, and whatever the sources throw */
export async function fromAny<T>(sources: readonly ReadSource<T>[]): Promise<T> {
  try {
    const found = await firstToRead(sources);
    if (found === null) throw unavailable();
    return found;
  } catch (error) {
    throw isDiskAway(error) ? unavailable(error) : error;
  }
}

/** Fetches what this computer lacks or is slow to read. The fetch ends if a local disk answers first. */
export async function hereOrFetched<T>(
  here: ReadSource<T>,
  fetch: (signal: AbortSignal) => Promise<T>,
  signal: AbortSignal | undefined,
): Promise<T> {
  let fetching: AbortController | undefined;
  const fetched = (): Promise<T> => {
    if (signal?.aborted) throw cancelled();
    fetching = new AbortController();
    return fetch(fetching.signal);
  };
  try {
    return await unlessAborted(fromAny([here, fetched]), signal);
  } finally {
    fetching?.abort();
  }
}

export const cancelled = (): PeerError => new PeerError('CANCELLED', 'the listener disconnected');

export async function unlessAborted<T>(work: Promise<T>, signal: AbortSignal | undefined): Promise<T> {
  if (signal === undefined) return work;
  let onAbort = (): void => {};
  const aborted = new Promise<never>((_, reject) => {
    onAbort = () => reject(cancelled());
    if (signal.aborted) onAbort();
    else signal.addEventListener('abort', onAbort, { once: true });
  });
  work.catch(() => {});
  try {
    return await Promise.race([aborted, work]);
  } finally {
    signal.removeEventListener('abort', onAbort);
  }
}
