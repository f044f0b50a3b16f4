// A phone that comes home and sends what was done on it while it was away, as the web app does.
import { randomBytes } from 'node:crypto';
import { type ItemId, randomHalfId } from '../../../../lib/ids.ts';
import { action, withEach } from '../../action.ts';
import { synced } from '../../checks.ts';
import { BreachError } from '../../rules.ts';
import { actAs, peopleWho, profileOf, subject } from '../actors.ts';
import { songIdOf, SONGS } from '../shelf.ts';
import type { Visitor } from '../visitor.ts';
import { isKept, openPlaylist, playlistsOf } from './own-data.ts';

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
      const own = await actAs(world, choice);
      const song = await songIdOf(world, choice.computer, choice.song);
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

  addToPlaylistLate: action({
    // Only plots name this action, so that the stories of known seeds stay the same.
    weight: 0,
    choices: (model) => playlistsOf(model, peopleWho(model), isKept),
    tell: (choice) =>
      `${subject(choice)} comes home with a phone that has added a song to "${choice.playlist}". Responses get lost.`,
    async run(world, choice) {
      const { model } = world;
      const { visitor, params, isFollowing, item } = await openPlaylist(world, choice);
      if (isFollowing) await visitor.api('POST /api/playlists/:id/detach', { params });
      await synced(world);
      const itemsOn = async (one: Visitor) =>
        (await one.api('GET /api/playlists/:id', { params })).items.map(({ id }) => id);
      const body = {
        profile: choice.name,
        networkTag: (await visitor.api('GET /api/session')).networkTags?.[0],
        songs: [await songIdOf(world, choice.computer, SONGS[1] as string)],
        items: [randomHalfId<ItemId>()],
      };
      const expected = [...(await itemsOn(visitor)), ...body.items];
      const visitors = [visitor];
      for (const { name: computer } of model.online)
        if (model.householdOf(computer) === model.householdOf(choice.computer))
          visitors.push(await actAs(world, { ...choice, computer }));
      await Promise.all(visitors.map((one) => one.api('POST /api/playlists/:id/add', { params, body })));
      item.importId = undefined;
      await synced(world);
      for (const one of visitors)
        if ((await itemsOn(one)).join() !== expected.join())
          throw new BreachError({
            rule: 'loss',
            text: "The playlist doesn't have its old songs and the new one once.",
          });
    },
  }),
};
