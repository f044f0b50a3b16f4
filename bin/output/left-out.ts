// Texts about folders that are left out of a music folder, and songs that are no longer shared.
import type { FolderJson } from '../../lib/api/computer.ts';
import { advisedDataFolder } from '../program.ts';
import { runHere, runOn } from './advice.ts';
import { plural, printable } from './text.ts';

export const shareLeftOutAdvice = (): string => `To share a folder that is left out, ${runHere('folders add DIR')}`;

export const newlyLeftOutText = ({ path, reason }: { readonly path: string; readonly reason: string }): string =>
  `stopped sharing ${printable(path)}, which ${reason}. No files were deleted. ${shareLeftOutAdvice()}`;

/** @param folders empty for a caller without the computer's own login, who may not see paths */
export function ignoredSongsLines(songs: number, folders: readonly FolderJson[]): string[] {
  const files = folders.flatMap(({ ignoreFiles = [] }) => ignoreFiles);
  return [
    `Stopped sharing ${plural(songs, 'song')} because of an ignore file. No files were deleted.`,
    ...files.map((file) => `  ${printable(file.label)} (${plural(file.songs, 'song')})`),
    'To share the music again, edit or delete the ignore file',
  ];
}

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
