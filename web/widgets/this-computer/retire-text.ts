// Says how far a retiring computer has got, and whether it may be erased.
import type { LeavingJson } from '../../../lib/api/copies.ts';
import type { StatusJson } from '../../../lib/api/status.ts';
import type { LeaveWait } from '../../../lib/leave-wait.ts';
import { attention, thisComputer as words } from '../../locales/later-texts.ts';

function progress(leaving: LeavingJson): string {
  const {
    others,
    total,
    unconfirmed,
    foldersMissing: [missing],
    checking: [suspect] = [],
    verification,
  } = leaving;
  if (others === 0) return words.nobodyOnline;
  if (missing) return words.folderMissing(missing.name);
  if (total > 0) return words.copying(total);
  if (verification?.damaged) return words.damagedThere(verification.damaged);
  if (suspect && unconfirmed > 0) return attention.checkingFiles(suspect.name);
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
  if (remaining.length > 0) return [words.notYet(peer.name), ...remaining].join(' ');

  const onDisk = leaving.verification?.onlyOnDisk;
  return onDisk ? words.onlyOnDisk(onDisk, peer.name) : words.safeToErase(peer.name);
}
