// Adding backup disks, moving them between computers and the drawer, and forgetting them.
import { mkdirSync } from 'node:fs';
import type { DiskJson } from '../../../../lib/api/backup-disks.ts';
import { type Action, action, computersThat, withEach, type World } from '../../action.ts';
import { switchOn } from '../../actions/computers.ts';
import { stuck, synced } from '../../checks.ts';
import type { Model } from '../../model.ts';
import { type Breach, BreachError } from '../../rules.ts';
import { takeUpToDate } from '../checks.ts';
import { type BackupDisk, newDisk } from '../model.ts';

const NAMES = ['BLUE', 'GREEN', 'RED'];
const PORTS = ['usb-1', 'usb-2'];
const STATES = ['on', 'asleep', 'off'] as const;
const SLEEP_MS = 600_000;
/** A computer looks for disks this often. */
const LOOK_MS = 5_000;
/** Edits have to reach a disk within this time. */
const SAVE_MS = 60_000;

export type DiskChoice = { readonly disk: string; readonly computer: string };

/** A choice for each connected disk that meets a condition. */
export const disksThat = (model: Model, holds: (disk: BackupDisk) => boolean = () => true): DiskChoice[] =>
  model.backupDisks.flatMap((disk) =>
    model.isConnected(disk) && holds(disk) ? { disk: disk.name, computer: disk.computer } : [],
  );

const isPortable = ({ place }: BackupDisk): boolean => place === 'a USB disk';

const freePorts = (model: Model, computer: string): string[] =>
  PORTS.filter((port) => !model.backupDisks.some((disk) => disk.computer === computer && disk.port === port));

const withPort = <Details extends { computer: string }>(model: Model, choices: readonly Details[]) =>
  withEach(choices, 'port', ({ computer }) => freePorts(model, computer));

/** Unlike `storage`, asking this way doesn't make the computer look for disks. */
export async function reportOn({ house }: World, { id, computer }: BackupDisk): Promise<DiskJson | undefined> {
  const { protection } = await house.client(computer).api('GET /api/safe');
  return protection?.backupDisks?.find((report) => report.id === id);
}

/** Waits until the computers have noticed by themselves which disks they have. */
function noticed(world: World): Promise<void> {
  const { house, model } = world;
  const check = async (): Promise<Breach[]> => {
    for (const disk of model.backupDisks) {
      if (model.computer(disk.computer).state !== 'on') continue;
      const { state = 'unknown', computer } = (await reportOn(world, disk)) ?? {};
      const isHere = computer?.name === disk.computer && !['unplugged', 'overdue', 'unrecognised'].includes(state);
      if (isHere !== model.isConnected(disk))
        return [{ rule: 'protection', text: `${disk.computer} still calls ${disk.name} ${state}.` }];
    }
    return [];
  };
  return house.time.until(check);
}

async function replug(world: World, computer: string, state: (typeof STATES)[number], move: () => void): Promise<void> {
  const { house, model } = world;
  if (state === 'off') await house.stop(computer);
  move();
  if (state === 'off') await switchOn(world, computer);
  if (state === 'asleep') await house.time.skip(SLEEP_MS);
  // Several computers would take such a skip for a stall, so they have to wait.
  if (state === 'on' && model.online.length === 1) await house.time.skip(LOOK_MS);
  await noticed(world);
}

/** Chooses a disk that is plugged in. One that has been used before has to keep its id. */
export async function chooseDisk(world: World, disk: BackupDisk, withData: boolean): Promise<void> {
  const { house, model } = world;
  const body = { folder: house.places.folderOf(disk), withData };
  const { id } = await house.time.during(house.client(disk.computer).api('POST /api/storage/disks', { body }));
  if (id !== (disk.id ?? id)) throw new BreachError({ rule: 'loss', text: `${disk.name} is taken for a new disk.` });
  Object.assign(disk, { id, withData, network: model.computer(disk.computer).network });
  if (!disk.sharing) disk.leftAs = undefined;
  disk.hadConsent ||= withData;
  // People also vouch for a folder on the music's own disk, which must not make any song safe.
  const confirming = house.client(disk.computer).api('POST /api/storage/disks/separate', { body: { id } });
  await house.time.during(confirming.catch((error: Error) => /own disk/.test(error.message) || Promise.reject(error)));
}

export const consentText = (withData: boolean): string => `${withData ? 'with' : 'without'} user data`;

function addDisk(weight: number, places: readonly BackupDisk['place'][], consents: readonly boolean[]): Action {
  return action({
    weight,
    followUps: ['waitForBackups', 'waitForSpares', 'unplugBackupDisk'],
    choices(model) {
      const unused = NAMES.filter((name) => !model.backupDisks.some((disk) => disk.name === name));
      const disks = withEach(computersThat(model), 'disk', () => unused);
      const placed = withEach(disks, 'place', () => places);
      return withEach(placed, 'withData', () => consents);
    },
    tell: ({ computer, disk, place, withData }) =>
      `${computer} starts the backup ${disk} on ${place}, ${consentText(withData)}.`,
    async run(world, { computer, disk: name, place, withData }) {
      const { house, model } = world;
      const disk = newDisk({ name, place, computer });
      model.backupDisks.push(disk);
      mkdirSync(house.places.folderOf(disk), { recursive: true });
      // Where another disk has been, an empty folder would be refused, because it isn't a real mount point.
      house.places.plugIn(disk, { computer, port: `usb-${name}` });
      await chooseDisk(world, disk, withData);
    },
  });
}

/** The disks in the drawer that a computer can have. */
const drawerOf = (model: Model, computer: string): string[] =>
  model.backupDisks.flatMap((disk) =>
    !disk.port && (isPortable(disk) || disk.computer === computer) ? disk.name : [],
  );

export const PLUGGING_ACTIONS = {
  addBackupDisk: addDisk(2, ['a USB disk'], [false, true]),
  addDiskWithData: addDisk(0, ['a USB disk'], [true]),
  addBackupFolder: addDisk(1, ['its own disk', 'the NAS'], [false]),

  unplugBackupDisk: action({
    weight: 3,
    followUps: ['passMonth', 'addAlbum', 'deleteSong', 'plugBackupDiskIn', 'restoreFromDisk'],
    choices: (model) => withEach(disksThat(model), 'state', () => STATES),
    tell: ({ computer, disk, state }) => `While ${computer} is ${state}, ${disk} is unplugged.`,
    run: (world, { computer, disk, state }) =>
      replug(world, computer, state, () => world.house.places.unplug(world.model.backupDisk(disk))),
  }),

  pullWhenUpToDate: action({
    weight: 0,
    choices: (model) => disksThat(model, ({ withData }) => withData),
    tell: ({ disk }) => `${disk} is pulled as soon as it is no longer catching up.`,
    async run(world, { computer, disk: name }) {
      const disk = world.model.backupDisk(name);
      const hasCaughtUp = await world.house.time.within(SAVE_MS, async () => {
        const report = await reportOn(world, disk);
        takeUpToDate(world, disk, report);
        return report?.state !== 'copying';
      });
      if (!hasCaughtUp) throw new BreachError({ rule: 'protection', text: `${name} doesn't catch up by itself.` });
      await replug(world, computer, 'on', () => world.house.places.unplug(disk));
    },
  }),

  plugBackupDiskIn: action({
    weight: 4,
    followUps: ['waitForBackups', 'restoreDeleted', 'chooseDiskAgain'],
    choices: (model) =>
      withEach(
        withEach(withPort(model, computersThat(model)), 'disk', ({ computer }) => drawerOf(model, computer)),
        'state',
        () => STATES,
      ),
    tell: ({ computer, disk, port, state }) => `While ${computer} is ${state}, ${disk} is plugged into its ${port}.`,
    run: (world, { computer, disk, port, state }) =>
      replug(world, computer, state, () => world.house.places.plugIn(world.model.backupDisk(disk), { computer, port })),
  }),

  swapBackupDisks: action({
    weight: 5,
    followUps: ['waitForBackups', 'addAlbum', 'like', 'deleteSong'],
    choices: (model) =>
      withEach(
        withEach(disksThat(model, isPortable), 'other', ({ computer }) =>
          drawerOf(model, computer).filter((name) => isPortable(model.backupDisk(name))),
        ),
        'state',
        () => STATES,
      ),
    tell: ({ computer, disk, other, state }) =>
      `While ${computer} is ${state}, ${other} takes the place of ${disk} at its mount point.`,
    run: (world, { computer, disk, other, state }) =>
      replug(world, computer, state, () => {
        const { house, model } = world;
        const port = model.backupDisk(disk).port as string;
        house.places.unplug(model.backupDisk(disk));
        house.places.plugIn(model.backupDisk(other), { computer, port });
      }),
  }),

  moveBackupDisk: action({
    weight: 4,
    followUps: ['waitForBackups', 'like', 'loseComputer'],
    choices: (model) =>
      withEach(withPort(model, computersThat(model)), 'disk', ({ computer }) =>
        model.backupDisks.flatMap((disk) =>
          isPortable(disk) && disk.port && disk.computer !== computer ? disk.name : [],
        ),
      ),
    tell: ({ computer, disk }) => `${disk} is carried over to ${computer}.`,
    run: (world, { computer, disk, port }) =>
      replug(world, computer, 'on', () => world.house.places.plugIn(world.model.backupDisk(disk), { computer, port })),
  }),

  forgetBackupDisk: action({
    weight: 1.5,
    followUps: ['addAlbum', 'deleteSong', 'restart', 'chooseDiskAgain'],
    choices: (model) =>
      withEach(computersThat(model), 'disk', ({ computer }) =>
        // A computer that is off would go on using its disk until it has heard of this.
        model.othersOf(computer).every(({ state }) => state === 'on')
          ? model.backupDisksOf(computer).map(({ name }) => name)
          : [],
      ),
    tell: ({ computer, disk }) => `${computer} is told to forget ${disk}.`,
    async run(world, { computer, disk: name }) {
      const { house, model } = world;
      const disk = model.backupDisk(name);
      if (model.mayBeUnlisted(disk) && !(await reportOn(world, { ...disk, computer }))) return "It doesn't list it.";

      await house.client(computer).api('POST /api/storage/disks/forget', { body: { id: disk.id as string } });
      await synced(world);
      await house.time.until(async () => {
        const { connected = [] } = model.isConnected(disk)
          ? (await house.peer(disk.computer).core.session()).backupDisks
          : {};
        return connected.some(({ id }) => id === disk.id) ? stuck(`${disk.computer} goes on using ${name}.`) : [];
      });
      await house.time.pause();
      house.giveUp(disk);
      return undefined;
    },
  }),

  chooseDiskAgain: action({
    weight: 4,
    followUps: ['waitForBackups', 'like'],
    choices: (model) =>
      withEach(
        withEach(computersThat(model), 'disk', ({ computer }) => {
          const plugged = model.backupDisks.flatMap((disk) =>
            disk.port && disk.computer === computer ? disk.name : [],
          );
          const inReach = [...plugged, ...(freePorts(model, computer).length > 0 ? drawerOf(model, computer) : [])];
          return inReach.filter((name) => model.backupDisk(name).network === undefined);
        }),
        'withData',
        () => [false, true],
      ),
    tell: ({ computer, disk, withData }) => `${computer} carries on with ${disk}, ${consentText(withData)}.`,
    async run(world, { computer, disk: name, withData }) {
      const { house, model } = world;
      const disk = model.backupDisk(name);
      if (!disk.port) house.places.plugIn(disk, { computer, port: freePorts(model, computer)[0] as string });
      await chooseDisk(world, disk, withData);
    },
  }),
};
