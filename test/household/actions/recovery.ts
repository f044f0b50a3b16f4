// Actions that check, restore and back up, and emptying the trash.
import { randomUUID } from 'node:crypto';
import { createReadStream, readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { RestoreRequest } from '../../../lib/api/recovery.ts';
import { codeOf, messageOf } from '../../../lib/errors.ts';
import type { SongId } from '../../../lib/ids.ts';
import { action, computersThat, quoted, withEach, type World } from '../action.ts';
import { checkAfterStep, copied, stuck, synced } from '../checks.ts';
import type { Holding, Model } from '../model.ts';
import { type Breach, BreachError, wronglyEmptied } from '../rules.ts';
import { fileOf, intactFiles, withMusicDisk } from './files.ts';

const BACKUP_FILE = 'backup.jsonl.gz';
/** A job waits for half a minute before it gives up on a song that has no good copy. */
const JOB_POLLS_MIN = 1_500;
const TRIES = 4;
const RETRY_MS = 10_000;

type Job = 'restore' | 'verify';

export async function finished({ house }: World, computer: string, job: Job): Promise<void> {
  const check = async (): Promise<Breach[]> => {
    const progress = await house.client(computer).api(`GET /api/${job}`);
    return progress?.state === 'running' ? stuck(`${job} doesn't finish on ${computer}.`) : [];
  };
  await house.time.until(check, { pollsMin: JOB_POLLS_MIN });
}

/** A restore doesn't take a copy with other tags while the exact file is on an offline computer, and says so. */
async function waitsForOfflineComputer({ house, model }: World, computer: string, songs: number): Promise<boolean> {
  const { problems = [] } = (await house.client(computer).api('GET /api/restore')) ?? {};
  const isOffline = (name: string): boolean => !model.onlineOthersOf(computer).some((other) => other.name === name);
  const waiting = problems.filter(({ reason, computers }) => reason === 'offline' && computers.every(isOffline));
  return waiting.length >= songs;
}

/** Runs a job. As the guide advises, it is run again while songs are missing: a computer may have been out of reach. */
async function bringBack(
  world: World,
  computer: string,
  { job, start, missing }: { readonly job: Job; start(): Promise<unknown>; missing(): readonly string[] },
): Promise<void> {
  const { house } = world;
  const said = new Set<string>();
  for (let tries = 1; ; tries += 1) {
    // A job first checks the backup disks, which waits for a catch-up that is being held back.
    const refusal = await house.time.during(start()).then(
      () => undefined,
      (error: unknown) => (codeOf(error) === 'NOT_FOUND' ? messageOf(error) : Promise.reject(error)),
    );
    await finished(world, computer, job);
    if (missing().length === 0) return house.rescan(computer);
    if (job === 'restore' && !refusal && (await waitsForOfflineComputer(world, computer, missing().length)))
      return house.rescan(computer);
    said.add(refusal ?? JSON.stringify(await house.client(computer).api(`GET /api/${job}`)));
    if (tries === TRIES) {
      const text = `That doesn't bring back ${quoted(missing())}. It says: ${[...said].join(', then ')}`;
      throw new BreachError({ rule: 'loss', text });
    }
    await house.time.within(RETRY_MS, async () => false);
    await synced(world);
  }
}

function lacking({ house }: World, computer: string, songs: readonly string[]): string[] {
  const files = house.disks.originalsIn(house.homeOf(computer).music);
  return songs.filter((song) => !files.some((file) => file.song === song && file.isIntact));
}

/** Restores into the music folder. A damaged file there counts as restored already, and needs a repair instead. */
export function restore(
  world: World,
  computer: string,
  {
    songs,
    ...source
  }: { readonly songs: readonly string[] } & Pick<RestoreRequest, 'machine' | 'copyOnly' | 'originalNames'>,
): Promise<void> {
  const { house, model } = world;
  const expected = songs.filter((song) => !model.originalsOn(computer).some((file) => file.song === song));
  const body = { to: house.homeOf(computer).music, ...source };
  return bringBack(world, computer, {
    job: 'restore',
    start: () => house.client(computer).api('POST /api/restore', { body }),
    missing: () => lacking(world, computer, expected),
  });
}

const readableOn = (model: Model, computer: string): Holding[] =>
  model.holdings.filter((each) => each.computer === computer && model.isReachable(each, computer));

/** The files of songs that have never had another owner, and that are intact wherever they are. */
const soleFiles = (model: Model): { computer: string; song: string }[] =>
  intactFiles(model).filter(
    ({ computer, song }) =>
      model.song(song).owners.size === 1 &&
      model.originalsOn(computer).filter((file) => file.song === song).length === 1 &&
      model.holdings.every((each) => each.song !== song || each.isIntact),
  );

/** "Amber 1" becomes "Amber 4", which no album has, and which is as long. */
const newTakeOf = (song: string): string => song.replace(/[1-3]$/, (track) => String(Number(track) + 3));

const deletedSongs = (model: Model, computer: string): string[] =>
  [...model.networkOf(computer).deletedSongs].flatMap(([song, deletion]) =>
    !deletion.mayGo && model.isRecent(deletion, computer) && model.canGet(computer, song) ? song : [],
  );

export const lostSongs = (
  model: Model,
  { on, computer }: { readonly on: string; readonly computer: string },
): string[] => model.playableOn(on).filter((song) => model.computer(computer).lostSongs.includes(song));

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
    (each) => each.computer === computer && each.isIntact && !model.isSpare(each) && isUnknownHere(each.song),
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
      model.verified(readableOn(model, computer));
    },
  }),

  repair: action({
    weight: 1,
    choices: (model) =>
      withMusicDisk(model).filter(({ computer }) => model.originalsOn(computer).some((file) => !file.isIntact)),
    tell: ({ computer }) => `${computer} runs verify --repair.`,
    async run(world, { computer }) {
      const { house, model } = world;
      const songs = model.originalsOn(computer).flatMap(({ song }) => (model.canGet(computer, song) ? song : []));
      await bringBack(world, computer, {
        job: 'verify',
        start: () => house.client(computer).api('POST /api/verify/repair', { body: {} }),
        missing: () => lacking(world, computer, songs),
      });
      model.verified(readableOn(model, computer));
    },
  }),

  acceptChange: action({
    weight: 0.7,
    followUps: ['restoreDeleted', 'restart'],
    choices: (model) =>
      soleFiles(model).filter(
        ({ computer, song }) =>
          !model.songs.has(newTakeOf(song)) && model.originalsOn(computer).every(({ isIntact }) => isIntact),
      ),
    tell: ({ computer, song }) =>
      `On ${computer}, "${song}" is overwritten in place with "${newTakeOf(song)}", and verify accepts that.`,
    async run(world, { computer, song }) {
      const { house, model } = world;
      const title = newTakeOf(song);
      house.disks.overwrite(fileOf(model, { computer, song }), title);
      model.deleteFile(computer, song);
      model.songs.set(title, { title, album: model.song(song).album, owners: new Set() });
      await house.client(computer).api('POST /api/verify/accept', { body: { all: true } });
      await finished(world, computer, 'verify');
    },
  }),

  wipeTags: action({
    weight: 0.7,
    choices: (model) =>
      soleFiles(model).filter(({ computer, song }) =>
        model.holdings.some(
          (each) =>
            each.song === song &&
            each.kind === 'copy' &&
            each.isIntact &&
            model.isReachable(each, computer) &&
            !model.computer(each.computer).isShortOfSpace,
        ),
      ),
    tell: ({ computer, song }) => `The tags of "${song}" are wiped on ${computer}, and restored.`,
    async run(world, { computer, song }) {
      const { house, model } = world;
      const { path } = fileOf(model, { computer, song });
      const tagged = readFileSync(path);
      house.disks.write(path, song, { title: '', artist: '', album: '' });
      await house.rescan(computer);
      await checkAfterStep(world, { isHurried: false });
      const body = { to: join(house.folder, `tagged-${randomUUID()}`), songs: [model.song(song).id as SongId] };
      const isBack = (): boolean =>
        house.disks.originalsIn(body.to).some((file) => readFileSync(file.path).equals(tagged));
      await bringBack(world, computer, {
        job: 'restore',
        start: () => house.client(computer).api('POST /api/restore', { body }),
        missing: () => (isBack() ? [] : [song]),
      });
      house.disks.put(path, song, tagged);
      await house.rescan(computer);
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
    choices: (model) => computersThat(model),
    tell: ({ computer }) => `The trash is emptied on ${computer}.`,
    async run(world, { computer }) {
      const { house, model } = world;
      const client = house.client(computer);
      const { songs } = await house.time.during(client.api('GET /api/trash'));
      const ids = new Set(songs.map(({ id, deletedFile }) => deletedFile?.song ?? id));
      await client.api('POST /api/trash/empty');
      for (const [song, deletion] of model.networkOf(computer).deletedSongs) {
        deletion.mayGo ||= ids.has(model.song(song).id ?? '');
        deletion.isEmptied = true;
      }
      await synced(world);
      await copied(world);
      const listed = [...ids].map((id) => model.titleOf(id));
      const [breach] = wronglyEmptied(model, computer, { listed, before: model.holdings, after: house.holdings() });
      if (breach) throw new BreachError(breach);
    },
  }),

  removeFromTrash: action({
    weight: 0,
    followUps: ['restoreDeleted', 'restart'],
    choices: (model) => withEach(computersThat(model), 'song', ({ computer }) => deletedSongs(model, computer)),
    tell: ({ computer, song }) => `On ${computer}, only "${song}" is removed from the trash.`,
    async run({ house, model }, { computer, song }) {
      const body = { songs: [model.song(song).id as SongId] };
      const { removed } = await house.client(computer).api('POST /api/trash/remove', { body });
      const deletion = model.networkOf(computer).deletedSongs.get(song);
      if (deletion && removed > 0) Object.assign(deletion, { mayGo: true, isEmptied: true });
      return removed > 0 ? undefined : "It isn't there.";
    },
  }),

  backUp: action({
    weight: 1,
    followUps: ['deletePlaylist', 'unlike', 'changeNetwork'],
    choices: (model) => computersThat(model),
    tell: ({ computer }) => `A backup is made on ${computer}.`,
    async run({ house, model }, { computer }) {
      await writeFile(join(house.folder, BACKUP_FILE), await house.client(computer).download('GET /api/backup'));
      const { likes, playlists, stations } = model.networkOf(computer);
      model.backup = { stations: new Set(stations), likes: new Set(likes), playlists: new Map(playlists) };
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
      for (const name of model.backup?.stations ?? []) model.networkOf(computer).stations.add(name);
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
