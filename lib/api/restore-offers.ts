// Routes that list the connected backups, and dismiss their offers to restore.
import { forEachCount, OFFERED_COUNTS } from '../user-data/kinds.ts';
import { count, diskPath, text } from './fields.ts';
import type { Routes } from './route.ts';
import { array, flag, type Infer, input, nullable, object } from './schema.ts';

const RestoreDiskSchema = object({
  id: { ...text, description: 'The id that it has as a backup disk' },
  name: text,
  from: text,
  house: text,
  songs: count,
  bytes: count,
  missing: {
    ...object({ songs: count, bytes: count, ...forEachCount(OFFERED_COUNTS, () => count) }),
    description: 'What the library never had. `playlistSongs` only counts additions to playlists that it has.',
  },
  backup: { ...nullable(text), description: 'The backup of user data to restore' },
  isPrivate: { ...flag, description: 'Whether that backup is from a private house' },
  offered: { ...flag, description: 'Whether something is missing that nobody has dismissed; false while `isBusy`' },
  isBackupDisk: { ...flag, description: 'Whether this computer backs up to it' },
});
export type RestoreDiskJson = Infer<typeof RestoreDiskSchema>;

const RestoreDisksSchema = object({
  disks: array(RestoreDiskSchema),
  isBusy: { ...flag, description: 'Whether a scan or a restore is under way, so that `missing` may still shrink' },
  isLooking: { ...flag, description: 'Whether a slow disk is still being read, so that the list may still grow' },
  to: { ...text, description: 'The suggested folder to restore to' },
  free: { ...nullable(count), description: 'The free bytes there, if that is known' },
});
export type RestoreDisksJson = Infer<typeof RestoreDisksSchema>;

export const restoreOfferRoutes = {
  'GET /api/restore/disks': {
    summary: 'Compare the backups on connected disks, or those in one folder, with the library. It writes nothing.',
    audience: 'machine',
    scope: 'none',
    query: input({}, { from: diskPath }),
    response: RestoreDisksSchema,
  },
  'POST /api/restore/disks/dismiss': {
    summary: 'Stop offering a backup, until the next restore of its library',
    audience: 'machine',
    scope: 'none',
    body: input({ from: diskPath }),
    response: RestoreDisksSchema,
  },
} as const satisfies Routes;
