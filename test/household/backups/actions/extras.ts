// Actions on the booklets beside albums, which only a backup disk at their own computer gets.
import { existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { action, withEach, type World } from '../../action.ts';
import { withMusicDisk } from '../../actions/files.ts';
import { SPARES_POLLS_MIN } from '../../actions/spares.ts';
import type { Model } from '../../model.ts';
import type { Breach } from '../../rules.ts';
import { pathOfExtra } from '../extras.ts';
import type { BackupDisk, Extra } from '../model.ts';
import { disksThat } from './plugging.ts';

/** The albums that have a folder of their own on a computer. */
function albumsOn(model: Model, computer: string): string[] {
  const files = model.originalsOn(computer).filter(({ isIntact }) => isIntact);
  const inOwnFolder = files.filter(({ song, path }) => basename(dirname(path)) === model.song(song).album);
  return [...new Set(inOwnFolder.map(({ song }) => model.song(song).album))];
}

const pathOf = ({ house }: World, extra: Extra): string => pathOfExtra(house.homeOf(extra.computer).music, extra);

const extrasOn = (model: Model, computer: string): Extra[] =>
  model.extras.filter((each) => each.computer === computer && !each.isWithdrawn);

function writeExtra(world: World, place: Pick<Extra, 'album' | 'computer' | 'name'>): void {
  const text = `Booklet ${world.model.extras.length + 1} of ${place.album}`;
  const extra = { ...place, text, isWithdrawn: false, mayFollowSongs: false };
  world.model.extras.push(extra);
  mkdirSync(dirname(pathOf(world, extra)), { recursive: true });
  writeFileSync(pathOf(world, extra), text);
}

/** A disk with plenty of space gets the extras of its computer, while their albums have songs there. */
function unsaved(world: World, disk: BackupDisk): Breach[] {
  const { house, model } = world;
  const { inMusic } = house.contentsOf(disk).extras;
  const hasSongs = ({ computer, album }: Extra): boolean =>
    house.disks.originalsIn(join(house.homeOf(computer).music, album)).length > 0;

  return extrasOn(model, disk.computer)
    .filter((extra) => existsSync(pathOf(world, extra)) && hasSongs(extra) && !inMusic.includes(extra.text))
    .map(({ text }) => ({ rule: 'protection', text: `${disk.name} doesn't get "${text}".` }));
}

async function backedUp(world: World, computer: string): Promise<void> {
  const { house, model } = world;
  await house.rescan(computer);

  const isWorking = (disk: BackupDisk): boolean =>
    disk.computer === computer && disk.id !== undefined && disk.limitBytes === undefined && !disk.sharing;
  for (const { disk } of disksThat(model, isWorking))
    await house.time.until(async () => unsaved(world, model.backupDisk(disk)), { pollsMin: SPARES_POLLS_MIN });
}

export const EXTRA_ACTIONS = {
  addExtras: action({
    weight: 0,
    choices: (model) => withMusicDisk(model).filter(({ computer }) => albumsOn(model, computer).length > 0),
    tell: ({ computer }) => `Each album on ${computer} gets a booklet.`,
    async run(world, { computer }) {
      for (const album of albumsOn(world.model, computer))
        writeExtra(world, { computer, album, name: `booklet ${world.model.extras.length + 1}.pdf` });
      await backedUp(world, computer);
    },
  }),

  changeExtra: action({
    weight: 0,
    choices: (model) =>
      withEach(
        withEach(withMusicDisk(model), 'extra', ({ computer }) => extrasOn(model, computer).map(({ text }) => text)),
        'change',
        () => ['edited', 'renamed', 'deleted'] as const,
      ),
    tell: ({ computer, extra, change }) => `"${extra}" is ${change} on ${computer}.`,
    async run(world, { computer, extra: text, change }) {
      const extra = world.model.extras.find((each) => each.text === text) as Extra;
      const path = pathOf(world, extra);
      if (!existsSync(path)) return 'It went with its disk.';

      extra.isWithdrawn = change !== 'renamed';
      if (change === 'edited') writeExtra(world, extra);
      if (change === 'deleted') rmSync(path);
      if (change === 'renamed') {
        extra.name = `old ${extra.name}`;
        renameSync(path, pathOf(world, extra));
      }
      await backedUp(world, computer);
      return undefined;
    },
  }),
};
