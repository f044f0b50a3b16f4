// Tests that private listening is hidden from other people, and that the same data is visible while it is shared.
import { gunzipSync } from 'node:zlib';
import t from 'tap';
import { routes } from '../../../lib/api/index.ts';
import type { AnyInput, RouteName } from '../../../lib/api/request.ts';
import { contentId, type DeviceId } from '../../../lib/ids.ts';
import { SONGS_MIN } from '../../../peer/recommendations/mixes.ts';
import type { Values } from '../../fixtures/clients/music-app.ts';
import { ANNAS_PHONE, type Caller, houseWithEveryRole } from '../../fixtures/houses/every-role.ts';

const DAY_MS = 86_400_000;
const KITCHEN = contentId<DeviceId>('speaker in the kitchen');

// The holder of the recommendations role would make the day's mixes before anyone has listened.
const { peer, as, apps } = await houseWithEveryRole(t, { moreSongs: SONGS_MIN, roles: ['users'] });
const { topSongs } = await apps.Nora.ask('getTopSongs', { artist: 'Somebody' });
const songs: string[] = topSongs.song.map(({ id }: { id: string }) => id.replace('so-', ''));
/** The last of the artist's top songs, so that plays would change the order. */
const [song, other] = songs.slice(-2) as [string, string];
const { albumId, artists } = await get(as.machine, 'GET /api/songs/:id', { params: { id: song } });
// The party has no real device, so it would pause by itself after half a minute, in the middle of a comparison.
const [party] = await get(as.machine, 'GET /api/queues');
await get(as.machine, 'POST /api/queues/:person/:id', { params: party, body: { playing: false } });

async function get(caller: Caller, route: RouteName, input?: AnyInput): Promise<any> {
  const { status, text, json } = await caller.ask(route, input);
  if (status !== 200) throw new Error(`${route}: ${text}`);
  return json;
}

const act = (profile: 'Anna' | 'Ben', route: RouteName, body: object = {}): Promise<unknown> =>
  get(as[profile], route, { body: { profile, ...body } });
const setPrivate = (privateListening: boolean): Promise<unknown> =>
  act('Anna', 'POST /api/privacy', { privateListening });

/** Plays the songs in one sitting, on each of the last three days. */
async function play(profile: 'Anna' | 'Ben', ids: readonly string[]): Promise<void> {
  for (const day of [1, 2, 3])
    for (const [i, id] of ids.entries())
      await act(profile, 'POST /api/plays', { song: id, listenedMs: 1_000, at: Date.now() - day * DAY_MS + i * 1_000 });
}

/** Responses that change by themselves, such as a ZIP with its dates. Other tests check the log, the house page and
 *  recommendations. */
const CHANGING =
  /\/(healthz|metrics|status|time|roles|safe|leave|house|log|machines|computers?|storage|sample|speed-test|mixes|similar|path|zip)\b/;

/** Fields that follow the clock, or that count the versions of a cached list. */
const CHANGING_FIELDS = /"(createdAtMs|toMs|placeAtMs|positionMs|lastUsedOn|version)":[^,}]+/g;

const SUBSONIC_CALLS: readonly (readonly [string, Values])[] = [
  ['getSong', { id: `so-${song}` }],
  ['getAlbum', { id: albumId }],
  ['getArtist', { id: artists[0].id }],
  ['getTopSongs', { artist: artists[0].name }],
  ['search3', { query: '' }],
  ...['frequent', 'recent', 'highest', 'starred'].map((type) => ['getAlbumList2', { type }] as const),
  ...['getStarred2', 'getNowPlaying', 'getBookmarks', 'getPlayQueue'].map((name) => [name, {}] as const),
];

function inputOf(route: string, profile: string): AnyInput {
  const ids: Record<string, string> = { albums: albumId, artists: artists[0].id, queues: ANNAS_PHONE };
  return { params: { id: ids[route.split('/')[2] ?? ''] ?? song, person: 'Anna', key: song }, query: { profile } };
}

async function textOf(name: 'Nora' | 'Gil', route: RouteName, input: AnyInput): Promise<string> {
  if (route !== 'GET /api/backup/profile') return (await as[name].ask(route, input)).text;
  const response = await as[name].send(route, input);
  return response.ok ? gunzipSync(await response.arrayBuffer()).toString() : response.text();
}

/** Every response that a person can get, by its request. */
async function everythingSeenBy(name: 'Nora' | 'Gil'): Promise<Map<string, string>> {
  const seen = new Map<string, string>();
  for (const route of Object.keys(routes) as RouteName[]) {
    if (!route.startsWith('GET') || CHANGING.test(route)) continue;
    const { params } = inputOf(route, name);
    // By default, charts begin on the first of the month, which may be later than all the plays.
    const query = route === 'GET /api/charts' ? { from: 0 } : {};
    seen.set(route, (await as[name].ask(route, { params, query })).text);
    for (const profile of [name, 'Anna'])
      seen.set(`${route} for ${profile}`, await textOf(name, route, inputOf(route, profile)));
  }
  for (const [call, values] of SUBSONIC_CALLS)
    seen.set(`${call} ${values['type'] ?? ''}`.trim(), await (await apps[name].send(call, values)).text());
  return seen;
}

async function changesFor(name: 'Nora' | 'Gil', before: Map<string, string>): Promise<string[]> {
  const now = await everythingSeenBy(name);
  const steady = (text = ''): string => text.replace(CHANGING_FIELDS, '');
  return [...now.keys()].filter((request) => steady(now.get(request)) !== steady(before.get(request)));
}

t.test('private listening changes nothing that an owner or a guest can read', async (t) => {
  const owner = await everythingSeenBy('Nora');
  const guest = await everythingSeenBy('Gil');
  await play('Anna', [song, other]);
  await act('Anna', 'POST /api/stars', { songs: [song, other], starred: true });
  await act('Anna', 'POST /api/ratings', { song, rating: 5 });
  await act('Anna', 'POST /api/hidden', { songs: [songs[3]], hidden: true });
  await act('Anna', 'POST /api/playing', { player: 'phone', song, state: 'playing', positionMs: 0 });
  await get(as.Anna, 'POST /api/queues/:person/:id', { params: { person: 'Anna', id: ANNAS_PHONE }, body: { songs } });
  await apps.Anna.ask('createBookmark', { id: `so-${song}`, position: 500 });
  t.strictSame(await changesFor('Nora', owner), []);
  t.strictSame(await changesFor('Gil', guest), []);

  await setPrivate(false);
  const changes = await changesFor('Nora', owner);
  for (const request of [
    'GET /api/songs',
    'GET /api/charts',
    'GET /api/queues',
    'GET /api/hidden for Anna',
    'getTopSongs',
  ])
    t.ok(changes.includes(request), `shared listening shows in ${request}`);
  t.strictSame(
    await changesFor('Gil', guest),
    ['GET /api/artists/:id/top', 'GET /api/artists/:id/top for Gil', 'getTopSongs', 'getAlbumList2 frequent'],
    'a guest then only sees anonymous rankings',
  );
});

t.test('progress in books is refused to others while listening is private', async (t) => {
  const statusFor = async (name: 'Anna' | 'Nora' | 'Gil'): Promise<number> =>
    (await as[name].ask('GET /api/albums', { query: { books: 'only', progressOf: 'Anna' } })).status;

  await setPrivate(true);
  t.same([await statusFor('Anna'), await statusFor('Nora'), await statusFor('Gil')], [200, 403, 403]);

  await setPrivate(false);
  t.same([await statusFor('Nora'), await statusFor('Gil')], [200, 403]);
});

t.test("private likes and plays are left out of other people's recommendations, and guests get no names", async (t) => {
  const liked = songs.slice(4, 6);
  const played = songs.slice(6, 8);
  const reasonFor = async (caller: Caller, [first, second]: readonly string[]): Promise<{ kind: string }> => {
    const similar = await get(caller, 'GET /api/songs/:id/similar', { params: { id: first } });
    return similar.find((one: any) => one.song.id === second).reason;
  };
  await act('Anna', 'POST /api/stars', { songs: liked, starred: true });
  await play('Anna', played);
  await setPrivate(false);
  t.has(await reasonFor(as.Ben, liked), { kind: 'loved', person: 'Anna' });
  t.has(await reasonFor(as.Ben, played), { kind: 'played' });
  t.notMatch(JSON.stringify(await reasonFor(as.Gil, liked)), /loved|Anna/);

  // No reason is hidden from the computer's own login, so it shows what the recommendations are based on.
  await setPrivate(true);
  t.not((await reasonFor(as.machine, liked)).kind, 'loved');
  t.not((await reasonFor(as.machine, played)).kind, 'played');
});

t.test("going private removes a person from other people's mixes at once, and keeps their own", async (t) => {
  await setPrivate(false);
  for (const profile of ['Anna', 'Ben'] as const) {
    await act(profile, 'POST /api/hidden', { songs, hidden: false });
    await play(profile, songs);
  }
  const sharedMixOf = async (profile: 'Anna' | 'Ben'): Promise<any> =>
    (await get(as[profile], 'GET /api/mixes', { query: { profile } })).mixes.find(
      ({ kind }: any) => kind === 'together',
    );
  const mix = await sharedMixOf('Ben');
  t.has(mix, { name: 'Anna' });
  await setPrivate(true);
  t.equal(await sharedMixOf('Ben'), undefined);
  t.equal((await as.Ben.ask('GET /api/mixes/:id', { params: { id: mix.id }, query: { profile: 'Ben' } })).status, 404);
  t.has(await sharedMixOf('Anna'), { name: 'Ben' });
});

t.test("other people can't control a private queue, even on a speaker", async (t) => {
  peer.core.house.devices.open({ id: KITCHEN, type: 'speaker', person: '', isHere: true });
  const params = { person: 'Anna', id: ANNAS_PHONE };
  const route = 'POST /api/queues/:person/:id';
  const start = (): Promise<unknown> =>
    get(as.Anna, route, { params, body: { songs, devices: [KITCHEN], playing: false } });
  const annasSongs = async (): Promise<unknown> =>
    (await get(as.Anna, 'GET /api/queues/:person/:id', { params })).songs;
  const attempts: Record<string, (name: 'Nora' | 'Ben' | 'Gil') => Promise<unknown>> = {
    'the API': (name) => as[name].ask(route, { params, body: { songs: [song] } }),
    'a jukebox': (name) => apps[name].ask('jukeboxControl', { action: 'set', id: `so-${song}` }),
  };
  for (const [way, attempt] of Object.entries(attempts)) {
    await setPrivate(true);
    for (const name of ['Nora', 'Ben', 'Gil'] as const) {
      await start();
      await attempt(name);
      t.strictSame(await annasSongs(), songs, `${name} through ${way}`);
    }
    await setPrivate(false);
    await start();
    await attempt('Ben');
    const isJukebox = way === 'a jukebox';
    t.strictSame(await annasSongs(), isJukebox ? songs : [song], `only the API replaces a shared queue: ${way}`);
  }
});

t.test("a guest can't play on a speaker through a music app", async (t) => {
  peer.core.house.devices.open({ id: KITCHEN, type: 'speaker', person: '', isHere: true });
  const set = (name: 'Ben' | 'Gil'): Promise<any> =>
    apps[name].ask('jukeboxControl', { action: 'set', id: `so-${other}` });
  const speakersQueue = async (): Promise<unknown> =>
    (await peer.core.remote.queues()).find(({ devices }) => devices.includes(KITCHEN))?.queue.songs;
  const before = await speakersQueue();
  t.has(await set('Gil'), { error: { code: 50 } });
  t.strictSame(await speakersQueue(), before);
  await set('Ben');
  t.strictSame(await speakersQueue(), [other]);
});

// This comes last, because it clears the plays that the other tests count.
t.test('nobody else can share or clear a private history', async (t) => {
  await play('Anna', [song]);
  await setPrivate(true);
  const state = async (): Promise<unknown[]> => {
    const input = { query: { profile: 'Anna' } };
    return [await get(as.Anna, 'GET /api/privacy', input), await get(as.Anna, 'GET /api/history', input)];
  };
  const before = await state();
  for (const name of ['Nora', 'Ben', 'Gil'] as const)
    for (const [route, body] of [
      ['POST /api/privacy', { privateListening: false }],
      ['POST /api/history', { counts: false }],
      ['POST /api/history/forget', {}],
    ] as const)
      t.equal((await as[name].ask(route, { body: { profile: 'Anna', ...body } })).status, 403, `${route} as ${name}`);
  await act('Ben', 'POST /api/history/forget');
  t.strictSame(await state(), before, "and clearing one's own history leaves it alone");
  await act('Anna', 'POST /api/history/forget');
  t.strictNotSame(await state(), before);
});
