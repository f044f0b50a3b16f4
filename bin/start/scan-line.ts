// What `start` says when a scan has found songs.
import { runHere } from '../output/advice.ts';
import { plural } from '../output/text.ts';

export interface ScanFacts {
  readonly songs: number;
  readonly problems: number;
  readonly unreadableFolders: number;
}

export function describeScan({ songs, problems, unreadableFolders }: ScanFacts): string {
  const shared = `${plural(songs, 'song')} shared`;
  const faults = [
    ...(unreadableFolders > 0 ? [`${plural(unreadableFolders, 'folder')} can't be read`] : []),
    ...(problems > 0 ? [`${plural(problems, 'file')} skipped`] : []),
  ];
  return faults.length === 0 ? shared : `${shared}; ${faults.join('; ')} (for details, ${runHere('status --files')})`;
}
