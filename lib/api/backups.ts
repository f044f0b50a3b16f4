// Routes for previewing a backup, restoring one person or playlist from it, recovering a damaged database, and saving
// to or restoring from a backup disk. Partial restores have routes of their own, because an older release would ignore
// a new field and restore everything.
import { QUERY_CHARACTERS_MAX } from '../limits.ts';
import { count, diskPath, id, personName, profile, text, time } from './fields.ts';
import { MergedSchema, restoreChoiceFields, RestoreSchema } from './recovery.ts';
import type { Routes } from './route.ts';
import { array, flag, type Infer, input, nullable, object, oneOf, string } from './schema.ts';
import { password } from './users.ts';

const PreviewSchema = object({
  createdAtMs: time,
  people: array(
    object({
      name: text,
      likes: count,
      plays: count,
      alarms: count,
      playlists: array(object({ id, name: text, songs: count, isPrivate: flag })),
    }),
  ),
});
export type BackupPreviewJson = Infer<typeof PreviewSchema>;

const DataOnDiskSchema = object(
  {
    withData: { ...flag, description: 'Whether unencrypted backups of user data are saved on the backup disk' },
    folder: text,
    savedAtMs: { ...nullable(time), description: 'Null if there is no backup yet, or the disk is disconnected' },
    error: { ...nullable(text), description: 'Why the latest attempt failed' },
  },
  { isOutranked: { ...flag, description: 'Set if a restore would choose earlier user data that this house lacks' } },
);
export type DataOnDiskJson = Infer<typeof DataOnDiskSchema>;

const DiskBackupSchema = object({
  path: text,
  house: text,
  createdAtMs: time,
  hasMusic: { ...flag, description: 'Whether the disk also has music of this house' },
  items: { ...count, description: 'Playlists, their songs, likes, plays and other records' },
  people: array(text),
  incompleteStations: array(text, { description: 'Stations whose addresses were saved without a possible secret' }),
  isPrivate: { ...flag, description: 'Whether it is from a private network, and can only be restored into one' },
  accounts: array(object({ name: text, rank: oneOf(['member', 'owner']) })),
});
export type DiskBackupJson = Infer<typeof DiskBackupSchema>;

const BackupDiskSchema = object({
  hasMusic: flag,
  backups: array(DiskBackupSchema, { description: 'The latest of each installation, the best one to restore first' }),
  unreadable: array(text, { description: 'Backups and folders that are damaged or may not be read' }),
});
export type BackupDiskJson = Infer<typeof BackupDiskSchema>;

const RebuiltSchema = object(
  {
    question: {
      ...nullable(oneOf(['goPrivate', 'owner', 'samePeople'])),
      description: 'If set, nothing was restored yet. Ask the person, and repeat the request with this field.',
    },
    people: array(text, { description: "The backup's people. With a question, its accounts or the namesakes here." }),
    data: { ...nullable(MergedSchema), description: 'Null if no user data was merged' },
    music: nullable(RestoreSchema),
    invitations: array(object({ name: text, path: text }), { description: 'As from POST /api/invitations' }),
  },
  { ownerExists: { ...flag, description: 'Set if the question is for the login that an interrupted rebuild created' } },
);
export type RebuiltJson = Infer<typeof RebuiltSchema>;

const DatabaseRecoverySchema = object(
  {
    state: {
      ...oneOf(['none', 'restarting', 'running', 'owner', 'done']),
      description: 'With `owner`, nobody can log in yet. Send `owner` to POST /api/database/recover.',
    },
    damagedFolder: { ...nullable(text), description: 'Where the damaged database is kept' },
    backup: { ...nullable(text), description: 'The path of the latest intact daily backup' },
    isBackupRestored: flag,
    hasOtherComputers: flag,
    people: array(text, { description: 'The people to choose the owner from' }),
    invitations: array(object({ name: text, path: text }), { description: 'Only in the response to `owner`' }),
  },
  {
    hasFailed: {
      ...flag,
      description:
        "Set with `done` if the daily backup couldn't be restored. POST /api/database/recover then finishes, or responds with the cause.",
    },
  },
);
export type DatabaseRecoveryJson = Infer<typeof DatabaseRecoverySchema>;

const name = string({ minLength: 1, maxLength: QUERY_CHARACTERS_MAX });
const automatic = input({ automatic: { ...name, description: 'The name of an automatic backup' } });
const backup = { ...diskPath, description: 'The `path` of one of the backups on the disk' };
const part = input(
  {},
  {
    ...restoreChoiceFields,
    only: { ...profile, description: "Only this person's data" },
    playlist: { ...name, description: 'Only the playlist with this name or ID' },
  },
);

const rebuild = input(
  { from: diskPath },
  {
    to: { ...diskPath, description: 'Where to restore and share the music. Without it, only user data is restored.' },
    house: string({ maxLength: 64, description: "Which library on the disk. Default: the backup's." }),
    backup,
    onlyMissing: { ...flag, description: 'Skip songs with a readable original, and deleted playlists and likes' },
    goPrivate: { ...flag, description: 'Make an open house private if the backup is from a private one' },
    owner: input({ name: personName, password }),
    samePeople: { ...flag, description: 'Confirms that namesakes here may get private data' },
  },
);
export type RebuildRequest = Infer<typeof rebuild>;

export const backupRoutes = {
  'POST /api/backup/upload/preview': {
    summary: 'List the people and playlists in a backup that is sent as the body',
    audience: 'machine',
    scope: 'none',
    upload: true,
    response: PreviewSchema,
  },
  'POST /api/backup/upload/part': {
    summary: 'Restore one person or playlist from a backup that is sent as the body',
    audience: 'machine',
    scope: 'none',
    query: part,
    upload: true,
    response: MergedSchema,
  },
  'POST /api/backups/preview': {
    summary: 'List the people and playlists in an automatic backup',
    audience: 'machine',
    scope: 'none',
    body: automatic,
    response: PreviewSchema,
  },
  'POST /api/backups/part': {
    summary: 'Restore one person or playlist from an automatic backup',
    audience: 'machine',
    scope: 'none',
    query: part,
    body: automatic,
    response: MergedSchema,
  },
  'POST /api/database/recover': {
    summary: 'Recover a damaged database, which restarts the peer, or finish that. An intact one is refused.',
    audience: 'machine',
    scope: 'none',
    body: input({}, { owner: input({ name: personName, password }) }),
    response: DatabaseRecoverySchema,
  },
  'GET /api/database/recovery': {
    summary: "Show the progress or result of the database's recovery",
    audience: 'machine',
    scope: 'none',
    response: DatabaseRecoverySchema,
  },
  'GET /api/storage/data': {
    summary: 'Show whether the backup disk gets backups of user data',
    audience: 'machine',
    scope: 'none',
    response: DataOnDiskSchema,
  },
  'POST /api/storage/data': {
    summary: 'Start or stop saving unencrypted backups of user data on the backup disk',
    audience: 'machine',
    scope: 'none',
    body: input({ withData: flag }),
    response: DataOnDiskSchema,
  },
  'POST /api/backup-disk/list': {
    summary: 'List the backups of user data on a backup disk',
    audience: 'machine',
    scope: 'none',
    body: input({ from: diskPath }),
    response: BackupDiskSchema,
  },
  'POST /api/backup-disk/restore': {
    summary: "Restore user data from a backup disk. An open network refuses a private network's data.",
    audience: 'machine',
    scope: 'none',
    query: part,
    body: input({ from: diskPath, backup }, { onlyMissing: { ...flag, description: 'Skip what was deleted here' } }),
    response: MergedSchema,
  },
  'POST /api/backup-disk/rebuild': {
    summary:
      'Restore data and music from a backup disk. Only a house without accounts gets `owner` and invitations. Repeat an interrupted request to finish it.',
    audience: 'machine',
    scope: 'none',
    body: rebuild,
    response: RebuiltSchema,
  },
  'POST /api/backup-disk/setup': {
    summary:
      'Restore and share the music on a backup disk. With `backup`, first restore privacy, accounts and user data.',
    audience: 'machine',
    scope: 'none',
    body: input(
      { from: diskPath, to: diskPath },
      {
        backup,
        passwords: array(input({ name, password: string({ maxLength: 1_000 }) }), {
          maxItems: 1_000,
          description: 'A new password for each account in the backup',
        }),
      },
    ),
    response: RestoreSchema,
  },
} as const satisfies Routes;
