// Lists or restores the music on a backup disk. Only --only-missing needs a running peer. The disk is read through a
// gate (storage/gate), which gives up on file calls that get no answer.
import { resolve } from 'node:path';
import { displayPath } from '../../../lib/system/path-bytes.ts';
import { inhibitSleep } from '../../../lib/system/stay-awake.ts';
import { DiskRestore, planDiskRestore } from '../../../peer/recovery/disk/disk-restore.ts';
import { countDeleted, filesOf, pathsFor } from '../../../peer/recovery/disk/house-files.ts';
import { chooseHouse, type DiskHouse, housesOn } from '../../../peer/recovery/disk/houses.ts';
import { RestoreJob } from '../../../peer/recovery/restore-job.ts';
import { withTypedFolders } from '../../../peer/recovery/writable-folder.ts';
import { allGates, withGate } from '../../../storage/gate/gates.ts';
import { Client } from '../../client.ts';
import { FAILED } from '../../exit.ts';
import { followJob } from '../../follow-job.ts';
import { dataFolder, type DataOptions } from '../../options/data-folder.ts';
import { print } from '../../output/print.ts';
import { isIncomplete, progressText, restoredText } from '../../output/recovery.ts';
import { formatBytes, plural, printable } from '../../output/text.ts';
import { followRestore } from './follow-restore.ts';

export interface RestoreFromOptions extends DataOptions {
  readonly to?: string;
  readonly house?: string;
  readonly onlyMissing?: boolean;
  readonly deleted?: boolean;
  readonly json?: boolean;
}

function houseText({ computers, usedAtMs }: DiskHouse): string {
  const date = new Date(usedAtMs).toLocaleDateString('en-GB', { dateStyle: 'long' });
  return printable(`from ${computers.join(', ') || 'one computer'}, last used on ${date}`);
}

/** Mentions what else the disk has: songs that left the library, and the libraries of other houses. A disk doesn't
 *  record why a song left. */
async function printLeftOut(disk: string, chosen: DiskHouse, deleted: number): Promise<void> {
  if (deleted > 0)
    print(
      `The disk also has ${plural(deleted, 'song')} (deleted or no longer shared). ` +
        `To include ${deleted === 1 ? 'it' : 'them'}, add --deleted`,
    );
  for (const other of (await housesOn(disk)).filter(({ id }) => id !== chosen.id))
    print(
      `The disk also has another library (${plural(other.songs, 'song')} ${houseText(other)}). To choose it, add --house ${other.id}`,
    );
}

async function list(disk: string, options: RestoreFromOptions): Promise<void> {
  const house = await chooseHouse(disk, options.house);
  const files = await withTypedFolders(house.folders, () => filesOf(house));
  const pathOf = pathsFor(files);
  const songs = files
    .filter(({ isSong, isDeleted }) => isSong && (options.deleted || !isDeleted))
    .map((file) => ({ path: displayPath(pathOf(file)), bytes: file.bytes, deleted: file.isDeleted }))
    .sort((a, b) => (a.path < b.path ? -1 : 1));

  if (options.json) return print(JSON.stringify({ house: house.id, houses: await housesOn(disk), songs }));
  for (const { path, deleted } of songs) print(`${printable(path)}${deleted ? ' (deleted)' : ''}`);
  const size = formatBytes(songs.reduce((sum, { bytes }) => sum + bytes, 0));
  print(`\n${plural(songs.length, 'song')} (${size}) ${houseText(house)}. To check and restore them, add --to DIR`);
  await printLeftOut(disk, house, options.deleted ? 0 : countDeleted(files));
}

/** @param more further fields for the JSON output */
export async function restoreFrom(typed: string, options: RestoreFromOptions, more?: object): Promise<void> {
  const { to, house, deleted, json } = options;
  const from = resolve(typed);
  if (to === undefined) return withGate(from, () => list(from, options));

  if (options.onlyMissing) {
    // Only the running peer knows what the library has.
    const client = await Client.local(dataFolder(options));
    const body = { from, to: resolve(to), house, onlyMissing: true };
    const result = await followRestore(client, await client.api('POST /api/restore', { body }), json);
    if (isIncomplete(result)) process.exitCode = FAILED;
    return print(json ? JSON.stringify({ ...result, ...more }) : restoredText(result));
  }

  const plan = await planDiskRestore({ from, to: resolve(to), house, withDeleted: deleted }, []);
  const disk = new DiskRestore(plan, dataFolder(options));
  const job = new RestoreJob(disk);
  // `inhibitSleep()` keeps the computer awake from here on, and returns the function that ends this.
  void job.finished.then(inhibitSleep());

  const result = await followJob(job.progress, {
    read: async () => job.progress,
    cancel: async () => {
      void job.cancel();
      for (const gate of allGates()) if (gate.presence === 'slow') gate.giveUp();
      return job.progress;
    },
    textOf: progressText,
    isQuiet: json === true,
  });

  // Without a peer the music folders are unknown, so the advice about them is left out.
  print(json ? JSON.stringify({ ...result, ...more }) : restoredText({ ...result, shared: true }));
  if (isIncomplete(result)) process.exitCode = FAILED;
  if (!json && result.state === 'done') await withGate(from, () => printLeftOut(from, plan.house, disk.skippedDeleted));
}
