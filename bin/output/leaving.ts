// The final output of `retire`: whether everything was handed over, and the steps that remain.
import type { LeavingJson, UnreadableJson } from '../../lib/api/copies.ts';
import type { StatusJson } from '../../lib/api/status.ts';
import { shortId } from '../../lib/ids.ts';
import { runHere, runOn } from './advice.ts';
import { doneText } from './copies.ts';
import { restoreCopiesCommand } from './recovery.ts';
import { plural, printable } from './text.ts';

export const stillLeavingText = (): string =>
  `this computer is leaving, so its copies and deletions don't count; to cancel, ${runHere('retire --cancel')}`;

export const NOT_HANDED_OVER =
  "The disk that holds this computer's copies is disconnected, and may have the last copies of some songs. " +
  'Connect it, and run this again before you erase anything.';

export function handedOverText(leaving: LeavingJson, status: Pick<StatusJson, 'copyOnly' | 'trash'>): string {
  const { songs = 0, leftBehind = 0 } = status.copyOnly ?? {};
  const deleted = status.trash?.onlyHere ?? 0;
  const onDisk = leaving.verification?.onlyOnDisk ?? 0;
  return [
    songs > 0 &&
      `The other computers keep ${plural(songs, 'song')} as copies. ` +
        `To turn them into files, stop this computer and ${runOn('one of them', 'restore --copy-only --to DIR --original-names')}`,
    deleted > 0 &&
      `Not handed over: the last copies of ${plural(deleted, 'deleted song')}. ` +
        `To keep them, ${runOn('another computer while this one is on', 'restore --deleted --to DIR')}`,
    leftBehind > 0 &&
      `Not handed over: ${plural(leftBehind, 'song')} from a previous house. ` +
        `Before you erase this computer, run this here: ${restoreCopiesCommand()}`,
    onDisk > 0 &&
      `Only a backup disk has ${plural(onDisk, 'song')}, because no other computer has enough space. Keep that disk connected. ` +
        `To make room before you run this again, ${runOn('another computer', 'storage --cache SIZE')}`,
    doneText(leaving, deleted + leftBehind > 0 ? 'Everything else' : 'Everything'),
  ]
    .filter((line) => line !== false)
    .join('\n');
}

/** A computer confirms no copies while one of its music folders is missing, even if its disk has only moved. */
export function missingFolderLines(
  computers: LeavingJson['foldersMissing'],
  unreadable: readonly UnreadableJson[] = [],
): string[] {
  return computers.map(({ id, name }) => {
    const names = unreadable.find((each) => each.id === id)?.folderNames ?? [];
    const folders = names.map((folder) => `"${printable(folder)}"`).join(', ') || 'the missing folder';
    const remove = `If it has moved, add its new path there, and then ${runOn('it', 'folders remove OLD-PATH')}`;
    return `On ${printable(name) || shortId(id)}, connect the disk with ${folders}. ${remove}`;
  });
}
