// Sharing a backup as a music folder, before or after its disk is chosen for backups.
import { join } from 'node:path';
import { action, withEach, type World } from '../../action.ts';
import { switchOn, unusedComputers } from '../../actions/computers.ts';
import { checkAfterStep, stuck, synced } from '../../checks.ts';
import type { Model } from '../../model.ts';
import { BACKUP, MUSIC, stampsOn } from '../contents.ts';
import type { BackupDisk } from '../model.ts';
import { mustBeInMusic, wrongPause } from '../rules.ts';
import { chooseDisk, disksThat, PLUGGING_ACTIONS, reportOn } from './plugging.ts';
import { outlivesComputers, startOver } from './restores.ts';

/** What may happen while a backup is shared. The model can't follow a music folder that moves to another mount point. */
export const WHILE_SHARED = [
  ['addAlbum', 'deleteSong', 'deleteMostSongs', 'moveFile', 'retag', 'emptyTrash', 'like', 'playEverything'],
  ['addComputer', 'restart', 'switchOff', 'switchOn', 'passMonth', 'verify'],
].flat();

export const canFollow = (model: Model, name: string): boolean =>
  model.backupDisks.every(({ sharing }) => !sharing) || [...WHILE_SHARED, 'stopSharingBackup'].includes(name);

type Sharing = { readonly disk: string; readonly computer: string; readonly part: string };

const withPart = (choices: readonly Omit<Sharing, 'part'>[]): Sharing[] =>
  withEach(choices, 'part', () => [BACKUP, MUSIC]);

/** Any computer can share a backup that is on the NAS. */
const shareable = (model: Model): Sharing[] =>
  disksThat(model, ({ reportedSongs }) => [...reportedSongs.values()].some(mustBeInMusic)).flatMap(
    ({ disk, computer }) => {
      const others = model.backupDisk(disk).place === 'the NAS' ? model.onlineOthersOf(computer) : [];
      return withPart([{ disk, computer }, ...others.map(({ name }) => ({ disk, computer: name }))]);
    },
  );

async function share(world: World, { disk: name, computer, part }: Sharing): Promise<BackupDisk> {
  const { house, model } = world;
  const disk = model.backupDisk(name);
  const folder = join(house.places.folderOf(disk), part);
  await house.time.during(house.client(computer).api('POST /api/folders/add', { body: { path: folder } }));
  disk.sharing = { computer, folder };
  await synced(world);
  return disk;
}

async function shareThenChoose(world: World, choice: Sharing): Promise<void> {
  const disk = await share(world, choice);
  await checkAfterStep(world, { isHurried: true });
  await chooseDisk(world, disk, disk.hadConsent);
}

export const SHARING_ACTIONS = {
  shareBackup: action({
    weight: 0,
    choices: shareable,
    tell: ({ computer, disk, part }) => `${computer} shares "${part}" on ${disk} as a music folder.`,
    async run(world, choice) {
      const { house } = world;
      const disk = await share(world, choice);
      await house.time.until(async () => {
        const report = await reportOn(world, disk);
        return report ? wrongPause(disk, report) : stuck(`${disk.name} is no longer listed.`);
      });
      await house.time.pause();
      disk.leftAs = stampsOn(house.places.folderOf(disk));
    },
  }),

  shareForgottenBackup: action({
    weight: 0,
    choices: (model) =>
      shareable(model).filter(({ computer }) => model.othersOf(computer).every(({ state }) => state === 'on')),
    tell: ({ computer, disk, part }) =>
      `${disk} is forgotten, ${computer} shares its "${part}" as a music folder, and it is chosen for backups again.`,
    async run(world, choice) {
      await PLUGGING_ACTIONS.forgetBackupDisk.run(world, choice);
      await shareThenChoose(world, choice);
    },
  }),

  playFromBackup: action({
    weight: 0,
    choices: (model) =>
      withPart(
        withEach(unusedComputers(model), 'disk', () =>
          model.backupDisks.filter(outlivesComputers).map(({ name }) => name),
        ),
      ),
    tell: ({ computer, disk, part }) =>
      `Every computer is stolen. ${computer} shares "${part}" on ${disk} as a music folder, and chooses that disk for backups.`,
    async run(world, choice) {
      await startOver(world, world.model.backupDisk(choice.disk), choice.computer);
      await shareThenChoose(world, choice);
    },
  }),

  stopSharingBackup: action({
    weight: 0,
    choices: (model) => model.backupDisks.flatMap(({ name, sharing }) => (sharing ? { disk: name, ...sharing } : [])),
    tell: ({ computer, disk }) => `${computer} stops sharing the backup on ${disk}.`,
    async run(world, { computer, disk: name, folder }) {
      const { house, model } = world;
      if (model.computer(computer).state === 'off') {
        await switchOn(world, computer);
        await checkAfterStep(world, { isHurried: true });
      }
      await house.time.during(house.client(computer).api('POST /api/folders/remove', { body: { path: folder } }));
      const { unshared, deletedSongs } = model.networkOf(computer);
      const originals = model.holdings.filter(({ kind }) => kind === 'original');
      for (const { song } of originals) {
        if (originals.some((each) => each.song === song && !each.backupDisk)) continue;
        unshared.add(song);
        // Sharing has brought a deleted song back, so it need not return to the trash.
        const deletion = deletedSongs.get(song);
        if (deletion) deletion.mayGo = true;
      }
      Object.assign(model.backupDisk(name), { sharing: undefined, leftAs: undefined });
      // The files are a backup again, so the rule for backup disks takes over.
      model.destroy((holding) => holding.kind === 'original' && holding.backupDisk !== undefined);
    },
  }),
};
