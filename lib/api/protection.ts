// How many songs would survive the loss of a disk, and the state of a computer's backup disk.
import { backupDisks } from './backup-disks.ts';
import { count, id, text } from './fields.ts';
import { array, flag, type Infer, nullable, object, oneOf } from './schema.ts';

export const offlineComputers = array(object({ id, name: text, seenAtMs: count }), {
  description: 'The offline computers that this relies on, and when each was last seen',
});

export const checkingComputers = array(object({ id, name: text }), {
  description: "Computers that have found damage. They don't count until they have checked their other files.",
});

const BackupDiskSchema = object({
  state: {
    ...oneOf(['connected', 'same-disk', 'unplugged', 'overdue']),
    description: "With same-disk, it isn't known to be separate from the music's disk. It is overdue after 30 days.",
  },
  seenAtMs: { ...nullable(count), description: 'When it was last seen; null if it is connected, or that is unknown' },
  onlyThere: { ...count, description: 'While it is unplugged, the songs that no remaining computer has' },
});
export type BackupDiskJson = Infer<typeof BackupDiskSchema>;

export const backupDisk = {
  ...nullable(BackupDiskSchema),
  description: "The disk that was chosen for this computer's copies, if it keeps a full copy or is unplugged",
};

export const ProtectionSchema = object(
  {
    songs: {
      ...count,
      description:
        'Songs in two independent places, of which all originals together are one. Computers and disks count for 30 days after they were last seen.',
    },
    total: count,
    playable: { ...count, description: 'Songs that an online computer has' },
    withoutSpare: {
      ...count,
      description: "Songs that aren't safe because they only have originals, on several computers",
    },
    sameDisk: {
      ...count,
      description: "Songs on several computers that aren't safe because their copy may be on the same disk",
    },
    offline: offlineComputers,
    isOnlyComputer: { ...flag, description: 'Whether no other computer is online, or has songs and was seen recently' },
    backupDisk,
  },
  { backupDisks, checking: checkingComputers },
);
export type ProtectionJson = Infer<typeof ProtectionSchema>;
