// The record of one file in a music folder, and the store that keeps these records.
import type { PayloadId, SongId } from '../../lib/ids.ts';
import type { DescriptionOutline, FileDescription } from '../../lib/music/song.ts';
import type { CueTracks } from './cue/cue-tracks.ts';
import type { Problem } from './folders/folder.ts';

/** The position in this list is what the database stores. */
export const SIDECAR_KINDS = ['cover', 'artistPicture', 'lyrics', 'sheet'] as const;

/** The files that go with a song, relative to its folder. */
export type SidecarPaths = { readonly [Kind in (typeof SIDECAR_KINDS)[number]]?: string | undefined };

export interface KnownFile {
  readonly path: string;
  readonly sizeBytes: number;
  readonly mtimeMs: number;
  /** 0 when it was recorded by a version that did not look at it. */
  readonly ctimeMs: number;
  readonly inode: number;
  /** Null if the file is not a song. */
  readonly description: FileDescription | null;
  /** The version of the tag reader. A file that another version read is read again. Empty if it wasn't recorded. */
  readonly readAs: string;
  /** The reason why it is not a song, such as 'is empty'. */
  readonly problem: string | null;
  /** The mount or link that it is in, below the music folder; empty if there is none. See `Place.disk`. */
  readonly disk: string;
  /** The state of the folder's cue sheets when the file was read. Missing if there were none. */
  readonly sheetStamp?: number | undefined;
  /** Identifies the names of the pictures and lyrics files beside it. See `SeenFile.companionStamp`. */
  readonly companionStamp?: number | undefined;
  /** The state of the guest artists' pictures (`GuestFiles.stamp`) when the file was read. Missing if there were
   *  none. */
  readonly guestStamp?: number;
  /** Pictures that were passed over, and text that may be garbled. Paths are relative to the file's folder. */
  readonly remarks?: readonly Problem[];
  /** Missing in records of release 0.6 and earlier, until their tags have been read again. */
  readonly sidecars?: SidecarPaths;
  readonly cue?: CueTracks;
  /** The file no longer has the bytes that `description` and `cue` describe. Its size and times are the current ones. */
  readonly isDamaged?: boolean;
  /** The song's file is missing, but nothing shows that it was deleted. This is the music folder, mount or link that
   *  it was in. See folders/evidence.ts. */
  readonly lostFrom?: string | undefined;
  /** Identifies the audio of a file whose payload includes its tags. See kept-ids.ts. */
  readonly audioHash?: string;
  /** The first frame of an MP3 whose encoder hasn't finished. It has no audio, and may change as the file grows. */
  readonly blankFrame?: Uint8Array;
}

/** Enough of a record to see whether its file and sidecars have changed. */
export type FileOutline = Omit<KnownFile, 'description'> & { readonly description: DescriptionOutline | null };

export interface FileWrite {
  readonly path: string;
  /** Missing to delete the record. */
  readonly file?: KnownFile;
  /** Not needed if the payload's manifest is stored already, as after a rename. */
  readonly manifest?: Uint8Array | null;
}

/** Keeps known files across restarts. */
export interface FileStore {
  /** All files, some at a time. */
  outlines(): AsyncIterable<readonly FileOutline[]>;
  get(path: string): Promise<KnownFile | undefined>;
  getMany(paths: readonly string[]): Promise<(KnownFile | undefined)[]>;
  /** The paths that have this audio, whatever their tags. Some may be out of date. */
  pathsOfSong(song: SongId): Promise<string[]>;
  /** The song id that goes with a file id or `audioHash`, even if the file is gone. Only covers files with an
   *  `audioHash`. */
  knownSongOf(hash: string): Promise<SongId | undefined>;
  /** Stores all of the writes or none. Each is for a different path. */
  write(writes: readonly FileWrite[]): Promise<void>;
  /** A few files, present or recently removed, that share a chunk with this one or have its size and name. */
  resembling(file: KnownFile, manifest: Uint8Array | null): Promise<KnownFile[]>;
  /** Also knows the audio of recently removed files. */
  manifestOf(payload: PayloadId): Promise<Uint8Array | null>;
}
