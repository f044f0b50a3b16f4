// Apps queue plays, likes, ratings, bookmarks and deletions while they are offline. Some retry a refused call forever,
// and send nothing that comes after it. So such a call succeeds even if its song, album or playlist has gone.
import { PeerError } from '../../../lib/errors.ts';
import { REFUSAL, Refusal } from './response.ts';

const isNotFound = (error: unknown): boolean =>
  error instanceof Refusal ? error.code === REFUSAL.notFound : error instanceof PeerError && error.code === 'NOT_FOUND';

/** Other errors are passed on, so that the app retries a call that failed because of a full disk, for example.
 *  @returns undefined if the action found no such thing */
export async function unlessGone<T>(action: () => Promise<T>): Promise<T | undefined> {
  try {
    return await action();
  } catch (error) {
    if (isNotFound(error)) return undefined;
    throw error;
  }
}
