// Finds the music that isn't shared only because a name begins with a dot, as that of the band .38 Special does.
import { join } from 'node:path';
import { DOT_FOLDER_LISTINGS_MAX } from '../../../lib/limits.ts';
import { entriesOf } from '../../gate/entries.ts';
import type { FolderGates } from './folder-gates.ts';
import { isAudioName, isMusic, type Listing } from './folder.ts';
import type { LeftOut } from './left-out.ts';

/** Folders in which programs keep their own data, including deleted files and old versions. They are neither searched
 *  nor named. */
const PROGRAM_FOLDER = new RegExp(
  `^\\.(?:${[
    // Version control
    'git|svn|hg|bzr|jj',
    // Trash
    'trash(?:es|-\\d+)?|recycle(?:_?bin)?|deleted',
    // Snapshots and backups
    'zfs|snap(?:shots?)?|ckpt|timemachine|mobilebackups|documentrevisions-v100',
    // Syncthing, Resilio Sync, Dropbox, Google Drive and rsync
    'stversions|stfolder.*|sync|syncarchive|dropbox\\.cache|tmp\\.drive.*|~tmp~|rsync-partial',
    // macOS, Netatalk and QNAP
    'apple(?:double|db|desktop)|spotlight-v100|fseventsd|temporaryitems|@.*|streams',
    // Home folders
    'cache|config|local|var|thumbnails|npm|cargo|wine|steam|mozilla|vscode',
    'spotify-peer.*',
  ].join('|')})$`,
  'i',
);

/** The attributes that macOS writes beside a file, and Android's deleted and unfinished files. */
const PROGRAM_FILE = /^\.(?:_|(?:trashed|pending)-\d+-)/;

interface Search {
  /** Folders that are shared by name, whose music is not left out. */
  readonly nested: readonly string[];
  readonly gates?: FolderGates | undefined;
}

/** Goes depth first, to reach an album within a few listings. Links inside are not followed, since they may hang. */
async function holdsMusic(top: string, { nested }: Search): Promise<boolean> {
  const waiting = [top];
  for (let listings = 0; listings < DOT_FOLDER_LISTINGS_MAX && waiting.length > 0; listings++) {
    const folder = waiting.pop()!;
    const entries = nested.includes(folder) ? [] : (await entriesOf(folder).catch(() => [])).filter(isMusic);
    if (entries.some(({ name }) => isAudioName(name))) return true;
    for (const entry of entries) if (!entry.isFile() && !entry.isSymbolicLink()) waiting.push(join(folder, entry.name));
  }
  return false;
}

export async function hiddenMusicIn(folder: string, hidden: Listing['hidden'], search: Search): Promise<LeftOut[]> {
  const reason = 'is left out because its name begins with a dot';
  const found: LeftOut[] = [];
  for (const { name, isFile, isLink } of hidden) {
    const path = join(folder, name);
    if (PROGRAM_FILE.test(name) || PROGRAM_FOLDER.test(name)) continue;
    if (isFile || (isLink && isAudioName(name))) {
      found.push({ kind: 'file', path, reason: `${reason}; rename it to share it` });
      continue;
    }
    if (isLink) await search.gates?.addLink(path);
    if (await holdsMusic(path, search)) found.push({ kind: 'folder', path, reason });
  }
  return found;
}
