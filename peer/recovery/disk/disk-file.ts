// A file that a restore can take from a backup disk, whichever format it is stored in.
import { codeOf } from '../../../lib/errors.ts';
import type { FileId } from '../../../lib/ids.ts';
import type { WallClock } from '../../../lib/time.ts';
import type { ExtraOrigin } from '../../../storage/backup-disk/extra-entry.ts';
import { type StoredLayout, unavailable } from '../../../storage/files/read-verified.ts';
import type { FolderMember } from '../album-folders.ts';
import type { SidecarFacts } from '../sidecars.ts';
import type { Contents } from '../target-folder.ts';

export interface DiskCopy {
  readonly layout: StoredLayout;
  readonly open: () => Contents;
  /** Why it can't be verified: it was rewritten on the disk and its audio is intact (`edited`) or may not be
   *  (`changed`), or the disk's index doesn't list it. */
  readonly doubt?: 'edited' | 'changed' | 'unlisted';
}

/** Looks for one copy of a file on the disk. @throws PeerError SONG_UNAVAILABLE, as does reading the copy */
export type FindCopy = (signal: AbortSignal) => Promise<DiskCopy>;

/** A picture, lyrics or a cue sheet beside a song. A song has these fields too. */
export interface DiskSidecar {
  readonly name: string;
  readonly changedMs: number;
  /** The best first. */
  readonly copies: () => FindCopy[];
}

export interface DiskFile extends DiskSidecar, FolderMember {
  readonly bytes: number;
  readonly isSong: boolean;
  /** The other current files with its audio, such as on a compilation. */
  readonly siblings?: readonly FileId[];
  readonly dateAdded?: readonly [FileId, WallClock] | undefined;
  readonly isDeleted: boolean;
  /** The time at which the file stopped being current, if the index records one. */
  readonly untilMs?: WallClock | undefined;
  /** Whether the disk has it in its true folder, which no other album can then take. */
  readonly isInPlace?: boolean;
  /** Its full path on the disk, if the index doesn't list it. */
  readonly unlistedAt?: string;
  /** Only an extra has these. */
  readonly origins?: readonly ExtraOrigin[];
  readonly sidecars?: () => DiskSidecar[];
  /** A folder of copies describes its sidecars, instead of listing them. */
  readonly companions?: {
    readonly facts: () => Promise<SidecarFacts>;
    readonly read: (id: string) => Promise<Uint8Array>;
  };
}

/** @throws PeerError SONG_UNAVAILABLE if no source is intact */
export async function fromAny<Source, T>(sources: readonly Source[], read: (source: Source) => Promise<T>): Promise<T> {
  for (const source of sources) {
    try {
      return await read(source);
    } catch (error) {
      if (codeOf(error) !== 'SONG_UNAVAILABLE') throw error;
    }
  }
  throw unavailable();
}
