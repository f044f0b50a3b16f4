// Explains why nothing is found in a library that has no songs.
import type { Client } from '../client.ts';
import { program } from '../program.ts';

/** Returns a clause to append to a "not found" message, or an empty string if the library has songs. */
export async function emptyLibraryHint(client: Client): Promise<string> {
  const { songs, scanning, indexingPercent } = (await client.status()).catalog;
  if (songs > 0) return '';
  if (scanning || indexingPercent != null) return '; the library is still being scanned';
  return `; the library is empty, so try the demo command, or add music with: ${program} folders add DIR`;
}
