// Holds the product to its word: takes a computer away, and fetches the songs that were said to be safe without it.
import { buffer } from 'node:stream/consumers';
import type { SongId } from '../../lib/ids.ts';
import type { World } from './action.ts';
import { type Breach, BreachError } from './rules.ts';

/** A download waits for several seconds before it fails. */
const DOWNLOADS_MIN = 2;

/** @returns whether the whole file came. @throws BreachError if it came with other bytes */
async function download({ house, model }: World, computer: string, song: string): Promise<boolean> {
  const request = { params: { id: model.song(song).id as SongId }, query: { original: true } };
  const response = house.client(computer).download('GET /api/songs/:id/audio', request);
  const bytes = await house.time.during(response.then(buffer)).catch(() => undefined);
  if (!bytes || house.disks.isFileOf(song, bytes)) return bytes !== undefined;
  throw new BreachError({ rule: 'loss', text: `On ${computer}, "${song}" plays with the wrong bytes.` });
}

/** Fetches each song on a computer that has its bytes if there is one, because that makes no new copy. */
export async function fetchAll(
  world: World,
  { songs, computers }: { readonly songs: readonly string[]; readonly computers: readonly string[] },
  breach: (song: string) => Breach,
): Promise<void> {
  const { house, model } = world;
  for (const song of songs) {
    const holds = (name: string): boolean =>
      model.holdings.some(
        (each) => each.computer === name && each.song === song && each.isIntact && model.isReachable(each, name),
      );
    const computer = computers.find(holds) ?? (computers[0] as string);
    await house.time.until(async () => ((await download(world, computer, song)) ? [] : [breach(song)]), {
      pollsMin: DOWNLOADS_MIN,
    });
  }
}

/** The songs that are on two computers, and that `safe NAME` lists for none of them. */
async function protectedSongs({ house, model }: World, viewer: string): Promise<string[]> {
  const client = house.client(viewer);
  const ids = new Set(
    (await client.search('', 1_000)).songs.flatMap(({ id, machines = 0 }) => (machines > 1 ? id : [])),
  );
  for (const { name } of [model.computer(viewer), ...model.onlineOthersOf(viewer)]) {
    const { vanishing } = await client.api('GET /api/safe', { query: { peer: house.idOf(name) } });
    for (const { id } of vanishing?.songs ?? []) ids.delete(id);
  }
  return [...model.songs.values()].flatMap(({ id = '', title }) => (ids.has(id) ? title : []));
}

/** Stops a computer in the given way, and checks that every protected song comes back from the others. */
export async function takeAway(world: World, computer: string, how: 'stop' | 'kill'): Promise<void> {
  const { house, model } = world;
  const computers = model.onlineOthersOf(computer).map(({ name }) => name);
  const promised = computers.length > 0 ? await protectedSongs(world, computer) : [];
  await house[how](computer);
  model.computer(computer).state = 'off';
  const isExcused = (song: string): boolean =>
    !model.canGet(computer, song) && model.holdings.some((each) => each.song === song && model.isDamageUnnoticed(each));
  await fetchAll(world, { songs: promised.filter((song) => !isExcused(song)), computers }, (song) => ({
    rule: 'protection',
    text: `"${song}" was called protected, but doesn't come back without ${computer}.`,
  }));
}
