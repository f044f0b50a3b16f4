// A visitor's computer joins the open house. The model's trash stays as it is, because a visitor can't erase anything.
import { action } from '../action.ts';
import { copied, met, synced } from '../checks.ts';
import { discard } from './departures.ts';

const NAMES = ['guest', 'lodger', 'plumber'];
const OPEN_NETWORK = 0;

export const VISITOR_ACTIONS = {
  emptyTrashAsVisitor: action({
    weight: 1,
    followUps: ['restoreDeleted', 'restart', 'switchOn', 'plugBackupDiskIn', 'passDays'],
    choices: (model) =>
      model.online.some(({ network }) => network === OPEN_NETWORK)
        ? NAMES.flatMap((visitor) => (model.computers.has(visitor) ? [] : { visitor }))
        : [],
    tell: ({ visitor }) => `A visitor's computer, ${visitor}, joins the open house, empties the trash and leaves.`,
    async run(world, { visitor }) {
      const { house, model } = world;
      model.addComputer(visitor, OPEN_NETWORK);
      await house.install(visitor, OPEN_NETWORK);
      await met(world, { isRealTime: true });
      await synced(world);

      const client = house.client(visitor);
      const { total } = await house.time.during(client.api('GET /api/trash'));
      await client.api('POST /api/trash/empty');
      await synced(world);
      await copied(world);

      await house.stop(visitor);
      discard(world, visitor);
      return `Its trash listed ${total}.`;
    },
  }),
};
