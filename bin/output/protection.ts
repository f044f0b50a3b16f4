// How many songs are protected, and what stands in the way of the others.
import type { ProtectionJson } from '../../lib/api/protection.ts';
import { shortId } from '../../lib/ids.ts';
import { program } from '../program.ts';
import { backupDiskLines, dateOf, type Paint } from './backup-disks.ts';
import { plural, printable } from './text.ts';

export const offlineText = ({ id, name, seenAtMs }: ProtectionJson['offline'][number]): string =>
  `${printable(name) || shortId(id)}, which is offline (last seen ${dateOf(seenAtMs)})`;

/** A disk that has yet to catch up, or to be confirmed, says itself what it needs. */
const willCatchUp = ({ backupDisks, backupDisk }: ProtectionJson): boolean =>
  backupDisks
    ? backupDisks.some(
        ({ state, songsLeft, isSameDisk, mayBeSeparate }) =>
          mayBeSeparate || (songsLeft > 0 && state !== 'full' && !isSameDisk),
      )
    : backupDisk !== null;

/** Empty for a running peer that is older than this command. */
export function protectionLines(protection: ProtectionJson | undefined, warn?: Paint, hasOffers = false): string[] {
  if (!protection) return [];
  const { songs, total, playable, withoutSpare, sameDisk, offline } = protection;
  if (total === 0) return backupDiskLines(protection, warn);
  const needsDisk = songs < total && !willCatchUp(protection);
  const count = hasOffers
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
    ...backupDiskLines(protection, warn),
    ...(needsDisk ? [`To add a backup disk: ${program} storage --full-copy --folder DIR`] : []),
  ];
}
