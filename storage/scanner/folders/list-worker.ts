// The thread that lists folders for folder-lister.ts, with blocking calls.
import { statSync } from 'node:fs';
import { parentPort } from 'node:worker_threads';
import { pathOnDisk } from '../../../lib/system/path-bytes.ts';
import { entriesOf } from '../../gate/entries.ts';
import { useBlockingCalls } from '../../gate/fs.ts';
import { type Listing, listFolder, type Place, withFolderId } from './folder.ts';

async function list(place: Place): Promise<Listing> {
  const entries = await entriesOf(place.path);
  return listFolder(place, entries, async (path) => withFolderId(path, statSync(pathOnDisk(path))));
}

if (parentPort) useBlockingCalls();
parentPort?.on('message', (place: Place) => {
  void list(place)
    .catch(() => undefined)
    .then((listing) => parentPort?.postMessage(listing));
});
