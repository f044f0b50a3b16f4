// Devices of a house over HTTP and by commands: who is on, what each plays, and who may control it.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { contentId, type DeviceId } from '../../../lib/ids.ts';
import type { Peer } from '../../../peer/peer.ts';
import { wav } from '../../fixtures/audio.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { addPeople, PASSWORD } from '../../fixtures/private-house.ts';
import { quickly } from '../../fixtures/command.ts';
import { home, songsOf, tags } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const PHONE = contentId<DeviceId>('phone');
const KITCHEN = contentId<DeviceId>('kitchen');
const TITLES = ['Alpha', 'Beta', 'Gamma'];

interface House {
  readonly peer: Peer;
  readonly data: string;
}

const FILES = TITLES.map((title, i) => wav({ seconds: 60, frequency: 300 + 20 * i, tags: tags(title) }));

async function houseWithMusic(t: Test): Promise<House> {
  const { music, data } = await home(t);
  for (const [i, file] of FILES.entries()) await writeFile(join(music, `${i}.wav`), file);
  const peer = await settledPeer(t, { music, data });
  return { peer, data };
}

t.test('commands play, control and name devices', async (t) => {
  const { peer, data } = await houseWithMusic(t);
  const does = async (...args: string[]): Promise<string> => {
    const { code, stdout, stderr } = await quickly(...args, '--data', data);
    t.equal(code, 0, `${args.join(' ')} ${stderr}`);
    return stdout;
  };
  t.match(await does('devices'), /No devices are online/);
  peer.core.house.devices.open({ id: KITCHEN, type: 'speaker', person: '', isHere: true });
  peer.core.house.devices.open({ id: PHONE, type: 'phone', person: 'Nora', isHere: false });
  t.match(
    await does('play', 'beta', '--profile', 'Nora', '--on', "nora's", 'phone'),
    /^Sent to Nora's phone: .*Beta$/m,
  );
  t.match(await does('devices', 'name', "Nora's phone", 'Pocket'), /Renamed .* to Pocket/);
  t.match(await does('devices'), /^Pocket +Somebody - Beta +Nora +100 /m);
  t.match(await does('play', '--on', KITCHEN.slice(0, 8), '--profile', 'nora'), /Sent to .*Beta/, 'the music moves');
  const now = async (): Promise<any> => {
    const [queue] = await peer.core.remote.queues();
    return { devices: queue?.devices, ...queue?.place };
  };
  t.match(await now(), { devices: [KITCHEN], playing: true });
  await does('control', 'seek', '0:30');
  t.ok((await now()).positionMs >= 30_000);
  await does('control', 'pause');
  t.match(await now(), { playing: false });
  await does('control', 'play');
  await does('control', 'volume', '30');
  t.match(JSON.parse(await does('devices', '--json')), [
    { id: KITCHEN, volume: 30, queue: { playing: true } },
    { id: PHONE },
  ]);
  await does('play', '--artist', 'somebody', '--on', 'pocket', '--profile', 'Ben');
  await does('control', 'next', '--on', 'pocket');
  await does('pause', '--on', 'pocket');
  await does('control', 'seek', '0', '--on', 'pocket');
  await does('previous', '--on', 'pocket');
  t.match(await now(), { index: 0 });
  await does('next', '--on', 'pocket');
  t.match(await now(), { index: 1, playing: true });
  const cases: readonly [what: string, code: number, says: RegExp, ...args: string[]][] = [
    ['a device that is not on', 4, /no online device is named 'attic'/, 'control', 'pause', '--on', 'attic'],
    ['two devices that play', 2, /more than one device is in use; choose one with --on/, 'control', 'pause'],
    ['a volume that is none', 2, /between 0 and 100/, 'control', 'volume', '300', '--on', 'pocket'],
    ['a time that is none', 2, /minutes and seconds \(1:30\)/, 'control', 'seek', 'soon', '--on', 'pocket'],
    ['somebody without music', 4, /Ida hasn't played anything yet/, 'play', '--on', 'pocket', '--profile', 'Ida'],
    ['a file elsewhere', 2, /--on can't be combined/, 'play', 'beta', '--on', 'pocket', '--player', 'mpv'],
  ];
  for (const [what, code, says, ...args] of cases) {
    const result = await quickly(...args, '--data', data);
    t.equal(result.code, code, what);
    t.match(result.stderr, says, what);
  }
});

t.test('a page is a device for as long as it follows the news, and hears of each change at once', async (t) => {
  const { peer } = await houseWithMusic(t);
  const [song] = await songsOf(peer);
  const gone = new AbortController();
  const query = new URLSearchParams({ device: PHONE, type: 'phone', profile: 'Nora' });
  const { body } = await fetch(`${peer.httpUrl}/api/events?${query}`, { signal: gone.signal });
  const news = (body as ReadableStream<Uint8Array<ArrayBuffer>>)
    .pipeThrough(new TextDecoderStream())
    [Symbol.asyncIterator]();
  const get = async (path: string): Promise<any> => (await fetch(peer.httpUrl + path)).json();
  t.match(await get('/api/devices'), [{ id: PHONE, type: 'phone', person: 'Nora', name: null, machine: peer.core.id }]);
  const path = `${peer.httpUrl}/api/queues/Nora/${PHONE}`;
  const headers = { 'content-type': 'application/json' };
  const wish = { songs: [song?.id], playing: true };
  t.equal((await fetch(path, { method: 'POST', headers, body: JSON.stringify(wish) })).status, 200);
  let heard = '';
  while (!heard.includes('event: playing')) heard += (await news.next()).value;
  t.match(await get('/api/queues'), [
    { person: 'Nora', id: PHONE, devices: [PHONE], playing: true, song: { id: song?.id } },
  ]);
  t.match(await get(`/api/queues/nora/${PHONE}`), { songs: [song?.id] });
  t.match(await get(`/api/queues/nora/${PHONE}/songs`), [{ id: song?.id }]);
  const listening = async (): Promise<any> => (await get('/api/house'))[0].listeners[0];
  const { value: listener } = await until('the house shows who listens', listening, Boolean);
  t.match(listener, { player: PHONE, person: 'Nora', song: { id: song?.id } });
  const beyond = await fetch(path, { method: 'POST', headers, body: JSON.stringify({ index: 5 }) });
  t.match([beyond.status, await beyond.json()], [400, { error: { code: 'BAD_USAGE' } }]);
  t.match(await get(`/api/queues/Ben/${PHONE}`), { error: { code: 'NOT_FOUND' } });
  gone.abort();
  const left = async (): Promise<any> => (await get('/api/queues'))[0];
  const { value: queue } = await until('its music waits', left, ({ playing }) => !playing);
  t.strictSame([queue.devices, queue.index], [[], 0]);
  t.same(await get('/api/devices'), [], 'the phone is off');
});

t.test('on a closed network members control every device, and guests only their own music', async (t) => {
  const { peer } = await houseWithMusic(t);
  await peer.core.network.close({ newKey: false });
  await addPeople(peer, { Nora: 'member', Gil: 'guest' });
  const post = async (name: string, path: string, body: object): Promise<number> => {
    const headers = { 'content-type': 'application/json', origin: peer.httpUrl };
    const login = await fetch(`${peer.httpUrl}/api/login`, {
      method: 'POST',
      headers,
      body: JSON.stringify({ name, password: PASSWORD }),
    });
    const cookie = login.headers
      .getSetCookie()
      .map((one) => one.split(';')[0])
      .join('; ');
    const answer = await fetch(peer.httpUrl + path, {
      method: 'POST',
      headers: { ...headers, cookie },
      body: JSON.stringify(body),
    });
    return answer.status;
  };
  const [song] = await songsOf(peer);
  const wish = { songs: [song?.id], playing: true };
  t.equal(await post('Gil', `/api/queues/Gil/${PHONE}`, wish), 200);
  t.equal(await post('Nora', `/api/queues/Gil/${PHONE}`, { playing: false }), 200);
  t.equal(await post('Gil', `/api/queues/Gil/${PHONE}`, { ...wish, devices: [PHONE] }), 200);
  t.equal(await post('Gil', `/api/queues/Gil/${PHONE}`, { ...wish, devices: [KITCHEN] }), 403);
  t.equal(await post('Gil', `/api/queues/Nora/${PHONE}`, wish), 403);
  t.equal(await post('Gil', `/api/devices/${PHONE}`, { name: 'Mine' }), 403);
  t.equal((await fetch(`${peer.httpUrl}/api/queues`)).status, 403, 'strangers see nothing');
});
