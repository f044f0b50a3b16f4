// Finds the files that are missing from one music folder, or from a disk or link in it.
import { PeerError } from '../../lib/errors.ts';
import type { FileId } from '../../lib/ids.ts';
import type { FileStore } from '../../storage/file-store.ts';
import type { LostPlace } from '../../storage/scanner/scanner.ts';

interface Music {
  readonly files: Pick<FileStore, 'below'>;
  readonly lostPlaces: () => readonly LostPlace[];
}

/** @throws PeerError NOT_FOUND unless songs are missing from that place */
export async function filesLostFrom(path: string, { files, lostPlaces }: Music): Promise<ReadonlySet<FileId>> {
  const place = lostPlaces().find((each) => each.path === path);
  if (!place) throw new PeerError('NOT_FOUND', 'no songs are missing from that folder', { reason: 'nothingToRestore' });

  const lost = new Set<FileId>();
  for await (const { description, lostFrom } of files.below(path)) {
    // The files of a place that is away aren't marked, because its disk may only be unplugged.
    const isLost = lostFrom === undefined ? place.isAway : lostFrom === path;
    if (description && isLost) lost.add(description.file);
  }
  return lost;
}
