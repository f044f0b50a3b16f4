// The physical disk or file server that stores a folder.

export interface Disk {
  /** The drives behind it, or the addresses of its file server. Two disks that share an id fail together. Empty if the
   *  system doesn't say. */
  readonly ids: readonly string[];
  /** Whether it is on a file server. */
  readonly isShare: boolean;
  /** The number of its file system. It stays on this computer, and is only given if the drives are unknown. */
  readonly volume?: number;
  /** Whether a person has confirmed that it is separate from the music on its computer. */
  readonly isSeparate?: boolean;
}

/** Rejects if the path doesn't exist. */
export type DiskOf = (path: string) => Promise<Disk>;

export const UNKNOWN_DISK: Disk = { ids: [], isShare: false };
