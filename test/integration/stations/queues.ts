// Queues that hold a station: beside songs, over hours, without their device, and on a computer of 0.10.
import t from 'tap';
import { Client } from '../../../bin/client.ts';
import type { QueueUpdate } from '../../../lib/api/playback.ts';
import { contentId, type DeviceId } from '../../../lib/ids.ts';
import { STATION_RENEWAL_MS } from '../../../peer/playback/position.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { stationIdOf } from '../../../peer/user-data/stations/station.ts';
import { mp3 } from '../../fixtures/audio.ts';
import { SkippingClock } from '../../fixtures/clocks.ts';
import { PlaybackProgram, mpvMissing } from '../../fixtures/houses/playback-program.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { TENTH, releasedMissing, releasedProgram } from '../../fixtures/released.ts';
import { head, stationServer } from '../../fixtures/internet/station-server.ts';
import { home, networkOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const eventually = (claim: string, holds: () => unknown) => until(claim, holds, Boolean);

t.test('a station plays for as long as it exists and its device is there', async (t) => {
  const clock = new SkippingClock();
  const { core } = await settledPeer(t, await home(t), { clock });
  const url = 'http://radio.invalid/';
  const id = stationIdOf(url);
  await core.people(({ stations }) => stations.save({ id, name: 'FM', url, homePage: '', isLocal: false }));
  const present = contentId<DeviceId>('present');
  const gone = contentId<DeviceId>('gone');
  core.house.devices.open({ id: present, type: 'speaker', person: '', isHere: true });
  const change = (device: DeviceId, update: QueueUpdate) =>
    core.remote.change({ who: profileNamed('Anna'), device }, update);
  const playing = async () => (await core.remote.queues()).filter(({ place }) => place.playing);
  for (const device of [present, gone]) await change(device, { songs: [id], playing: true });
  await change(present, { sleep: { afterMs: 10 * STATION_RENEWAL_MS } });
  for (let round = 0; round < 3; round += 1) {
    await core.queueRunner.settled();
    await clock.skip(STATION_RENEWAL_MS);
    await eventually('it is renewed', async () => (await playing()).some(({ place }) => place.positionMs < 60_000));
  }
  t.strictSame(
    (await playing()).map(({ device, queue }) => [device, queue.sleep?.kind]),
    [[present, 'at']],
  );
  await t.rejects(change(present, { sleep: { afterSong: true } }), { message: /never ends/ });
  await t.rejects(core.party.begin(profileNamed('Anna'), { songs: [id], positionMs: 0, devices: [gone] }), {
    message: /never ends/,
  });
  await core.people(({ stations }) => stations.remove(id));
  await eventually('removing it stops it', async () => (await playing()).length === 0);
});

t.test(
  'a station follows a song on mpv, beside a computer of 0.10',
  { skip: mpvMissing || releasedMissing() },
  async (t) => {
    const shared = { network: networkOf(t), songSeconds: [2, 60] };
    const [current, old] = await Promise.all([
      PlaybackProgram.start(t, { ...shared, name: 'current', isSpeaker: true }),
      PlaybackProgram.start(t, { ...shared, name: 'old', program: releasedProgram(TENTH) }),
    ]);
    const [[short, long], speaker] = await Promise.all([current.songs(), current.speaker()]);
    const { port, routes, paths, sockets } = await stationServer(t);
    const { id } = await (
      await Client.local(current.data)
    ).api('POST /api/stations', {
      body: {
        name: 'FM',
        url: `http://127.0.0.1:${port}/`,
      },
    });
    paths.length = 0;
    await current.update({ songs: [short, id, long], playing: true, devices: [speaker] });
    await eventually('a station that is down is tried again', () => paths.length > 2);
    const audio = await mp3({ seconds: 60 });
    routes['/'] = (socket) => socket.write(Buffer.concat([Buffer.from(head('audio/mpeg')), audio]));
    const status = () => current.get<{ problem: string | null }>(`/api/stations/${id}/now`);
    await eventually('it plays', async () => (await status()).problem === null && sockets.size === 1);
    await current.queueWhen('it was not skipped', ({ song, playing }) => playing && song?.title === 'FM');
    await old.queueWhen('0.10 shows it', ({ song, playing }) => playing && song?.title === 'FM');
    await old.update({ index: 2 });
    await current.queueWhen('0.10 can skip it', ({ song }) => song?.id === long);
    await eventually('the station is let go', () => sockets.size === 0);
  },
);
