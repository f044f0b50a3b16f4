// What the trash needs to know about undone uploads.
import type { DeletedSongJson } from '../../lib/api/recovery.ts';
import type { PeerId, SongId } from '../../lib/ids.ts';
import type { Outcome } from './outcome.ts';

export interface UndoneSong extends Omit<DeletedSongJson, 'copy' | 'replaced' | 'tagsOnly' | 'isUndoneUpload'> {
  readonly id: SongId;
  /** The computer that keeps its file. */
  readonly computer: PeerId;
}

export interface UploadsInTrash {
  /** Those on all computers. */
  readonly trashed: { list(): Promise<readonly UndoneSong[]>; refresh(): void };
  /** Those on this computer. */
  readonly undone: {
    songs(): Promise<readonly { readonly id: SongId }[]>;
    preparePutBack(songs: readonly SongId[]): Promise<() => Promise<Outcome>>;
  };
}
