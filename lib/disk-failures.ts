// Why a disk failed. Computers of every release exchange these texts, and the web app translates them as they are.
export const DISK_FAILURES = {
  EACCES: 'permission denied',
  EPERM: 'permission denied',
  EDQUOT: "this user's disk quota is used up",
  EFBIG: 'a file is too large for the disk; FAT32 takes at most 4 GB',
  EIO: 'the disk is failing or was disconnected',
  ENAMETOOLONG: 'a name is too long for the disk',
  ENOENT: 'a file or folder is missing',
  ENOSPC: 'the disk is full',
  ENOTDIR: 'it is not a folder',
  EROFS: 'the disk is read-only',
  ETIMEDOUT: 'the disk is not responding',
  disconnected: 'the disk was disconnected',
  unknown: 'the disk could not be written to',
} as const;

export type DiskFailure = (typeof DISK_FAILURES)[keyof typeof DISK_FAILURES];
