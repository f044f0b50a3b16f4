// Texts about folders that are left out of a music folder, and songs that are no longer shared.
import type { FolderJson } from '../../lib/api/computer.ts';
import { advisedDataFolder } from '../program.ts';
import { runHere, runOn } from './advice.ts';
import { plural, printable } from './text.ts';

export const shareLeftOutAdvice = (): string => `To share a folder that is left out, ${runHere('folders add DIR')}`;

export const newlyLeftOutText = ({ path, reason }: { readonly path: string; readonly reason: string }): string =>
  `stopped sharing ${printable(path)}, which ${reason}. No files were deleted. ${shareLeftOutAdvice()}`;

export const heldSongsIn = (folders: readonly FolderJson[]): number =>
  folders.reduce((sum, { heldSongs = 0 }) => sum + heldSongs, 0);

export const applyIgnoreAdvice = (): string =>
  `To stop sharing the songs that match an ignore file, ${runHere('folders apply-ignore')}`;

export const heldSongsText = (songs: number): string =>
  `still sharing ${plural(songs, 'song')} that an ignore file leaves out; to review and confirm, ${runHere('status --files')}`;

/** The trash doesn't say whose folder it was. After `--data`, a plain command could reach another peer on this
 *  computer, so the advice is then for this one. */
export const shareAgainAdvice = (): string =>
  advisedDataFolder === undefined
    ? `To share a folder again, ${runOn('its computer', 'folders add DIR')}`
    : `To share one of this computer's folders again, ${runHere('folders add DIR')}`;

export const leftOutSongsLines = (songs: number): string[] => [
  `${plural(songs, 'song')} no longer shared, but not deleted`,
  shareAgainAdvice(),
  `To see what this computer's folders leave out, ${runHere('status --files')}`,
];
