// Lets a restore read files from the cache of a network that this computer has left.
import type { PeerId } from '../../lib/ids.ts';
import type { FileDescription } from '../../lib/music/song.ts';
import { readStoredCompanion, readStoredFile } from '../../storage/cache/stored-copies.ts';
import { cueTracksOf } from '../../storage/library/cue-tracks.ts';
import type { Holding } from '../../storage/library/song-view.ts';
import type { Readers, Source } from './restore-plan.ts';

export interface StoredFile {
  /** The folder of the cache. */
  readonly cache: string;
  readonly description: FileDescription;
  /** The descriptions of the file and of its cue tracks. */
  readonly holdings: readonly Holding[];
}

export function storedSource({ cache, description, holdings }: StoredFile, self: PeerId): Source {
  const readers: Readers = {
    sources: { reaches: () => true, use: () => () => undefined },
    files: { open: () => readStoredFile(cache, description) },
    companions: { read: (id) => readStoredCompanion(cache, id) },
  };
  const providers = [self];
  return {
    description,
    planned: description,
    cueTracks: cueTracksOf(holdings),
    providers,
    files: [{ description, owners: [], providers }],
    copies: new Map(),
    readers,
    cache,
  };
}
