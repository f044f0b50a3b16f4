// Says how far a retiring computer has got, and whether it may be erased.
import type { LeavingJson } from '../../../lib/api/copies.ts';
import type { StatusJson } from '../../../lib/api/status.ts';
import type { LeaveWait } from '../../../lib/leave-wait.ts';
import { thisComputer as words } from '../../locales/later-texts.ts';

function progress({ others, total, unconfirmed, foldersMissing: [missing], verification }: LeavingJson): string {
  if (others === 0) return words.nobodyOnline;
  if (missing) return words.folderMissing(missing.name);
  if (total > 0) return words.copying(total);
  if (verification?.damaged) return words.damagedThere(verification.damaged);
  return unconfirmed > 0 ? words.verifying(unconfirmed) : words.syncing;
}

export function retireText(state: ReturnType<LeaveWait['step']>, leaving: LeavingJson, status: StatusJson): string {
  const { peer, copiesDiskMissing, trash, copyOnly } = status;
  const remaining = [
    state !== 'done' && progress(leaving),
    leaving.backedUp && words.backedUp(leaving.backedUp),
    state === 'stuck' && leaving.others > 0 && words.stuck,
    state === 'done' && leaving.verification?.unchecked !== 0 && words.unverified,
    copiesDiskMissing && words.diskMissing,
    trash?.onlyHere && words.inTrash(trash.onlyHere),
    copyOnly?.leftBehind && words.leftBehind(copyOnly.leftBehind),
  ].filter(Boolean);
  return remaining.length === 0 ? words.safeToErase(peer.name) : [words.notYet(peer.name), ...remaining].join(' ');
}
