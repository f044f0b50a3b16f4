// Some files of a music folder vanish while their neighbours stay, and return later. Nobody has deleted their songs, so
// they have to stay in the library meanwhile.
import { mkdirSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { action, withEach, type World } from '../action.ts';
import { checkAfterStep, stuck, synced } from '../checks.ts';
import type { Holding, Model } from '../model.ts';
import { BreachError } from '../rules.ts';
import { switchOn } from './computers.ts';
import { unusedAlbums, withMusicDisk, writeAlbum } from './files.ts';

const SHARE_ALBUMS_MIN = 3;

const albumsOn = (model: Model, computer: string): string[] => [
  ...new Set(model.originalsOn(computer).map(({ song }) => model.song(song).album)),
];

const filesOf = (model: Model, computer: string, albums: readonly string[]): Holding[] =>
  model.originalsOn(computer).filter(({ song }) => albums.includes(model.song(song).album));

/** Moves files out of their music folder to a new folder. @returns where each of them is now */
function moveOut(files: readonly Holding[], folder: string): Map<string, string> {
  mkdirSync(folder);
  const places = new Map(files.map(({ path }, i) => [path, join(folder, `${i}.wav`)]));
  for (const [path, place] of places) renameSync(path, place);
  return places;
}

function moveBack(places: ReadonlyMap<string, string>, folder: string): void {
  for (const [path, place] of places) renameSync(place, path);
  rmSync(folder, { recursive: true });
}

async function restart(world: World, computers: readonly string[], meanwhile = (): void => undefined): Promise<void> {
  for (const name of computers) {
    await world.house.stop(name);
    world.model.computer(name).state = 'off';
  }
  meanwhile();
  for (const name of computers) await switchOn(world, name);
}

/** @throws BreachError if a computer has taken one of the files for deleted */
async function checkKept(world: World, computers: readonly string[], files: readonly Holding[]): Promise<void> {
  for (const name of computers) await world.house.rescan(name);
  await synced(world);

  for (const name of computers) {
    const { songs } = await world.house.client(name).search('', 1_000);
    const gone = files.find(({ song, isIntact }) => isIntact && !songs.some(({ title }) => title === song));
    if (!gone) continue;
    const text = `On ${name}, "${gone.song}" has left the library, although nobody deleted it.`;
    throw new BreachError({ rule: 'loss', text });
  }
}

async function missingOn({ house }: World, computer: string): Promise<number> {
  const places = await house.client(computer).api('GET /api/folders/lost');
  return places.reduce((sum, { songs }) => sum + songs, 0);
}

/** Another computer's file may keep a song in the library, so the computer's own count has to be right too.
 *  @param missing the number of songs that it has newly reported as missing @throws BreachError */
function checkMissing(model: Model, files: readonly Holding[], missing: number): void {
  const hasOtherFile = ({ computer, song }: Holding): boolean =>
    model.originalsOn(computer).some((other) => other.song === song && !files.some(({ path }) => path === other.path));
  const expected = files.filter((file) => file.isIntact && !hasOtherFile(file)).length;
  if (missing >= expected) return;
  const text = `Only ${missing} of ${expected} songs are reported as missing, although nobody deleted any.`;
  throw new BreachError({ rule: 'loss', text });
}

/** Waits until a computer asks about no more songs than it did before the files went. */
async function untilFound(world: World, computer: string, missingBefore: number): Promise<void> {
  await world.house.rescan(computer);
  await world.house.time.until(async () =>
    (await missingOn(world, computer)) > missingBefore ? stuck(`${computer} misses songs that have returned.`) : [],
  );
}

export const VANISHING_FILE_ACTIONS = {
  unplugLinkedFiles: action({
    weight: 0,
    choices: (model) =>
      withEach(withMusicDisk(model), 'album', ({ computer }) => {
        const albums = albumsOn(model, computer);
        return albums.length > 1 && model.sharersOf(computer).length === 0 ? albums : [];
      }),
    tell: ({ computer, album }) =>
      `On ${computer}, the files of ${album} become links to another disk, which is unplugged for a while.`,
    async run(world, { computer, album }) {
      const { house, model } = world;
      const files = filesOf(model, computer, [album]);
      const missingBefore = await missingOn(world, computer);
      const disk = join(dirname(house.homeOf(computer).music), 'linked');
      const places = moveOut(files, disk);
      for (const [path, place] of places) symlinkSync(place, path);
      await checkKept(world, [computer], files);

      renameSync(disk, `${disk}.unplugged`);
      await checkKept(world, [computer], files);
      await restart(world, [computer]);
      await checkKept(world, [computer], files);
      const missing = (await missingOn(world, computer)) - missingBefore;
      checkMissing(model, files, missing);

      renameSync(`${disk}.unplugged`, disk);
      await untilFound(world, computer, missingBefore);
      moveBack(places, disk);
      await house.rescan(computer);
      return `Missing meanwhile: ${missing}.`;
    },
  }),

  loseAlbumsOnShare: action({
    weight: 0,
    choices: (model) =>
      withMusicDisk(model).filter(
        ({ computer }) =>
          model.computer(computer).isOnNas &&
          albumsOn(model, computer).length + unusedAlbums(model).length >= SHARE_ALBUMS_MIN,
      ),
    tell: ({ computer }) => `A drive of the NAS fails for a while, with a third of the albums of ${computer}.`,
    async run(world, { computer }) {
      const { house, model } = world;
      for (const album of unusedAlbums(model).slice(
        0,
        Math.max(0, SHARE_ALBUMS_MIN - albumsOn(model, computer).length),
      ))
        writeAlbum(world, { computer, album, songs: 2 });
      await house.rescan(computer);
      await checkAfterStep(world, { isHurried: false });

      const albums = albumsOn(model, computer);
      const files = filesOf(model, computer, albums.slice(0, Math.ceil(albums.length / 3)));
      const sharers = model.sharersOf(computer).filter(({ state }) => state === 'on');
      const computers = [computer, ...sharers.map(({ name }) => name)];
      const missingBefore = await missingOn(world, computer);
      const drive = join(dirname(house.homeOf(computer).music), 'failed');
      let places = new Map<string, string>();

      // The NAS is a local folder here, so a running computer would watch the files go. Damaged files and duplicates
      // may not count, so the limit is as low as it can be.
      house.vanishedSongsMax = 0;
      await restart(world, computers, () => (places = moveOut(files, drive)));
      await checkKept(world, computers, files);
      house.vanishedSongsMax = undefined;
      await restart(world, computers);
      await checkKept(world, computers, files);
      const missing = (await missingOn(world, computer)) - missingBefore;
      checkMissing(model, files, missing);

      moveBack(places, drive);
      await untilFound(world, computer, missingBefore);
      return `Missing meanwhile: ${missing}.`;
    },
  }),
};
