// Opens a peer's snapshot in another process, which costs the peer nothing.
import type { PeerId } from '../../../lib/ids.ts';
import { Library } from '../library.ts';
import { restore } from './archive.ts';
import { readSnapshot } from './snapshot-file.ts';
import { hasSubject } from './snapshots.ts';

export interface SavedLibrary {
  readonly path: string;
  readonly self: PeerId;
  /** Identifies the format and the network, as the file may have been replaced since. */
  readonly subject: string;
}

/** Never changes the file. @returns undefined if it is missing, damaged or that of another network */
export async function openSaved({ path, self, subject }: SavedLibrary): Promise<Library | undefined> {
  const sections = await readSnapshot(path, (first) => hasSubject(first, subject)).catch(() => undefined);
  if (!sections) return undefined;
  const library = new Library({ self });
  restore(library, sections.slice(1));
  return library;
}
