// Playback for Ben, who is limited to Kids: his own queue, and the music that Anna plays for him.
import t, { type Test } from 'tap';
import type { QueueUpdate } from '../../../lib/api/playback.ts';
import type { AnyInput, RouteName } from '../../../lib/api/request.ts';
import { contentId, type DeviceId } from '../../../lib/ids.ts';
import { speakerIdOf } from '../../../peer/playback/open-devices.ts';
import { houseWithLimitedChild, MARKER } from '../../fixtures/houses/limited-child.ts';
import { songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const { peer, anna, ben, ids, first: adult, copied } = await houseWithLimitedChild(t);
type Person = typeof ben;

const songs = await songsOf(peer);
const [kids, moreKids] = songs.filter(({ album }) => album === `${MARKER.kids} thing album`).map(({ id }) => id) as [
  string,
  string,
];
const otherAdult = songs.find(({ album }) => album === `${MARKER.adults} thing of both`)!;
const SPEAKER = speakerIdOf(peer.core.id);
const ANNAS_PHONE = contentId<DeviceId>("Anna's phone");
const BENS_PHONE = contentId<DeviceId>("Ben's phone");

const { devices } = peer.core.house;
devices.open({ id: SPEAKER, type: 'speaker', person: '', isHere: true });
devices.open({ id: ANNAS_PHONE, type: 'phone', person: 'Anna', isHere: false });
devices.open({ id: BENS_PHONE, type: 'phone', person: 'Ben', isHere: false });

const ANNAS = { person: 'Anna', id: ANNAS_PHONE };
const BENS = { person: 'Ben', id: BENS_PHONE };
type Queue = { readonly person: string; readonly id: string };

const statusOf = async (route: RouteName, input: AnyInput, by = ben): Promise<number> =>
  (await by.caller.ask(route, input)).status;

async function change(by: Person, params: Queue, body: QueueUpdate | object): Promise<number> {
  const status = await statusOf('POST /api/queues/:person/:id', { params, body }, by);
  await peer.core.queueRunner.settled();
  return status;
}

const pageOf = async (params: Queue): Promise<any> =>
  (await ben.caller.ask('GET /api/queues/:person/:id/entries', { params })).json;
const songsIn = async (queue: Queue) => (await pageOf(queue)).entries.map(({ song }: any) => song?.id ?? null);

/** The ways in which Ben gets something of a song. */
async function reached({ id, cover }: typeof adult): Promise<string[]> {
  const inApp = async (call: string, values: object): Promise<boolean> => {
    const response = await ben.app.send(call, { id: `so-${id}`, mediaId: `so-${id}`, mediaType: 'song', ...values });
    const type = response.headers.get('content-type') ?? '';
    return (await response.text()).includes(MARKER.adults) || type.startsWith('audio');
  };
  const ways = {
    song: (await statusOf('GET /api/songs/:id', { params: { id } })) === 200,
    shortId: (await statusOf('GET /api/songs/:id', { params: { id: id.slice(0, 12) } })) === 200,
    audio: (await statusOf('GET /api/songs/:id/audio', { params: { id } })) === 200,
    playUrl: (await statusOf('POST /api/play', { body: { song: id } })) === 200,
    lyrics: (await statusOf('GET /api/songs/:id/lyrics', { params: { id } })) === 200,
    cover: (await statusOf('GET /api/covers/:id', { params: { id: cover! } })) === 200,
    stream: await inApp('stream', {}),
    download: await inApp('download', {}),
    appLyrics: await inApp('getLyricsBySongId', {}),
    appCover: await inApp('getCoverArt', { id: `co-${cover}` }),
  };
  return Object.entries(ways).flatMap(([way, isOpen]) => (isOpen ? way : []));
}

const EVERY_WAY = 'song shortId audio playUrl lyrics cover stream download appLyrics appCover'.split(' ');
const hears = async (t: Test, song: typeof adult, claim = song.title) =>
  t.strictSame(await reached(song), EVERY_WAY, claim);
const hearsNothingOf = async (t: Test, song: typeof adult, claim = song.title) =>
  t.strictSame(await reached(song), [], claim);

t.afterEach(async () => {
  for (const queue of [ANNAS, BENS]) await change(anna, queue, { songs: [], playing: false, devices: [queue.id] });
});

t.test("a song outside the limit is answered like one that doesn't exist", async (t) => {
  await hearsNothingOf(t, adult);
  for (const route of ['GET /api/songs/:id', 'GET /api/songs/:id/audio', 'GET /api/songs/:id/lyrics'] as const) {
    const answer = async (id: string) => (await ben.caller.ask(route, { params: { id } })).text;
    t.equal(await answer(adult.id), await answer(contentId('no song')), route);
  }

  const own = songs.find(({ id }) => id === kids)!;
  t.equal(await statusOf('GET /api/songs/:id/audio', { params: { id: kids } }), 200);
  t.equal(await statusOf('GET /api/covers/:id', { params: { id: own.cover! } }), 200);
});

t.test("a song that was copied to Kids doesn't name the adults' folder, or open its album", async (t) => {
  const body = { songs: [copied.id, adult.id] };
  const { json, text } = await ben.caller.ask('POST /api/songs/files', { body });
  t.strictSame([...new Set(json.files.map(({ song }: any) => song))], [copied.id]);
  t.notMatch(text, MARKER.adults);
  t.match((await anna.caller.ask('POST /api/songs/files', { body })).text, `${MARKER.adults} half`);

  const zip = await (await ben.app.send('download', { id: copied.albumId! })).text();
  t.match(zip, copied.title);
  t.notMatch(zip, MARKER.adults);
});

t.test('saving a song into their own queue unlocks nothing', async (t) => {
  const source = { name: '', href: `/albums/${adult.albumId}` };
  await change(ben, BENS, { songs: [kids, adult.id], source, playing: true });
  await change(ben, BENS, { insert: { songs: [adult.id] }, devices: [SPEAKER] });
  await ben.app.ask('savePlayQueue', { id: `so-${adult.id}` });
  const session = { profile: 'Ben', device: contentId('old app'), queue: [adult.id], index: 0, positionMs: 0 };
  t.equal(await statusOf('POST /api/playback-sessions', { body: { ...session, playing: false } }), 200);

  await hearsNothingOf(t, adult);
  t.strictSame(await songsIn(BENS), [kids, null, null]);
  t.match(await pageOf(BENS), { next: null, source: { name: /^$/ } });
  t.notOk((await ben.app.ask('getPlayQueue')).playQueue.entry?.length);
  t.equal(await statusOf('POST /api/control', { body: { action: 'next' } }), 404);
});

t.test('a play URL from before the limit stops working', async (t) => {
  const limitTo = (libraries?: string[]) =>
    anna.caller.ask('POST /api/users/libraries', { body: { user: 'Ben', libraries } });
  const statusAt = async (url: string) => (await fetch(peer.httpUrl + url, { method: 'HEAD' })).status;

  await limitTo();
  const urls = await Array.fromAsync(
    [adult, copied],
    async ({ id }) => (await ben.caller.ask('POST /api/play', { body: { song: id } })).json.url,
  );
  t.strictSame(await Promise.all(urls.map(statusAt)), [200, 200]);
  await limitTo(['Kids']);
  t.strictSame(await Promise.all(urls.map(statusAt)), [404, 200]);
});

t.test('a queue from before the limit moves on to a song within it, and pauses after the last', async (t) => {
  const limit = (libraries?: string[]) =>
    anna.caller.ask('POST /api/users/libraries', { body: { user: 'Ben', libraries } });
  await limit();
  const source = { name: adult.album, href: `/albums/${adult.albumId}` };
  await change(anna, BENS, { songs: [adult.id, otherAdult.id, kids, adult.id], source, devices: [SPEAKER] });
  await change(ben, BENS, { playing: true });
  await limit(['Kids']);
  peer.core.queueRunner.check();
  await peer.core.queueRunner.settled();

  t.match(await pageOf(BENS), { song: { id: kids }, playing: true, next: null });
  t.notMatch(JSON.stringify(await pageOf(BENS)), MARKER.adults);
  await hearsNothingOf(t, adult);

  await change(ben, BENS, { index: 3 });
  t.match(await pageOf(BENS), { song: { id: kids }, playing: false });

  await change(anna, BENS, { songs: [adult.id, otherAdult.id, kids, adult.id] });
  t.strictSame(await songsIn(BENS), [adult.id, otherAdult.id, kids, adult.id], 'until a parent sends the same list');
});

t.test("a song that a parent adds to the child's queue plays, and no other", async (t) => {
  await change(ben, BENS, { songs: [kids, otherAdult.id], playing: true });
  await change(anna, BENS, { insert: { songs: [adult.id], place: 'next', isAdded: false } });
  t.strictSame(await songsIn(BENS), [kids, adult.id, null]);
  await hears(t, adult);
  await hearsNothingOf(t, otherAdult);

  await change(ben, BENS, { shuffle: true, devices: [SPEAKER] });
  await ben.app.ask('jukeboxControl', { action: 'shuffle' });
  t.match(await pageOf(BENS), { next: { song: { id: adult.id } } }, 'also after shuffling');

  await change(ben, BENS, { songs: [kids] });
  await hearsNothingOf(t, adult, 'until it leaves the queue');
});

t.test("a parent's queue is closed to the child until it is sent to their device", async (t) => {
  await change(anna, ANNAS, { songs: [adult.id, kids], playing: true });
  t.equal(await change(ben, ANNAS, { devices: [BENS_PHONE] }), 404);
  t.equal(await change(ben, { ...ANNAS, id: BENS_PHONE }, { songs: [kids] }), 404);
  for (const route of ['GET /api/queues', 'GET /api/house'] as const)
    t.notMatch((await ben.caller.ask(route)).text, MARKER.adults, route);
  t.notMatch(JSON.stringify(await ben.app.ask('getNowPlaying')), MARKER.adults);
  await hearsNothingOf(t, adult);

  await change(anna, ANNAS, { devices: [ANNAS_PHONE, BENS_PHONE] });
  t.strictSame(await songsIn(ANNAS), [adult.id, kids]);
  await hears(t, adult);

  await change(ben, BENS, { songs: [kids], playing: true, devices: [BENS_PHONE] });
  await hearsNothingOf(t, adult, 'until the device plays something else');
});

t.test("the child listens along with a parent's speaker, and only adds songs within the limit", async (t) => {
  await change(anna, ANNAS, { songs: [kids, adult.id], playing: true, devices: [SPEAKER] });
  t.equal(await change(ben, ANNAS, { devices: [SPEAKER, BENS_PHONE] }), 200);
  t.equal(await change(ben, ANNAS, { index: 1, song: adult.id }), 200);
  await hears(t, adult);
  // The house's activity is reused for a moment.
  const house = () => ben.caller.ask('GET /api/house');
  await until('House shows the song', house, ({ text }) => text.includes(adult.title));

  const outside = [otherAdult.id];
  for (const body of [{ songs: outside }, { insert: { songs: outside } }, { index: 0, song: otherAdult.id }])
    t.equal(await change(ben, ANNAS, body), 404, JSON.stringify(body));
  for (const endless of [{ isLibrary: true }, { radio: [kids] }])
    t.equal(await change(ben, ANNAS, { songs: [], source: { name: '', href: '', ...endless } }), 403);
  t.match(await ben.app.ask('jukeboxControl', { action: 'add', id: `so-${otherAdult.id}` }), { status: 'failed' });

  t.equal(await change(ben, ANNAS, { insert: { songs: [moreKids] } }), 200);
  t.strictSame(await songsIn(ANNAS), [kids, adult.id, moreKids]);
  t.match(JSON.stringify(await ben.app.ask('jukeboxControl', { action: 'get' })), adult.title);

  await ben.app.ask('jukeboxControl', { action: 'set', id: `so-${otherAdult.id}` });
  await hearsNothingOf(t, otherAdult, "and a jukebox list of the child's own unlocks nothing");
});

t.test('no radio or alarm starts from music outside the limit', async (t) => {
  const playlist = ids['playlists']!.at(-1);
  for (const seed of [adult.id, adult.albumId, adult.artists![0]!.id, `pl-${playlist}`])
    t.equal(await change(ben, BENS, { songs: [], source: { name: '', href: '', radio: [seed] } }), 404, seed!);

  const alarm = { profile: 'Ben', time: '04:00', timeZone: 'UTC', device: SPEAKER, isOn: false };
  const set = (music: string) => statusOf('POST /api/alarms', { body: { ...alarm, music } });
  t.equal(await set(`album:${adult.albumId}`), 404);
  t.equal(await set(`playlist:${playlist}`), 404);
  t.equal(await set(`album:${copied.albumId}`), 200);
});

t.test("a party's songs play for the child, who only requests songs within the limit", async (t) => {
  const start = (by: Person, song: string) =>
    statusOf('POST /api/party', { body: { profile: by.name, songs: [song], devices: [ANNAS_PHONE] } }, by);
  const request = (song: string) => statusOf('POST /api/party/songs', { body: { profile: 'Ben', songs: [song] } });

  t.equal(await start(ben, adult.id), 404);
  t.equal(await start(anna, adult.id), 200);
  t.equal((await ben.caller.ask('GET /api/party')).json.playing.title, adult.title);
  await hears(t, adult);
  t.equal(await request(otherAdult.id), 404);
  t.equal(await request(kids), 200);

  await anna.caller.ask('POST /api/party/end');
  await hearsNothingOf(t, adult, 'until the party ends');
});

t.test('a party that the child has started is filled from within the limit', async (t) => {
  await statusOf('POST /api/party', { body: { profile: 'Ben', songs: [kids], devices: [BENS_PHONE] } });
  await statusOf('POST /api/party/songs', { body: { profile: 'Anna', songs: [adult.id] } }, anna);
  await peer.core.party.goOn();

  const filler = (await ben.caller.ask('GET /api/party')).json.songs.filter(({ isFiller }: any) => isFiller);
  t.ok(filler.length > 0);
  t.notMatch(JSON.stringify(filler), MARKER.adults);
});
