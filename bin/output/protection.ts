// Describes how many songs are safe, and why the others aren't.
import type { ProtectionJson } from '../../lib/api/protection.ts';
import { shortId } from '../../lib/ids.ts';
import { addDiskAdvice, backupDiskLines, dateOf } from './backup-disks.ts';
import { problemLines, type Report } from './problems.ts';
import type { Colors } from './table.ts';
import { plural, printable } from './text.ts';

export const offlineText = ({ id, name, seenAtMs }: ProtectionJson['offline'][number]): string =>
  `${printable(name) || shortId(id)}, which is offline (last seen ${dateOf(seenAtMs)})`;

export function protectionLines(report: Report, colors?: Colors): string[] {
  const { status, problems, headline } = report;
  const protection = status.copies?.protection;
  if (!protection) return [];

  const { songs, total, playable, withoutSpare, sameDisk, offline } = protection;
  if (total === 0) return backupDiskLines(protection, status, colors?.yellow, problems);

  const needsOtherDisk = problems.some(({ kind }) => kind === 'disk-full' || kind === 'disk-not-separate');
  // The total may be too low while a restore is pending or a scan is running, so "N of N safe" would mislead.
  const isPartial = headline === 'not-restored' || (headline === 'counting' && songs === total);
  const count = isPartial
    ? `${plural(songs, 'song')} backed up among those here so far`
    : `${songs.toLocaleString('en')} of ${plural(total, 'song')} safe`;
  return [
    `${count}, ${playable.toLocaleString('en')} playable right now`,
    ...offline.map((computer) => `That counts ${offlineText(computer)}.`),
    ...(withoutSpare > 0
      ? [
          `${plural(withoutSpare, 'song is', 'songs are')} on more than one computer, but only in music folders, with no separate copy yet.`,
        ]
      : []),
    ...(sameDisk > 0
      ? [`${plural(sameDisk, 'song has', 'songs have')} a copy, but it may be on the same disk or file server.`]
      : []),
    ...backupDiskLines(protection, status, colors?.yellow, problems),
    ...(needsOtherDisk ? [addDiskAdvice()] : []),
    ...problemLines(report, 'backup', { colors }),
  ];
}
