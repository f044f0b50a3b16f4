// Uploads from a phone, whose owner deletes the album there as soon as the product allows it.
import { readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { action, withEach, type World } from '../action.ts';
import { COPYING_MS, met, PROFILE, stuck } from '../checks.ts';
import { fetchAll, takeAway } from '../drill.ts';
import { survives } from '../protection.ts';
import { BreachError } from '../rules.ts';
import { withMusicDisk } from './files.ts';

const ALBUMS = ['Orchard', 'Pebble', 'Quarry'];

/** Checks the advice to delete: each song is intact on two disks, and survives the inbox computer's crash. */
async function checkAdvice(world: World, computer: string, songs: readonly string[]): Promise<void> {
  const { house, model } = world;
  const breach = (song: string) =>
    ({
      rule: 'protection',
      text: `"${song}" was deleted on the phone as advised, but has no spare on a second disk.`,
    }) as const;
  await house.time.pause();
  const holdings = house.holdings().filter((each) => each.isIntact && model.isReachable(each, computer));
  for (const song of songs) if (!survives(song, holdings)) throw new BreachError(breach(song));
  const elsewhere = songs.filter((song) => holdings.some((each) => each.song === song && each.computer !== computer));
  await takeAway(world, computer, 'kill');
  await fetchAll(
    world,
    { songs: elsewhere, computers: model.onlineOthersOf(computer).map(({ name }) => name) },
    breach,
  );
  model.computer(computer).state = 'on';
  await house.start(computer);
  await met(world, { isRealTime: true });
}

export const UPLOAD_ACTIONS = {
  uploadAlbum: action({
    weight: 0,
    choices: (model) =>
      withEach(
        withEach(withMusicDisk(model), 'through', ({ computer }) => [
          computer,
          ...model.onlineOthersOf(computer).map(({ name }) => name),
        ]),
        'album',
        () => ALBUMS.filter((album) => !model.songs.has(`${album} 1`)),
      ),
    tell: ({ computer, through, album }) =>
      `${PROFILE} uploads ${album} through ${through} to the inbox on ${computer}.`,
    async run(world, { computer, through, album }) {
      const { house, model } = world;
      const client = house.client(through);
      const inbox = house.idOf(computer);
      const phone = join(house.folder, 'phone', album);
      const songs = [`${album} 1`, `${album} 2`];
      const files = songs.map((title) => {
        const path = `${title}.wav`;
        house.disks.write(join(phone, path), title, { title, album, artist: `The ${album} Band` });
        model.songs.set(title, { title, album, owners: new Set() });
        return { path, bytes: statSync(join(phone, path)).size };
      });
      await house.client(computer).api('POST /api/inbox', { body: { path: house.homeOf(computer).music } });
      await house.time.until(async () => {
        const { inboxes } = await client.api('GET /api/uploads');
        return inboxes.some(({ id }) => id === inbox) ? [] : stuck(`${through} doesn't find the inbox.`);
      });

      const { id } = await client.api('POST /api/uploads', { body: { profile: PROFILE, inbox, files } });
      for (const [index, { path }] of files.entries()) {
        const content = Readable.from([readFileSync(join(phone, path))]);
        await client.upload(
          'POST /api/uploads/:id/files/:index',
          { params: { id, index }, query: { offset: 0 } },
          content,
        );
      }
      let upload = await client.api('POST /api/uploads/:id/finish', { params: { id } });
      const refresh = async () =>
        (upload = await house.time.during(client.api('GET /api/uploads/:id', { params: { id } })));
      await house.time.until(async () => {
        const { state, songs: added, error } = await refresh();
        return state === 'done' && added === songs.length
          ? []
          : stuck(error?.message ?? `The upload is ${state}, with ${added} songs.`);
      });
      model.uploads.set(album, { id, computer, isUndone: false });
      await house.updateSharers(computer);
      if (!(await house.time.within(COPYING_MS, async () => (await refresh()).mayDelete !== 'nothing')))
        return 'She is told to keep her copy.';

      rmSync(phone, { recursive: true });
      for (const { title, songId } of upload.results) model.song(title).id = songId as string;
      await checkAdvice(world, computer, songs);
      return `She deletes her copy as advised, and ${computer} crashes and restarts.`;
    },
  }),
};
