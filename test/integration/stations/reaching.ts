// Reaching servers and the directory from homes with unusual DNS, proxies or long distances. All names are resolved
// here.
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import type { Socket } from 'node:net';
import t, { type Test } from 'tap';
import { Internet } from '../../../peer/internet/internet.ts';
import { searchDirectory } from '../../../peer/features/stations/directory.ts';
import { file, redirect, stationServer, TEST_INTERNET } from '../../fixtures/internet/station-server.ts';

const json = (value: unknown) => file('application/json', JSON.stringify(value));
const SEARCH = '/json/stations/search?name=jazz&limit=40&hidebroken=true&order=votes&reverse=true';

/** A station directory whose host names all lead to one server on loopback. */
async function directory(t: Test, entries: unknown[], findServers: () => Promise<string[]>) {
  const names = ['de1.api.radio-browser.info', 'de1.api.radio-browser.info', 'api.radio-browser.info.other.example'];
  const server = await stationServer(t, {
    '/json/servers': json(names.map((name) => ({ name }))),
    [SEARCH]: json(entries),
  });
  const internet = new Internet('0', { ...TEST_INTERNET, findServers });
  const asked = [] as string[];
  const broken = new Set<string>();
  const get = ({ origin, pathname, search }: URL) => {
    asked.push(origin);
    return internet.get(new URL(broken.has(origin) ? '/gone' : pathname + search, server.url));
  };
  return {
    asked,
    broken,
    search: () => searchDirectory({ get, serversOf: internet.serversOf.bind(internet) }, 'jazz'),
  };
}

t.test('the directory is found without SRV records', async (t) => {
  const all = 'all.api.radio-browser.info';
  const de1 = 'https://de1.api.radio-browser.info';
  for (const findServers of [async () => [], () => Promise.reject(new Error('querySrv ECONNREFUSED'))]) {
    const { asked, broken, search } = await directory(t, [{ name: 'Jazz', url: 'http://radio.example/' }], findServers);
    t.equal((await search()).length, 1);
    t.strictSame(asked.splice(0), [`https://${all}`, de1]);
    broken.add(`https://${all}`).add(de1);
    await t.rejects(search(), { code: 'INTERNET_FAILED', message: /directory isn't available/ });
    t.strictSame(asked, [`https://${all}`, `http://${all}`, de1], 'each of its own servers is tried once');
  }
});

t.test("the directory's resolved address replaces only those that the relay can't read", async (t) => {
  const at = (path: string) => `http://radio.example/${path}`;
  const replaced = [at('a.asx'), at('a.ASX?id=1'), at('a.xspf'), at('play?type=wax'), 'mms://radio.example/a'];
  const kept = [at('a.pls'), at('a.m3u8'), at('program'), 'http://a.ram.example/'];
  const entries = [...replaced, ...kept].map((url, i) => ({ name: 'Jazz', url, url_resolved: at(`${i}`) }));
  const useless = ['', at('b.asx')].map((resolved) => ({ name: 'Old', url: at('b.asx'), url_resolved: resolved }));
  const { asked, search } = await directory(t, [...entries, ...useless], async () => ['https://one.example']);
  t.strictSame(
    (await search()).map(({ url }) => url),
    [...replaced.map((_, i) => at(`${i}`)), ...kept],
  );
  t.strictSame(asked, ['https://one.example']);
});

t.test('an address that takes a third of a second to connect is not abandoned for the next', async (t) => {
  const { url } = await stationServer(t, { '/': file('audio/mpeg', 'a') });
  const attempts: string[] = [];
  // Loopback connects at once, so the process is held instead. Node then runs its timer before it sees the connection.
  const hold = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 330);
  const watch = (message: unknown) =>
    (message as { socket: Socket }).socket.on('connectionAttempt', (address) => {
      attempts.push(address);
      process.nextTick(hold);
    });
  subscribe('net.client.socket', watch);
  t.teardown(() => void unsubscribe('net.client.socket', watch));
  const internet = new Internet('0', { resolve: async () => ['127.0.0.1', '::ffff:127.0.0.1'], isLocal: () => false });
  t.equal(String(await (await internet.get(new URL(url))).bytes(1)), 'a');
  t.strictSame(attempts, ['127.0.0.1']);
});

t.test("a fake-IP proxy's addresses are only trusted for the known services, over HTTPS", async (t) => {
  const refusalAt = (address: string, url: string) =>
    new Internet('0', { resolve: async () => [address] }).refusalOf(new URL(url));
  for (const host of ['de1.api.radio-browser.info', 'api.listenbrainz.org', 'ws.audioscrobbler.com']) {
    for (const address of ['198.18.0.5', '198.19.255.1'])
      t.equal(await refusalAt(address, `https://${host}`), undefined);
    t.match(await refusalAt('192.168.1.1', `https://${host}`), { message: /is a local address/ });
    for (const url of [`http://${host}`, `https://${host}.radio.example`, `https://radio.example/${host}`])
      t.match(await refusalAt('198.18.0.5', url), { code: 'LOCAL_ADDRESS', message: /fake-IP mode/ }, url);
  }
  t.match(await refusalAt('', 'https://198.18.0.5'), { message: /is a local address/ });
});

t.test('requests through a fake-IP proxy follow the same rule', async (t) => {
  const other = await stationServer(t);
  const { url, port } = await stationServer(t, { '/': redirect(other.url) });
  const internet = new Internet('0', { resolve: async () => ['127.0.0.1'], isFakeIp: () => true });
  await t.rejects(internet.get(new URL(url), { localHost: new URL(url).host }), { message: /fake-IP mode/ });
  t.strictSame(other.paths, []);
  await t.rejects(
    internet.get(new URL(`https://api.listenbrainz.org:${port}`)),
    { code: 'INTERNET_FAILED' },
    'a known service is connected to, and has to prove its name',
  );
});
