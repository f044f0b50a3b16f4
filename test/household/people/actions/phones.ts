// A phone that comes home and sends what was done on it while it was away, as the web app does.
import { randomBytes } from 'node:crypto';
import { action, withEach } from '../../action.ts';
import { synced } from '../../checks.ts';
import { BreachError } from '../../rules.ts';
import { actAs, peopleWho, profileOf, subject } from '../actors.ts';
import { songIdOf, SONGS } from '../shelf.ts';
import type { Visitor } from '../visitor.ts';

const DAY_MS = 24 * 3_600_000;
const TRIP_MS = DAY_MS / 8;

/** Gives the phone's queue to a computer. The other queues must stay as they are. */
async function sendQueue(visitor: Visitor, person: string, song: string): Promise<void> {
  const params = { person, id: randomBytes(16).toString('hex') };
  const before = await visitor.api('GET /api/queues');
  for (const _ of ['lost', 'confirmed'])
    await visitor.api('POST /api/queues/:person/:id', { params, body: { songs: [song], playing: false } });
  const { songs } = await visitor.api('GET /api/queues/:person/:id', { params });
  if (songs.join() !== song) throw new BreachError({ rule: 'loss', text: "The phone's queue has other songs." });
  const after = await visitor.api('GET /api/queues');
  if (before.some((old) => after.some((now) => now.id === old.id && now.song?.id !== old.song?.id)))
    throw new BreachError({ rule: 'loss', text: "The phone's queue has overwritten another one." });
}

export const PHONE_ACTIONS = {
  returnWithPhone: action({
    weight: 2,
    followUps: ['restart', 'rename', 'switchListening', 'loadBackup', 'openNetwork'],
    choices: (model) => withEach(peopleWho(model), 'song', () => model.people.unused('play', SONGS)),
    tell: (choice) =>
      `${subject(choice)} comes home with a phone that has played and liked "${choice.song}". Responses get lost.`,
    async run(world, choice) {
      const { model } = world;
      const [own, song] = [await actAs(world, choice), await songIdOf(world, choice.computer, choice.song)];
      const networkTag = (await own.api('GET /api/session')).networkTags?.[0];
      const at = Date.now() + model.day * DAY_MS - TRIP_MS;
      const late = { profile: choice.name, networkTag, at };
      const sendPlay = (to: Visitor) =>
        to.api('POST /api/plays', { body: { ...late, song, listenedMs: 60_000, once: true } });
      const sendLike = (to: Visitor) => to.api('POST /api/stars', { body: { ...late, songs: [song], starred: true } });

      for (const send of [sendPlay, sendLike]) {
        await send(own);
        // The phone repeats each report to every computer of its network.
        for (const { name: computer } of model.online) {
          if (model.householdOf(computer) === model.householdOf(choice.computer))
            await send(await actAs(world, { ...choice, computer }));
        }
      }
      for (const kind of ['play', 'like'] as const)
        model.people.addItem(profileOf(model, choice), { kind, name: choice.song });
      await synced(world);
      await sendQueue(own, choice.name, song);
    },
  }),
};
