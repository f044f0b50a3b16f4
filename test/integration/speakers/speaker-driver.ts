// A whole peer drives a mock renderer over SOAP. The lab's scenarios do the same with real renderers and several peers.
import { EventEmitter } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { Client } from '../../../bin/client.ts';
import { NetworkSpeakers } from '../../../peer/speakers/network-speakers.ts';
import { createMedia } from '../../../peer/speakers/renderer-media.ts';
import type { QueueUpdate } from '../../../lib/api/playback.ts';
import { contentId, type DeviceId, type SongId } from '../../../lib/ids.ts';
import { networkSpeakerIdOf } from '../../../peer/playback/open-devices.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { wav } from '../../fixtures/audio.ts';
import { TESTS_AT_ONCE } from '../../fixtures/concurrency.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { MockRenderer } from '../../fixtures/speakers/renderer.ts';
import { head, stationServer } from '../../fixtures/internet/station-server.ts';
import { home, songsOf, tags } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const TITLES = ['Rock & <Roll>', 'Two', 'Three', 'Four'];
const PHONE = { person: 'Anna', id: contentId<DeviceId>('phone') };

t.jobs = TESTS_AT_ONCE;

async function start(t: Test, { seconds = 60 } = {}) {
  const folders = await home(t);
  for (const [i, title] of TITLES.entries())
    await writeFile(join(folders.music, `${i}.wav`), wav({ seconds, frequency: 300 + i, tags: tags(title) }));
  const peer = await settledPeer(t, folders);
  const client = await Client.local(folders.data);
  const eventually = async <T>(claim: string, read: () => T | Promise<T>, holds: (value: T) => boolean = Boolean) =>
    (await until(claim, read, holds)).value;
  const all = await eventually(
    'the songs are known',
    () => songsOf(peer),
    ({ length }) => length === TITLES.length,
  );
  const songs = TITLES.map((title) => all.find((song) => song.title === title)?.id as SongId);
  const mock = await MockRenderer.start(t);
  const finder = Object.assign(new EventEmitter(), { setInterfaces() {}, forget() {}, async close() {} });
  const speakers = new NetworkSpeakers(peer.speakerHost, finder);
  t.teardown(() => speakers.close());
  finder.emit('found', await mock.connect());
  const id = networkSpeakerIdOf(mock.udn);
  const listed = async () => (await client.api('GET /api/devices')).find((device) => device.id === id);
  await eventually('it is listed', listed);
  const change = (body: QueueUpdate) =>
    client.api('POST /api/queues/:person/:id', { params: PHONE, body: body as never });
  const queue = async () => (await client.api('GET /api/queues')).find(({ devices }) => devices.includes(id));
  const hasNext = () =>
    eventually('it plays, and knows the next song', () => mock.state === 'PLAYING' && mock.nextUrl !== '');
  const isPaused = () => eventually('the queue is paused', queue, (one) => one?.playing === false);
  const play = async () => {
    await change({ songs, devices: [id], playing: true } as QueueUpdate);
    await hasNext();
  };
  return {
    peer,
    client,
    mock,
    finder,
    speakers,
    id,
    songs,
    eventually,
    listed,
    change,
    queue,
    hasNext,
    isPaused,
    play,
  };
}

const test = (title: string, body: (t: Test) => Promise<void>) => t.test(title, { buffered: true }, body);

test('a radio goes on by itself, until the sleep timer ends it', async (t) => {
  const { mock, id, songs, eventually, change, queue, hasNext, isPaused } = await start(t);
  const source = { name: 'Radio', href: '', radio: [songs[0]] };
  await change({ songs: [], source, devices: [id], playing: true } as QueueUpdate);
  for (const index of [1, 2]) {
    await hasNext();
    mock.finishTrack();
    await eventually(`song ${index} has begun`, queue, (one) => one?.index === index);
  }
  await hasNext();
  t.same(
    mock.commands.filter((name) => name === 'SetAVTransportURI'),
    ['SetAVTransportURI'],
    'without being interrupted',
  );
  await change({ sleep: { afterMs: 0 } });
  await isPaused();
  await eventually('the device is paused', () => mock.state === 'PAUSED_PLAYBACK');
  t.notOk(mock.commands.includes('SetVolume'));
});

test("a party's request plays next", async (t) => {
  const { client, mock, id, songs, eventually, queue, hasNext } = await start(t);
  await client.api('POST /api/party', { body: { profile: 'Anna', songs: songs.slice(0, 3), devices: [id] } as never });
  await hasNext();
  const metadata = (action: string) =>
    Object.values(mock.calls.findLast((call) => call.action === action)?.args ?? {}).join();
  t.match(metadata('SetAVTransportURI'), '<dc:title>Rock &amp; &lt;Roll&gt;</dc:title>');
  t.match(metadata('SetAVTransportURI'), 'http-get:*:audio/wav:DLNA.ORG_OP=01;', 'TVs are told that they can seek');
  t.equal((await fetch(mock.url, { method: 'HEAD' })).status, 200);
  await client.api('POST /api/party/songs', { body: { profile: 'Ben', songs: [songs[3]] } as never });
  await eventually('the request is offered', () => metadata('SetNextAVTransportURI').includes('Four'));
  mock.finishTrack();
  t.ok(await eventually('it plays', queue, (one) => one?.song?.title === 'Four'));
});

test('moving the music elsewhere silences the speaker, and the queue plays on', async (t) => {
  const { client, mock, eventually, change, play } = await start(t);
  await play();
  await change({ devices: [PHONE.id] });
  await eventually('it has stopped', () => mock.state === 'STOPPED');
  t.match(await client.api('GET /api/queues'), [{ playing: true, devices: [PHONE.id] }]);
});

test('after another app has taken over, pressing play takes the speaker back', async (t) => {
  const { mock, eventually, listed, change, hasNext, isPaused, play } = await start(t);
  await play();
  const before = mock.commands.length;
  [mock.url, mock.nextUrl] = ['http://127.0.0.1:9/radio', ''];
  await isPaused();
  t.match(await listed(), { problem: /another app/i, problemCode: 'taken' });
  t.equal(mock.commands.length, before, 'the other app was not disturbed');
  await change({ playing: true });
  await hasNext();
  t.match(mock.url, '/play/');
  t.ok(await eventually('the message is gone', listed, (device) => device?.problem === null));
});

test('the last computer that stops pauses the music', async (t) => {
  const { mock, speakers, listed, queue, play } = await start(t);
  await play();
  await speakers.close();
  t.same([mock.state, (await queue())?.playing, await listed()], ['STOPPED', false, undefined]);
});

test('a paused speaker may be switched off, but playing on it then says so', async (t) => {
  const { peer, mock, finder, eventually, listed, change, isPaused, play } = await start(t);
  await play();
  await change({ playing: false });
  await eventually('the device is paused', () => mock.state === 'PAUSED_PLAYBACK');
  finder.emit('lost', mock.udn);
  await eventually('it leaves the list without a message', listed, (device) => device === undefined);
  await t.rejects(change({ playing: true }), { code: 'SPEAKER_FAILED', message: /offline/ });
  // A computer that runs an older version accepts the request.
  await peer.core.remote.change({ who: profileNamed(PHONE.person), device: PHONE.id as DeviceId }, { playing: true });
  await isPaused();
  t.match(await listed(), { problem: /switched on/ });
  finder.emit('found', await mock.connect());
  await eventually('the message goes when it is back', listed, (device) => device?.problem === null);
  t.equal(mock.state, 'PAUSED_PLAYBACK', 'and it does not start by itself');
});

test('a hidden speaker is not played on', async (t) => {
  const { client, mock, id, songs, change, isPaused, eventually, listed } = await start(t);
  await client.api('POST /api/devices/:id', { params: { id }, body: { isHidden: true } });
  await change({ songs, devices: [id], playing: true });
  await isPaused();
  t.same(mock.commands, []);
  await client.api('POST /api/devices/:id', { params: { id }, body: { isHidden: false } });
  await eventually('unhiding clears the message', listed, (device) => device?.problem === null);
});

test('a slow change of the volume succeeds', async (t) => {
  const { client, mock, id } = await start(t);
  mock.delaysMs.set('SetVolume', 3_500);
  await client.api('POST /api/devices/:id', { params: { id }, body: { volume: 25 } });
  t.equal(mock.volume, 25);
});

test('raising the volume unmutes a speaker, and lowering it does not', async (t) => {
  const { client, mock, id } = await start(t);
  const mutedAt = async (volume: number) => {
    mock.isMuted = true;
    await client.api('POST /api/devices/:id', { params: { id }, body: { volume } });
    return mock.isMuted;
  };
  t.strictSame([await mutedAt(50), await mutedAt(40), await mutedAt(41)], [false, true, false]);
  mock.rewrite = (body) => (body.includes('Mute') ? 'nonsense' : body);
  await mutedAt(60);
  t.equal(mock.volume, 60);
});

test("a station's URL is only flowing once the speaker takes its audio", async (t) => {
  const { peer, client, mock } = await start(t);
  const { port } = await stationServer(t, { '/': (socket) => socket.write(`${head('audio/mpeg')}a`) });
  const { id } = await client.api('POST /api/stations', { body: { name: 'FM', url: `http://127.0.0.1:${port}/` } });
  const speaker = { renderer: await mock.client(), contentTypes: [] };
  const create = () => createMedia(peer.speakerHost, speaker, { id, isStation: true, durationMs: 0 } as never, 0);
  const media = await create();
  const other = await create();
  await fetch(media.url, { method: 'HEAD' });
  t.equal(media.isFlowing?.(), false);
  const reader = (await fetch(media.url)).body?.getReader();
  await reader?.read();
  t.strictSame([media.isFlowing?.(), other.isFlowing?.()], [true, false]);
  await reader?.cancel();
});

test('the queue waits for a device that takes longer to start than the song lasts', async (t) => {
  const { mock, id, songs, eventually, listed, change, queue, hasNext } = await start(t, { seconds: 8 });
  mock.delaysMs.set('SetAVTransportURI', 3_500);
  mock.refusals.set('Play', 701);
  await change({ songs, devices: [id], playing: true } as QueueUpdate);
  for (const count of [1, 8, 16])
    await eventually('Play is repeated', () => mock.commands.filter((name) => name === 'Play').length >= count);
  t.ok((await queue())!.positionMs < 8_000, 'the song has not run out');
  mock.refusals.clear();
  await hasNext();
  t.strictSame(
    mock.commands.filter((name) => name === 'SetAVTransportURI' || name === 'Seek'),
    ['SetAVTransportURI'],
  );
  t.strictSame([(await queue())?.index, (await listed())?.problem], [0, null]);
});

test('a computer stands back if another one steps in at the same moment', async (t) => {
  const { peer, mock, id, songs, eventually, change, hasNext } = await start(t);
  const { core } = await settledPeer(t, await home(t));
  let answersAsDriver = 0;
  const state = () => {
    // It starts driving once the first computer has decided that the speaker is free.
    const isDriven = mock.calls.some(({ action }) => action === 'GetTransportInfo');
    answersAsDriver += Number(isDriven);
    return { name: mock.name, volume: 20, isDriven, problem: undefined };
  };
  core.house.devices.setNetworkSpeaker(id, { state } as never);
  await eventually('they know each other', async () => (await peer.core.house.activities()).has(core.id));
  await change({ songs, devices: [id], playing: true } as QueueUpdate);
  await eventually('it has been asked a few times', () => answersAsDriver > 3 || mock.commands.length > 0);
  t.strictSame(mock.commands, []);
  core.house.devices.setNetworkSpeaker(id, undefined);
  await hasNext();
});
