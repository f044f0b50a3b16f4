// A music disk dies, and its computer carries on without it. Nobody has deleted its songs, so their copies have to stay.
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { stall } from '../../fixtures/faults/faulty-disk.ts';
import { action, computersThat, withEach, type World } from '../action.ts';
import { checkAfterStep, COPYING_MS, synced } from '../checks.ts';
import { filesBelow } from '../disks.ts';
import { takeAway } from '../drill.ts';
import { type Model, TRASH_DAYS } from '../model.ts';
import { passDays, switchOn } from './computers.ts';
import { unusedAlbums, withMusicDisk, writeAlbum } from './files.ts';
import { lostSongs, restore } from './recovery.ts';

const NEW_ALBUM_SONGS = 2;
const EVICTION_MS = 1_000;
const FOLLOW_UPS = ['interruptRestore', 'restoreComputer', 'addAlbum', 'emptyTrash', 'runShortOfSpace'];

/** If nobody looks until the trash has expired, a song that was taken for deleted is gone, and not only misplaced. */
const withDays = (choices: readonly { computer: string }[]) => withEach(choices, 'days', () => [0, TRASH_DAYS + 1]);

const daysText = (days: number): string => (days > 0 ? ` Then ${days} days pass, and space runs out.` : '');

const withMusic = (model: Model) => withDays(computersThat(model, ({ name }) => model.originalsOn(name).length > 0));

const withAlbum = (model: Model) => withEach(withMusic(model), 'album', () => unusedAlbums(model));

/** Switches a computer off, and takes its music folder away for good. */
async function loseDisk(world: World, computer: string): Promise<void> {
  const { music, unplugged } = world.house.homeOf(computer);
  await takeAway(world, computer, 'stop');
  for (const folder of [music, unplugged]) rmSync(folder, { recursive: true, force: true });
  world.model.loseFiles(computer);
  world.model.computer(computer).disk = 'plugged';
}

/** An expired copy stays until its space is needed, so each computer has none for a moment. */
async function squeezeCaches(world: World): Promise<void> {
  for (const { name } of world.model.online) {
    const client = world.house.client(name);
    const { cacheBytes } = await client.api('GET /api/storage');
    await client.api('POST /api/storage', { body: { cacheBytes: 0 } });
    await world.house.time.within(EVICTION_MS, async () => (await client.api('GET /api/storage')).usedBytes === 0);
    await client.api('POST /api/storage', { body: { cacheBytes } });
    await synced(world);
  }
}

async function carryOn(world: World, { computer, days }: { computer: string; days: number }): Promise<void> {
  await switchOn(world, computer);
  if (days === 0) return;
  await world.house.rescan(computer);
  await synced(world);
  await passDays(world, days);
  await squeezeCaches(world);
}

/** Kills a computer while its restore waits to write the later half of the songs. @returns how many it had written */
async function killHalfway({ house, model }: World, computer: string, songs: readonly string[]): Promise<number> {
  const client = house.client(computer);
  const { music } = house.homeOf(computer);
  const early = songs.toSorted().slice(0, Math.floor(songs.length / 2));
  const late = songs.filter((song) => !early.includes(song));
  const written = (): number => house.disks.originalsIn(music).filter(({ song }) => songs.includes(song)).length;
  const stalls = late.map((song) => stall(join(music, model.song(song).album, `${song}.wav`)));
  const resume = (): void => stalls.forEach((each) => each.resume());

  try {
    const body = { to: music, machine: house.idOf(computer), originalNames: true };
    await house.time.during(client.api('POST /api/restore', { body }));
    await house.time.within(COPYING_MS, async () => written() >= early.length);

    // The peer can only stop once its calls have returned, so what it writes after the kill is taken back.
    const files = filesBelow(music);
    const killing = house.kill(computer);
    resume();
    await killing;
    for (const path of filesBelow(music)) if (!files.includes(path)) rmSync(path, { recursive: true, force: true });
  } finally {
    resume();
  }

  model.computer(computer).state = 'off';
  return written();
}

export const REPLACED_DISK_ACTIONS = {
  replaceDisk: action({
    weight: 1,
    followUps: FOLLOW_UPS,
    choices: withMusic,
    tell: ({ computer, days }) =>
      `${computer} is switched off, gets an empty music disk, and starts again.${daysText(days)}`,
    async run(world, choice) {
      await loseDisk(world, choice.computer);
      mkdirSync(world.house.homeOf(choice.computer).music);
      await carryOn(world, choice);
    },
  }),

  replaceDiskWithAlbum: action({
    weight: 1,
    followUps: FOLLOW_UPS,
    choices: withAlbum,
    tell: ({ computer, album, days }) =>
      `${computer} is switched off, gets a music disk with only the new album ${album}, and starts again.${daysText(days)}`,
    async run(world, choice) {
      await loseDisk(world, choice.computer);
      writeAlbum(world, { ...choice, songs: NEW_ALBUM_SONGS });
      await carryOn(world, choice);
    },
  }),

  startWithoutDisk: action({
    weight: 1,
    followUps: FOLLOW_UPS,
    choices: withAlbum,
    tell: ({ computer, album, days }) =>
      `The music disk of ${computer} dies, and it is started with another folder, which has ${album}.${daysText(days)}`,
    async run(world, choice) {
      await loseDisk(world, choice.computer);
      world.model.computer(choice.computer).folderName = `${choice.album} and more`;
      writeAlbum(world, { ...choice, songs: NEW_ALBUM_SONGS });
      await carryOn(world, choice);
    },
  }),

  interruptRestore: action({
    weight: 1,
    followUps: ['deleteSong', 'restart', 'passMonth'],
    choices: (model) =>
      withDays(withMusicDisk(model).filter(({ computer }) => lostSongs(model, { on: computer, computer }).length > 1)),
    tell: ({ computer, days }) =>
      `${computer} is killed while it restores its lost songs.${daysText(days)} It runs the restore again.`,
    async run(world, choice) {
      const { computer } = choice;
      const songs = lostSongs(world.model, { on: computer, computer });
      const written = await killHalfway(world, computer, songs);
      await carryOn(world, choice);
      await checkAfterStep(world, { isHurried: true });
      await restore(world, computer, { machine: world.house.idOf(computer), songs, originalNames: true });
      return `The first run had written ${written} of ${songs.length}.`;
    },
  }),

  trashLostSongs: action({
    weight: 0.7,
    followUps: ['restoreDeleted', 'emptyTrashAsVisitor', 'restart'],
    // An empty folder may only be unplugged, so nothing is asked about it.
    choices: (model) =>
      withMusicDisk(model).filter(
        ({ computer }) => model.computer(computer).lostSongs.length > 0 && model.originalsOn(computer).length > 0,
      ),
    tell: ({ computer }) => `${computer} is told to move its lost songs to the trash.`,
    async run({ house, model }, { computer }) {
      const client = house.client(computer);
      for (const { path } of await client.api('GET /api/folders/lost'))
        await house.time.during(client.api('POST /api/folders/trash-lost', { body: { path } }));
      for (const song of model.computer(computer).lostSongs) model.deleteFile(computer, song);
      model.computer(computer).lostSongs = [];
    },
  }),
};
