// The interface through which the trash accesses the files that computers keep for it: those of undone uploads, and
// those that were removed with Delete file.
import type { DeletedSongJson } from '../../lib/api/recovery.ts';
import type { PeerId, SongId } from '../../lib/ids.ts';
import type { DeletedSong } from '../copies/trash/deleted-song.ts';
import type { Outcome } from './outcome.ts';

type Description = 'title' | 'artist' | 'album' | 'albumArtist' | 'format' | 'bytes' | 'deletedAtMs';

export interface UndoneSong extends Pick<DeletedSongJson, Description> {
  /** The song of an undone upload. A deleted file has an id of its own. */
  readonly id: SongId;
  /** The song of a deleted file. */
  readonly fileOf?: SongId;
  /** The computer that keeps its file. */
  readonly computer: PeerId;
}

/** Removing a file also records its song's deletion, which the trash hides in favour of the kept file. */
export function withoutKept(deleted: readonly DeletedSong[], kept: readonly UndoneSong[]): DeletedSong[] {
  const songs = new Set(kept.map(({ id, fileOf }) => fileOf ?? id));
  return deleted.filter(({ id, wipedTags }) => wipedTags !== undefined || !songs.has(id));
}

export interface UploadsInTrash {
  /** The kept files on all computers. */
  readonly trashed: {
    /** Asks the computers that are online. */
    list(): Promise<readonly UndoneSong[]>;
    /** As last heard, without asking. */
    known(): Promise<readonly UndoneSong[]>;
    /** @returns those that were in the trash */
    discard(songs: readonly SongId[] | 'all'): Promise<readonly SongId[]>;
    refresh(): void;
  };
  /** The files that this computer keeps. */
  readonly undone: {
    songs(): Promise<readonly { readonly id: SongId }[]>;
    deletedPaths(): Promise<ReadonlyMap<string, string>>;
    preparePutBack(songs: readonly SongId[]): Promise<() => Promise<Outcome>>;
  };
}
