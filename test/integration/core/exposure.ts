// Tests an open network's refusals, and the notices shown while a network is being made private.
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import type { Peer } from '../../../peer/peer.ts';
import { exposureNotices } from '../../../bin/output/exposure.ts';
import { serve } from '../../fixtures/houses/http-server.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, networkNamed } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const PUBLIC_CLIENTS: Record<string, string>[] = [
  { 'x-forwarded-for': '203.0.113.5' },
  { 'x-forwarded-for': '127.0.0.1, 203.0.113.5:4711, 127.0.0.1' },
  { 'x-real-ip': '2001:db8::5' },
  { forwarded: 'proto=https;For="[2001:db8::5]:4711"' },
  { forwarded: 'for=unknown' },
];

const noticesOf = async ({ core }: Peer) => exposureNotices((await core.status()).network).join('\n');
const shows = (peer: Peer, pattern: RegExp) =>
  until(
    String(pattern),
    () => noticesOf(peer),
    (text) => pattern.test(text),
  );

t.test('an open network refuses internet clients that a proxy reports', async (t) => {
  const peer = await settledPeer(t, await home(t), { advertise: [{ host: '192.168.1.5', port: 17_784 }] });
  const { ask, own } = await serve(t, peer.core);
  for (const headers of PUBLIC_CLIENTS) {
    t.equal((await ask('/api/status', { headers })).status, 403, JSON.stringify(headers));
    t.equal((await ask('/api/session', { headers })).json.refused, 'internet');
    t.match((await ask('/rest/ping?f=json', { headers })).text, '"code":50');
    t.equal((await own('/api/status', { headers })).status, 200);
  }
  t.equal((await ask('/api/status', { headers: { 'x-forwarded-for': '192.168.1.9' } })).status, 200);
});

t.test('advertising a public name keeps that access, with a warning until the network is private', async (t) => {
  const peer = await settledPeer(t, await home(t), { advertise: [{ host: 'music.example.org', port: 17_784 }] });
  const { ask } = await serve(t, peer.core);
  t.equal((await ask('/api/status', { headers: { 'x-forwarded-for': '203.0.113.5' } })).status, 200);
  t.match(await noticesOf(peer), 'Anyone on the internet who can reach music.example.org');
  await peer.core.network.close({ newKey: false });
  t.equal(await noticesOf(peer), '');
});

t.test('closing a network lists the computers that are still open, until each has joined', async (t) => {
  const deskHome = await home(t);
  let desk = await settledPeer(t, deskHome, { name: 'desk' });
  const attic = await settledPeer(t, await home(t), { name: 'attic' });
  const nas = await settledPeer(t, await home(t), { name: 'nas' });
  const knowsBoth = async () => {
    const { household } = await desk.core.session();
    return [attic, nas].every(({ core }) => household.has(core.id) && desk.core.nameOf(core.id) !== '');
  };
  await until('they have met', knowsBoth, Boolean);
  await nas.stop();

  const { code } = await desk.core.network.close({ newKey: false, others: [] });
  await shows(desk, /attic: still open to everyone/);
  await shows(attic, /Found a private house nearby, on desk/);
  t.ok(attic.core.open, 'nobody is moved without their owner');

  await desk.stop();
  desk = await settledPeer(t, deskHome);
  await attic.core.network.join(code as string);
  const { value } = await shows(desk, /\[x\] attic: joined/);
  t.match(value, '[ ] nas: not joined yet');
  const privacy = await (await serve(t, desk.core)).own('/api/privacy?profile=Anna');
  t.same(privacy.json.openComputers, [{ id: nas.core.id, name: 'nas' }], 'privacy settings warn about it');
  await desk.core.forget(nas.core.id);
  await shows(desk, /^$/);
});

t.test('a laptop stops trusting the network that it was set up on when it changes house elsewhere', async (t) => {
  const place = await home(t);
  const file = join(place.data, 'settings.json');
  const work = { subnet: '198.51.100.0/24', router: '3c:a6:2f:00:00:02', trust: 'setup' };
  const read = async () => JSON.parse(await readFile(file, 'utf8'));
  const startAfterWork = async (options = {}): Promise<Peer> => {
    await writeFile(file, JSON.stringify({ ...(await read()), lans: [work] }));
    return settledPeer(t, place, { isLaptop: async () => true, ...options });
  };
  await (await settledPeer(t, place)).stop();

  const laptop = await startAfterWork();
  await laptop.core.network.close({ newKey: false });
  t.strictSame((await read()).lans, [work], 'a restart and making the house private change nothing');
  await laptop.core.network.join('another family and its records');
  t.strictSame((await read()).lans, [], 'house join');
  await laptop.stop();

  await startAfterWork({ network: networkNamed('cottage') });
  t.strictSame((await read()).lans, [], 'start --network');
});
