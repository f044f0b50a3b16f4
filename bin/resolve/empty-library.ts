// Explains why nothing is found in a library that is incomplete or has no songs.
import type { Client } from '../client.ts';
import { commandFor } from '../output/advice.ts';
import { whyIncomplete } from './scans.ts';

/** Returns a clause to append to a "not found" message, or an empty string if the library is complete and has songs. */
export async function emptyLibraryHint(client: Client): Promise<string> {
  const why = await whyIncomplete(client);
  if (why) return `; the library is incomplete: ${why}`;

  const { songs, scanning, indexingPercent } = (await client.status()).catalog;
  if (songs > 0) return '';
  if (scanning || indexingPercent != null) return '; the library is still being scanned';
  return `; the library is empty, so try the demo command, or add music with: ${commandFor('folders add DIR')}`;
}
