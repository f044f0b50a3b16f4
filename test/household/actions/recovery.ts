// Actions that check, restore and back up, and emptying the trash.
import { createReadStream } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { codeOf, messageOf } from '../../../lib/errors.ts';
import type { PeerId } from '../../../lib/ids.ts';
import { action, computersThat, quoted, withEach, type World } from '../action.ts';
import { stuck, synced } from '../checks.ts';
import { isUsable, type Model } from '../model.ts';
import { BreachError } from '../rules.ts';
import { withMusicDisk } from './files.ts';

const BACKUP_FILE = 'backup.jsonl.gz';
const RESTORE_TRIES = 4;
const RETRY_MS = 10_000;

async function finished({ house }: World, computer: string, job: 'restore' | 'verify'): Promise<void> {
  await house.time.until(async () => {
    const progress = await house.client(computer).api(`GET /api/${job}`);
    return progress?.state === 'running' ? stuck(`${job} doesn't finish on ${computer}.`) : [];
  });
}

/** Restores into the music folder. As the guide advises, it is run again while any of `songs` is missing. */
async function restore(
  world: World,
  computer: string,
  { songs, ...source }: { readonly songs: readonly string[]; readonly machine?: PeerId; readonly copyOnly?: true },
): Promise<void> {
  const { house } = world;
  const [client, { music }] = [house.client(computer), house.homeOf(computer)];
  const damagedBefore = new Set(house.disks.originalsIn(music).flatMap((file) => (file.isIntact ? [] : file.song)));
  for (let tries = 1; ; tries += 1) {
    const refusal = await client.api('POST /api/restore', { body: { to: music, ...source } }).then(
      () => undefined,
      (error: unknown) => (codeOf(error) === 'NOT_FOUND' ? messageOf(error) : Promise.reject(error)),
    );
    await finished(world, computer, 'restore');
    const isThere = (song: string): boolean =>
      damagedBefore.has(song) || house.disks.originalsIn(music).some((file) => file.song === song && file.isIntact);
    const missing = songs.filter((song) => !isThere(song));
    if (missing.length === 0) break;
    if (tries === RESTORE_TRIES) {
      const said = refusal ?? JSON.stringify(await client.api('GET /api/restore'));
      throw new BreachError({ rule: 'loss', text: `The restore doesn't bring back ${quoted(missing)}: ${said}` });
    }
    await house.time.within(RETRY_MS, async () => false);
    await synced(world);
  }
  await house.rescan(computer);
}

const deletedSongs = (model: Model, computer: string): string[] =>
  [...model.networkOf(computer).deletedSongs].flatMap(([song, deletion]) =>
    !deletion.mayGo && model.isRecent(deletion, computer) && model.canGet(computer, song) ? song : [],
  );

const lostSongs = (model: Model, { on, computer }: { readonly on: string; readonly computer: string }): string[] =>
  model.playableOn(on).filter((song) => model.computer(computer).lostSongs.includes(song));

/** The songs whose owners have all departed, and those whose last copies were left behind in a change of networks. */
function copyOnlySongs(model: Model, computer: string): string[] {
  const { departed } = model.networkOf(computer);
  const orphans = model
    .playableOn(computer)
    .filter((song) => [...model.song(song).owners].every((one) => departed.has(one)));
  const isUnknownHere = (song: string): boolean =>
    [...model.song(song).owners].every((one) => model.computer(one).network < model.computer(computer).network) &&
    !model.holdings.some((each) => each.song === song && each.network === model.computer(computer).network);
  const leftBehind = model.holdings.filter(
    (each) => each.computer === computer && isUsable(each) && !model.isSpare(each) && isUnknownHere(each.song),
  );
  return [...orphans, ...leftBehind.map(({ song }) => song)];
}

export const RECOVERY_ACTIONS = {
  verify: action({
    weight: 1,
    followUps: ['restart'],
    choices: (model) => computersThat(model),
    tell: ({ computer }) => `${computer} verifies its files.`,
    async run(world, { computer }) {
      const { house, model } = world;
      await house.client(computer).api('POST /api/verify', { body: {} });
      await finished(world, computer, 'verify');
      model.verified(model.holdings.filter((each) => each.computer === computer && model.isReachable(each, computer)));
    },
  }),

  restoreDeleted: action({
    weight: 1,
    choices: (model) => withMusicDisk(model).filter(({ computer }) => deletedSongs(model, computer).length > 0),
    tell: ({ computer }) => `${computer} restores the deleted songs.`,
    async run(world, { computer }) {
      const { house, model } = world;
      // A deleted song stays in the library instead if a computer that is gone is still thought to have it.
      const listed = new Set((await house.client(computer).search('', 1_000)).songs.map(({ id }) => id));
      const songs = deletedSongs(model, computer).filter((song) => !listed.has(model.song(song).id ?? ''));
      await restore(world, computer, { songs });
    },
  }),

  restoreComputer: action({
    weight: 1,
    choices: (model) =>
      withEach(
        withMusicDisk(model).map(({ computer }) => ({ on: computer })),
        'computer',
        ({ on }) =>
          [...model.computers.values()].flatMap((one) => (one.network === model.computer(on).network ? one.name : [])),
      ).filter((choice) => lostSongs(model, choice).length > 0),
    tell: ({ on, computer }) => `${on} restores the songs that ${computer} had.`,
    run: (world, choice) =>
      restore(world, choice.on, { machine: world.house.idOf(choice.computer), songs: lostSongs(world.model, choice) }),
  }),

  restoreCopies: action({
    weight: 1,
    choices: (model) => withMusicDisk(model).filter(({ computer }) => copyOnlySongs(model, computer).length > 0),
    tell: ({ computer }) => `${computer} turns the songs that exist only as copies into files.`,
    run: (world, { computer }) =>
      restore(world, computer, { copyOnly: true, songs: copyOnlySongs(world.model, computer) }),
  }),

  emptyTrash: action({
    weight: 1,
    choices: (model) => computersThat(model, ({ name }) => model.networkOf(name).deletedSongs.size > 0),
    tell: ({ computer }) => `The trash is emptied on ${computer}.`,
    async run({ house, model }, { computer }) {
      const client = house.client(computer);
      const listed = new Set((await client.api('GET /api/trash')).songs.map(({ id }) => id));
      await client.api('POST /api/trash/empty');
      for (const [song, deletion] of model.networkOf(computer).deletedSongs)
        deletion.mayGo ||= listed.has(model.song(song).id ?? '');
    },
  }),

  backUp: action({
    weight: 1,
    followUps: ['deletePlaylist', 'unlike', 'changeNetwork'],
    choices: (model) => computersThat(model),
    tell: ({ computer }) => `A backup is made on ${computer}.`,
    async run({ house, model }, { computer }) {
      await writeFile(join(house.folder, BACKUP_FILE), await house.client(computer).download('GET /api/backup'));
      const { likes, playlists } = model.networkOf(computer);
      model.backup = { likes: new Set(likes), playlists: new Map(playlists) };
    },
  }),

  restoreBackup: action({
    weight: 2,
    choices: (model) => (model.backup ? computersThat(model) : []),
    tell: ({ computer }) => `The backup is restored on ${computer}.`,
    async run({ house, model }, { computer }) {
      const file = createReadStream(join(house.folder, BACKUP_FILE));
      await house.client(computer).upload('POST /api/backup/upload', {}, file);
      const { likes, unliked, playlists, deletedPlaylists } = model.networkOf(computer);
      for (const song of model.backup?.likes ?? []) {
        likes.add(song);
        unliked.delete(song);
      }
      for (const [name, songs] of model.backup?.playlists ?? []) {
        playlists.set(name, songs);
        deletedPlaylists.delete(name);
      }
    },
  }),
};
