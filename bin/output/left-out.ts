// Texts about folders that are left out of a music folder.
import { program } from '../program.ts';
import { plural, printable } from './text.ts';

export const SHARE_LEFT_OUT = `To share a folder that is left out, run: ${program} folders add DIR`;

export const newlyLeftOutText = ({ path, reason }: { readonly path: string; readonly reason: string }): string =>
  `stopped sharing ${printable(path)}, which ${reason}. No files were deleted. ${SHARE_LEFT_OUT}`;

export const leftOutSongsText = (songs: number): string =>
  `${plural(songs, 'song')} left out rather than deleted; for details, run on their computer: ${program} status --files`;
