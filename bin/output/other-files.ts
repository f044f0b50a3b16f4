// Says how many files in this computer's music folders are on no backup disk.
import { runHere } from './advice.ts';
import { plural } from './text.ts';

export function otherFilesLines(count = 0): string[] {
  if (count === 0) return [];
  const files = `${plural(count, 'other file')} in this computer's music folders ${count === 1 ? "isn't" : "aren't"}`;
  return [`${files} backed up; for a list, ${runHere('status --other-files')}`];
}
