// Remembers the latest restore from a disk, and which offers to restore a backup people have dismissed. Both are kept
// in files, because a restore needs no running peer.
import { join } from 'node:path';
import { exists, makeFolder, saveFile } from '../../../storage/files/durable.ts';
import { readFile, rm } from '../../../storage/gate/fs.ts';

type Folders = Readonly<Record<'from' | 'to', string>>;
type BackupIds = Readonly<Record<'house' | 'id', string>>;

const latestFile = (data: string): string => join(data, 'restored', 'latest.json');
const dismissals = (data: string, house: string): string => join(data, 'restored', 'dismissed', house);

/** A restore also ends its library's dismissals, so that the rest is offered if it is interrupted. */
export async function noteRestore(data: string, { from, to, house }: Folders & { house: string }): Promise<void> {
  await saveFile(latestFile(data), JSON.stringify({ from, to }));
  await rm(dismissals(data, house), { recursive: true, force: true });
}

export const latestRestore = (data: string): Promise<Folders | undefined> =>
  readFile(latestFile(data), 'utf8')
    .then((text) => JSON.parse(text) as Folders)
    .then(({ from, to }) => (typeof from === 'string' && typeof to === 'string' ? { from, to } : undefined))
    .catch(() => undefined);

export async function dismiss(data: string, { house, id }: BackupIds): Promise<void> {
  await makeFolder(dismissals(data, house));
  await saveFile(join(dismissals(data, house), id), '');
}

export const isDismissed = (data: string, { house, id }: BackupIds): Promise<boolean> =>
  exists(join(dismissals(data, house), id));
