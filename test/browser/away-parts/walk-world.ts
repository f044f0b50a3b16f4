// The phone and the computer of the random walk, and a model of what the computer must end up with.
import { isDeepStrictEqual } from 'node:util';
import type { Test } from 'tap';
import type { Random } from '../../../lib/random.ts';
import { until } from '../../lab/until.ts';
import type { MadeAlbum } from '../app-parts/house.ts';
import type { LinkState } from './phone-link.ts';
import { toneHouse, type ToneHouse } from './phone-music.ts';
import { Phone } from './phone.ts';
import { type Losses, lossyRelay, type LossyRelay } from './walk-relay.ts';

/** Songs are so long that the walk never hears half of one, which would count as a play. */
const LONG_SECONDS = 300;

const albumOf = (name: string, titles: readonly string[]): MadeAlbum => ({
  name,
  artist: `The ${name} Band`,
  songs: Object.fromEntries(titles.map((title) => [title, LONG_SECONDS])),
});

/** This album is always downloaded. */
export const KEPT = albumOf('Forest', ['Alder', 'Beech', 'Cedar']);
/** This album is downloaded and removed during the walk. */
export const CHANGING = albumOf('Coast', ['Dune', 'Estuary', 'Fjord']);
/** Only this album's first song is ever counted as played. It is always heard to its end, so the count is exact. */
export const COUNTED: MadeAlbum = { name: 'Radio', artist: 'The Hosts', songs: { Jingle: 4, News: LONG_SECONDS } };

export const titlesOf = ({ songs }: MadeAlbum): string[] => Object.keys(songs);

export interface World {
  readonly house: ToneHouse;
  readonly phone: Phone;
  readonly relay: LossyRelay;
  readonly random: Random;
  /** The steps so far, for the report of a failure. */
  readonly steps: string[];
  readonly likes: Set<string>;
  /** Each of these playlists must end up with one song. */
  readonly playlists: string[];
  plays: number;
  isCut: boolean;
  hasChangingAlbum: boolean;
}

export async function startWorld(t: Test, random: Random): Promise<World> {
  const house = await toneHouse(t, [KEPT, CHANGING, COUNTED]);
  const relay = await lossyRelay(t, () => house.peer.httpUrl);
  const phone = await Phone.start(t, house);
  for (const { name } of [KEPT, COUNTED]) await phone.download(house.albumPath(name));
  phone.link.target = relay.port;
  const world = {
    house,
    phone,
    relay,
    random,
    steps: [],
    likes: new Set<string>(),
    playlists: [],
    plays: 0,
    isCut: false,
    hasChangingAlbum: false,
  };
  // The connections that are already open would bypass the relay.
  setLink(world, 'refuse');
  await comeHome(world);
  return world;
}

export function setLink(world: World, state: LinkState, losses: Losses = 'none'): void {
  world.relay.lose(losses);
  world.phone.link.set(state);
  world.isCut = state !== 'pass' || losses === 'all';
}

/** Restores the link, and checks that each change has arrived once when the phone has no more to send. */
export async function comeHome(world: World): Promise<void> {
  const { house, phone, plays, likes } = world;
  setLink(world, 'pass');
  const expected = {
    isAway: false,
    unsent: [],
    plays: plays ? [`Jingle ×${plays}`] : [],
    likes: [...likes].sort(),
    playlists: world.playlists.map((name) => `${name}: 1`),
  };
  const read = async () => ({
    isAway: (await phone.page.locator('.no-answer').count()) > 0,
    unsent: await phone.page.evaluate("Object.keys(localStorage).filter((key) => key.startsWith('unsent'))"),
    plays: (await house.api('plays')).plays.map((one: any) => `${one.song.title} ×${one.plays}`),
    likes: (await house.api('stars')).stars.map((one: any) => one.song.title).sort(),
    playlists: (await house.api('playlists')).map((one: any) => `${one.name}: ${one.songs}`),
  });
  const claim = `each change arrives once, ${JSON.stringify(expected)}`;
  await until(claim, read, (found) => isDeepStrictEqual(found, expected));
}
