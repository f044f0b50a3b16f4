// A music disk that fails as a whole, while new songs compete for the full cache that has its copies.
import type { SongId } from '../../../lib/ids.ts';
import { action, quoted, withEach, type World } from '../action.ts';
import { checkAfterStep, stuck, synced } from '../checks.ts';
import type { Model } from '../model.ts';
import { FILE_ACTIONS, intactFiles, withMusicDisk } from './files.ts';
import { LISTENING_ACTIONS } from './listening.ts';

const ALBUM = 'Rival';
const RIVALS = [1, 2, 3].map((track) => `${ALBUM} ${track}`);

/** The songs of a computer that `holder` has cached. */
function cachedSongs(model: Model, computer: string, holder: string): string[] {
  const cache = model.holdings.filter((each) => each.computer === holder && each.kind === 'copy' && !each.backupDisk);
  const own = new Set(intactFiles(model).flatMap((file) => (file.computer === computer ? file.song : [])));
  return [...own].filter((song) => model.canGet(computer, song, cache));
}

async function notice(world: World, computer: string, song: string): Promise<void> {
  const { house, model } = world;
  await house.client(computer).api('POST /api/verify', { body: { songs: [model.song(song).id as SongId] } });
  await house.time.until(
    async () => {
      const { verification } = await house.peer(computer).core.status({ copies: false });
      const isReported = verification?.damagedSongs?.some(({ title }) => title === song);
      return isReported ? [] : stuck(`${computer} doesn't report that "${song}" is damaged.`);
    },
    { isRealTime: true },
  );
  await synced(world);
}

export const FAILING_DISK_ACTIONS = {
  failDisk: action({
    weight: 0,
    choices: (model) =>
      withEach(RIVALS.some((song) => model.songs.has(song)) ? [] : withMusicDisk(model), 'holder', ({ computer }) =>
        model
          .onlineOthersOf(computer)
          .flatMap(({ name }) => (cachedSongs(model, computer, name).length > 1 ? name : [])),
      ),
    tell: ({ computer, holder }) => `The disk of ${computer} fails while the cache of ${holder} is full.`,
    async run(world, { computer, holder }) {
      const { house, model } = world;
      const client = house.client(holder);
      const { usedBytes, cacheBytes } = await client.api('GET /api/storage');
      const { isShortOfSpace } = model.computer(holder);
      model.computer(holder).isShortOfSpace = true;
      await client.api('POST /api/storage', { body: { cacheBytes: usedBytes } });
      await FILE_ACTIONS.addAlbum.run(world, { computer, album: ALBUM, songs: RIVALS.length });
      await checkAfterStep(world, { isHurried: false });

      const rotten = cachedSongs(model, computer, holder);
      for (const song of rotten) await FILE_ACTIONS.damageOriginal.run(world, { computer, song });
      if (rotten[0]) await notice(world, computer, rotten[0]);
      // One damaged file is reason to check them all, so the damage to the others is no excuse either.
      model.verified(model.originalsOn(computer).filter(({ song }) => rotten.includes(song)));
      for (const song of RIVALS) {
        await LISTENING_ACTIONS.like.run(world, { computer: holder, song });
        await LISTENING_ACTIONS.play.run(world, { computer: holder, song });
      }
      await checkAfterStep(world, { isHurried: false });

      await client.api('POST /api/storage', { body: { cacheBytes: Math.max(cacheBytes, usedBytes) } });
      model.computer(holder).isShortOfSpace = isShortOfSpace;
      return `${quoted(rotten)} rot, only the first is verified, and ${holder} likes and plays new songs.`;
    },
  }),
};
