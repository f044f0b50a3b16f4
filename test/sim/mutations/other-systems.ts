// Faults that only show on Windows, a Mac or a NAS.
import type { Mutation } from '../mutation.ts';

export const OTHER_SYSTEMS: readonly Mutation[] = [
  {
    name: 'drive-root-refused',
    why: "Windows' error for a drive's root is taken for a lack of permission.",
    patches: [{ file: 'storage/gate/fs.ts', find: "'EPERM', ", replace: '' }],
    trace: { file: 'windows/files', claim: "a drive's root counts" },
  },
  {
    name: 'open-song-not-repaired',
    why: 'A repair replaces a file that is open, which Windows refuses.',
    patches: [{ file: 'storage/files/replace-damaged-file.ts', find: 'await rename(path, moved);', replace: '' }],
    trace: { file: 'windows/files', claim: 'a read-only song is repaired' },
  },
  {
    name: 'scanner-fails-save',
    why: "A virus scanner's lock fails a save.",
    patches: [{ file: 'storage/gate/fs.ts', find: 'outlastingLocks(openAtOnce)', replace: 'openAtOnce' }],
    trace: { file: 'windows/files', claim: 'saving a file outlasts' },
  },
  {
    name: 'same-disk-confirmed',
    why: "A folder on the music's own file system can be called separate.",
    patches: [{ file: 'peer/backup-disks/separation.ts', find: 'measured.music.some(isSame)', replace: 'false' }],
    trace: { file: 'backup-disks/unknown-disks', claim: "a folder on the music's own" },
  },
  {
    name: 'drive-name-outlives-boot',
    why: 'An unplugged disk is confused with the drive that has its name now.',
    patches: [{ file: 'peer/backup-disks/inventory.ts', find: '[id.slice(0, 8)]', replace: 'drive.ids' }],
    trace: { file: 'backup-disks/reports', claim: 'when a reboot gives its name' },
  },
];
