// Checks which of a lost computer's files this computer now has in its own music folders.
import type { PeerId } from '../../lib/ids.ts';
import type { FileStore } from '../../storage/file-store.ts';
import { isOriginal, type Original } from '../../storage/files/verify-original.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import { pathText, songPathOf } from './file-names.ts';
import { planForComputer, type Source, sourceOf } from './restore-plan.ts';

export interface RestoredFiles {
  /** The number of files that are here and intact. */
  verified: number;
  /** The number of files that are not, but that some computer can supply. */
  pending: number;
  /** The other files, each as a path from its tags, or as its id if the catalog doesn't describe it. */
  missing: string[];
}

interface CheckOptions {
  readonly catalog: Pick<Catalog, 'holdingsOf' | 'library'>;
  readonly files: Pick<FileStore, 'get' | 'pathsOf' | 'pathsOfFile'>;
  readonly isIntact: (file: Original) => Promise<boolean>;
}

async function isHere({ description, planned }: Source, { files, isIntact }: CheckOptions): Promise<boolean> {
  // If nobody has the file's own tags, a restore writes the same audio with other tags.
  const isExact = description.file === planned.file;
  for (const { path } of await (isExact ? files.pathsOfFile(planned.file) : files.pathsOf(description.payload))) {
    const file = await files.get(path);
    if (isOriginal(file) && (await isIntact(file))) return true;
  }
  return false;
}

export async function checkRestoredFiles(lost: PeerId, options: CheckOptions): Promise<RestoredFiles> {
  const plan = planForComputer(lost, await options.catalog.library());
  const result: RestoredFiles = { verified: 0, pending: 0, missing: [] };
  for (const planned of plan.files) {
    const source = await sourceOf(planned, plan, options.catalog);
    if (!source) result.missing.push(planned.file);
    else if (await isHere(source, options)) result.verified += 1;
    else if (source.providers.length > 0) result.pending += 1;
    else result.missing.push(pathText(songPathOf(source.planned, source.cueTracks)));
  }
  return result;
}
