// A music app's jukebox plays in its user's own queue, and continues their book.
import t from 'tap';
import { contentId, type DeviceId } from '../../../lib/ids.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { MusicApp, type Values } from '../../fixtures/clients/music-app.ts';
import { audiobookPeer } from '../../fixtures/houses/audiobook.ts';
import { asMachine } from '../../fixtures/private-house.ts';

const KITCHEN = contentId<DeviceId>('kitchen');
const { peer, idOf } = await audiobookPeer(t);
peer.core.house.devices.open({ id: KITCHEN, type: 'speaker', person: '', isHere: true });

const app = await MusicApp.of(peer, 'Zoe');
const book = ['Chapter 1', 'Chapter 2', 'Chapter 3'];
const asIds = (...titles: string[]): Values => ({ id: titles.map((title) => `so-${idOf(title)}`) });
const control = async (action: string, values: Values = {}): Promise<any> =>
  (await app.ask('jukeboxControl', { action, ...values })).jukeboxStatus;

const hear = (profile: string, title: string, positionMs: number): Promise<unknown> =>
  asMachine(peer, '/api/bookmarks', { profile, places: [{ song: idOf(title), positionMs }] });

const kidPlays = (titles: string[], playing: boolean): Promise<unknown> =>
  peer.core.remote.change(
    { who: profileNamed('Kid'), device: KITCHEN },
    { songs: titles.map(idOf), devices: [KITCHEN], playing },
  );

/** The person whose queue the speaker follows, and the length of each person's queue. */
async function state(): Promise<Record<string, unknown>> {
  const queues = await peer.core.remote.queues();
  const lengths = Object.fromEntries(queues.map(({ person, queue }) => [person, queue.songs.length]));
  return { on: queues.find(({ devices }) => devices.includes(KITCHEN))?.person, ...lengths };
}

t.test("starting music leaves another person's queue as it is", async (t) => {
  const cases = [
    { action: 'set', playing: false, after: { on: 'Zoe', Kid: 2, Zoe: 1 } },
    { action: 'set', playing: true, after: { on: 'Zoe', Kid: 2, Zoe: 1 } },
    { action: 'add', playing: false, after: { on: 'Zoe', Kid: 2, Zoe: 1 } },
    { action: 'clear', playing: true, after: { on: 'Zoe', Kid: 2, Zoe: 0 } },
    { action: 'add', playing: true, after: { on: 'Kid', Kid: 3, Zoe: 0 } },
    { action: 'stop', playing: true, after: { on: 'Kid', Kid: 2, Zoe: 0 } },
  ];
  for (const { action, playing, after } of cases) {
    await kidPlays(['Song 1', 'Song 2'], playing);
    const status = await control(action, asIds('Song 3'));
    t.strictSame(await state(), after, `${action} while it is ${playing ? 'playing' : 'paused'}`);
    t.equal(status.playing, playing && (action === 'set' || action === 'add'));
  }
});

t.test('every way in which apps start a list continues a book', async (t) => {
  const ways: Record<string, [string, Values?][]> = {
    'set and start': [['set', asIds(...book)], ['start']],
    'set and skip': [
      ['set', asIds(...book)],
      ['skip', { index: 0, offset: 0 }],
    ],
    'clear, add and skip': [['clear'], ['add', asIds(...book)], ['skip', { index: 0, offset: 0 }]],
    "Feishin's stop": [['set', asIds(...book)], ['stop'], ['skip', { index: 0, offset: 0, c: 'Feishin' }], ['start']],
  };
  const before: Record<string, () => Promise<unknown>> = {
    "Kid's place in the same book": () => hear('Kid', 'Chapter 3', 30_000).then(() => kidPlays(book, true)),
    'her own music': () => control('set', asIds('Song 1')).then(() => control('start')),
  };

  for (const [way, steps] of Object.entries(ways)) {
    for (const [earlier, play] of Object.entries(before)) {
      await play();
      await hear('Zoe', 'Chapter 2', 240_000);
      let status;
      for (const step of steps) status = await control(...step);
      t.has(status, { currentIndex: 1, playing: true }, `${way}, after ${earlier}`);
      t.ok(status.position >= 240, 'at her place');
    }
  }
});

t.test('a chosen chapter or position is kept', async (t) => {
  t.has(await control('skip', { index: 2, offset: 60 }), { currentIndex: 2, position: 60 });
  t.has(await control('skip', { index: 2, offset: 0 }), { currentIndex: 2, position: 0 });
  t.has(await control('skip', { index: 0, offset: 0 }), { currentIndex: 0, position: 0 });
});

t.test('a long recording continues when an app sets it and skips to it', async (t) => {
  await hear('Zoe', 'DJ set', 600_000);
  await control('set', asIds('Song 1', 'DJ set'));
  t.has(await control('skip', { index: 1, offset: 0 }), { currentIndex: 1, position: 600 });
});
