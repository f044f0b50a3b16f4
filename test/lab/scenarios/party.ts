// A party in four rooms: three browsers and a loudspeaker play on while the machines that serve them are killed one after
// the other, and the songs that wait and their votes are the same everywhere afterwards. So they are after a cut.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import t, { type Test } from 'tap';
import type { PartyJson } from '../../../lib/api/party.ts';
import type { QueueJson } from '../../../lib/api/playback.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { wav } from '../../fixtures/audio.ts';
import { Api } from '../api.ts';
import { effort } from '../../fixtures/effort.ts';
import { type Host, Lab } from '../lab.ts';
import { musicFolder } from '../music.ts';
import { programMissing, startPeer } from '../peers.ts';
import { openRooms, PATIENCE_MS, roomsMissing, SETTLE_MS } from '../rooms.ts';
import { until } from '../until.ts';
import { skip } from '../world.ts';

const TEST_MS = effort({ short: 180_000, long: 300_000 });

/** The song that plays, and those that wait, with their votes. */
async function shown(api: Api): Promise<string> {
  const { songs: waiting, playing } = await api.get<PartyJson>('/api/party');
  return [playing?.title, ...waiting.map(({ song, votes }) => `${song?.title}: ${votes.join()}`)].join(' ');
}

t.setTimeout(2 * TEST_MS);
t.test(
  'a party without a host',
  { skip: skip || programMissing() || roomsMissing, timeout: TEST_MS },
  async (t: Test) => {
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
    await until('it plays', PATIENCE_MS, queue, (now) => now?.playing);
    await desk.locator('.player').getByRole('button', { name: 'Connect to a device' }).click();
    await desk.getByRole('link', { name: 'Start a party' }).click();
    await desk.getByRole('button', { name: 'Start a party' }).click();
    await desk.getByRole('heading', { name: 'Up next' }).waitFor();
    const partyQueue = async (): Promise<QueueJson | undefined> =>
      (await survivor.get<readonly QueueJson[]>('/api/queues')).find(({ person }) => person === 'the party');
    const { value: found } = await until('the house knows of the party', PATIENCE_MS, partyQueue, Boolean);
    const { person, id } = found as QueueJson;
    await survivor.post(`/api/queues/${encodeURIComponent(person)}/${id}`, {
      devices: [deskDevice.id, ...devices.map((device) => device.id).filter((device) => device !== deskDevice.id)],
    });
    await until('all follow', PATIENCE_MS, partyQueue, (now) => now?.devices.length === 4);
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
  },
);

t.test('both sides of a cut add songs and vote', { skip: skip || programMissing() }, async (t: Test) => {
  const lab = await Lab.create({ name: 'party-cut', hosts: 2 });
  t.teardown(() => lab.close());
  const [one, other] = lab.hosts as [Host, Host];
  const titles = ['One', 'Two', 'Three', 'Four', 'Five'];
  for (const [i, title] of titles.entries()) {
    const song = wav({
      seconds: 3,
      frequency: 300 + i,
      tags: { title, artist: 'Nora Feld', album: 'Tones', track: i + 1 },
    });
    for (const host of lab.hosts) writeFileSync(join(musicFolder(host), `${i}.wav`), song);
  }
  for (const host of lab.hosts) await startPeer(host, { folders: [musicFolder(host)] });
  const [here, there] = (await Promise.all([one, other].map((host) => Api.open(host)))) as [Api, Api];
  const songs = (): Promise<{ readonly songs: readonly SongJson[] }> => here.get('/api/search?q=');
  const { value: found } = await until(
    'songs are known',
    PATIENCE_MS,
    songs,
    (now) => now.songs.length === titles.length,
  );
  const idOf = (title: string): string => found.songs.find((song) => song.title === title)?.id ?? '';
  const post = (api: Api, what: string, profile: string, title: string): Promise<unknown> =>
    api.post(
      `/api/party${what}`,
      what === '/votes' ? { profile, song: idOf(title) } : { profile, songs: [idOf(title)] },
    );
  await here.post('/api/party', { profile: 'Anna', songs: [idOf('One'), idOf('Two')], devices: ['a'.repeat(32)] });
  const becomes = (api: Api, what: string): Promise<unknown> =>
    until(
      `it becomes ${what}`,
      PATIENCE_MS,
      () => shown(api),
      (now) => now === what,
    );
  await becomes(there, 'One Two: ');

  await lab.partition([one], [other]);
  await post(here, '/songs', 'Anna', 'Three');
  await post(here, '/songs', 'Anna', 'Four');
  await post(here, '/votes', 'Anna', 'Four');
  await post(there, '/songs', 'Ben', 'Five');
  await post(there, '/songs', 'Ben', 'Four');
  await post(there, '/votes', 'Ben', 'Four');
  await post(there, '/votes', 'Ben', 'Five');
  await lab.heal();
  const merged = 'One Four: Anna,Ben Five: Ben Three:  Two: ';
  await t.resolves(Promise.all([becomes(here, merged), becomes(there, merged)]), 'both sides keep all songs and votes');
});
