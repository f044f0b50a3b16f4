// Setting an alarm, and getting it back from a one-person backup.
import { createReadStream } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { action, withEach } from '../../action.ts';
import { actAs, peopleWho, profileOf, subject } from '../actors.ts';

export const ALARM_ACTIONS = {
  setAlarm: action({
    weight: 0,
    choices: (model) => withEach(peopleWho(model), 'time', () => model.people.unused('alarm', ['06:30', '07:15'])),
    tell: (choice) => `${subject(choice)} sets an alarm for ${choice.time}.`,
    async run(world, choice) {
      const body = { profile: choice.name, time: choice.time, timeZone: 'UTC', days: [1], device: 'a'.repeat(32) };
      await (await actAs(world, choice)).api('POST /api/alarms', { body });
      world.model.people.addItem(profileOf(world.model, choice), { kind: 'alarm', name: choice.time });
    },
  }),

  restoreAlarm: action({
    weight: 0,
    choices: (model) => peopleWho(model, ({ items }) => [...items.values()].some(({ kind }) => kind === 'alarm')),
    tell: (choice) => `${subject(choice)} downloads their own data, removes their alarms and restores them.`,
    async run(world, choice) {
      const visitor = await actAs(world, choice);
      const query = { profile: choice.name };
      const file = join(world.house.folder, 'backup-with-alarms');
      await writeFile(file, await visitor.send('GET /api/backup/profile', { query }));
      for (const { id } of await visitor.api('GET /api/alarms', { query }))
        await visitor.api('POST /api/alarms/remove', { body: { ...query, id } });
      await world.house.client(choice.computer).upload('POST /api/backup/upload', { query }, createReadStream(file));
    },
  }),
};
