// Asks before a command shares the whole home folder.
import { homedir } from 'node:os';
import { resolve } from 'node:path';
import { expandHome } from '../lib/system/home-path.ts';
import { savedFolders } from '../peer/core/settings/settings.ts';
import { containsFolder } from '../storage/gate/contains-folder.ts';
import { confirm, wouldAsk } from './confirm.ts';

interface HomeOptions {
  /** The peer's data folder. */
  readonly data: string;
  /** The home folder of the user that the peer runs as. */
  readonly home?: string | undefined;
  readonly yes?: boolean | undefined;
}

const fullPath = (path: string): string => resolve(expandHome(path));

async function isInAny(folders: readonly string[], inner: string): Promise<boolean> {
  for (const folder of folders) if (await containsFolder(folder, { inner })) return true;
  return false;
}

/** Asks only about a folder that isn't shared yet. With --yes or in a script, it goes ahead unasked.
 *  @throws PeerError CANCELLED */
export async function confirmHomeFolder(folders: readonly string[], options: HomeOptions): Promise<void> {
  const { data, home = homedir() } = options;
  if (folders.length === 0 || !wouldAsk(options)) return;

  const shared = (await savedFolders(data)).map(fullPath);
  // A listed folder isn't looked at, so a share that hangs doesn't delay the start.
  for (const folder of folders.map(fullPath).filter((path) => !shared.includes(path)))
    if ((await containsFolder(folder, { inner: home })) && !(await isInAny(shared, folder)))
      return confirm('This shares every audio file in your home folder, including private recordings. Continue?', {});
}
