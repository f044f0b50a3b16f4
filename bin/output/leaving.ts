// The last words of `leave`: whether everything was handed over, and the steps that remain.
import type { LeavingJson } from '../../lib/api/copies.ts';
import type { StatusJson } from '../../lib/api/status.ts';
import { program } from '../program.ts';
import { doneText } from './copies.ts';
import { RESTORE_COPIES } from './recovery.ts';
import { plural } from './text.ts';

export const STILL_LEAVING = `this computer is leaving, so its copies and deletions don't count; to cancel, run: ${program} leave --cancel`;

export const NOT_HANDED_OVER =
  "The disk that holds this computer's copies is disconnected, and may have the last copies of some songs. " +
  'Connect it, and run this again before you erase anything.';

export function handedOverText(leaving: LeavingJson, status: Pick<StatusJson, 'copyOnly' | 'trash'>): string {
  const { songs = 0, leftBehind = 0 } = status.copyOnly ?? {};
  const deleted = status.trash?.onlyHere ?? 0;
  return [
    songs > 0 &&
      `The other computers keep ${plural(songs, 'song')} as copies. ` +
        `To turn them into files, run this on one of them: ${RESTORE_COPIES}`,
    deleted > 0 &&
      `Not handed over: the last copies of ${plural(deleted, 'deleted song')}. ` +
        `To keep them, run this on another computer while this one is on: ${program} restore --deleted --to DIR`,
    leftBehind > 0 &&
      `Not handed over: ${plural(leftBehind, 'song')} from a previous network. ` +
        `Before you erase this computer, run this here: ${RESTORE_COPIES}`,
    doneText(leaving, deleted + leftBehind > 0 ? 'Everything else' : 'Everything'),
  ]
    .filter((line) => line !== false)
    .join('\n');
}
