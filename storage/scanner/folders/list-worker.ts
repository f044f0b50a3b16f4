// The thread that lists folders for folder-lister.ts, with blocking calls.
import { readdirSync, statSync } from 'node:fs';
import { parentPort } from 'node:worker_threads';
import { mayBeLossy, pathOnDisk } from '../../../lib/system/path-bytes.ts';
import { useBlockingCalls } from '../../gate/fs.ts';
import { entriesOf, type Listing, listFolder, type Place, withFolderId } from './folder.ts';

async function list(place: Place): Promise<Listing> {
  const entries = readdirSync(pathOnDisk(place.path), { withFileTypes: true });
  const exact = entries.some(({ name }) => mayBeLossy(name)) ? await entriesOf(place.path) : entries;
  return listFolder(place, exact, async (path) => withFolderId(path, statSync(pathOnDisk(path))));
}

if (parentPort) useBlockingCalls();
parentPort?.on('message', (place: Place) => {
  void list(place)
    .catch(() => undefined)
    .then((listing) => parentPort?.postMessage(listing));
});
