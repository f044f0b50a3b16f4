// Reads a backup disk as ordinary files. It uses neither the disk's index nor any of the product's code.
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { type Disks, filesBelow, read } from '../disks.ts';
import type { Model } from '../model.ts';
import { extrasIn } from './extras.ts';
import { type BackupFile, type Contents, summaryOf } from './model.ts';

export const BACKUP = 'spotify-peer backup';
export const MUSIC = join(BACKUP, 'Music');
const DELETED = join(BACKUP, 'Deleted');

/** The fields of docs/reference/backup-format.md that the stories use. */
interface BackupRecord {
  readonly type?: string;
  readonly id: string;
  readonly name: string;
  readonly items: readonly { readonly song: string }[];
}

function summaryIn(backup: Buffer, model: Model): string {
  const lines = gunzipSync(backup).toString().trim().split('\n');
  const records = lines.map((line) => JSON.parse(line) as BackupRecord);
  const all = (type: string): BackupRecord[] => records.filter((record) => record.type === type);
  return summaryOf({
    likes: new Set(all('like').map(({ id }) => model.titleOf(id))),
    playlists: new Map(all('playlist').map(({ name, items }) => [name, items.map(({ song }) => model.titleOf(song))])),
    stations: new Set(all('station').map(({ name }) => name)),
  });
}

/** Another thread may be moving a file, so this repeats a reading until the disk had the same files throughout. */
function steadily<T>(folder: string, reading: () => T): T {
  for (;;) {
    const before = filesBelow(folder).join();
    const result = reading();
    if (filesBelow(folder).join() === before) return result;
  }
}

const songsIn = (folder: string, disks: Disks): BackupFile[] =>
  [MUSIC, DELETED].flatMap((part) =>
    disks.originalsIn(join(folder, part)).map((found) => ({ ...found, isInMusic: part === MUSIC })),
  );

export const songsOn = (folder: string, disks: Disks): BackupFile[] => steadily(folder, () => songsIn(folder, disks));

export function stampsOn(folder: string): Map<string, string> {
  const stamps = new Map<string, string>();
  for (const path of filesBelow(folder)) {
    const stats = statSync(path, { throwIfNoEntry: false });
    if (stats?.isFile()) stamps.set(path.slice(folder.length + 1), `${stats.size} ${stats.mtimeMs}`);
  }
  return stamps;
}

export function contentsOf(folder: string, disks: Disks, model: Model): Contents {
  return steadily(folder, () => {
    const stamps = stampsOn(folder);
    const data = new Map<string, string>();
    for (const name of stamps.keys()) {
      const backup = name.endsWith('.jsonl.gz') && read(join(folder, name));
      if (backup) data.set(join(folder, name), summaryIn(backup, model));
    }
    const extras = { inMusic: extrasIn(join(folder, MUSIC)), inDeleted: extrasIn(join(folder, DELETED)) };
    return { files: songsIn(folder, disks), extras, data, stamps };
  });
}
