// Actions in which backup disks catch up, run out of space, or meet a mass deletion.
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { action, computersThat, quoted, withEach, type World } from '../../action.ts';
import { soundSongs, SPARES_POLLS_MIN } from '../../actions/spares.ts';
import { stuck } from '../../checks.ts';
import { read, SONG_BYTES_MAX } from '../../disks.ts';
import type { Holding } from '../../model.ts';
import { type Breach, BreachError } from '../../rules.ts';
import { MUSIC, stampsOn } from '../contents.ts';
import type { BackupDisk, BackupFile } from '../model.ts';
import { bytesBelow, RESERVE_BYTES } from '../space.ts';
import { disksThat, reportOn } from './plugging.ts';

const FREE_BYTES: Readonly<Record<string, number>> = {
  'almost nothing': RESERVE_BYTES / 4,
  'room for one song': RESERVE_BYTES + 1.5 * SONG_BYTES_MAX,
};
/** A full disk is tried again after this long. */
const RETRY_MS = 60_000;

/** Albums of several computers that want one folder get numbers, on a disk and in a restored music folder. */
const nameIn = (folder: string, path: string): string => relative(folder, path).replaceAll(/ \(\d+\)/g, '');

/** A disk has each song once, with its current tags and under its own name, or else says how much space it needs. */
async function behind(world: World, disk: BackupDisk): Promise<Breach[]> {
  const { house, model } = world;
  const { state, neededBytes = 0, canUnplug, error, userData } = (await reportOn(world, disk)) ?? {};
  if (userData === 'pending')
    await house.client(disk.computer).api('POST /api/storage/disks/data/save', { body: { id: disk.id as string } });
  if (!canUnplug || error) return stuck(`${disk.name} stays ${state}. ${error ?? ''}`);
  if (state === 'full' && neededBytes > 0 && disk.limitBytes !== undefined) return [];
  const files = house.contentsOf(disk).files.filter(({ isInMusic }) => isInMusic);
  const nameOf = ({ path }: BackupFile): string => nameIn(join(house.places.folderOf(disk), MUSIC), path);
  const copiesOf = ({ computer, song, path }: Holding): BackupFile[] => {
    const name = nameIn(house.places.musicOf(computer), path);
    const equal = files.filter((file) => file.song === song && read(file.path)?.equals(read(path) as Buffer));
    const named = equal.filter((file) => nameOf(file) === name);
    if (named.length > 0 || model.song(song).owners.size === 1) return named;
    // A file that two computers have at different depths is stored once, under the shorter path.
    return equal.filter((file) => name.endsWith(sep + nameOf(file)));
  };
  const songs = soundSongs(world, disk.computer);
  for (const original of model.holdings) {
    if (original.kind !== 'original' || !songs.includes(original.song)) continue;
    const { length } = copiesOf(original);
    if (length === 1 || !model.isReachable(original, disk.computer)) continue;
    const text = `${disk.name} is ${state}, but has the file of "${original.song}" from ${original.computer} ${length} times. It has ${quoted(files.map(nameOf))}.`;
    return [{ rule: 'protection', text }];
  }
  return [];
}

export const caughtUp = (world: World, disk: BackupDisk): Promise<void> =>
  world.house.time.until(() => behind(world, disk), { pollsMin: SPARES_POLLS_MIN });

export const CATCHING_UP_ACTIONS = {
  waitForBackups: action({
    weight: 3,
    followUps: ['swapBackupDisks', 'fillBackupDisk', 'deleteMostSongs', 'restoreFromDisk'],
    choices: (model) => (disksThat(model).length > 0 ? [{}] : []),
    tell: () => 'The backup disks are left to catch up.',
    async run(world) {
      const states: string[] = [];
      for (const { disk: name } of disksThat(world.model)) {
        const disk = world.model.backupDisk(name);
        await caughtUp(world, disk);
        states.push(`${name} is ${(await reportOn(world, disk))?.state}.`);
      }
      return states.join(' ');
    },
  }),

  saveUserData: action({
    weight: 2,
    followUps: ['unlike', 'swapBackupDisks', 'rebuildWithData'],
    choices: (model) => disksThat(model),
    tell: ({ computer, disk }) => `${computer} saves the user data on ${disk}.`,
    async run({ house, model }, { computer, disk: name }) {
      const client = house.client(computer);
      const disk = model.backupDisk(name);
      // These are the routes of earlier releases, which only know the disk that was chosen last.
      await client.api('POST /api/storage/folder', { body: { folder: house.places.folderOf(disk) } });
      const { error, savedAtMs } = await client.api('POST /api/storage/data', { body: { withData: true } });
      Object.assign(disk, { withData: true, hadConsent: true });
      if (error || (savedAtMs === null && model.networkOf(computer).likes.size > 0))
        throw new BreachError({ rule: 'protection', text: `Nothing is saved. It says: ${error}` });
    },
  }),

  fillBackupDisk: action({
    weight: 2,
    followUps: ['addAlbum', 'addAlbum', 'retag', 'restart'],
    choices: (model) => withEach(disksThat(model), 'left', () => Object.keys(FREE_BYTES)),
    tell: ({ disk, left }) => `Someone fills ${disk} with videos, also among its songs, and leaves ${left}.`,
    async run({ house, model }, { disk: name, left }) {
      const disk = model.backupDisk(name);
      const folder = house.places.folderOf(disk);
      for (const place of new Set([folder, ...house.contentsOf(disk).files.map(({ path }) => dirname(path))])) {
        mkdirSync(place, { recursive: true });
        writeFileSync(join(place, 'holiday.mov'), 'a video');
      }
      for (const [path, stamp] of stampsOn(folder)) if (path.endsWith('.mov')) disk.foreignFiles.set(path, stamp);
      disk.limitBytes = bytesBelow(folder) + (FREE_BYTES[left] as number);
    },
  }),

  makeRoomOnDisk: action({
    weight: 2,
    choices: (model) => disksThat(model, ({ limitBytes }) => limitBytes !== undefined),
    tell: ({ disk }) => `Someone makes room on ${disk}, and it catches up.`,
    async run(world, { disk: name }) {
      const disk = world.model.backupDisk(name);
      disk.limitBytes = undefined;
      await world.house.time.skip(RETRY_MS);
      await caughtUp(world, disk);
    },
  }),

  deleteMostSongs: action({
    weight: 1.5,
    followUps: ['passMonth', 'swapBackupDisks', 'restoreFromDisk', 'emptyTrash', 'restoreDeleted'],
    choices: (model) =>
      computersThat(model, ({ name }) => {
        const songs = new Set(model.originalsOn(name).map(({ song }) => song));
        return 2 * (songs.size - 1) > model.playableOn(name).length && model.backupDisksOf(name).length > 0;
      }),
    tell: ({ computer }) => `All songs but one are deleted on ${computer}.`,
    async run({ house, model }, { computer }) {
      const [kept, ...others] = model.originalsOn(computer);
      for (const { song, path } of others.filter((file) => file.song !== kept?.song)) {
        rmSync(path);
        model.deleteFile(computer, song);
      }
      await house.rescan(computer);
    },
  }),
};
