// The interface through which the trash accesses undone uploads.
import type { DeletedSongJson } from '../../lib/api/recovery.ts';
import type { PeerId, SongId } from '../../lib/ids.ts';
import type { Outcome } from './outcome.ts';

export interface UndoneSong extends Omit<DeletedSongJson, 'copy' | 'replaced' | 'tagsOnly' | 'isUndoneUpload'> {
  readonly id: SongId;
  /** The computer that keeps its file. */
  readonly computer: PeerId;
}

export interface UploadsInTrash {
  /** The songs of undone uploads on all computers. */
  readonly trashed: {
    /** Asks the computers that are online. */
    list(): Promise<readonly UndoneSong[]>;
    /** As last heard, without asking. */
    known(): Promise<readonly UndoneSong[]>;
    /** @returns those that were in the trash */
    discard(songs: readonly SongId[] | 'all'): Promise<readonly SongId[]>;
    refresh(): void;
  };
  /** The undone uploads that this computer stores. */
  readonly undone: {
    songs(): Promise<readonly { readonly id: SongId }[]>;
    preparePutBack(songs: readonly SongId[]): Promise<() => Promise<Outcome>>;
  };
}
