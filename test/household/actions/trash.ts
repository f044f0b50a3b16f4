// Deleting files, undoing uploads, dropping a music folder, and putting songs back through any computer that is on.
import { mkdirSync } from 'node:fs';
import { outcomeOf, putBack, readTrash, undoUpload } from '../../../lib/api/trash-client.ts';
import { action, computersThat, quoted, withEach, type World } from '../action.ts';
import { checkAfterStep, met, PROFILE } from '../checks.ts';
import { takeAway } from '../drill.ts';
import type { Model, Upload } from '../model.ts';
import { BreachError } from '../rules.ts';
import { switchOn } from './computers.ts';
import { intactFiles } from './files.ts';

const withThrough = <Details extends { computer: string }>(model: Model, choices: readonly Details[]) =>
  withEach(choices, 'through', ({ computer }) => [computer, ...model.onlineOthersOf(computer).map(({ name }) => name)]);

const ready = (model: Model): { computer: string }[] =>
  computersThat(model, ({ disk, lostSongs }) => disk === 'plugged' && lostSongs.length === 0);

const songsOf = (model: Model, album: string): string[] =>
  [...model.songs.values()].flatMap((song) => (song.album === album ? song.title : []));

function isOnlyOwner(model: Model, computer: string, song: string): boolean {
  const { owners } = model.song(song);
  return owners.size === 1 && owners.has(computer);
}

/** Whether a computer keeps the song's very file for the trash. */
const hasKeptFile = (model: Model, song: string): boolean =>
  Boolean(model.song(song).isKept || model.uploads.get(model.song(song).album)?.isUndone);

/** The deleted songs that only this computer has had, and that it has to be able to get back. */
const returnable = (model: Model, computer: string): string[] =>
  [...model.networkOf(computer).deletedSongs].flatMap(([song, deletion]) => {
    const isKept = model.canGet(computer, song) || hasKeptFile(model, song);
    return isKept && !deletion.mayGo && model.isRecent(deletion, computer) && isOnlyOwner(model, computer, song)
      ? song
      : [];
  });

const filesOn = ({ house }: World, computer: string): string[] =>
  house.disks.originalsIn(house.homeOf(computer).music).flatMap(({ song, isIntact }) => (isIntact ? song : []));

function checkFiles(world: World, computer: string, expected: readonly string[], outcome: object): void {
  const found = filesOn(world, computer).sort();
  if (found.join() === expected.toSorted().join()) return;
  const text = `${computer} has ${quoted(found)} instead of ${quoted(expected)}. It says: ${JSON.stringify(outcome)}`;
  throw new BreachError({ rule: 'loss', text });
}

async function crashAndRestart(world: World, computer: string): Promise<void> {
  await world.house.rescan(computer);
  await checkAfterStep(world, { isHurried: true });
  await takeAway(world, computer, 'kill');
  world.model.computer(computer).state = 'on';
  await world.house.start(computer);
  await met(world, { isRealTime: true });
}

export const TRASH_ACTIONS = {
  deleteFile: action({
    weight: 0,
    choices: (model) =>
      intactFiles(model).filter(
        ({ computer, song }) =>
          ready(model).some((each) => each.computer === computer) && isOnlyOwner(model, computer, song),
      ),
    tell: ({ computer, song }) => `"${song}" is deleted in the app on ${computer}, which crashes and restarts.`,
    async run(world, { computer, song }) {
      const { house, model } = world;
      const client = house.client(computer);
      const staying = filesOn(world, computer).filter((each) => each !== song);
      const listed = await client.api('POST /api/songs/files', { body: { songs: [model.song(song).id as string] } });
      const files = listed.files.flatMap(({ file, path }) => (path === undefined ? [] : { file, path }));

      const body = { computer: house.idOf(computer), files };
      const outcome = await house.time.during(outcomeOf(() => client.api('POST /api/files/delete', { body })));
      checkFiles(world, computer, staying, outcome);
      model.song(song).isKept = true;
      model.deleteFile(computer, song);
      await crashAndRestart(world, computer);
    },
  }),

  undoUpload: action({
    weight: 0,
    choices: (model) =>
      withEach(withThrough(model, ready(model)), 'album', ({ computer }) =>
        [...model.uploads].flatMap(([album, upload]) => {
          const isWhole = songsOf(model, album).every((song) => isOnlyOwner(model, computer, song));
          return upload.computer === computer && !upload.isUndone && isWhole ? album : [];
        }),
      ),
    tell: ({ computer, through, album }) =>
      `${PROFILE} undoes the upload of ${album} through ${through}, and ${computer} crashes and restarts.`,
    async run(world, { computer, through, album }) {
      const { house, model } = world;
      const upload = model.uploads.get(album) as Upload;
      const songs = songsOf(model, album);
      const staying = filesOn(world, computer).filter((song) => !songs.includes(song));
      const outcome = await house.time.during(undoUpload(house.client(through), upload.id));
      checkFiles(world, computer, staying, outcome);
      upload.isUndone = true;
      for (const song of songs) model.deleteFile(computer, song);
      await crashAndRestart(world, computer);
    },
  }),

  startWithAnotherFolder: action({
    weight: 0,
    // A scan from scratch would take a damaged file for a new song.
    choices: (model) =>
      ready(model).filter(({ computer }) => {
        const files = model.originalsOn(computer);
        return files.length > 0 && files.every(({ isIntact }) => isIntact);
      }),
    tell: ({ computer }) => `${computer} is started with another folder, and then with its own again.`,
    async run(world, { computer }) {
      const { house } = world;
      const files = filesOn(world, computer);
      const other = `${house.homeOf(computer).music} (audiobooks)`;
      mkdirSync(other, { recursive: true });

      const titlesDeleted = async (): Promise<string[]> =>
        (await house.time.during(readTrash(house.client(computer)))).flatMap(({ title, isLeftOut }) =>
          isLeftOut ? [] : title,
        );
      const before = await titlesDeleted();
      await takeAway(world, computer, 'stop');
      await house.start(computer, undefined, other);
      world.model.computer(computer).state = 'on';
      await met(world, { isRealTime: true });
      await house.rescan(computer);
      const { ownRegisters, catalog } = await house.peer(computer).core.session();
      await house.time.during(ownRegisters.settled().then(() => catalog.settled()));

      await house.time.until(async () => {
        const wrong = (await titlesDeleted()).filter((title) => files.includes(title) && !before.includes(title));
        return wrong.length > 0 ? [{ rule: 'loss', text: `${computer} says that ${quoted(wrong)} were deleted.` }] : [];
      });

      await house.stop(computer);
      await switchOn(world, computer);
      await house.rescan(computer);
      checkFiles(world, computer, files, {});
    },
  }),

  putBack: action({
    weight: 0,
    choices: (model) =>
      withThrough(model, ready(model)).filter(({ computer }) => returnable(model, computer).length > 0),
    tell: ({ computer, through }) => `The songs that were deleted on ${computer} are put back through ${through}.`,
    async run(world, { computer, through }) {
      const { house, model } = world;
      const client = house.client(through);
      const trash = await house.time.during(readTrash(client));
      // A deleted song stays in the library instead if a computer that is gone is still thought to have it.
      const songs = returnable(model, computer).filter(
        (song) => hasKeptFile(model, song) || trash.some(({ title }) => title === song),
      );
      const expected = [...filesOn(world, computer), ...songs];
      const chosen = trash.filter(({ title }) => songs.includes(title));
      const outcome = await house.time.during(putBack(client, chosen));
      const waitsFor =
        outcome.obstacle?.reason === 'offline' ? model.computers.get(outcome.obstacle.computer) : undefined;
      if (waitsFor && waitsFor.state !== 'on') return `It waits for ${waitsFor.name}.`;
      checkFiles(world, computer, expected, outcome);
      for (const song of songs) {
        model.uploads.delete(model.song(song).album);
        model.song(song).isKept = false;
      }
      return house.rescan(computer);
    },
  }),
};
