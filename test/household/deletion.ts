// The model's record of a deleted song or playlist.

export interface Deletion {
  readonly day: number;
  /** The computers that were on, and so have to list it as recently deleted. */
  readonly witnesses: readonly string[];
}

export interface SongDeletion extends Deletion {
  /** Whether a person has agreed to lose the song's cached copies. */
  mayGo: boolean;
  /** Whether a person has emptied it from the trash, which also lets it go from the backup disks. */
  isEmptied: boolean;
}
