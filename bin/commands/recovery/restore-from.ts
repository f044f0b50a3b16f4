// Lists or restores the music on a backup disk, without a running peer.
import { resolve } from 'node:path';
import { displayPath } from '../../../lib/system/path-bytes.ts';
import { inhibitSleep } from '../../../lib/system/stay-awake.ts';
import { destinationsIn } from '../../../peer/recovery/destinations.ts';
import { DiskContents, pathFromTagsOf } from '../../../peer/recovery/disk-contents.ts';
import { DiskRestore, planDiskRestore } from '../../../peer/recovery/disk-restore.ts';
import { chooseHouse, type DiskHouse, housesOn } from '../../../peer/recovery/disk/houses.ts';
import { FAILED } from '../../exit.ts';
import { followJob } from '../../follow-job.ts';
import { progressText, restoredText } from '../../output/recovery.ts';
import { formatBytes, plural, printable } from '../../output/text.ts';

export interface RestoreFromOptions {
  readonly to?: string;
  readonly house?: string;
  readonly deleted?: boolean;
  readonly json?: boolean;
}

const print = (text: string): void => void process.stdout.write(`${text}\n`);

function houseText({ computers, usedAtMs }: DiskHouse): string {
  const date = new Date(usedAtMs).toLocaleDateString('en-GB', { dateStyle: 'long' });
  return printable(`from ${computers.join(', ') || 'one computer'}, last used on ${date}`);
}

async function printLeftOut(disk: string, chosen: DiskHouse, deleted: number): Promise<void> {
  if (deleted > 0) print(`The disk also has ${plural(deleted, 'deleted song')}. To include them, add --deleted`);
  for (const other of (await housesOn(disk)).filter(({ id }) => id !== chosen.id))
    print(
      `The disk also has another library (${plural(other.songs, 'song')} ${houseText(other)}). To choose it, add --house ${other.id}`,
    );
}

async function list(disk: string, options: RestoreFromOptions): Promise<void> {
  const house = await chooseHouse(disk, options.house);
  const all: { path: string; bytes: number; deleted: boolean }[] = [];
  const contents = await DiskContents.of(house);
  const [current, skipped] = [new Set<string>(), new Set<string>()];
  await contents.each(async (song) => {
    (song.isDeleted && !options.deleted ? skipped : current).add(song.id);
    for (const { name } of destinationsIn('', song.names)) {
      const path = displayPath(name?.path ?? (await pathFromTagsOf(song)));
      all.push({ path, bytes: song.bytes, deleted: song.isDeleted });
    }
  });
  const songs = all.filter(({ deleted }) => options.deleted || !deleted).sort((a, b) => (a.path < b.path ? -1 : 1));
  if (options.json) return print(JSON.stringify({ house: house.id, houses: await housesOn(disk), songs }));
  for (const { path, deleted } of songs) print(`${printable(path)}${deleted ? ' (deleted)' : ''}`);
  const size = formatBytes(songs.reduce((sum, { bytes }) => sum + bytes, 0));
  print(`\n${plural(songs.length, 'song')} (${size}) ${houseText(house)}. To check and restore them, add --to DIR`);
  await printLeftOut(disk, house, [...skipped].filter((id) => !current.has(id)).length);
}

/** @param more further fields for the JSON output */
export async function restoreFrom(typed: string, options: RestoreFromOptions, more?: object): Promise<void> {
  const { to, house, deleted, json } = options;
  const from = resolve(typed);
  if (to === undefined) return list(from, options);
  const plan = await planDiskRestore({ from, to: resolve(to), house, withDeleted: deleted }, []);
  const job = new DiskRestore(plan);
  void job.finished.then(inhibitSleep());
  const result = await followJob(job.progress, {
    read: async () => job.progress,
    cancel: () => job.cancel().then(() => job.progress),
    textOf: progressText,
    isQuiet: json === true,
  });
  // Without a peer the music folders are unknown, so the advice about them is left out.
  print(json ? JSON.stringify({ ...result, ...more }) : restoredText({ ...result, shared: true }));
  if (!json) await printLeftOut(from, plan.house, job.skippedDeleted.size);
  if (result.state !== 'done' || result.missing > 0) process.exitCode = FAILED;
}
