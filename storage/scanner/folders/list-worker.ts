// The thread that lists folders for folder-lister.ts, with blocking calls.
import { statSync } from 'node:fs';
import { parentPort } from 'node:worker_threads';
import { pathOnDisk } from '../../../lib/system/path-bytes.ts';
import { entriesOf } from '../../gate/entries.ts';
import { useBlockingCalls } from '../../gate/fs.ts';
import { type Listing, listFolder, type Place, withFolderId } from './folder.ts';
import { type ListReply, type PackedListing, packListing } from './packed-listing.ts';

/** No further folder is begun after this long, so that a slow disk doesn't pass for a hung one. */
const REPLY_AFTER_MS = 100;

async function list(place: Place): Promise<Listing> {
  const entries = await entriesOf(place.path);
  return listFolder(place, entries, async (path) => withFolderId(path, statSync(pathOnDisk(path))));
}

async function listSome(places: readonly Place[]): Promise<ListReply> {
  const endMs = performance.now() + REPLY_AFTER_MS;
  const listings: (PackedListing | undefined)[] = [];
  for (const place of places) {
    listings.push(await list(place).then(packListing, () => undefined));
    if (performance.now() > endMs) break;
  }
  return listings;
}

if (parentPort) useBlockingCalls();
parentPort?.on('message', (places: readonly Place[]) => {
  void listSome(places).then((listings) => parentPort?.postMessage(listings));
});
