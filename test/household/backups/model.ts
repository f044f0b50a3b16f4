// Models the backup disks, and what the computers have reported to be on them. It imports nothing from the product.
import type { SongDeletion } from '../deletion.ts';

/** A song's file below a backup's Music or Deleted folder. */
export interface BackupFile {
  readonly song: string;
  readonly isIntact: boolean;
  readonly isInMusic: boolean;
  readonly path: string;
}

/** One version of a booklet in an album's folder. */
export interface Extra {
  /** Its contents, which no other file has. */
  readonly text: string;
  readonly computer: string;
  readonly album: string;
  name: string;
  /** Whether a person has edited or deleted it. */
  isWithdrawn: boolean;
  /** Whether a song of its album has ever been deleted. */
  mayFollowSongs: boolean;
}

/** What a person finds on a disk without our program. */
export interface Contents {
  readonly files: readonly BackupFile[];
  /** The texts of the extras. */
  readonly extras: Readonly<Record<'inDeleted' | 'inMusic', readonly string[]>>;
  /** The summary of each backup of user data, by its path. */
  readonly data: ReadonlyMap<string, string>;
  /** The size and time of every file, by its path on the disk. */
  readonly stamps: ReadonlyMap<string, string>;
}

/** What a computer says about a disk. */
export interface DiskReport {
  readonly id: string;
  readonly state: string;
  readonly songs: number;
  readonly withData: boolean;
  readonly userData?: string | undefined;
  readonly sharedBy?: readonly string[] | undefined;
}

/** What has happened to a song since it was last reported as backed up. */
export interface ReportedSong {
  deletion?: SongDeletion;
  /** Whether it was deleted together with most of the disk's songs. */
  isHeld?: boolean;
}

export interface UserData {
  readonly likes: Set<string>;
  readonly stations: Set<string>;
  /** The songs of each playlist, by its name. */
  readonly playlists: Map<string, readonly string[]>;
}

/** A state of a house's user data. The states form trees, because a house can be rebuilt from an earlier one. */
export interface Revision {
  readonly data: UserData;
  readonly summary: string;
  readonly parent: Revision | undefined;
  /** The backup that an offer added to the parent. */
  readonly merged?: Revision;
  /** By when all running computers had it. */
  readonly atMs: number;
}

export interface BackupDisk {
  readonly name: string;
  readonly place: 'a USB disk' | 'its own disk' | 'the NAS';
  /** The computer that it is or was last connected to. */
  computer: string;
  /** Its mount point on that computer; undefined while it is in the drawer. */
  port: string | undefined;
  /** The house that uses it; undefined until it is chosen, and after it is forgotten. */
  network: number | undefined;
  id: string | undefined;
  seenOnDay: number;
  withData: boolean;
  /** Whether it has ever been allowed to have user data. */
  hadConsent: boolean;
  /** Undefined while it has plenty of space. */
  limitBytes: number | undefined;
  /** Whether it has ever been short of space. */
  wasFull: boolean;
  readonly reportedSongs: Map<string, ReportedSong>;
  /** The extras that have been in its Music folder. */
  readonly seenExtras: Set<Extra>;
  /** The user data that was reported as saved, the earliest house's first. None of these includes another. */
  reportedData: readonly Revision[];
  /** The stamps of the files that people have put there. */
  readonly foreignFiles: Map<string, string>;
  /** The music folder that lies inside its backup, and the computer that shares it. */
  sharing: { readonly computer: string; readonly folder: string } | undefined;
  /** The stamps of all its files, while it is shared or no house uses it. */
  leftAs: Contents['stamps'] | undefined;
}

export const newDisk = (given: Pick<BackupDisk, 'name' | 'place' | 'computer'>): BackupDisk => ({
  ...given,
  port: undefined,
  network: undefined,
  id: undefined,
  seenOnDay: 0,
  withData: false,
  hadConsent: false,
  limitBytes: undefined,
  wasFull: false,
  reportedSongs: new Map(),
  seenExtras: new Set(),
  reportedData: [],
  foreignFiles: new Map(),
  sharing: undefined,
  leftAs: undefined,
});

export const itemsOf = ({ likes, playlists, stations }: UserData): string[] => [
  ...[...likes].map((song) => `the like of "${song}"`),
  ...[...playlists].map(([name, songs]) => `the playlist "${name}" (${songs.join(', ')})`),
  ...[...stations].map((name) => `the station "${name}"`),
];

/** Equal data has equal summaries. */
export const summaryOf = (data: UserData): string => itemsOf(data).sort().join(', ') || 'nothing';

/** A revision and those that it came from: its parents, the latest first, and then the merged ones. */
export const historyOf = (revision: Revision | undefined): Revision[] =>
  revision ? [revision, ...historyOf(revision.parent), ...historyOf(revision.merged)] : [];

/** Only data that came from a reported revision may take its place. */
export function reportData(disk: BackupDisk, saved: Revision): void {
  if (disk.reportedData.some((reported) => historyOf(reported).includes(saved))) return;
  const updated = disk.reportedData.map((reported) => (historyOf(saved).includes(reported) ? saved : reported));
  disk.reportedData = [...new Set([...updated, saved])];
}
