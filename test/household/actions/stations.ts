// Actions on internet radio stations. Nothing plays them, so their addresses are never contacted.
import { action, computersThat, withEach } from '../action.ts';

export const STATION_ACTIONS = {
  addStation: action({
    weight: 0,
    choices: (model) => withEach(computersThat(model), 'name', () => ['Jazz', 'News']),
    tell: ({ computer, name }) => `The station "${name}" is added on ${computer}.`,
    async run({ house, model }, { computer, name }) {
      await house.client(computer).api('POST /api/stations', { body: { name, url: `http://127.0.0.1/${name}` } });
      model.networkOf(computer).stations.add(name);
    },
  }),

  removeStation: action({
    weight: 0,
    choices: (model) =>
      withEach(computersThat(model), 'name', ({ computer }) => [...model.networkOf(computer).stations]),
    tell: ({ computer, name }) => `The station "${name}" is removed on ${computer}.`,
    async run({ house, model }, { computer, name }) {
      const client = house.client(computer);
      for (const params of await client.api('GET /api/stations'))
        if (params.name === name) await client.api('POST /api/stations/:id/remove', { params });
      model.networkOf(computer).stations.delete(name);
    },
  }),
};
