// Actions on backup disks: choosing one, unplugging it, and getting the music back from it.
import { randomUUID } from 'node:crypto';
import { mkdirSync, renameSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { PayloadId } from '../../../lib/ids.ts';
import { readLabel } from '../../../storage/cache/labels.ts';
import { unfinishedWork } from '../../fixtures/settled.ts';
import { action, computersThat, quoted, withEach, type World } from '../action.ts';
import { checkAfterStep, met, protectedCount, stuck } from '../checks.ts';
import { NETWORKS } from '../house.ts';
import type { Computer, Holding, Model } from '../model.ts';
import { type Breach, BreachError } from '../rules.ts';
import { switchOn, unusedComputers } from './computers.ts';
import { discard } from './departures.ts';
import { finished } from './recovery.ts';

/** A running peer looks for its disk every five seconds, and then restarts its session in real time. */
const NOTICING_POLLS_MIN = 300;

const chooseDisk = (weight: number, places: readonly Computer['backupPlace'][]) =>
  action({
    weight,
    followUps: ['waitForSpares'],
    choices: (model) =>
      withEach(
        computersThat(model, ({ backupDisk }) => backupDisk === 'none'),
        'place',
        () => places,
      ),
    tell: ({ computer, place }) => `${computer} keeps a full copy on ${place}.`,
    async run(world, { computer, place }) {
      const { house, model } = world;
      Object.assign(model.computer(computer), { backupDisk: 'plugged', backupPlace: place });
      const folder = house.places.backupOf(computer).plugged;
      mkdirSync(folder, { recursive: true });
      await house.client(computer).api('POST /api/storage/folder', { body: { folder } });
      await house.client(computer).api('POST /api/storage', { body: { fullCopy: true } });
      await met(world, { isRealTime: true });
    },
  });

function moveDisk(to: 'plugged' | 'unplugged', followUps: readonly string[]) {
  const from = to === 'plugged' ? 'unplugged' : 'plugged';
  return action({
    weight: 3,
    followUps,
    choices: (model) =>
      withEach(
        computersThat(model, ({ backupDisk }) => backupDisk === from),
        'state',
        () => ['on', 'off'],
      ),
    tell: ({ computer, state }) =>
      `While ${computer} is ${state}, its backup disk is ${to === 'plugged' ? 'plugged in again' : to}.`,
    async run(world, { computer, state }) {
      const { house, model } = world;
      const folders = house.places.backupOf(computer);
      if (state === 'off') await house.stop(computer);
      renameSync(folders[from], folders[to]);
      Object.assign(model.computer(computer), { backupDisk: to, backupDiskSeenOnDay: model.day });
      if (state === 'off') return switchOn(world, computer);
      await house.time.until(
        async () => {
          const { isFolderMissing } = await house.client(computer).api('GET /api/storage');
          return isFolderMissing === (to === 'unplugged') ? [] : stuck(`${computer} doesn't notice that.`);
        },
        { isRealTime: true, pollsMin: NOTICING_POLLS_MIN },
      );
      return met(world, { isRealTime: true });
    },
  });
}

/** The copies on a computer's backup disk, without those of deleted songs. */
function backedUp(model: Model, computer: string): Holding[] {
  const { deletedSongs } = model.networkOf(computer);
  return model.holdings.filter(
    (each) => each.computer === computer && each.isOnBackupDisk && !deletedSongs.has(each.song),
  );
}

/** A restore reads only the disk. Its labels follow a moment after a deleted song has returned, or a minute later if
 *  writing one has just failed. */
async function relabelled(world: World, computer: string): Promise<void> {
  const check = async (): Promise<Breach[]> => {
    const copies = backedUp(world.model, computer);
    const outdated = new Set(copies.filter(({ isIntact }) => isIntact).map(({ song }) => song));
    for (const { song, path } of copies) {
      const files = await readLabel(dirname(path), basename(path, '.chunks') as PayloadId);
      if (files.length === 0 || files.some(({ state }) => state === 'current')) outdated.delete(song);
    }
    return [...outdated].map((song) => ({ rule: 'loss', text: `The backup disk still calls "${song}" deleted.` }));
  };
  await world.house.time.until(async () => (await unfinishedWork(world.house.peer(computer))).flatMap(stuck));
  await world.house.time.until(check);
  await checkAfterStep(world, { isHurried: true });
}

/** @returns the number of songs that came back. @throws BreachError unless all intact copies do, and only those */
async function restoreDisk(
  world: World,
  { computer, on, to }: Readonly<Record<'computer' | 'on' | 'to', string>>,
  copies: readonly Holding[],
): Promise<number> {
  const { house, model } = world;
  const isPlugged = model.computer(computer).backupDisk === 'plugged';
  const from = house.places.backupOf(computer)[isPlugged ? 'plugged' : 'unplugged'];
  // A disk in a drawer can't know that a deleted song has been restored since.
  await house.client(on).api('POST /api/restore', { body: { from, to, withDeleted: !isPlugged } });
  await finished(world, on, 'restore');
  const files = house.disks.originalsIn(to);
  const wrong = [
    ...copies.filter(({ song, isIntact }) => isIntact && !files.some((file) => file.song === song)),
    ...files.filter(({ isIntact }) => !isIntact),
  ].map(({ song }) => song);
  if (wrong.length === 0) return new Set(files.map(({ song }) => song)).size;
  const said = JSON.stringify(await house.client(on).api('GET /api/restore'));
  throw new BreachError({ rule: 'loss', text: `That doesn't bring back ${quoted(wrong)} intact. It says: ${said}` });
}

/** From now on, the rules expect the lost computer's likes, playlists and stations on the new one. */
async function restoreData({ house, model }: World, lost: string, on: string): Promise<void> {
  const from = house.places.backupOf(lost).plugged;
  const [latest] = (await house.client(on).api('POST /api/backup-disk/list', { body: { from } })).backups;
  if (!latest) throw new BreachError({ rule: 'loss', text: 'The backup disk has no user data.' });
  await house.client(on).api('POST /api/backup-disk/restore', { query: {}, body: { from, backup: latest.path } });
  const { likes, playlists, stations } = model.networkOf(lost);
  Object.assign(model.networkOf(on), structuredClone({ likes, playlists, stations }));
}

const rebuild = ({ weight, withData }: { readonly weight: number; readonly withData: boolean }) =>
  action({
    weight,
    followUps: ['addBackupDisk'],
    choices: (model) =>
      withEach(
        computersThat(
          model,
          ({ name, network, backupPlace, backupDisk }) =>
            (!withData || (backupDisk === 'plugged' && model.networkOf(name).likes.size > 0)) &&
            network + 1 < NETWORKS &&
            backupPlace !== 'its own disk' &&
            backedUp(model, name).length > 0 &&
            [...model.computers.values()].every((other) => other.name === name || other.network !== network),
        ),
        'on',
        () => unusedComputers(model).map(({ computer }) => computer),
      ),
    tell: ({ computer, on }) =>
      `The only computer, ${computer}, is stolen. ${on} is set up from its backup disk${withData ? ', with user data' : ''}.`,
    async run(world, { computer, on }) {
      const { house, model } = world;
      const copies = backedUp(model, computer);
      const damaged = model.holdings.filter((each) => model.isDamageUnnoticed(each));
      const promised = (await protectedCount(world, computer)) - damaged.length;
      if (withData) await house.client(computer).api('POST /api/storage/data', { body: { withData } });
      await house.stop(computer);
      discard(model, computer);
      const network = model.computer(computer).network + 1;
      model.addComputer(on, network);
      await house.install(on, network);
      if (withData) await restoreData(world, computer, on);
      const restored = await restoreDisk(world, { computer, on, to: house.homeOf(on).music }, copies);
      const text = `${promised} songs were called protected, but only ${restored} come back.`;
      if (restored < promised) throw new BreachError({ rule: 'protection', text });
      await house.rescan(on);
    },
  });

export const BACKUP_DISK_ACTIONS = {
  addBackupDisk: chooseDisk(2, ['a USB disk']),
  addBackupFolder: chooseDisk(1, ['its own disk', 'the NAS']),
  unplugBackupDisk: moveDisk('unplugged', ['passMonth', 'addAlbum', 'deleteSong', 'restoreFromDisk']),
  plugBackupDiskIn: moveDisk('plugged', ['waitForSpares', 'restoreDeleted']),

  restoreFromDisk: action({
    weight: 3,
    choices: (model) =>
      withEach(
        model.online.map(({ name }) => ({ on: name })),
        'computer',
        () =>
          [...model.computers.values()].flatMap(({ name, state }) =>
            state === 'on' && backedUp(model, name).length > 0 ? name : [],
          ),
      ),
    tell: ({ on, computer }) => `${on} restores the backup disk of ${computer} into an empty folder.`,
    async run(world, choice) {
      const to = join(world.house.folder, `restored-${randomUUID()}`);
      if (world.model.computer(choice.computer).backupDisk === 'plugged') await relabelled(world, choice.computer);
      await restoreDisk(world, { ...choice, to }, backedUp(world.model, choice.computer));
    },
  }),

  rebuildFromDisk: rebuild({ weight: 2, withData: false }),
  rebuildWithData: rebuild({ weight: 0, withData: true }),
};
