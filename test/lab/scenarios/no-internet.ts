// Records every packet of a computer that has a route to the internet, while it uses the features for which other music
// servers ask online services. The router is a lab host that forwards nothing.
import { skip } from '../world.ts'; // first: it runs this file again in a world of its own
import { join } from 'node:path';
import t from 'tap';
import { Api } from '../api.ts';
import { type Host, Lab } from '../lab.ts';
import { generate, musicFolder } from '../music.ts';
import { destinationsIn } from '../pcap.ts';
import { command, programMissing, search, startPeer, status } from '../peers.ts';
import { until } from '../until.ts';

const ROUTER = '192.168.1.1';
const COMPUTER = '192.168.1.10';
/** A public address, which the lab gives to the router. Only the test itself sends to it. */
const MARKER = '198.51.100.7';
const DNS_PORT = 53;

/** The addresses and ports of packets that leave the LAN or ask a DNS server. */
const outsideDestinations = (file: string): string[] =>
  destinationsIn(file).filter((to) => !/^(192\.168\.1|224|239|255)\./.test(to) || to.endsWith(`:${DNS_PORT}`));

t.test('nothing is sent to the internet', { skip: skip || programMissing() || Lab.rawFrames() }, async (t) => {
  const lab = await Lab.create({ name: 'no-internet', hosts: 2 });
  t.teardown(() => lab.close());
  const [router, host] = lab.hosts as [Host, Host];
  await lab.move(router, { lan: 'home', address: `${ROUTER}/24` });
  await router.run('ip', ['address', 'add', `${MARKER}/32`, 'dev', 'eth0']);
  await lab.move(host, { lan: 'home', address: `${COMPUTER}/24`, router: ROUTER });
  generate([host], { each: 2, soundBytes: 100_000 });
  const file = join(lab.directory, 'computer.pcap');
  const endCapture = await lab.capture(host, file);

  const peer = await startPeer(host, { folders: [musicFolder(host)] });
  await until(
    'the songs are scanned',
    () => search(peer),
    ({ length }) => length === 2,
  );
  const { value: password } = await until(
    'there is an app password',
    async () => (await status(peer)).network.appPassword,
    Boolean,
  );
  const api = await Api.open(host);
  const rest = async (call: string, query: string): Promise<any> => {
    const response = (await api.get<any>(`/rest/${call}?f=json&u=Anna&p=${password}&${query}`))['subsonic-response'];
    t.equal(response.status, 'ok', call);
    return response;
  };
  const [song] = (await rest('search3', 'query=')).searchResult3.song;
  await rest('getArtistInfo2', `id=${song.artistId}`);
  await rest('getAlbumInfo2', `id=${song.albumId}`);
  for (const call of ['getLyricsBySongId', 'getSimilarSongs', 'scrobble', 'star']) await rest(call, `id=${song.id}`);
  await command(peer, ['doctor']);
  await peer.process.kill('SIGTERM');

  // The last packet shows that the capture is complete, and that it would have noticed others.
  const send = `const socket = require('node:dgram').createSocket('udp4'); socket.send('', 9, '${MARKER}', () => socket.close())`;
  await host.run(process.execPath, ['-e', send]);
  const marker = `${MARKER}:9`;
  await until(
    'the marker is recorded',
    () => outsideDestinations(file),
    (all) => all.includes(marker),
  );
  await endCapture();
  t.strictSame(outsideDestinations(file), [marker]);
});
