// A computer's database is damaged and recovered. The model stays as it is, because nothing may be lost or revived.
import { damageUnusedRow } from '../../fixtures/faults/damaged-database.ts';
import { action, computersThat } from '../action.ts';
import { stuck } from '../checks.ts';
import { takeAway } from '../drill.ts';
import { switchOn } from './computers.ts';

export const DATABASE_ACTIONS = {
  recoverDatabase: action({
    weight: 0,
    choices: (model) => computersThat(model),
    tell: ({ computer }) => `The database of ${computer} is damaged, and is recovered.`,
    async run(world, { computer }) {
      const { house } = world;
      await takeAway(world, computer, 'stop');
      await damageUnusedRow(house.homeOf(computer).data);
      await switchOn(world, computer);
      await house.client(computer).api('POST /api/database/recover', { body: {} });
      // Only the command `start` restarts a peer by itself.
      await house.stop(computer);
      await switchOn(world, computer);
      await house.time.until(async () => {
        const { state } = await house.client(computer).api('GET /api/database/recovery');
        return state === 'done' ? [] : stuck(`The recovery of ${computer} stays in the state "${state}".`);
      });
    },
  }),
};
