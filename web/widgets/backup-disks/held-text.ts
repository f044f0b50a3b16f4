// Says why a backup disk still keeps songs that have left the library.
import type { DiskJson } from '../../../lib/api/backup-disks.ts';
import { backupDisks as words } from '../../locales/later-texts.ts';

export function heldText({ name, heldSongs, heldLeftOut = 0 }: DiskJson): string {
  if (heldLeftOut === 0) return words.held(name, heldSongs);
  const leftOut = words.heldLeftOut(name, heldLeftOut);
  return heldSongs > heldLeftOut ? `${leftOut} ${words.alsoHeld(heldSongs - heldLeftOut)}` : leftOut;
}
