// Notices that a database has lost its manifest, the list of its tables. LevelDB reports that like any missing file, and
// only when the database is next opened.
import { join } from 'node:path';
import { exists } from '../files/durable.ts';
import { readFile } from '../gate/fs.ts';

export const LOST_MANIFEST = 'its manifest is missing';

const manifestNameIn = async (folder: string): Promise<string | undefined> =>
  (await readFile(join(folder, 'CURRENT'), 'utf8').catch(() => undefined))?.trim();

export async function hasLostManifest(folder: string): Promise<boolean> {
  const name = await manifestNameIn(folder);
  if (name === undefined || (await exists(join(folder, name)).catch(() => true))) return false;
  // Opening a database replaces its manifest, which may have happened since the first read.
  return name === (await manifestNameIn(folder));
}
