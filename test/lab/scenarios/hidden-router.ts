// A lone laptop whose system hides the ARP cache travels between its home and a café with the same subnet.
import { installed, skip } from '../world.ts';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { PROGRAM } from '../../fixtures/command.ts';
import { curl } from '../curl.ts';
import { type Host, Lab } from '../lab.ts';
import { generate, musicFolder } from '../music.ts';
import { agree } from '../network.ts';
import { dataOf, programMissing, startPeer, status } from '../peers.ts';
import { until } from '../until.ts';

const HIDE_ARP = `
const fs = require('node:fs');
const open = fs.openSync;
fs.openSync = (path, ...rest) => open(path === '/proc/net/arp' ? '/dev/null' : path, ...rest);
require('node:module').syncBuiltinESMExports();`;

const UPNP_ROUTER = String.raw`
const socket = require('node:dgram').createSocket('udp4');
const answer = 'HTTP/1.1 200 OK\r\nUSN: uuid:home-router::urn:schemas-upnp-org:device:InternetGatewayDevice:1\r\n\r\n';
socket.on('message', (_, { port, address }) => ['nonsense', answer].forEach((text) => socket.send(text, port, address)));
socket.bind(1900, () => console.log('ready'));`;

const missing = skip || programMissing() || (!installed('curl') && 'curl is not installed');

t.test('a laptop recognises its home without the ARP cache', { skip: missing }, async (t) => {
  const lab = await Lab.create({ name: 'hidden-router', hosts: 4 });
  t.teardown(() => lab.close());
  const [host, home, cafe, desktopHost] = lab.hosts as [Host, Host, Host, Host];
  await lab.move(home, { lan: 'home', address: '192.168.1.1/24' });
  await lab.move(cafe, { lan: 'cafe', address: '192.168.1.1/24' });
  const upnp = home.spawn(process.execPath, ['-e', UPNP_ROUTER], { name: 'upnp' });
  await until(
    'the router answers',
    () => upnp.lines().join(),
    (text) => text.includes('ready'),
  );
  const preload = join(host.directory, 'hide-arp.cjs');
  writeFileSync(preload, HIDE_ARP);
  const env = { NODE_OPTIONS: `--require=${preload}` };
  const run = async (args: readonly string[], more = {}) =>
    (
      await host.exec(process.execPath, [PROGRAM, ...args, '--data', dataOf(host)], {
        env: { ...env, ...more },
      })
    ).stdout;
  const goTo = (lan: string, address: string, who = host) =>
    lab.move(who, { lan, address: `${address}/24`, router: '192.168.1.1' });
  const statusFor = async (client: Host, address: string) =>
    (await curl(client, `http://${address}:7700/api/playlists`)).status;

  await goTo('home', '192.168.1.20');
  generate([host, desktopHost], { each: 1, soundBytes: 20_000 });
  const laptop = await startPeer(host, { folders: [musicFolder(host)], env });
  const sees = (identifiedBy: string, trusted: boolean) =>
    until(
      `the LAN is identified by ${identifiedBy}`,
      async () => (await status(laptop)).network.lans?.[0],
      (lan) => lan?.identifiedBy === identifiedBy && lan.trusted === trusted,
    );
  await sees('upnp', true);
  t.match(await run(['doctor', '--json']), "so it uses the router's UPnP id");
  t.match(
    await run(['doctor', '--json'], { SPOTIFY_PEER_NO_ROUTER_PROBES: '1' }),
    "a router that this computer can't identify",
    'without probes, the router is not asked',
  );

  await goTo('cafe', '192.168.1.57');
  await sees('address', false);
  t.equal(await statusFor(cafe, '192.168.1.57'), 403);

  await goTo('home', '192.168.1.21');
  await sees('upnp', true);
  t.equal(await statusFor(home, '192.168.1.21'), 200, 'home is recognised despite a new address');

  await goTo('home', '192.168.1.10', desktopHost);
  // Computers see each other a moment before they know that they share a network. Only then may one vouch.
  await agree([laptop, await startPeer(desktopHost, { folders: [musicFolder(desktopHost)] })], 2);
  await upnp.kill('SIGTERM');
  await goTo('home', '192.168.1.22');
  await sees('address', true);
  t.equal(await statusFor(home, '192.168.1.22'), 200, 'without UPnP, a known computer recognises it');
  t.match(await run(['house', 'trust']), "can't identify the router of 192.168.1.0/24");
});
