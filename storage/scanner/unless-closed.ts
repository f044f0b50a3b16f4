// Lets the scanner close while a share hangs.
import { setMaxListeners } from 'node:events';

/** Stops waiting for file calls when the scanner closes, because they may hang. @returns undefined in that case */
export function unlessClosed<T>(work: Promise<T>, closing: AbortSignal): Promise<T | undefined> {
  setMaxListeners(0, closing);
  return new Promise((resolve, reject) => {
    const stop = (): void => resolve(undefined);
    if (closing.aborted) stop();
    closing.addEventListener('abort', stop);
    void work.then(resolve, reject).finally(() => closing.removeEventListener('abort', stop));
  });
}
