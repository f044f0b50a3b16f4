// How much of a disk a backup or a full copy may take.
import { codeOf } from '../../lib/errors.ts';
import { statfs } from '../gate/fs.ts';

/** This much is left to other programs. */
const RESERVE = { bytes: 2e9, share: 0.05 };

/** Negative if the disk has less free space than the reserve. */
export async function roomIn(folder: string): Promise<number> {
  const { bavail, blocks, bsize } = await statfs(folder);
  return Math.floor(bavail * bsize - Math.min(RESERVE.bytes, RESERVE.share * blocks * bsize));
}

export const isDiskFull = (error: unknown): boolean => ['ENOSPC', 'EDQUOT'].includes(codeOf(error) ?? '');
