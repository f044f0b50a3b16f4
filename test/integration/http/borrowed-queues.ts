// A person's queue and place in a book, when other people share her browser or control her music.
import t from 'tap';
import { contentId, type DeviceId } from '../../../lib/ids.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { audiobookPeer, CHAPTER_MS } from '../../fixtures/houses/audiobook.ts';
import { addPeople, asMachine, browserOf } from '../../fixtures/private-house.ts';
import { settled } from '../../fixtures/settled.ts';

const { peer, idOf } = await audiobookPeer(t);
await peer.core.network.close({ newKey: false });
await addPeople(peer, { Anna: 'owner', Ben: 'member', Gil: 'guest' });
const anna = await browserOf(peer, 'Anna');
const ben = await browserOf(peer, 'Ben');
const gil = await browserOf(peer, 'Gil');
await eventually(async () => (await anna.ask(`/api/songs/${idOf('Chapter 2')}`)).status, 200);

const PHONE = contentId<DeviceId>('phone');
const QUEUE = `/api/queues/Anna/${PHONE}`;
const songs = [idOf('Chapter 1'), idOf('Chapter 2')];

const setPrivate = (privateListening: boolean) => anna.ask('/api/privacy', { profile: 'Anna', privateListening });

/** @returns a function that disconnects the device */
const connect = (id: DeviceId, person: string): (() => void) =>
  peer.core.house.devices.open({ id, type: person ? 'computer' : 'speaker', person, isHere: false });

/** Anna's places, as each chapter's number and the minute in it. */
async function places(): Promise<string[]> {
  await settled(peer);
  const saved = await peer.core.people(({ bookmarks }) => bookmarks.of(profileNamed('Anna').profile));
  return saved.map(({ song, positionMs }) => `${songs.indexOf(song) + 1}:${Math.floor(positionMs / 60_000)}`).sort();
}

async function annaListensOn(device: DeviceId): Promise<void> {
  await anna.ask(QUEUE, { songs, devices: [device], positionMs: 120_000, playing: true });
  await places();
  await anna.ask(QUEUE, { playing: false });
  await eventually(places, ['1:2']);
}

t.test("a browser's next user doesn't get its last user's private queue", async (t) => {
  const tablet = contentId<DeviceId>('tablet');
  const kitchen = contentId<DeviceId>('hall');
  await setPrivate(true);
  connect(tablet, 'Anna');
  await annaListensOn(tablet);
  for (const [name, browser] of Object.entries({ Ben: ben, Gil: gil })) {
    connect(tablet, name);
    t.strictSame((await browser.ask('/api/queues')).json, [], name);
    t.not((await browser.ask(QUEUE, { positionMs: 0 })).status, 200);
  }
  await anna.ask(QUEUE, { devices: [tablet, kitchen] });
  t.strictSame((await gil.ask('/api/queues')).json, [], 'even when she adds another device');
  t.strictSame(await places(), ['1:2']);
});

t.test('a private queue is shown only to the person that it was sent to, who cannot move her place', async (t) => {
  const laptop = contentId<DeviceId>('laptop');
  await setPrivate(true);
  connect(laptop, 'Ben');
  await annaListensOn(laptop);
  t.equal((await ben.ask(QUEUE, { positionMs: 240_000 })).status, 200);
  t.strictSame(await places(), ['1:2']);
  connect(laptop, 'Gil');
  t.equal((await gil.ask(QUEUE)).status, 404);
});

t.test('nobody else moves the place of someone whose listening is shared, until she plays on', async (t) => {
  const phone = contentId<DeviceId>('phone of Ben');
  const kitchen = contentId<DeviceId>('kitchen');
  await setPrivate(false);
  connect(phone, 'Ben');
  connect(kitchen, '');
  const { json } = await asMachine(peer, '/api/users/app-password', { user: 'Ben', label: 'Phone' });
  const app = new MusicApp(peer.httpUrl, { u: 'Ben', p: json.password });
  const attempts: Record<string, () => Promise<unknown>> = {
    'starting a queue in her name': () => ben.ask(`/api/queues/Anna/${phone}`, { songs, index: 1, playing: true }),
    'seeking in her queue': () => ben.ask(QUEUE, { positionMs: 240_000 }),
    'using a jukebox': () => app.ask('jukeboxControl', { action: 'skip', index: 1 }),
    'taking her queue over': () => ben.ask(QUEUE, { devices: [phone], index: 1, playing: true }),
  };
  for (const [way, attempt] of Object.entries(attempts)) {
    await annaListensOn(kitchen);
    await attempt();
    t.strictSame(await places(), ['1:2'], way);
  }
  await anna.ask(QUEUE, { playing: true, positionMs: 5_000 });
  t.equal(...(await eventually(async () => (await places()).includes('2:0'), true)));
});

t.test("her place follows her book on someone else's device, which reports the next part and pauses", async (t) => {
  const laptop = contentId<DeviceId>('other laptop');
  connect(laptop, 'Ben');
  await anna.ask(QUEUE, { songs, devices: [laptop], positionMs: CHAPTER_MS - 2_000, playing: true });
  await places();
  await ben.ask(QUEUE, { index: 1, positionMs: 0 });
  await ben.ask(QUEUE, { playing: false });
  t.strictSame(...(await eventually(places, ['2:0'])));
});
