// The rule for extras: one that has reached a backup disk stays in its Music folder until a person changes it or deletes
// songs of its album, and an earlier version stays in Deleted. It imports nothing from the product.
import { join } from 'node:path';
import { filesBelow, read } from '../disks.ts';
import type { Model } from '../model.ts';
import type { Breach } from '../rules.ts';
import type { BackupDisk, Contents, Extra } from './model.ts';

/** The texts of the extras below a folder. */
export const extrasIn = (folder: string): string[] =>
  filesBelow(folder).flatMap((path) => (path.endsWith('.pdf') && read(path)?.toString()) || []);

export const pathOfExtra = (music: string, { album, name }: Extra): string => join(music, album, 'Scans', name);

const hasLostSongs = (model: Model, { album }: Extra): boolean =>
  model.networks.some(({ deletedSongs }) => [...deletedSongs.keys()].some((song) => model.song(song).album === album));

/** The extras that a restore from this disk has to bring back. On a disk that was full, they may have made way. */
export const owedExtras = ({ seenExtras, wasFull }: BackupDisk): Extra[] =>
  wasFull ? [] : [...seenExtras].filter(({ isWithdrawn, mayFollowSongs }) => !isWithdrawn && !mayFollowSongs);

/** Applies the rule, and records the extras that have reached the disk. */
export function lostExtras(model: Model, disk: BackupDisk, { extras }: Pick<Contents, 'extras'>): Breach[] {
  disk.wasFull ||= disk.limitBytes !== undefined;
  const breaches: Breach[] = [];

  for (const extra of model.extras) {
    const isInMusic = extras.inMusic.includes(extra.text);
    const isInDeleted = extras.inDeleted.includes(extra.text);
    extra.mayFollowSongs ||= hasLostSongs(model, extra);
    if (isInMusic) disk.seenExtras.add(extra);
    if (isInMusic || !disk.seenExtras.has(extra) || extra.mayFollowSongs) continue;

    if (isInDeleted && !extra.isWithdrawn)
      breaches.push({ rule: 'loss', text: `"${extra.text}" is in Deleted on ${disk.name}, but nobody deleted it.` });
    if (!isInDeleted && !disk.wasFull)
      breaches.push({ rule: 'loss', text: `"${extra.text}" was backed up, but is gone from ${disk.name}.` });
  }
  return breaches;
}
