// Text for the contents of a backup, and for the user data on a backup disk.
import type { BackupPreviewJson, DataOnDiskJson, DiskBackupJson } from '../../lib/api/backups.ts';
import type { StorageJson } from '../../lib/api/copies.ts';
import { runHere } from './advice.ts';
import { plural, printable } from './text.ts';

const dateText = (atMs: number): string => new Date(atMs).toLocaleDateString('en-GB', { dateStyle: 'long' });

export function previewText({ createdAtMs, people }: BackupPreviewJson): string {
  const lines = people.flatMap(({ name, playlists, likes, plays, alarms }) => [
    `${name}: ${plural(playlists.length, 'playlist')}, ${plural(likes, 'like')}, ${plural(plays, 'play')}, ${plural(alarms, 'alarm')}`,
    ...playlists.map((one) => `  ${one.name} (${plural(one.songs, 'song')}${one.isPrivate ? ', private' : ''})`),
  ]);
  return [
    `Backup of ${dateText(createdAtMs)}`,
    ...lines.map((line) => printable(line)),
    '\nTo restore part of it, use --only NAME or --playlist NAME without --list.',
  ].join('\n');
}

export const diskBackupText = ({ people, createdAtMs, items }: DiskBackupJson): string =>
  printable(
    `playlists, likes and history of ${people.join(', ')} (${plural(items, 'item')}, ${dateText(createdAtMs)})`,
  );

export function dataOnDiskText(
  { withData, savedAtMs, error, isOutranked }: DataOnDiskJson,
  { diskId, isFolderMissing }: StorageJson,
): string {
  const command = diskId ? 'backup-disk add DIR --with-data' : 'storage --with-data';
  if (!withData) return `off; to save playlists, likes and history there too, ${runHere(command)}`;
  if (isFolderMissing) return 'paused until its disk is connected';
  if (error !== null) return `could not be saved (${printable(error)})`;
  if (isOutranked)
    return `saved, but a restore would choose the disk's earlier ones; to combine them, ${runHere('restore --from DISK --with-data')}`;
  return `on, unencrypted; ${savedAtMs === null ? 'nothing saved yet' : `last saved on ${dateText(savedAtMs)}`}`;
}
