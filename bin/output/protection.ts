// How many songs are protected, and what stands in the way of the others.
import type { BackupDiskJson, ProtectionJson } from '../../lib/api/protection.ts';
import { shortId } from '../../lib/ids.ts';
import { program } from '../program.ts';
import { plural, printable } from './text.ts';

const dateOf = (atMs: number): string => new Date(atMs).toLocaleDateString('en-GB', { dateStyle: 'medium' });

export const offlineText = ({ id, name, seenAtMs }: ProtectionJson['offline'][number]): string =>
  `${printable(name) || shortId(id)}, which is offline (last seen ${dateOf(seenAtMs)})`;

export const onlyThereText = (songs: number): string =>
  `The unplugged disk has the last ${songs === 1 ? 'copy' : 'copies'} of ${plural(songs, 'song')}. Don't erase it.`;

type Paint = (line: string) => string;

export function backupDiskLines(disk: BackupDiskJson | null | undefined, warn: Paint = String): string[] {
  if (!disk) return [];
  const { state, seenAtMs, onlyThere } = disk;
  if (state === 'same-disk')
    return [
      warn("The copies seem to be on the music's own disk, so they won't survive its failure. Choose another disk."),
    ];
  if (seenAtMs === null) return [];
  return [
    state === 'overdue'
      ? warn(`The backup disk hasn't been seen since ${dateOf(seenAtMs)}, so it no longer counts. Connect it.`)
      : `The backup disk is unplugged (last seen ${dateOf(seenAtMs)}).`,
    ...(onlyThere > 0 ? [warn(onlyThereText(onlyThere))] : []),
  ];
}

/** Empty for a running peer that is older than this command. */
export function protectionLines(protection: ProtectionJson | undefined, warn?: Paint): string[] {
  if (!protection) return [];
  const { songs, total, playable, withoutSpare, sameDisk, offline, isOnlyComputer, backupDisk } = protection;
  if (total === 0) return backupDiskLines(backupDisk, warn);
  const needsDisk = isOnlyComputer && songs < total && backupDisk === null;
  return [
    `${songs.toLocaleString('en')} of ${plural(total, 'song')} safe, ${playable.toLocaleString('en')} playable right now`,
    ...offline.map((computer) => `That counts ${offlineText(computer)}.`),
    ...(withoutSpare > 0
      ? [
          `${plural(withoutSpare, 'song is', 'songs are')} on more than one computer, but only in music folders, with no separate copy yet.`,
        ]
      : []),
    ...(sameDisk > 0
      ? [`${plural(sameDisk, 'song has', 'songs have')} a copy, but it may be on the same disk or file server.`]
      : []),
    ...backupDiskLines(backupDisk, warn),
    ...(needsDisk ? [`To add a backup disk: ${program} storage --full-copy --folder DIR`] : []),
  ];
}
