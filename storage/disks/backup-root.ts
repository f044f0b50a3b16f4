// The names of a backup's folders that the scanner has to know too.
import { basename } from 'node:path';

export const BACKUP_ROOT = 'spotify-peer backup';
export const MUSIC = 'Music';

export const hasBackupName = (folder: string): boolean => /^spotify-peer backup(?: \(\d+\))?$/.test(basename(folder));
