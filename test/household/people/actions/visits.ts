// A laptop that is first started in a friend's open house, and then comes home. The two houses have to stay apart.
import { action, withEach, type World } from '../../action.ts';
import { switchOn, unusedComputers } from '../../actions/computers.ts';
import { COPYING_MS, stuck, synced } from '../../checks.ts';
import { BreachError } from '../../rules.ts';
import { switchOff } from '../../turns.ts';
import { mergeProfile, ownProfile } from '../merges.ts';
import { addProfile } from '../model.ts';
import { SONGS, writeShelf } from '../shelf.ts';
import { arrived, install, openComputers } from './households.ts';
import { listen, makePlaylist, PLAYLISTS } from './own-data.ts';

const TRAVELLER = { person: 'Eve Lane', name: 'Eve' };
const songOf = (computer: string): string => `Only on ${computer}`;

/** The rules about people cover playlists and listening. This covers the other house's music and names. */
async function checkApart({ house, model }: World, computer: string, stranger: string): Promise<void> {
  const client = house.client(computer);
  const { profiles } = model.householdOf(computer);
  const names = (await client.api('GET /api/profiles')).map(({ name }) => name);
  const titles = (await client.search('', 1_000)).songs.map(({ title }) => title);
  const leak =
    names.find((name) => !profiles.some((one) => one.name === name)) ??
    titles.find((title) => title === songOf(stranger));
  if (leak) throw new BreachError({ rule: 'privacy', text: `${computer} shows "${leak}" from the other house.` });
}

export const VISIT_ACTIONS = {
  visitFriend: action({
    weight: 0,
    choices(model) {
      const lone = openComputers(model).flatMap(({ name }) => (model.othersOf(name).length === 0 ? name : []));
      const homes = withEach(unusedComputers(model), 'home', () => lone);
      const visits = withEach(homes, 'friend', ({ home }) => lone.filter((name) => name !== home));
      return withEach(visits, 'bring', () => [true, false]);
    },
    tell: ({ computer, friend, home, bring }) =>
      `${TRAVELLER.person} first uses ${computer} beside ${friend}. It then joins ${home} alone, with ${bring ? 'her' : "nobody's"} data. Later, ${friend} visits.`,
    async run(world, { computer, friend, home, bring }) {
      const { house, model } = world;
      for (const name of [home, friend]) {
        writeShelf(house.homeOf(name).music, [songOf(name)]);
        await house.rescan(name);
      }
      await switchOff(world, home);
      await install(world, computer, model.computer(friend).network);
      const from = addProfile(model.householdOf(friend), [TRAVELLER.person], TRAVELLER.name);
      const [playlist = ''] = model.people.unused('playlist', PLAYLISTS);
      const [song = ''] = model.people.unused('play', SONGS);
      await makePlaylist(world, { computer, ...TRAVELLER, playlist, isPrivate: false });
      await listen(world, { computer, ...TRAVELLER, song });
      await house.time.within(COPYING_MS, async () =>
        house.holdingsOfComputers().some((one) => one.computer === computer && one.kind === 'copy'),
      );
      await synced(world);
      await switchOff(world, friend);

      await switchOn(world, home);
      const noticed = (name: string): Promise<void> =>
        house.time.until(async () =>
          (await house.client(name).api('GET /api/network')).apart.length > 0
            ? []
            : stuck(`${name} notices no other house.`),
        );
      await noticed(computer);
      const { id } = await house.client(home).api('GET /api/network');
      const body = { code: id, alone: true, ...(bring && { bring, profile: TRAVELLER.name }) };
      await house.time.during(house.client(computer).api('POST /api/network/join', { body }));
      model.computer(computer).network = model.computer(home).network;
      const household = model.householdOf(home);
      if (bring) mergeProfile(household, { from, to: ownProfile(household, from, from.name) });
      await arrived(world, computer);

      await switchOn(world, friend);
      await noticed(friend);
      await synced(world);
      for (const name of [home, computer]) await checkApart(world, name, friend);
      await checkApart(world, friend, home);
    },
  }),
};
