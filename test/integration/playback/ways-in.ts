// Starts a half-heard book by every way in to a computer. The web app's own are in test/unit/web/books.ts.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import t from 'tap';
import type { QueueUpdate } from '../../../lib/api/playback.ts';
import { contentId, type DeviceId } from '../../../lib/ids.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { quickly } from '../../fixtures/command.ts';
import { audiobookPeer, CHAPTERS } from '../../fixtures/houses/audiobook.ts';
import { asMachine } from '../../fixtures/private-house.ts';

const KITCHEN = contentId<DeviceId>('kitchen');
const PHONE = contentId<DeviceId>('phone');
const { peer, home, idOf } = await audiobookPeer(t);
const app = await MusicApp.of(peer, 'Anna');
for (const id of [KITCHEN, PHONE]) peer.core.house.devices.open({ id, type: 'speaker', person: '', isHere: true });

async function post(path: string, body: object): Promise<void> {
  const { status, json } = await asMachine(peer, `/api/${path}`, body);
  assert.equal(status, 200, JSON.stringify(json));
}
await post(`devices/${KITCHEN}`, { name: 'Kitchen' });

const BOOK = Array.from({ length: CHAPTERS }, (_, i) => idOf(`Chapter ${i + 1}`));
const FOR_APP = { id: BOOK.map((id) => `so-${id}`) };
const SONG = idOf('Song 1');

const update = (body: QueueUpdate, id = KITCHEN) => post(`queues/Anna/${id}`, body);
const jukebox = (action: string, values = {}) => app.ask('jukeboxControl', { action, ...values });
const queueOnKitchen = async () => (await peer.core.remote.queues()).find(({ devices }) => devices.includes(KITCHEN));
const currentEntry = async () => {
  const { queue } = (await queueOnKitchen())!;
  return queue.entries[queue.index]!.id;
};

async function run(line: string): Promise<void> {
  const profile = line.startsWith('play') ? ['--profile', 'Anna'] : [];
  const { code, stderr } = await quickly(...line.split(' '), ...profile, '--data', home.data);
  assert.equal(code, 0, stderr);
}

/** The queues that the speaker may have before Anna listens further elsewhere. */
const pausedEarlier = () => update({ songs: BOOK, index: 1, positionMs: 30_000, playing: false, devices: [KITCHEN] });
const pausedOnPhone = () => update({ songs: BOOK, positionMs: 30_000, playing: false, devices: [PHONE] }, PHONE);
const songBeforeBook = () => update({ songs: [SONG, ...BOOK], playing: true, devices: [KITCHEN] });
const music = () => update({ songs: [SONG], playing: true, devices: [KITCHEN] });

const WAYS: Record<string, readonly [before: () => Promise<unknown>, start: () => Promise<unknown>]> = {
  'a new list': [music, () => update({ songs: BOOK, playing: true })],
  'a list that is loaded first': [
    music,
    () => update({ songs: BOOK, playing: false }).then(() => update({ playing: true })),
  ],
  'resuming a paused queue': [pausedEarlier, () => update({ playing: true })],
  'moving a paused queue to the speaker': [pausedOnPhone, () => update({ playing: true, devices: [KITCHEN] }, PHONE)],
  'the end of the song before it': [songBeforeBook, async () => update({ ended: await currentEntry() })],
  'a device that goes on by itself': [songBeforeBook, () => update({ index: 1, positionMs: 15 })],
  'removing the song before it': [songBeforeBook, async () => update({ remove: [await currentEntry()] })],
  'the route for remotes': [pausedEarlier, () => post('control', { device: 'kitchen', action: 'toggle' })],
  'the next command': [songBeforeBook, () => run('next --on kitchen')],
  'the control play command': [pausedEarlier, () => run('control play --on kitchen')],
  'play --album --on': [music, () => run('play --album long tide --on kitchen')],
  'play --on': [pausedOnPhone, () => run('play --on kitchen')],
  "a jukebox's set": [music, () => jukebox('set', FOR_APP).then(() => jukebox('start'))],
  "a jukebox's start": [pausedEarlier, () => jukebox('start')],
};

const hearElsewhere = () => post('bookmarks', { profile: 'Anna', places: [{ song: BOOK[5], positionMs: 200_000 }] });

for (const [way, [before, start]] of Object.entries(WAYS)) {
  t.test(`${way} continues the book`, async (t) => {
    await update({ songs: [], playing: false, devices: [] }, PHONE);
    await before();
    await hearElsewhere();
    await start();

    const { queue, place, person } = (await queueOnKitchen())!;
    t.same(
      [person, BOOK.indexOf(queue.songs[place.index]!), Math.floor(queue.positionMs / 10_000), place.playing],
      ['Anna', 5, 20, true],
    );
  });
}

t.test("a music app's saved queue continues the book", async (t) => {
  await music();
  await app.ask('savePlayQueue', { ...FOR_APP, current: FOR_APP.id[1]!, position: 30_000 });
  await hearElsewhere();
  t.has((await app.ask('getPlayQueue')).playQueue, { current: FOR_APP.id[5], position: 200_000 });
});

/** The calls that can start a recording without asking where, and the files that may make them. */
const GATES: readonly [call: RegExp, files: readonly string[]][] = [
  // Only `Remote` stores a queue's playback. The runner adds songs, and a backup or a move copies what was stored.
  [/\bqueues\.(change|save)\(/, ['peer/playback/queue-runner.ts', 'peer/playback/remote.ts']],
  [/\bmovePlayhead\(/, ['peer/playback/remote-control.ts', 'web/state/player/moves.ts']],
  [/\bengine\.play\(/, ['web/state/player/now.ts']],
  // These begin where `moveInQueue` or a peer says, or where the player already is.
  [
    /(?<![.#\w]|async )begin\((?!song|who|\))|\bnow\.begin\(/,
    ['away', 'edit-queue', 'engine-events', 'follow-queue', 'now', 'player', 'sound-settings'].map(
      (name) => `web/state/player/${name}.ts`,
    ),
  ],
];

t.test('a new way in has to pass through the core', async (t) => {
  const files = ['bin', 'lib', 'peer', 'web'].flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .map((file) => `${folder}/${file}`)
      .sort(),
  );
  const sources = files
    .filter((file) => /\.tsx?$/.test(file))
    .map((file) => [file, readFileSync(file, 'utf8')] as const);
  for (const [call, allowed] of GATES)
    t.same(
      sources.flatMap(([file, text]) => (call.test(text) ? file : [])),
      allowed,
      String(call),
    );
});
