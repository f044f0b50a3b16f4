// `doctor --report` with a peer that plays on a speaker, and with no peer.
import { EventEmitter } from 'node:events';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { Client } from '../../../bin/client.ts';
import { contentId } from '../../../lib/ids.ts';
import { networkSpeakerIdOf } from '../../../peer/playback/open-devices.ts';
import { NetworkSpeakers } from '../../../peer/speakers/network-speakers.ts';
import { wav } from '../../fixtures/audio.ts';
import { run } from '../../fixtures/command.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { MockRenderer } from '../../fixtures/speakers/renderer.ts';
import { home, homeIn, networkNamed, songsOf, tags } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const doctor = (data: string, file: string) => run('doctor', '--data', data, '--interface=lo', '--report', file);
const eventually = (claim: string, read: () => unknown) => until(claim, read, Boolean);

t.test('the report has the exchanges with a speaker, but no names, songs, addresses or tokens', async (t) => {
  const folders = await homeIn(join((await home(t)).music, 'anna'));
  await writeFile(join(folders.music, 'a.wav'), wav({ seconds: 60, frequency: 300, tags: tags('For Anna') }));
  const network = networkNamed('anna');
  const peer = await settledPeer(t, folders, { name: 'annas-laptop', network });
  await settledPeer(t, await home(t), { name: 'annas-nas', network });
  const client = await Client.local(folders.data);
  await eventually('they have met', async () => (await client.status()).members.length);
  await eventually('the song is known', async () => (await songsOf(peer)).length);
  const mock = await MockRenderer.start(t, { name: "Anna's room", udn: 'uuid:anna' });
  mock.rewrite = (body) => body.replace('<UDN>', '<manufacturer>Acme</manufacturer><modelName>A1</modelName><UDN>');
  mock.refusals.set('SetNextAVTransportURI', 401);
  const finder = Object.assign(new EventEmitter(), { setInterfaces() {}, forget() {}, async close() {} });
  const speakers = new NetworkSpeakers(peer.speakerHost, finder);
  t.teardown(() => speakers.close());
  finder.emit('found', await mock.connect());
  const id = networkSpeakerIdOf(mock.udn);
  await eventually('it is listed', async () => (await client.api('GET /api/devices')).some((one) => one.id === id));
  const songs = (await songsOf(peer)).flatMap((song) => [song.id, song.id]);
  const params = { person: 'Anna', id: contentId('phone') };
  await client.api('POST /api/queues/:person/:id', { params, body: { songs, devices: [id], playing: true } });
  await eventually('it plays', () => mock.state === 'PLAYING' && mock.commands.includes('SetNextAVTransportURI'));

  const file = join(folders.data, 'report.json');
  t.match((await doctor(folders.data, file)).stdout, `Saved ${file}`);
  const text = await readFile(file, 'utf8');
  t.match(JSON.parse(text), {
    peer: { library: { songs: 1 } },
    computers: [{ state: String }],
    access: { folders: ['ok'] },
    speakers: [{ protocol: 'upnp', model: 'Acme A1' }],
  });
  for (const part of ['"action": "load"', '"protocolError": "UPnP error 401"']) t.match(text, part);
  t.notMatch(text, /anna|somebody|something|http:|127\.0|[\da-f]{16}/i);
  t.notMatch(text, (await peer.core.appPasswords())[0]);
});

t.test('it works without a peer, and overwrites nothing', async (t) => {
  const { data, music } = await home(t);
  const file = join(music, 'report.json');
  t.match(await doctor(data, file), { code: 10, stdout: /isn't running/ });
  const expected = { node: process.versions.node, findings: ['no-network'], speakers: { unavailable: 'not running' } };
  t.match(JSON.parse(await readFile(file, 'utf8')), expected);
  await writeFile(file, 'mine');
  t.match(await doctor(data, file), { code: 1, stderr: /already exists/ });
  t.equal(await readFile(file, 'utf8'), 'mine');
  for (const path of ['', music, join(music, 'missing', 'a.json')]) t.equal((await doctor(data, path)).code, 2, path);
});
