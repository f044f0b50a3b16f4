// A party in four rooms: three browsers and a speaker keep playing while the computers that serve them are killed one
// after the other. Afterwards, the queued songs and their votes are the same everywhere.
import { setTimeout as sleep } from 'node:timers/promises';
import t, { type Test } from 'tap';
import type { PartyJson } from '../../lib/api/party.ts';
import type { QueueJson } from '../../lib/api/playback.ts';
import type { Api } from '../lab/api.ts';
import { shown } from '../lab/party.ts';
import { programMissing } from '../lab/peers.ts';
import { openRooms, roomsMissing, SETTLE_MS } from '../lab/rooms.ts';
import { until } from '../lab/until.ts';
import { skip } from '../lab/world.ts';

t.test('a party without a host', { skip: skip || programMissing() || roomsMissing }, async (t: Test) => {
  const songs = ['One', 'Two', 'Three', 'Four'];
  const rooms = await openRooms(t, {
    name: 'party',
    servers: 4,
    speakers: 1,
    browsers: ['desk', 'sofa', 'bed'],
    songs,
  });
  const { survivor, devices, deskDevice, queue } = rooms;
  const [desk] = rooms.pages;
  await desk.getByRole('button', { name: 'Play Tones' }).first().click();
  await until('it plays', queue, (now) => now?.playing);
  await desk.locator('.player').getByRole('button', { name: 'Connect to a device' }).click();
  await desk.getByRole('link', { name: 'Start a party' }).click();
  await desk.getByRole('button', { name: 'Start a party' }).click();
  await desk.getByRole('heading', { name: 'Up next' }).waitFor();
  const partyQueue = async (): Promise<QueueJson | undefined> =>
    (await survivor.get<readonly QueueJson[]>('/api/queues')).find(({ person }) => person === 'the party');
  const { value: found } = await until('the house knows of the party', partyQueue, Boolean);
  const { person, id } = found as QueueJson;
  await survivor.post(`/api/queues/${encodeURIComponent(person)}/${id}`, {
    devices: [deskDevice.id, ...devices.map((device) => device.id).filter((device) => device !== deskDevice.id)],
  });
  await until('all follow', partyQueue, (now) => now?.devices.length === 4);
  await sleep(SETTLE_MS);
  await rooms.listen(t, 'before', () => sleep(1_000));

  const { songs: waiting } = await survivor.get<PartyJson>('/api/party');
  const idOf = (title: string): string => waiting.find(({ song }) => song?.title === title)?.id ?? '';
  const vote = (api: Api | undefined, profile: string, title: string): Promise<unknown> | undefined =>
    api?.post('/api/party/votes', { profile, song: idOf(title) });
  await Promise.all(rooms.apis.map((api, i) => vote(api, `Guest ${i}`, i === 0 ? 'Three' : 'Four')));
  await rooms.killAll(t);

  const living = [survivor];
  for (const api of rooms.apis)
    if (
      await api.status().then(
        () => true,
        () => false,
      )
    )
      living.push(api);
  t.ok(living.length >= 2);
  for (const api of living)
    t.equal(await shown(api), 'One Four: Guest 1,Guest 2,Guest 3 Three: Guest 0 Two: ', 'the same everywhere');
});
