// Getting back from a backup disk what was reported to be on it, also after the loss of every computer.
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { type Action, action, computersThat, quoted, withEach, type World } from '../../action.ts';
import { unusedComputers } from '../../actions/computers.ts';
import { discard } from '../../actions/departures.ts';
import { finished } from '../../actions/recovery.ts';
import { checkAfterStep, protectedCount } from '../../checks.ts';
import { NETWORKS } from '../../house.ts';
import { BreachError } from '../../rules.ts';
import { extrasIn, owedExtras } from '../extras.ts';
import { type BackupDisk, historyOf, type Revision } from '../model.ts';
import { divergedData, mayGo, mustBeInMusic, restorableData } from '../rules.ts';
import { caughtUp } from './catching-up.ts';
import { rehearseOffers } from './offers.ts';
import { chooseDisk, consentText } from './plugging.ts';

/** @returns the number of songs that came back. @throws BreachError unless all reported songs do, intact */
async function restoreSongs(
  world: World,
  disk: BackupDisk,
  { computer, to, withDeleted }: { readonly computer: string; readonly to: string; readonly withDeleted: boolean },
): Promise<number> {
  const { house } = world;
  const client = house.client(computer);
  const body = { from: house.places.folderOf(disk), to, withDeleted };
  await house.time.during(client.api('POST /api/restore', { body }));
  await finished(world, computer, 'restore');
  // A disk that has never had a finished download, as when it is full, can only bring back its beginning.
  const whole = house.contentsOf(disk).files.flatMap(({ song, path }) => (house.disks.isPart(path) ? [] : song));
  const files = house.disks
    .originalsIn(to)
    .filter(({ song, path }) => whole.includes(song) || !house.disks.isPart(path));
  // A full disk may have removed a deleted song meanwhile, if its 30 days were up.
  const kept = [...disk.reportedSongs].filter(([song, one]) => whole.includes(song) || !mayGo(world.model, disk, one));
  const expected = kept.flatMap(([song, one]) =>
    (withDeleted && !one.deletion?.isEmptied) || mustBeInMusic(one) ? song : [],
  );
  const extras = extrasIn(to);
  const wrong = [
    ...owedExtras(disk).flatMap(({ text }) => (extras.includes(text) ? [] : text)),
    ...expected.filter((song) => !files.some((file) => file.song === song)),
    ...files.flatMap(({ song, isIntact }) => (isIntact ? [] : song)),
  ];
  if (wrong.length === 0) return new Set(files.map(({ song }) => song)).size;
  const said = JSON.stringify(await client.api('GET /api/restore'));
  const text = `${disk.name} doesn't bring back ${quoted(wrong)} intact. It says: ${said}`;
  throw new BreachError({ rule: 'loss', text });
}

/**
 * The backup of user data that a restore would take first.
 * @throws BreachError if that isn't the right one, or if the offers don't bring back the reported data that it lacks
 */
async function offeredData(
  world: World,
  disk: BackupDisk,
  computer: string,
): Promise<{ backup: string; revision: Revision }> {
  const { house, model } = world;
  const body = { from: house.places.folderOf(disk) };
  const [first] = (await house.client(computer).api('POST /api/backup-disk/list', { body })).backups;
  const offered = first && house.contentsOf(disk).data.get(first.path);
  const candidates = [...restorableData(model, disk), ...divergedData(model, disk)];
  const revision = candidates.find(({ summary }) => summary === offered);
  if (first && revision) {
    if (disk.reportedData.some((reported) => !historyOf(revision).includes(reported)))
      await rehearseOffers(world, disk);
    return { backup: first.path, revision };
  }
  const text = `${disk.name} would restore ${offered ?? 'no user data'} instead of ${disk.reportedData[0]?.summary}.`;
  throw new BreachError({ rule: 'loss', text });
}

/** From now on, the rules expect the backup's likes, playlists and stations in the computer's house. */
async function restoreData(world: World, disk: BackupDisk, computer: string): Promise<void> {
  const { house, model } = world;
  const { backup, revision } = await offeredData(world, disk, computer);
  const body = { from: house.places.folderOf(disk), backup };
  await house.client(computer).api('POST /api/backup-disk/restore', { query: {}, body });
  Object.assign(model.networkOf(computer), structuredClone(revision.data), { revision });
}

async function rehearse(world: World, disk: BackupDisk, computer: string): Promise<void> {
  if (world.model.isConnected(disk)) {
    await caughtUp(world, disk);
    await checkAfterStep(world, { isHurried: true });
  }
  const reported = [...disk.reportedSongs.values()];
  for (const withDeleted of new Set(reported.map((song) => !mustBeInMusic(song))))
    await restoreSongs(world, disk, {
      computer,
      withDeleted,
      to: join(world.house.folder, `restored-${randomUUID()}`),
    });
  if (disk.reportedData.length > 0) await offeredData(world, disk, computer);
}

/** With one computer and one disk, every song that is called safe has to be on that disk. */
async function safeThanksTo(world: World, disk: BackupDisk): Promise<number> {
  const { model } = world;
  const computers = [...model.computers.values()].filter(({ network }) => network === disk.network);
  if (computers.length !== 1 || model.backupDisks.length > 1 || !model.isConnected(disk)) return 0;
  const damaged = model.holdings.filter((each) => model.isDamageUnnoticed(each));
  return (await protectedCount(world, disk.computer)) - damaged.length;
}

export const outlivesComputers = ({ place, reportedSongs }: BackupDisk): boolean =>
  place !== 'its own disk' && [...reportedSongs.values()].some(mustBeInMusic);

/** Every computer is stolen, and a disk is plugged into the first computer of a new house. */
export async function startOver(world: World, disk: BackupDisk, computer: string): Promise<void> {
  const { house, model } = world;
  for (const stolen of model.online) await house.stop(stolen.name);
  for (const stolen of model.computers.values()) if (stolen.state !== 'gone') discard(world, stolen.name);
  for (const each of model.backupDisks) house.giveUp(each);

  const network = model.networks.length;
  model.addComputer(computer, network);
  house.places.plugIn(disk, { computer, port: 'usb-1' });
  await house.install(computer, network);
}

function rebuild({ weight, withData }: { readonly weight: number; readonly withData: boolean }): Action {
  const isUsable = (disk: BackupDisk): boolean =>
    outlivesComputers(disk) && (!withData || disk.reportedData.length > 0);
  return action({
    weight,
    followUps: ['chooseDiskAgain', 'like', 'unlike', 'swapBackupDisks'],
    choices: (model) =>
      withEach(model.networks.length < NETWORKS ? unusedComputers(model) : [], 'disk', () =>
        model.backupDisks.filter(isUsable).map(({ name }) => name),
      ),
    tell: ({ computer, disk }) =>
      `Every computer is stolen. ${computer} is set up from ${disk}, ${consentText(withData)}, and carries on with it.`,
    async run(world, { computer, disk: name }) {
      const { house, model } = world;
      const disk = model.backupDisk(name);
      const safe = await safeThanksTo(world, disk);
      await startOver(world, disk, computer);
      if (withData) await restoreData(world, disk, computer);
      const restored = await restoreSongs(world, disk, {
        computer,
        to: house.homeOf(computer).music,
        withDeleted: false,
      });
      const text = `${safe} songs were called protected, but only ${restored} come back.`;
      if (restored < safe) throw new BreachError({ rule: 'protection', text });
      await house.rescan(computer);
      await checkAfterStep(world, { isHurried: true });
      await chooseDisk(world, disk, disk.hadConsent);
    },
  });
}

export const RESTORE_ACTIONS = {
  restoreFromDisk: action({
    weight: 2,
    choices: (model) => withEach(computersThat(model), 'disk', () => model.backupDisks.map(({ name }) => name)),
    tell: ({ computer, disk }) => `${computer} restores ${disk} into an empty folder.`,
    run: (world, { computer, disk }) => rehearse(world, world.model.backupDisk(disk), computer),
  }),

  restoreEveryDisk: action({
    weight: 0,
    choices: (model) => (model.backupDisks.length > 0 ? computersThat(model) : []),
    tell: ({ computer }) => `${computer} restores each backup disk into an empty folder.`,
    async run(world, { computer }) {
      for (const disk of world.model.backupDisks) await rehearse(world, disk, computer);
    },
  }),

  rebuildFromDisk: rebuild({ weight: 1, withData: false }),
  rebuildWithData: rebuild({ weight: 1, withData: true }),
};
