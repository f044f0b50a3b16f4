// Addresses that the browser loads by itself, such as the lock screen's artwork. It does so without our failover, our
// downloads or the login for another computer.
import { untracked } from '@preact/signals';
import { isConnected } from './connection.ts';
import { fetchWithFailover, isLibraryHere } from './machines.ts';

/**
 * Reports an address at which the browser can load a small file: the page's own computer, or else a blob. The address
 * is undefined while the blob is loading. Call this in an effect, which then runs again after a failover.
 * @returns the effect's cleanup
 */
export function provideAddress(path: string, onAddress: (address: string | undefined) => void): () => void {
  if (isConnected.value && isLibraryHere.value) {
    onAddress(location.origin + path);
    return () => undefined;
  }

  const gone = new AbortController();
  let blobAddress = '';
  const load = async (): Promise<void> => {
    const response = await fetchWithFailover(path, { signal: gone.signal });
    if (!response.ok) return;

    const blob = await response.blob();
    if (gone.signal.aborted) return;
    blobAddress = URL.createObjectURL(blob);
    onAddress(blobAddress);
  };

  onAddress(undefined);
  // Away from home, only the files of downloads can be had, so a failure is normal.
  untracked(load).catch(() => undefined);

  return () => {
    gone.abort();
    URL.revokeObjectURL(blobAddress);
  };
}
