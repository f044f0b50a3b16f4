// Says how many files in this computer's music folders are on no backup disk, and which computers' extras aren't.
import type { StatusJson } from '../../lib/api/status.ts';
import { runHere } from './advice.ts';
import { plural, printable } from './text.ts';

export function otherFilesLines(count = 0): string[] {
  if (count === 0) return [];
  const files = `${plural(count, 'other file')} in this computer's music folders ${count === 1 ? "isn't" : "aren't"}`;
  return [`${files} backed up; for a list, ${runHere('status --other-files')}`];
}

export function extrasLines({ extrasWithoutBackup = [] }: Pick<StatusJson, 'extrasWithoutBackup'>): string[] {
  if (extrasWithoutBackup.length === 0) return [];
  const names = printable(extrasWithoutBackup.map(({ name }) => name).join(', '));
  return [`booklets and other extras on ${names} have no backup; connect a backup disk with enough space there`];
}
