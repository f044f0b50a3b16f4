// A download or a rip that stalls for long enough to be scanned, copied and liked before it is complete.
import { join } from 'node:path';
import type { SongId } from '../../../lib/ids.ts';
import { action, withEach, type World } from '../action.ts';
import { copied, PROFILE as profile, synced } from '../checks.ts';
import { switchOn } from './computers.ts';
import { withMusicDisk } from './files.ts';

const TAGS = { title: 'Trickle 1', album: 'Trickle', artist: 'The Trickle Band' };
const PLAYLIST = 'New music';
/** One stall is in the song's first chunk, and one in its second. */
const STALLS = [0.4, 0.97];

/** Waits until the library has the file's new audio, as its only song with that title. */
async function scanned(world: World, computer: string, earlierIds: readonly SongId[]): Promise<SongId> {
  const { house } = world;
  await house.rescan(computer);
  await synced(world);
  let ids: SongId[] = [];
  await house.time.until(async () => {
    const { songs } = await house.client(computer).search('', 1_000);
    ids = songs.flatMap(({ id, title }) => (title === TAGS.title ? (id as SongId) : []));
    const outdated = ids.filter((id) => earlierIds.includes(id)).length;
    const text = `${computer} lists "${TAGS.title}" ${ids.length} times, ${outdated} of them as it was before it grew.`;
    return ids.length === 1 && outdated === 0 ? [] : [{ rule: 'loss', text }];
  });
  return ids[0] as SongId;
}

async function likeAndList({ house, model }: World, computer: string, id: SongId): Promise<void> {
  await house.client(computer).api('POST /api/stars', { body: { profile, starred: true, songs: [id] } });
  await house.client(computer).api('POST /api/playlists', { body: { profile, name: PLAYLIST, songs: [id] } });
  model.networkOf(computer).likes.add(TAGS.title);
  model.networkOf(computer).playlists.set(PLAYLIST, [TAGS.title]);
}

export const SLOW_WRITE_ACTIONS = {
  writeSlowly: action({
    weight: 0,
    choices: (model) =>
      withEach(
        withEach(model.songs.has(TAGS.title) ? [] : withMusicDisk(model), 'how', () => ['downloaded', 'ripped']),
        'endsWhile',
        () => ['on', 'off'],
      ),
    tell: ({ computer, how, endsWhile }) =>
      `"${TAGS.title}" is ${how} with two stalls, and liked and listed in the first. It ends while ${computer} is ${endsWhile}.`,
    async run(world, { computer, how, endsWhile }) {
      const { house, model } = world;
      const { title, album } = TAGS;
      const path = join(house.homeOf(computer).music, album, `${title}.wav`);
      const earlierIds: SongId[] = [];
      for (const share of STALLS) {
        house.disks.writePart(path, TAGS, { share, isHeaderFinal: how === 'downloaded' });
        const id = await scanned(world, computer, earlierIds);
        if (earlierIds.length === 0) await likeAndList(world, computer, id);
        earlierIds.push(id);
        await copied(world);
      }
      if (endsWhile === 'off') await house.stop(computer);
      house.disks.write(path, title, TAGS);
      model.songs.set(title, { title, album, earlierIds, owners: new Set() });
      if (endsWhile === 'off') await switchOn(world, computer);
      model.song(title).id = await scanned(world, computer, earlierIds);
    },
  }),
};
