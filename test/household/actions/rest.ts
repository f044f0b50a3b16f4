// Nobody uses the house until it rests, so that the next step starts from slow heartbeats and without leases.
import { ACTIVE_FOR_MS } from '../../../lib/pace.ts';
import { action } from '../action.ts';
import { BreachError } from '../rules.ts';

/** Copies that were still being made start the minute again. */
const REST_WITHIN_MS = 5 * ACTIVE_FOR_MS;

export const REST_ACTIONS = {
  rest: action({
    weight: 0,
    isUnchecked: true,
    choices: (model) => (model.online.length > 0 ? [{}] : []),
    tell: () => 'Nobody uses the house, until it rests.',
    async run({ house, model }) {
      const sessions = await Promise.all(model.online.map(({ name }) => house.peer(name).core.session()));
      const isResting = async (): Promise<boolean> => sessions.every(({ members }) => members.pace === 'resting');
      if (!(await house.time.within(REST_WITHIN_MS, isResting)))
        throw new BreachError({ rule: 'progress', text: 'The house stays active, although nobody uses it.' });
    },
  }),
};
