// The offer for songs whose files are missing, although nothing shows that they were deleted.
import { shortId } from '../../lib/ids.ts';
import { commandFor, runHere, runOn } from './advice.ts';
import { plural, printable } from './text.ts';

export interface LostSongs {
  readonly songs: number;
  readonly canRestore: boolean;
  /** This computer. */
  readonly computer: { readonly id: string };
  /** Their folder. The status doesn't have it, because everyone in the house can read that. */
  readonly path?: string;
}

export function lostSongsLines({ songs, canRestore, computer, path }: LostSongs): string[] {
  const from = path === undefined ? `this computer; for the folder, ${runHere('folders')}` : printable(path);
  const restore = runHere(`restore --computer ${shortId(computer.id)} --to DIR`);
  return [
    `${plural(songs, 'song is', 'songs are')} missing from ${from}`,
    ...(canRestore ? [`To restore the music from its copies, ${restore}`] : []),
    `If you deleted it, move it to the trash with: ${commandFor('folders remove --missing DIR')}`,
  ];
}

/** Only their own computer can restore the songs to their folder, or give them up. */
export const lostElsewhereLines = (songs: number, computer: string): string[] => [
  `${plural(songs, 'song is', 'songs are')} missing from ${printable(computer)}`,
  `To restore the music or move it to the trash, ${runOn(printable(computer), 'folders')}`,
];
