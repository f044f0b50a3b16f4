// A browser on a private network plays a station from a real Icecast server, judged by the recorded sound.
import { skip } from '../lab/world.ts'; // first: it runs this file again in a world of its own
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import t, { type Test } from 'tap';
import type { DeviceJson } from '../../lib/api/playback.ts';
import { wav } from '../fixtures/audio.ts';
import { findChromium } from '../fixtures/chromium.ts';
import { icecastCommand, icecastMissing, sourceCommand } from '../fixtures/internet/icecast.ts';
import { Api } from '../lab/api.ts';
import { openBrowser, openPage, openAsDevice } from '../lab/browser.ts';
import { type Host, Lab } from '../lab/lab.ts';
import { musicFolder } from '../lab/music.ts';
import { dataOf, NO_COPIES, programMissing, startPeer } from '../lab/peers.ts';
import { roomsMissing, SILENT, silenceOf } from '../lab/rooms.ts';
import { RATE, SoundCard } from '../lab/sound-card.ts';
import { until } from '../lab/until.ts';

const HERTZ = { silence: 0, 'the station': 400, 'the song': 1_000 };
const PASSWORD = 'seven red boats';
const missing = skip || programMissing() || roomsMissing || icecastMissing();
const isStream = (url: string): boolean => /stations\/\w+\/audio$/.test(url);
const eventually = (claim: string, look: () => Promise<unknown>) =>
  until(claim, () => look().catch(() => false), Boolean);

t.test('a station plays in a browser', { skip: missing }, async (t: Test) => {
  const lab = await Lab.create({ name: 'web-station', hosts: 4 });
  t.teardown(() => lab.close());
  const [sofa, ...hosts] = lab.hosts as [Host, Host, Host, Host];
  const address = { host: sofa.address, port: 8000 };
  const tone = join(sofa.directory, 'tone.mp3');
  const server = `http://${address.host}:${address.port}`;
  const admin = (path: string): Promise<string> => {
    const script = `fetch('${server}/admin/${path}', { headers: { authorization: 'Basic ${btoa('source:secret')}' } })`;
    return sofa.run(process.execPath, ['-e', `${script}.then((response) => response.text()).then(console.log)`]);
  };
  const broadcast = async (title: string) => {
    const icecast = sofa.spawn(...icecastCommand(sofa.directory, address), { name: 'icecast' });
    await eventually('Icecast responds', () => admin('stats'));
    sofa.spawn(...sourceCommand(tone, address), { name: 'source' });
    const setTitle = `metadata?mount=/live&mode=updinfo&song=${title}`;
    await eventually('it is on air', async () => /success/.test(await admin(setTitle)));
    return icecast;
  };
  await sofa.run('ffmpeg', ['-f', 'lavfi', '-i', `sine=${HERTZ['the station']}:d=120`, '-b:a', '128k', tone]);
  const icecast = await broadcast('Morning Show');

  writeFileSync(join(musicFolder(hosts[0]), 'song.wav'), wav({ seconds: 4, frequency: HERTZ['the song'] }));
  const peers = await Promise.all(
    hosts.map((host) => startPeer(host, { folders: [musicFolder(host)], args: NO_COPIES })),
  );
  const asOwner = async (host: Host): Promise<Api> =>
    (await Api.open(host)).asOwner(readFileSync(join(dataOf(host), 'token'), 'utf8').trim());
  const [first, ...others] = (await Promise.all(hosts.map(asOwner))) as [Api, Api, Api];
  const { code } = await first.post<{ code: string }>('/api/network/close', {});
  await first.post('/api/users/add', { name: 'Anna', rank: 'member', password: PASSWORD });
  const { id } = await first.post<{ id: string }>('/api/stations', { name: 'Harbour FM', url: `${server}/live` });
  for (const api of others) {
    await api.post('/api/network/join', { code });
    await eventually('it has synced', async () => (await api.get<unknown[]>('/api/stations')).length);
  }
  await eventually('the song is scanned', async () => (await first.catalog()).length);
  const [song] = await first.catalog();

  const card = await SoundCard.start(join(lab.directory, 'card'));
  t.teardown(() => card.stop());
  const hear = async (sound: keyof typeof HERTZ, when: string): Promise<void> => {
    await eventually(`${sound} is heard ${when}`, async () => {
      const stop = await card.record();
      await sleep(400);
      const samples = stop().speakers[0] as Float32Array;
      const cycles = samples.filter((sample, i) => sample > SILENT && (samples[i - 1] ?? 0) <= SILENT).length;
      return Math.abs((cycles * RATE) / samples.length - HERTZ[sound]) <= HERTZ[sound] / 20;
    });
    t.pass(`${sound} is heard ${when}`);
  };
  const browser = await openBrowser(sofa, (await findChromium()) as string, card.speaker(0));
  t.teardown(() => browser.close());
  const page = await openPage(browser);
  const player = page.locator('.player');
  const press = (name: string) => player.getByRole('button', { name, exact: true }).click();
  const requests: string[] = [];
  page.on('request', (request) => requests.push(`${request.method()} ${request.url()}`));
  await page.goto(`http://${hosts[0].address}:7700`);
  await page.locator('[name=name]').fill('Anna');
  await page.locator('[type=password]').fill(PASSWORD);
  await openAsDevice(page, () => page.keyboard.press('Enter'));
  const deviceId = async () => (await first.get<DeviceJson[]>('/api/devices'))[0]?.id;
  const { value: device } = await eventually('the browser is listed', deviceId);
  const update = (body: object) => first.post(`/api/queues/Anna/${device}`, body);

  await update({ songs: [id, song?.id, id], playing: true, devices: [device] });
  await hear('the station', 'at first');
  await update({ positionMs: 0 });
  await player.getByText('Morning Show').waitFor();
  await player.getByText('Live', { exact: true }).waitFor();
  t.equal(await player.locator('.love, .seek').count(), 0, 'it has no heart and no seek bar');
  await update({ sleep: { afterMs: 1_000 } });
  await hear('silence', 'after the sleep timer');
  t.equal(requests.filter(isStream).length, 1, 'changes of the queue keep the connection');
  await eventually('pausing disconnects', async () => /listeners>0</i.test(await admin('listclients?mount=/live')));
  await page.reload();
  await player.getByText('Harbour FM').waitFor();
  await press('Play');
  await hear('the station', 'after a reload');
  await press('Next');
  t.notMatch(requests.join(), /POST \S*\/api\/(plays|skips)/, 'a station stays out of the history');
  await hear('the song', 'after Next');
  await hear('the station', 'after the song');

  for (const name of ['Library', 'Stations']) await page.getByRole('link', { name, exact: true }).first().click();
  await page.getByRole('button', { name: 'Pause Harbour FM' }).click();
  await hear('silence', 'after pausing in the list');
  await page.getByRole('main').getByRole('button', { name: 'Play Harbour FM' }).click();
  await hear('the station', 'from the list');

  for (const fault of ['killed', 'unplugged']) {
    const relay = peers.find(({ host }) => requests.findLast(isStream)?.includes(`${host.address}:`));
    if (!relay) throw new Error('no computer is relaying');
    const stop = await card.record();
    await Promise.all([
      page.waitForResponse((response) => isStream(response.url())),
      fault === 'killed' ? relay.process.kill('SIGKILL') : lab.cable(relay.host, 'down'),
    ]);
    await hear('the station', `after its relay is ${fault}`);
    t.comment(`${fault}: ${Math.round(silenceOf(stop(), 0))} ms of silence`);
  }

  await icecast.kill('SIGKILL');
  await hear('silence', 'while the station is down');
  await player.getByText('Can’t reach the station').waitFor();
  await broadcast('Evening Show');
  await hear('the station', 'after its restart');
  await player.getByText('Evening Show').waitFor();
});
