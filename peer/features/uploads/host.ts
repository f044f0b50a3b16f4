// The parts of a peer that uploads use.
import type { Tasks } from '../../../lib/async/tasks.ts';
import type { Network } from '../../../lib/crypto/network-key.ts';
import type { PeerId } from '../../../lib/ids.ts';
import type { Clock } from '../../../lib/time.ts';
import type { StoredSongs } from '../../../storage/backup-disk/stored-songs.ts';
import type { NetworkCache } from '../../../storage/cache/network-cache.ts';
import type { FileStore } from '../../../storage/file-store.ts';
import type { Catalog } from '../../../storage/library/catalog.ts';
import type { CodePage } from '../../../storage/scanner/tags/code-page.ts';
import type { View } from '../../copies/protection/rule.ts';
import type { Trash } from '../../copies/trash/trash.ts';
import type { Members } from '../../members/members.ts';
import type { Paths } from '../../transport/paths.ts';
import type { NamedProfile } from '../../user-data/base/profile.ts';
import type { CachedCopies } from '../../verification/cached-copies.ts';
import type { Originals } from '../../verification/originals.ts';

export interface UploadHost {
  readonly core: {
    readonly id: PeerId;
    readonly name: string;
    readonly folders: { add(path: string): Promise<unknown> };
    readonly nameOf: (peer: PeerId) => string;
    person(name: string): Promise<NamedProfile>;
    emit(kind: 'catalog'): void;
    onEvent(listener: (event: { readonly kind: string }) => void): () => void;
    session(): Promise<{
      readonly network: Network;
      readonly catalog: Catalog;
      readonly members: Members;
      readonly trash: Pick<Trash, 'keepsUndone'>;
      readonly cache: NetworkCache;
      readonly cachedCopies: CachedCopies;
      readonly sharing: { readonly storedSongs: StoredSongs };
      readonly backupDisks: { readonly roomBytes: number; readonly connected: readonly { readonly root: string }[] };
      readonly neighbours: { readonly paths: Paths };
      readonly places: { readonly present: View };
      readonly copies: { readonly wanted: number };
    }>;
  };
  readonly music: {
    readonly files: FileStore;
    readonly originals: Originals;
    rescan(): void;
    presentRoots(): Promise<readonly string[]>;
  };
  /** Compares the hashes of two keys. A house has another key after it goes private or gets a new join code. */
  readonly areOneHouse: (one: string, other: string) => boolean;
  /** Full paths. */
  readonly musicFolders: () => readonly string[];
  readonly data: string;
  readonly tagEncoding: CodePage | undefined;
  readonly clock: Clock;
  readonly tasks: Tasks;
  readonly onError: (error: unknown) => void;
}
