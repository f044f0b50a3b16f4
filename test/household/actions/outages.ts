// Actions in which a music folder or a backup disk hangs or gives I/O errors for a while, and then works again.
import { sep } from 'node:path';
import { failWith, stall } from '../../fixtures/faults/faulty-disk.ts';
import { action, computersThat, withEach, type World } from '../action.ts';
import { met, stuck, synced } from '../checks.ts';
import { fetchAll } from '../drill.ts';
import type { Holding } from '../model.ts';
import { BreachError } from '../rules.ts';
import { switchOn } from './computers.ts';
import { finished } from './recovery.ts';

/** Gates don't use the household's clock, so their calls are aged this often. */
const AGEING_MS = 100;
const AGEING_FACTOR = 30;
/** Folders are checked in real time, and have a minute to be noticed. */
const NOTICING_POLLS_MIN = 1_500;

/** @returns a function that ends the fault */
type Fault = (folder: string) => () => void;

const hang: Fault = (folder) => {
  const { skip, resume } = stall(folder);
  const ageing = setInterval(() => skip(AGEING_FACTOR * AGEING_MS), AGEING_MS);
  return () => {
    clearInterval(ageing);
    resume();
  };
};

/** Whichever comes first finds the folder still counted as present. */
const USES = ['play', 'scan', 'verify', 'restart'] as const;

/** Plays every song that can be had from these holdings, on every computer of the network. */
async function playFrom(world: World, computer: string, holdings: readonly Holding[], when: string): Promise<void> {
  const { model } = world;
  const songs = model.playableOn(computer).filter((song) => model.canGet(computer, song, holdings));
  for (const { name } of [model.computer(computer), ...model.onlineOthersOf(computer)])
    await fetchAll(world, { songs, computers: [name] }, (song) => ({
      rule: 'loss',
      text: `${when}, "${song}" doesn't play on ${name}, but its bytes are online.`,
    }));
}

/** What the computers call deleted or damaged, apart from files that really are damaged. */
async function verdicts({ house, model }: World): Promise<string[]> {
  const found: string[] = [];
  for (const { name } of model.online) {
    const { songs } = await house.time.during(house.client(name).api('GET /api/trash'));
    const { verification } = await house.peer(name).core.status({ copies: false });
    const isDamaged = (title: string) => model.originalsOn(name).some((file) => file.song === title && !file.isIntact);
    for (const { title } of songs)
      if (!model.networkOf(name).deletedSongs.has(title)) found.push(`${name} has "${title}" in the trash`);
    for (const { title } of verification?.damagedSongs ?? [])
      if (!isDamaged(title)) found.push(`${name} calls "${title}" damaged`);
  }
  return found;
}

/** The number of folders and backup disks that each computer reports as missing, summed up. */
async function missingPlaces({ house, model }: World): Promise<number> {
  let count = 0;
  for (const { name } of model.online) {
    const { unreadable = [] } = await house.client(name).api('GET /api/safe');
    const { backupDisks = [] } = await house.client(name).api('GET /api/storage');
    const away = backupDisks.filter(({ state }) => ['unplugged', 'overdue', 'failing'].includes(state));
    count += unreadable.reduce((sum, { folders }) => sum + folders, away.length);
  }
  return count;
}

function outage(place: 'music folder' | 'backup disk', what: string, begin: Fault) {
  const isThere = ({ kind, backupDisk }: Holding) => (place === 'music folder' ? kind === 'original' : backupDisk);
  return action({
    weight: 0,
    choices: (model) =>
      withEach(
        computersThat(model, ({ name }) =>
          model.holdings.some((each) => each.computer === name && isThere(each) && model.isReachable(each, name)),
        ),
        'first',
        () => USES,
      ),
    tell: ({ computer, first }) => `The ${place} of ${computer} ${what} for a while, just as it is about to ${first}.`,
    async run(world, { computer, first }) {
      const { house, model } = world;
      const disk = model.backupDisks.find((one) => one.computer === computer && model.isConnected(one));
      const folder = place === 'backup disk' && disk ? house.places.folderOf(disk) : house.places.musicOf(computer);
      const elsewhere = model.holdings.filter(({ path }) => !path.startsWith(folder + sep));
      const before = { verdicts: await verdicts(world), missing: await missingPlaces(world) };
      const checkVerdicts = async (when: string): Promise<void> => {
        await met(world, { isRealTime: true });
        await synced(world);
        const wrong = (await verdicts(world)).filter((verdict) => !before.verdicts.includes(verdict));
        if (wrong.length > 0) throw new BreachError({ rule: 'loss', text: `${when}, ${wrong.join(', and ')}.` });
      };
      const reported = (isMissing: boolean, breach: string): Promise<void> =>
        house.time.until(
          async () => ((await missingPlaces(world)) > before.missing === isMissing ? [] : stuck(breach)),
          {
            isRealTime: true,
            pollsMin: NOTICING_POLLS_MIN,
          },
        );
      const uses = {
        play: () => playFrom(world, computer, elsewhere, 'Meanwhile'),
        scan: () => house.rescan(computer),
        async verify() {
          await house.client(computer).api('POST /api/verify', { body: {} });
          await finished(world, computer, 'verify');
        },
        async restart() {
          await house.stop(computer);
          await switchOn(world, computer);
        },
      };
      const end = begin(folder);
      try {
        for (const use of new Set([first, 'scan', 'verify'] as const)) await uses[use]();
        await reported(true, `Nobody reports that the ${place} is missing.`);
        await checkVerdicts('Meanwhile');
        await playFrom(world, computer, elsewhere, 'Once it is reported');
      } finally {
        end();
      }
      await reported(false, `The ${place} works again, but is still reported as missing.`);
      await checkVerdicts('Afterwards');
      await playFrom(world, computer, model.holdings, 'Afterwards');
    },
  });
}

const fail: Fault = (folder) => failWith('EIO', folder).resume;

export const OUTAGE_ACTIONS = {
  stallFolder: outage('music folder', 'hangs', hang),
  failFolder: outage('music folder', 'gives I/O errors', fail),
  stallBackupDisk: outage('backup disk', 'hangs', hang),
  failBackupDisk: outage('backup disk', 'gives I/O errors', fail),
};
