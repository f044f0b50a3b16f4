// A computer's speaker that has no audio output, as seen from another computer.
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { Client } from '../../../../bin/client.ts';
import { waitForSound } from '../../../../bin/player/wait-for-sound.ts';
import { findOnlineDevice } from '../../../../bin/resolve/device.ts';
import { contentId, type DeviceId } from '../../../../lib/ids.ts';
import { findProgram } from '../../../../lib/programs.ts';
import { mpvSpeaker } from '../../../../peer/speakers/mpv/mpv-speaker.ts';
import { wav } from '../../../fixtures/audio.ts';
import { eventually, Listener } from '../../../fixtures/clients/listener.ts';
import { alarmHouse } from '../../../fixtures/houses/alarm-house.ts';
import { settledPeer } from '../../../fixtures/peer.ts';
import { home, tags } from '../../../fixtures/whole-peer.ts';
import { PATIENCE_MS } from '../../../lab/patience.ts';

const program = (await findProgram('mpv')) ?? '';
const skip = program === '' && 'mpv is not installed';
const KITCHEN = contentId<DeviceId>('kitchen');
const QUEUE_PATH = `queues/Anna/${'5'.repeat(32)}`;

t.test('other computers say why the speaker is silent, until it plays again', { skip }, async (t) => {
  const kitchen = await home(t);
  const hall = await home(t);
  await writeFile(join(kitchen.music, 'rain.wav'), wav({ seconds: 60, tags: tags('Rain') }));
  const peer = await settledPeer(t, kitchen);
  const api = new Listener((await settledPeer(t, hall)).httpUrl, hall);
  const folder = join(kitchen.data, 'sound-card');
  const end = new AbortController();
  const ended = mpvSpeaker({
    host: peer.speakerHost,
    device: KITCHEN,
    program,
    // This output only opens once its folder exists.
    arguments: ['--ao=pcm', `--ao-pcm-file=${join(folder, 'sound.wav')}`],
    now: () => peer.core.house.time.now(),
    onTrouble: (why) => peer.core.computer.reportSpeakerProblem(why),
  }).run(end.signal);
  t.teardown(() => end.abort());
  const problems = async () => (await api.get('devices')).map(({ problemCode = null }: any) => problemCode);
  await eventually(async () => (await api.get('search')).total, 1);
  t.strictSame(...(await eventually(problems, [null])), 'nothing is wrong before it has tried');

  const play = { songs: [(await api.get('search')).songs[0].id], playing: true, devices: [KITCHEN] };
  const client = await Client.local(hall.data);
  for (const attempt of ['the first attempt fails', 'the second attempt fails']) {
    const device = await findOnlineDevice(client, KITCHEN);
    await api.post(QUEUE_PATH, play);
    await t.rejects(waitForSound(client, device, AbortSignal.timeout(PATIENCE_MS)), /no audio output/, attempt);
    await eventually(async () => (await api.get(QUEUE_PATH)).playing, false);
  }
  await eventually(problems, ['noOutput']);
  t.match((await api.get('devices'))[0].problem, 'no audio output');

  await mkdir(folder);
  await api.post(QUEUE_PATH, { ...play, repeat: 'all' });
  t.strictSame(...(await eventually(problems, [null])));
  t.equal((await peer.core.computer.describe()).speakerProblem, null, 'its settings no longer show the problem');
  end.abort();
  await ended;
});

t.test('an alarm that is missed on the speaker says why', { skip }, async (t) => {
  const { peer, client, data, add, skipTo } = await alarmHouse(t, 1);
  const end = new AbortController();
  const ended = mpvSpeaker({
    host: peer.speakerHost,
    device: KITCHEN,
    program,
    arguments: ['--ao=pcm', `--ao-pcm-file=${join(data, 'no-sound-card', 'sound.wav')}`],
    now: () => peer.core.house.time.now(),
    onTrouble: (why) => peer.core.computer.reportSpeakerProblem(why),
  }).run(end.signal);
  t.teardown(() => end.abort());
  await eventually(async () => (await client.api('GET /api/devices')).some(({ id }) => id === KITCHEN), true);

  const alarm = await add({ device: KITCHEN });
  skipTo(alarm.dueMs);
  await alarm.reaches('missed');
  t.has(await alarm.read(), { missedAtMs: alarm.dueMs, missedBecause: 'noOutput' });
  end.abort();
  await ended;
});
