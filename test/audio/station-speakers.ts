// A station from a real Icecast plays on gmediarender, mpv and the Cast test receiver, judged by their sound.
import { skip } from '../lab/world.ts'; // first: it runs this file again in a world of its own
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import t from 'tap';
import type { NowPlayingJson } from '../../lib/api/station-relay.ts';
import type { PeerId } from '../../lib/ids.ts';
import { speakerIdOf } from '../../peer/playback/open-devices.ts';
import { mpvMissing } from '../fixtures/houses/playback-program.ts';
import { icecastCommand, icecastMissing, sourceCommand } from '../fixtures/internet/icecast.ts';
import { CastSpeaker } from '../lab/cast-speaker.ts';
import { describe, Transcript } from '../lab/coded-album.ts';
import { meet } from '../lab/network.ts';
import { apiOf, programMissing } from '../lab/peers.ts';
import { rendererMissing } from '../lab/renderers.ts';
import { SoundCard } from '../lab/sound-card.ts';
import { SpeakerHouse, startComputer } from '../lab/speaker-house.ts';
import { loseDriver } from '../lab/takeovers.ts';
import { until } from '../lab/until.ts';

const missing = skip || programMissing() || rendererMissing('gmediarender') || icecastMissing() || mpvMissing;
const eventually = (claim: string, holds: () => unknown) => until(claim, holds, Boolean);

t.test('a station', { skip: missing }, async (t) => {
  const house = await SpeakerHouse.open({
    name: 'station',
    kinds: ['gmediarender'],
    songs: [{ number: 1, seconds: 90 }],
  });
  t.teardown(() => house.close());
  const speaker = house.speakers[0]!;
  const host = house.spareHost;
  const { renderer } = speaker;
  const address = { host: host.address, port: 8_000 };
  const origin = `http://${address.host}:${address.port}`;
  const admin = async (path: string) =>
    (await host.exec('curl', ['-s', '-u', 'source:secret', `${origin}/admin/${path}`])).stdout;
  const listeners = async () => /<listeners>(\d+)/i.exec(await admin('listclients?mount=/live'))?.[1];
  /** Broadcasts the tone that a transcript takes for this song. */
  async function broadcast(song: number) {
    const file = join(host.directory, `${song}.mp3`);
    const tone = `aevalsrc=0.5*sin(2*PI*${200 + 200 * song}*t)|0:d=200`;
    execFileSync('ffmpeg', ['-v', 'error', '-f', 'lavfi', '-i', tone, '-joint_stereo', '0', file]);
    const server = host.spawn(...icecastCommand(host.directory, address), { name: 'icecast' });
    await eventually('Icecast answers', () => admin('stats'));
    host.spawn(...sourceCommand(file, address), { name: 'source' });
    await eventually('it is on air', listeners);
    return server;
  }
  const icecast = await broadcast(2);
  const { id } = await (
    await house.api()
  ).post<{ id: string }>('/api/stations', { name: 'Harbour FM', url: `${origin}/live` });
  const tuneIn = (device: string) => ({ songs: [id], playing: true, devices: [device] });
  const now = async (peer = house.peers[0]!) => (await apiOf(peer)).get<NowPlayingJson>(`/api/stations/${id}/now`);

  await t.test('plays on gmediarender, and every computer knows its title', async (t) => {
    await renderer.hear('it plays', await speaker.update(tuneIn(speaker.id)), ({ song }) => song === 2);
    await admin('metadata?mount=/live&mode=updinfo&song=Low%20Tide');
    for (const peer of house.peers)
      await eventually('the title arrives', async () => (await now(peer)).title === 'Low Tide');
    t.match((await renderer.media()).metadata, /Harbour FM.*audioBroadcast/);
  });

  await t.test('continues when the relaying computer is killed or unplugged', async (t) => {
    for (const fault of ['kill', 'cable'] as const) {
      const { passages, drivers } = await loseDriver(house, speaker, fault);
      t.comment(`${fault}: ${describe(passages)}`);
      t.strictSame([drivers.length, passages.at(-1)?.song], [2, 2]);
    }
  });

  await t.test('continues on every kind of speaker when it restarts, until the sleep timer', async (t) => {
    const card = await SoundCard.start(join(host.directory, 'card'));
    t.teardown(() => card.stop());
    const mpv = new Transcript();
    mpv.follow(card);
    const computer = await startComputer(host, { args: ['--speaker'], env: card.stereo() });
    await meet([...house.peers, computer]);
    const cast = await CastSpeaker.start(house, { name: 'Nest', port: 8_009, person: 'Ben' });
    const devices = [speakerIdOf(computer.id as PeerId), cast.id];
    const api = await house.api();
    for (const device of devices) await api.post(`/api/queues/Ben/${device}`, tuneIn(device));
    const recordings = {
      gmediarender: () => renderer.transcript.passages(),
      mpv: () => mpv.passages(),
      Cast: () => cast.report.passages,
    };
    async function allPlay(song: number) {
      for (const [name, passages] of Object.entries(recordings))
        await until(`${name} plays tone ${song}`, passages, (all) =>
          all.some((one) => one.song === song && one.endMs - one.startMs > 2_000),
        );
    }
    await allPlay(2);
    await icecast.kill('SIGKILL');
    await renderer.silence();
    await eventually('the outage is reported', async () => (await now()).problem);
    await broadcast(3);
    await allPlay(3);
    await eventually('the message is gone', async () => (await speaker.device())?.problem === null);

    await speaker.update({ sleep: { afterMs: 0 } });
    for (const device of devices) await api.post(`/api/queues/Ben/${device}`, { sleep: { afterMs: 0 } });
    await renderer.silence();
    await until('nothing is downloaded any more', listeners, (count) => count === '0');
    t.strictSame((await api.get<{ plays: unknown[] }>('/api/plays?profile=Anna')).plays, []);
    await computer.process.kill('SIGTERM');
  });
});
