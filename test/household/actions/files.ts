// Actions on music files, copies and music disks.
import { mkdirSync, renameSync, rmSync, statSync, truncateSync } from 'node:fs';
import { basename, join } from 'node:path';
import { damage } from '../../fixtures/faults/damage.ts';
import { action, computersThat, withEach, type World } from '../action.ts';
import { COPYING_MS } from '../checks.ts';
import type { Holding, Model } from '../model.ts';

const ALBUMS = 'Amber Birch Cedar Dune Ember Fjord Glade Harbour Iris Juniper Kelp Lagoon Meadow Nettle'.split(' ');
const BOOK = 'Tide';
/** Past the bytes by which a damaged file is recognised. */
const DAMAGE_OFFSET = 1_000;

export const withMusicDisk = (model: Model): { computer: string }[] =>
  computersThat(model, ({ disk }) => disk === 'plugged');

export const intactFiles = (model: Model): { computer: string; song: string }[] =>
  withEach(withMusicDisk(model), 'song', ({ computer }) =>
    model.originalsOn(computer).flatMap(({ song, isIntact }) => (isIntact ? song : [])),
  );

export const fileOf = (model: Model, { computer, song }: { computer: string; song: string }): Holding =>
  model.originalsOn(computer).find((holding) => holding.song === song && holding.isIntact) as Holding;

const sharedCopies = (model: Model): Holding[] =>
  model.holdings.filter((each) => each.kind === 'copy' && each.isIntact && model.isReachable(each, each.computer));

export const unusedAlbums = (model: Model): string[] => ALBUMS.filter((album) => !model.songs.has(`${album} 1`));

export function writeAlbum(
  { house, model }: World,
  { computer, album, songs }: { computer: string; album: string; songs: number },
): void {
  for (let track = 1; track <= songs; track++) {
    const title = `${album} ${track}`;
    const path = join(house.homeOf(computer).music, album, `${title}.wav`);
    house.disks.write(path, title, { title, album, artist: `The ${album} Band` });
    model.songs.set(title, { title, album, owners: new Set() });
  }
}

export const FILE_ACTIONS = {
  addAlbum: action({
    weight: 6,
    choices: (model) =>
      withEach(
        withEach(withMusicDisk(model), 'album', () => unusedAlbums(model)),
        'songs',
        () => [1, 2, 3],
      ),
    tell: ({ computer, album, songs }) =>
      `The album ${album}, with ${songs === 1 ? 'one song' : `${songs} songs`}, is added on ${computer}.`,
    async run(world, choice) {
      writeAlbum(world, choice);
      await world.house.rescan(choice.computer);
    },
  }),

  addBook: action({
    weight: 1,
    followUps: ['deleteSong'],
    choices: (model) => (model.songs.has(BOOK) ? [] : withMusicDisk(model)),
    tell: ({ computer }) => `A book is added on ${computer}, cut into two parts with the same tags and length.`,
    async run({ house, model }, { computer }) {
      // The library ignores punctuation when it compares titles, while the model knows each song by its exact title.
      for (const [i, title] of [BOOK, `${BOOK}!`].entries()) {
        const path = join(house.homeOf(computer).music, BOOK, `${BOOK} ${i + 1}.wav`);
        house.disks.write(path, title, { title, album: BOOK, artist: 'Ona Quill' });
        model.songs.set(title, { title, album: BOOK, owners: new Set() });
      }
      await house.rescan(computer);
    },
  }),

  deleteSong: action({
    weight: 4,
    followUps: ['correctClock', 'runShortOfSpace', 'passDays', 'restoreDeleted', 'emptyTrash'],
    choices: intactFiles,
    tell: ({ computer, song }) => `"${song}" is deleted on ${computer}.`,
    async run({ house, model }, { computer, song }) {
      for (const file of model.originalsOn(computer)) if (file.song === song) rmSync(file.path);
      model.deleteFile(computer, song);
      await house.rescan(computer);
    },
  }),

  moveFile: action({
    weight: 1,
    choices: intactFiles,
    tell: ({ computer, song }) => `"${song}" is moved to another folder on ${computer}.`,
    async run({ house, model }, choice) {
      const { path } = fileOf(model, choice);
      const folder = join(house.homeOf(choice.computer).music, path.includes('Sorted') ? 'Unfiled' : 'Sorted');
      mkdirSync(folder, { recursive: true });
      renameSync(path, join(folder, basename(path)));
      await house.rescan(choice.computer);
    },
  }),

  retag: action({
    weight: 2,
    followUps: ['deleteSong', 'loseComputer'],
    choices: (model) => withEach(intactFiles(model), 'artist', () => ['Ada', 'Bo and the Tide', 'Cleo']),
    tell: ({ computer, song, artist }) => `On ${computer}, the artist of "${song}" is changed to ${artist}.`,
    async run({ house, model }, { computer, song, artist }) {
      const { album } = model.song(song);
      const announced = async (): Promise<string> =>
        JSON.stringify((await house.client(computer).search(song, 100)).songs.map(({ files }) => files));
      const before = await announced();
      house.disks.write(fileOf(model, { computer, song }).path, song, { title: song, album, artist });
      await house.rescan(computer);
      // A scan ends just before its changes are announced. There are none if the song had this artist already.
      await house.time.within(COPYING_MS, async () => (await announced()) !== before);
    },
  }),

  damageOriginal: action({
    weight: 2,
    followUps: ['play', 'verify', 'repair'],
    choices: intactFiles,
    tell: ({ computer, song }) => `The file of "${song}" rots on ${computer}, keeping its size and time.`,
    async run({ house, model }, choice) {
      const file = fileOf(model, choice);
      damage(file.path, house.disks.soundPosition(file) + DAMAGE_OFFSET);
      model.damage(file);
    },
  }),

  truncate: action({
    weight: 1,
    followUps: ['play', 'repair', 'restart'],
    choices: intactFiles,
    tell: ({ computer, song }) => `The file of "${song}" is cut in half on ${computer}.`,
    async run({ house, model }, choice) {
      const file = fileOf(model, choice);
      truncateSync(file.path, Math.floor(statSync(file.path).size / 4) * 2);
      model.damage(file);
      await house.rescan(choice.computer);
    },
  }),

  damageCopy: action({
    weight: 3,
    followUps: ['leave', 'leave', 'verify'],
    // Choosing the song's owner makes a follow-up happen on the computer that relies on this copy.
    choices: (model) =>
      sharedCopies(model).map(({ computer: holder, song }) => ({
        holder,
        song,
        computer: [...model.song(song).owners].at(-1) as string,
      })),
    tell: ({ holder, song }) => `The copy of "${song}" rots on ${holder}.`,
    async run({ house, model }, { holder, song }) {
      const copy = sharedCopies(model).find((each) => each.computer === holder && each.song === song) as Holding;
      damage(copy.path, house.disks.soundPosition(copy) + DAMAGE_OFFSET);
      model.damage(copy);
    },
  }),

  unplugDisk: action({
    weight: 2,
    followUps: ['plugDiskIn', 'replaceDisk'],
    choices: (model) => withMusicDisk(model).filter(({ computer }) => model.originalsOn(computer).length > 0),
    tell: ({ computer }) => `The music disk of ${computer} is unplugged.`,
    async run({ house, model }, { computer }) {
      const { music, unplugged } = house.homeOf(computer);
      renameSync(music, unplugged);
      model.computer(computer).disk = 'unplugged';
      await house.rescan(computer);
    },
  }),

  plugDiskIn: action({
    weight: 2,
    choices: (model) => computersThat(model, ({ disk }) => disk === 'unplugged'),
    tell: ({ computer }) => `The music disk of ${computer} is plugged in again.`,
    async run({ house, model }, { computer }) {
      const { music, unplugged } = house.homeOf(computer);
      renameSync(unplugged, music);
      model.computer(computer).disk = 'plugged';
      await house.rescan(computer);
    },
  }),
};
