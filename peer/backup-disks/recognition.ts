// Decides whether an unknown backup is this library's.
import { join } from 'node:path';
import type { PayloadId } from '../../lib/ids.ts';
import { isInMusic } from '../../storage/backup-disk/entry.ts';
import { IndexFile } from '../../storage/backup-disk/index-file.ts';
import { ignoreMissing, MUSIC, readWriter } from '../../storage/backup-disk/layout.ts';
import { readdir } from '../../storage/gate/fs.ts';
import { restoredLibraries } from '../recovery/disk/restored-libraries.ts';
import type { FinderOptions } from './finder.ts';

export async function libraryIds({ known, machine }: FinderOptions): Promise<string[]> {
  return [...known.all.map(({ library }) => library), ...(await restoredLibraries(machine.caches.data))];
}

export async function hasMostOf(payloads: readonly PayloadId[], { catalog }: FinderOptions): Promise<boolean> {
  await catalog.complete();
  const { holders } = await catalog.library();
  const isHere = (payload: PayloadId): boolean =>
    holders.audiosOf(payload).some((song) => holders.filesOf(song).length > 0);
  return 2 * payloads.filter(isHere).length > payloads.length;
}

/** A backup that was never used is anybody's. */
export async function hasMostSongsOf(root: string, options: FinderOptions): Promise<boolean> {
  const entries = await new IndexFile(root).read();
  const listed = entries.flatMap((entry) => (entry.kind === 'song' && isInMusic(entry) ? entry.payload : []));
  if (entries.length > 0) return hasMostOf(listed, options);
  return !(await readWriter(root)) && !(await readdir(join(root, MUSIC)).catch(ignoreMissing))?.length;
}
