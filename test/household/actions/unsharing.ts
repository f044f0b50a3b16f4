// A computer stops sharing its music, and a visitor's computer tries to get it.
import { readTrash } from '../../../lib/api/trash-client.ts';
import type { SongId } from '../../../lib/ids.ts';
import { partsSent } from '../../fixtures/clients/song-parts.ts';
import { action, computersThat, quoted, type World } from '../action.ts';
import { copied, met, stuck, synced } from '../checks.ts';
import type { Model } from '../model.ts';
import { BreachError } from '../rules.ts';
import { discard } from './departures.ts';

const VISITOR = 'neighbour';
const OPEN_NETWORK = 0;

/** The songs that leave the library with a computer's music folder, because nobody else has ever had them. */
const onlySongsOf = (model: Model, computer: string): string[] =>
  model.originalsOn(computer).flatMap(({ song }) => (model.song(song).owners.size === 1 ? song : []));

function leak(text: string): never {
  throw new BreachError({ rule: 'privacy', text: `${text}, although it is no longer shared.` });
}

/** Songs that are no longer shared aren't listed for the visitor, sent to it, or copied by it. */
async function checkWithheld({ house, model }: World, songs: readonly string[]): Promise<void> {
  const { catalog } = await house.peer(VISITOR).core.session();
  const trash = await house.time.during(readTrash(house.client(VISITOR)));
  const holdings = house.holdings();

  for (const song of songs) {
    if (trash.some(({ title }) => title === song)) leak(`The visitor's trash lists "${song}"`);
    if (holdings.some((each) => each.computer === VISITOR && each.song === song)) leak(`The visitor has "${song}"`);

    for (const { description } of await catalog.holdingsOf(model.song(song).id as SongId)) {
      for (const { name } of model.onlineOthersOf(VISITOR)) {
        const parts = await house.time.during(
          partsSent({ from: house.peer(name), to: house.peer(VISITOR) }, description),
        );
        if (parts.length > 0) leak(`${name} sends the visitor "${song}" (${parts.join(', ')})`);
      }
    }
  }
}

export const UNSHARING_ACTIONS = {
  stopSharing: action({
    weight: 0,
    choices: (model) =>
      computersThat(model, ({ name, network, disk, lostSongs }) => {
        // A scan from scratch would take a damaged file for a new song.
        const isIntact = model.originalsOn(name).every((file) => file.isIntact);
        const isReady = network === OPEN_NETWORK && disk === 'plugged' && lostSongs.length === 0 && isIntact;
        return isReady && !model.computers.has(VISITOR) && onlySongsOf(model, name).length > 0;
      }),
    tell: ({ computer }) => `${computer} stops sharing its music while a visitor's computer is in the house.`,
    async run(world, { computer }) {
      const { house, model } = world;
      const songs = onlySongsOf(model, computer);
      const body = { path: house.homeOf(computer).music };
      await house.time.during(house.client(computer).api('POST /api/folders/remove', { body }));
      await house.time.until(async () => {
        const listed = (await house.client(computer).search('', 1_000)).songs.map(({ title }) => title);
        const left = songs.filter((song) => listed.includes(song));
        return left.length > 0 ? stuck(`${computer} still shares ${quoted(left)}.`) : [];
      });
      await synced(world);

      model.addComputer(VISITOR, OPEN_NETWORK);
      await house.install(VISITOR, OPEN_NETWORK);
      await met(world, { isRealTime: true });
      await synced(world);
      await copied(world);
      await checkWithheld(world, songs);
      await house.stop(VISITOR);
      discard(world, VISITOR);

      await house.time.during(house.client(computer).api('POST /api/folders/add', { body }));
      return 'Then it shares the music again.';
    },
  }),
};
