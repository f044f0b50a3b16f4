// A backup disk's state in a few words.
import type { DiskJson } from '../../../lib/api/backup-disks.ts';
import { backupDisks as words } from '../../locales/later-texts.ts';

export function stateText({ state, computer, isComputerOffline, withData, userData }: DiskJson): string {
  if (isComputerOffline) return words.computerOffline(computer.name);
  return state === 'complete' && withData && userData !== 'saved' ? words.hasEverySong : words.states[state];
}
