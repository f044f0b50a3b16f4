// A laptop of an open network travels: to cafés, to a friend's house, and home again, where the router is then replaced.
import { installed, skip } from '../world.ts';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import t from 'tap';
import { Api } from '../api.ts';
import { curl } from '../curl.ts';
import { type Host, Lab } from '../lab.ts';
import { generate, musicFolder } from '../music.ts';
import { meet } from '../network.ts';
import { command, type Peer, programMissing, startPeer, status } from '../peers.ts';
import { until } from '../until.ts';

/** Several heartbeats and mDNS queries. Before this feature, a stranger had joined by then. */
const VISIT_MS = 4_000;
const SECRET = 'Songs for Grandma';

const missing = skip || programMissing() || Lab.rawFrames() || (!installed('curl') && 'curl is not installed');

/** The IPv4 packets that a host sent, from a pcap file. */
function packetsFrom(file: string, address: string): Buffer[] {
  const pcap = readFileSync(file);
  const packets: Buffer[] = [];
  for (let at = 24; at < pcap.length; at += 16 + pcap.readUInt32LE(at + 8)) {
    const frame = pcap.subarray(at + 16, at + 16 + pcap.readUInt32LE(at + 8));
    if (frame.readUInt16BE(12) === 0x0800 && frame.subarray(26, 30).join('.') === address)
      packets.push(frame.subarray(14));
  }
  return packets;
}

const playlistsOf = async ({ host }: Peer) => (await (await Api.open(host)).playlists()).map(({ name }) => name).sort();
const addPlaylist = async ({ host }: Peer, name: string) =>
  (await Api.open(host)).post('/api/playlists', { profile: 'ana', name });
const becomes = (peer: Peer, where: 'away' | 'home') =>
  until(
    `${peer.name} is ${where}`,
    async () => (await status(peer)).network,
    ({ away, lans = [] }) => lans.length > 0 && away === (where === 'away'),
  );
const syncs = (peer: Peer, name: string) =>
  until(
    `${peer.name} has ${name}`,
    () => playlistsOf(peer),
    (names) => names.includes(name),
  );

t.test('an open network stays at home', { skip: missing }, async (t) => {
  const lab = await Lab.create({ name: 'away', hosts: 6 });
  t.teardown(() => lab.close());
  const [desktopHost, laptopHost, homeRouter, otherRouter, otherHost, newRouter] = lab.hosts as [
    Host,
    Host,
    Host,
    Host,
    Host,
    Host,
  ];
  generate([desktopHost, laptopHost], { each: 2, soundBytes: 200_000 });
  const start = (host: Host, name: string, data = 'data') =>
    startPeer(host, { name, folders: [musicFolder(host)], data: join(host.directory, data) });
  const goTo = (host: Host, lan: string, address: string) =>
    lab.move(host, { lan, address: `${address}/24`, router: address.replace(/\d+$/, '1') });
  await lab.move(homeRouter, { lan: 'home', address: '192.168.1.1/24' });
  await goTo(desktopHost, 'home', '192.168.1.10');

  // The laptop is set up without a network, and trusts the first one that it joins.
  await lab.cable(laptopHost, 'down');
  const [desktop, first] = await Promise.all([start(desktopHost, 'desktop'), start(laptopHost, 'anas-laptop')]);
  let laptop = first;
  await goTo(laptopHost, 'home', '192.168.1.20');
  await meet([desktop, laptop]);
  await addPlaylist(desktop, SECRET);
  await syncs(laptop, SECRET);
  const { appPassword } = (await status(laptop)).network;

  for (const [cafe, subnet] of [
    ['a café', '10.20.30'],
    ['a café with the same subnet as home, where it even gets the same address', '192.168.1'],
  ] as const) {
    await t.test(cafe, async (t) => {
      await lab.move(otherRouter, { lan: 'cafe', address: `${subnet}.1/24` });
      await goTo(otherHost, 'cafe', `${subnet}.10`);
      const file = join(lab.directory, `${subnet}.pcap`);
      // The lid is closed at home and opened in the café.
      process.kill(laptop.process.pid, 'SIGSTOP');
      await goTo(laptopHost, 'cafe', `${subnet}.20`);
      const endCapture = await lab.capture(laptopHost, file);
      // The stranger's heartbeats and mDNS queries are waiting in the laptop's sockets when it wakes up.
      const [stranger] = await Promise.all([start(otherHost, 'stranger', subnet), sleep(VISIT_MS)]);
      process.kill(laptop.process.pid, 'SIGCONT');
      await addPlaylist(laptop, `Written in ${subnet}`);
      await becomes(laptop, 'away');
      await stranger.process.kill('SIGTERM');
      const insistent = await startPeer(otherHost, {
        folders: [],
        data: stranger.data,
        args: ['--join', `${subnet}.20`],
      });
      await sleep(VISIT_MS);

      const url = `http://${subnet}.20:7700`;
      t.equal((await curl(otherHost, `${url}/api/playlists`)).status, 403);
      t.match((await curl(otherHost, `${url}/api/session`)).body, '"refused":"untrusted-lan"');
      t.match((await curl(otherHost, `${url}/rest/getPlaylists?f=json&u=ana&p=${appPassword}`)).body, '"code":50');
      t.same(await playlistsOf(insistent), [], 'the stranger has no playlist');
      t.same((await status(insistent)).catalog.songs, 0, 'and no song');
      t.notMatch(laptop.process.lines().join(), insistent.id, 'and never became a member');
      await endCapture();

      const packets = packetsFrom(file, `${subnet}.20`);
      const isDatagram = (packet: Buffer) => packet[9] === 17 && packet.toString('latin1', 28, 30) === 'SP';
      t.ok(packets.length > 0);
      t.equal(packets.filter(isDatagram).length, 0, 'the laptop sent no datagram, which anyone could decrypt');
      const sent = Buffer.concat(packets);
      for (const text of [SECRET, 'Written in', 'anas-laptop', 'desktop', 'net=home', 'Ensemble'])
        t.notOk(sent.includes(text), `the capture does not contain "${text}"`);
      t.ok(sent.length < 100_000, `nor enough encrypted traffic for one song (${sent.length} bytes)`);

      const token = readFileSync(join(laptop.data, 'token'), 'utf8').trim();
      const asOwner = await curl(otherHost, `${url}/api/playlists`, '--header', `authorization: Bearer ${token}`);
      t.match(asOwner.body, SECRET, "the computer's own login still works");
      t.match((await command(laptop, ['status'])).stdout, 'house trust');
      await insistent.process.kill('SIGKILL');
    });
  }

  await t.test('a restart in the café changes nothing, and doctor explains', async (t) => {
    await laptop.process.kill('SIGTERM');
    laptop = await start(laptopHost, 'anas-laptop');
    t.match(await laptop.process.event('exposure'), { away: true });
    const { code, stdout } = await command(laptop, ['doctor']);
    t.equal(code, 27, stdout);
    t.match(stdout, 'house trust');
  });

  await t.test("a friend's house", async (t) => {
    // The friend has the smaller address and the smaller term, either of which used to lose.
    await lab.move(otherRouter, { lan: 'friend', address: '10.7.0.1/24' });
    await goTo(otherHost, 'friend', '10.7.0.10');
    const friend = await start(otherHost, 'friend', 'friend');
    await addPlaylist(friend, 'Not yours');
    t.equal((await command(friend, ['house', 'trust'])).code, 0);
    const hasName = (peer: Peer, name: string) =>
      until(
        `${peer.name} is ${name}`,
        () => status(peer),
        ({ gatewayName }) => gatewayName === name,
      );
    await hasName(friend, 'spotify-peer.local');
    const linesBefore = friend.process.lines().length;
    // The laptop knows of no LAN when the friend's first heartbeats reach it.
    await lab.cable(laptopHost, 'down');
    await until(
      'the laptop is offline',
      () => status(laptop),
      ({ network }) => network.lans?.length === 0,
    );
    await goTo(laptopHost, 'friend', '10.7.0.20');
    await Promise.all([becomes(laptop, 'away'), sleep(VISIT_MS)]);
    t.strictSame((await status(friend)).members, [], 'the laptop keeps to itself');
    t.ok((await status(laptop)).network.away, "and doesn't take the friend's word for the LAN");

    t.equal((await command(laptop, ['house', 'trust'])).code, 0);
    await friend.process.event('apart');
    await hasName(laptop, 'spotify-peer-2.local');
    await sleep(VISIT_MS);
    for (const peer of [friend, laptop]) {
      const { coordinator, roles } = await status(peer);
      t.same([...new Set([coordinator?.id, ...Object.values(roles)])], [peer.id], `${peer.name} holds its own roles`);
    }
    const changes = friend.process.lines().slice(linesBefore);
    t.notMatch(changes.join(), /"event":"(gateway-name|coordinator|role)"/, 'the friend never lost its name or a role');
    t.same(await playlistsOf(friend), ['Not yours']);

    const events = otherHost.spawn('curl', ['--silent', '--no-buffer', 'http://10.7.0.20:7700/api/events'], {
      name: 'events',
    });
    await events.line((line) => line.startsWith('retry:'), { what: 'event stream' });
    t.equal((await command(laptop, ['house', 'untrust'])).code, 0);
    await until('untrust ends running responses', () => events.ended, Boolean);
    t.equal((await curl(otherHost, 'http://10.7.0.20:7700/api/playlists')).status, 403);
    await friend.process.kill('SIGKILL');
  });

  await t.test('the return home, with a new address', async (t) => {
    await goTo(laptopHost, 'home', '192.168.1.21');
    await becomes(laptop, 'home');
    await syncs(desktop, 'Written in 192.168.1');
    t.same(await playlistsOf(desktop), [SECRET, 'Written in 10.20.30', 'Written in 192.168.1']);
    t.same(
      (await status(desktop)).members.map(({ name }) => name),
      ['anas-laptop'],
      'nobody came along',
    );
    t.equal((await curl(homeRouter, 'http://192.168.1.21:7700/api/playlists')).status, 200);
    const names = () => Promise.all([desktop, laptop].map(async (peer) => (await status(peer)).gatewayName));
    await until('the usual name works', names, (all) => all.every((name) => name === 'spotify-peer.local'));
  });

  await t.test('clients beyond the subnet', async (t) => {
    const addresses = ['192.168.7.5/32', '198.51.100.7/32', '2001:db8:1::1/64', '2001:db8:2::1/64'];
    for (const address of addresses) await homeRouter.run('ip', ['address', 'add', address, 'dev', 'eth0']);
    await desktopHost.run(
      'ip',
      ['-batch', '-'],
      'address add 2001:db8:1::10/64 dev eth0\nroute add 2001:db8:2::/64 via 2001:db8:1::1\n',
    );
    const from = async (source: string, host: string) =>
      (await curl(homeRouter, `http://${host}:7700/api/playlists`, '--interface', source)).status;
    t.equal(await from('192.168.7.5', '192.168.1.10'), 200, 'another private subnet of the home');
    t.equal(await from('198.51.100.7', '192.168.1.10'), 403, 'the internet, through a forwarded port');
    t.equal(await from('2001:db8:1::1', '[2001:db8:1::10]'), 200, "the LAN's own IPv6 prefix");
    t.equal(await from('2001:db8:2::1', '[2001:db8:1::10]'), 403, 'another IPv6 prefix');
  });

  await t.test('a new router with the same subnet needs one confirmation', async (t) => {
    await homeRouter.run('ip', ['link', 'set', 'eth0', 'address', '3c:a6:2f:00:00:01']);
    await Promise.all([goTo(desktopHost, 'home', '192.168.1.10'), goTo(laptopHost, 'home', '192.168.1.21')]);
    await Promise.all([becomes(desktop, 'away'), becomes(laptop, 'away')]);
    await command(laptop, ['house', 'trust']);
    await becomes(desktop, 'home');
    t.equal((await curl(homeRouter, 'http://192.168.1.10:7700/api/playlists')).status, 200);
  });

  await t.test('a new router with a new subnet needs one confirmation', async (t) => {
    await lab.move(newRouter, { lan: 'renewed', address: '192.168.178.1/24' });
    await Promise.all([goTo(desktopHost, 'renewed', '192.168.178.30'), goTo(laptopHost, 'renewed', '192.168.178.31')]);
    await Promise.all([becomes(desktop, 'away'), becomes(laptop, 'away')]);
    const file = join(lab.directory, 'renewed.pcap');
    const endCapture = await lab.capture(desktopHost, file);
    await addPlaylist(desktop, 'New router');
    await syncs(laptop, 'New router');
    t.pass('the two computers keep syncing meanwhile');
    await endCapture();
    const isPeerMulticast = (packet: Buffer) => packet[16] === 239 && packet[9] === 17;
    t.same(packetsFrom(file, '192.168.178.30').filter(isPeerMulticast), [], 'without multicasting anything');

    await goTo(otherHost, 'renewed', '192.168.178.40');
    const newcomer = await start(otherHost, 'newcomer', 'newcomer');
    await command(newcomer, ['house', 'trust']);
    await sleep(VISIT_MS);
    t.equal(
      (await curl(newRouter, 'http://192.168.178.31:7700/api/playlists')).status,
      403,
      "an unknown computer's confirmation doesn't count",
    );

    t.match((await command(desktop, ['house', 'trust'])).stdout, 'Trusted 192.168.178.0/24 on eth0');
    await becomes(laptop, 'home');
    t.equal((await curl(newRouter, 'http://192.168.178.31:7700/api/playlists')).status, 200);
    await syncs(newcomer, SECRET);
    t.pass('and new computers can join again');
  });
});
