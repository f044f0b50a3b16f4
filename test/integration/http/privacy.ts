// Private playlists, private listening, and what guests may not do. permissions.ts checks every route for leaks.
import t from 'tap';
import type { RouteName } from '../../../lib/api/request.ts';
import { contentId } from '../../../lib/ids.ts';
import { speakerIdOf } from '../../../peer/playback/open-devices.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { joined } from '../../fixtures/private-house.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { ANNAS_PHONE, Caller, houseWithEveryRole, SECRET } from '../../fixtures/houses/every-role.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const { peer, songs, secret, as, apps } = await houseWithEveryRole(t);
const [song, other] = songs;
const speaker = speakerIdOf(peer.core.id);

const namesFor = async (caller: Caller): Promise<string[]> =>
  (await caller.ask('GET /api/playlists')).json.map(({ name }: { name: string }) => name);

t.test(
  'members see a visible playlist and edit a collaborative one, and only its owner chooses which it is',
  async (t) => {
    const params = {
      id: (await as.Anna.ask('POST /api/playlists', { body: { profile: 'Anna', name: 'Car' } })).json.id,
    };
    const set = async (caller: Caller, profile: string, visibility: string): Promise<number> =>
      (await caller.ask('POST /api/playlists/:id/visibility', { params, body: { profile, visibility } })).status;
    const add = async (): Promise<number> =>
      (await as.Ben.ask('POST /api/playlists/:id/add', { params, body: { songs } })).status;
    t.match((await as.Ben.ask('GET /api/playlists/:id', { params })).json, {
      visibility: 'collaborative',
      editable: true,
    });
    t.equal(await add(), 200);
    t.same(
      [
        await set(as.Ben, 'Ben', 'private'),
        await set(as.Nora, 'Nora', 'private'),
        await set(as.Nora, 'Anna', 'private'),
      ],
      [403, 403, 403],
    );

    t.equal(await set(as.Anna, 'Anna', 'visible'), 200);
    t.match((await as.Ben.ask('GET /api/playlists/:id', { params })).json, { visibility: 'visible', editable: false });
    t.equal(await add(), 403);
    t.equal((await as.Nora.ask('POST /api/playlists/:id/delete', { params })).status, 403);
    t.match((await apps.Ben.ask('getPlaylist', { id: `pl-${params.id}` })).playlist, { public: true, readonly: true });

    t.equal(await set(as.Anna, 'Anna', 'private'), 200);
    t.equal(await add(), 404);
    t.equal((await as.Ben.ask('POST /api/playlists/:id/delete', { params })).status, 404);
    t.equal((await as.Anna.ask('POST /api/playlists/:id/delete', { params })).status, 200);
    t.notMatch(
      (await as.Ben.ask('GET /api/log', { query: { last: 500 } })).text,
      params.id,
      'it stays hidden once deleted',
    );
  },
);

t.test("a private playlist's songs don't show through rules, radio or recommendations", async (t) => {
  const rules = { all: [{ field: 'playlist', op: 'is', value: SECRET.name }] };
  const total = async (profile: 'Anna' | 'Ben'): Promise<number> =>
    (await as[profile].ask('POST /api/playlists/preview', { body: { profile, rules } })).json.total;
  t.same([await total('Anna'), await total('Ben')], [2, 0]);
  t.same([await namesFor(as.Anna), await namesFor(as.Ben)], [['Derived', SECRET.name], []]);
  t.equal((await as.Ben.ask('POST /api/radio', { body: { from: [`pl-${secret}`] } })).status, 404);
  t.same((await apps.Ben.ask('getSimilarSongs', { id: `pl-${secret}` })).similarSongs.song, []);
  t.notMatch((await as.Ben.ask('GET /api/songs/:id/similar', { params: { id: song } })).text, 'in a playlist');
});

t.test('music apps set `public` and `comment`', async (t) => {
  const { playlist } = await apps.Ben.ask('createPlaylist', { name: 'Gym', public: false, comment: 'Loud' });
  t.match(playlist, { public: false, comment: 'Loud' });
  const playlistId = playlist.id;
  t.equal((await apps.Anna.ask('getPlaylist', { id: playlistId })).error.code, 70);
  await apps.Ben.ask('updatePlaylist', { playlistId, public: true });
  await apps.Ben.ask('updatePlaylist', { playlistId, public: true, comment: 'Louder' });
  t.match((await apps.Anna.ask('getPlaylist', { id: playlistId })).playlist, {
    public: true,
    comment: 'Louder',
    readonly: true,
  });
  await apps.Ben.ask('updatePlaylist', { playlistId, public: false });
  t.same((await apps.Gil.ask('getPlaylists')).playlists.playlist, []);
});

t.test('an edit that comes with `public=true` leaves a playlist private', async (t) => {
  const { id } = (await apps.Ben.ask('createPlaylist', { name: 'Diary', public: false })).playlist;
  const isSeenAfter = async (method: 'createPlaylist' | 'updatePlaylist', edit: object): Promise<boolean> => {
    t.equal((await apps.Ben.ask(method, { playlistId: id, public: true, ...edit })).status, 'ok');
    return (await apps.Anna.ask('getPlaylist', { id })).status === 'ok';
  };
  t.notOk(await isSeenAfter('createPlaylist', { songId: `so-${song}` }), 'replacing the songs');
  for (const [what, edit] of Object.entries({
    'adding a song': { songIdToAdd: `so-${other}` },
    'adding a song that nobody has': { songIdToAdd: `so-${contentId('deleted')}` },
    'removing a song': { songIndexToRemove: 0 },
    renaming: { name: 'Journal', comment: '' },
    'confirming a rename with the same name': { name: 'Journal' },
    'changing the comment': { name: 'Journal', comment: 'Mine' },
  }))
    t.notOk(await isSeenAfter('updatePlaylist', edit), what);
  const form = { name: 'Journal', comment: 'Mine' };
  t.match((await apps.Ben.ask('getPlaylist', { id })).playlist, { ...form, songCount: 1, public: false });
  t.ok(await isSeenAfter('updatePlaylist', form), 'a form in which only Public was switched on publishes it');
  t.notOk(await isSeenAfter('updatePlaylist', { name: 'Diary', public: false }), 'any edit can make it private');
  await apps.Ben.ask('deletePlaylist', { id });
});

t.test('on an open network nothing is reported as private', async (t) => {
  const open = await settledPeer(t, await home(t));
  const app = await MusicApp.of(open);
  const anyone = new Caller(open);
  const { playlist } = await app.ask('createPlaylist', { name: 'Gym', public: false });
  t.equal(playlist.public, true);
  t.match(
    (await app.ask('updatePlaylist', { playlistId: playlist.id, public: false })).error.message,
    /requires a private house/,
  );
  t.equal(
    (await app.ask('updatePlaylist', { playlistId: playlist.id, public: false, name: 'Run', comment: 'Hi' })).status,
    'ok',
  );
  t.match((await app.ask('getPlaylist', { id: playlist.id })).playlist, { name: 'Run', comment: 'Hi', public: true });
  t.equal(
    (await anyone.ask('POST /api/playlists', { body: { profile: 'Anna', name: 'X', visibility: 'private' } })).status,
    400,
  );
  t.equal((await anyone.ask('POST /api/privacy', { body: { profile: 'Anna', privateListening: true } })).status, 400);
});

t.test("private listening is hidden from everyone else, and guests see nobody else's", async (t) => {
  for (const profile of ['Anna', 'Ben'] as const) {
    const caller = as[profile];
    await caller.ask('POST /api/plays', { body: { profile, song, listenedMs: 1_000, at: Date.now() - 1 } });
    await caller.ask('POST /api/stars', { body: { profile, songs, starred: true } });
    await caller.ask('POST /api/ratings', { body: { profile, song, rating: 5 } });
    await caller.ask('POST /api/queues/:person/:id', {
      params: { person: profile, id: contentId(profile) },
      body: { songs },
    });
    const rules = { all: [{ field: 'starred', op: 'is', value: true }] };
    await caller.ask('POST /api/playlists', { body: { profile, name: 'Favourites', rules } });
    await caller.ask('POST /api/playing', {
      body: { profile, player: profile, song, state: 'playing', positionMs: 0 },
    });
  }
  const seenBy = async (name: 'Nora' | 'Gil'): Promise<Record<string, string[]>> => {
    const ask = async (route: RouteName, query?: object): Promise<string> =>
      (await as[name].ask(route, { query })).text;
    const texts = {
      house: await ask('GET /api/house'),
      nowPlaying: JSON.stringify(await apps[name].ask('getNowPlaying')),
      log: await ask('GET /api/log', { last: 500, kinds: 'play,star,rating,session' }),
      charts: await ask('GET /api/charts', { from: 0 }),
      queues: await ask('GET /api/queues'),
      playlists: await ask('GET /api/playlists'),
    };
    return Object.fromEntries(
      Object.entries(texts).map(([where, text]) => [
        where,
        ['anna', 'ben'].filter((who) => text.toLowerCase().includes(`"${who}"`)),
      ]),
    );
  };
  for (const [where, people] of Object.entries(await seenBy('Nora'))) t.same(people, ['ben'], `the owner in ${where}`);
  for (const [where, people] of Object.entries(await seenBy('Gil'))) t.same(people, [], `a guest in ${where}`);

  for (const what of [
    'plays',
    'stars',
    'ratings',
    'hidden',
    'history',
    'history/recent',
    'history/top',
    'privacy',
    'playback-sessions',
    'mixes',
    'songs',
  ] as const) {
    const status = async (caller: Caller, profile: string): Promise<number> =>
      (await caller.ask(`GET /api/${what}`, { query: { profile } })).status;
    const all = [status(as.Anna, 'Anna'), status(as.Nora, 'Ben'), status(as.Nora, 'Anna'), status(as.Gil, 'Ben')];
    t.same(await Promise.all(all), [200, 200, 403, 403], what);
  }
  const plays = async (caller: Caller): Promise<number> =>
    (await caller.ask('GET /api/songs')).json.songs.find(({ id }: { id: string }) => id === song).plays;
  t.same([await plays(as.Nora), await plays(as.Gil)], [1, 0], 'play counts');
});

t.test('a private queue is shown only to someone whose device its owner plays it on', async (t) => {
  const laptop = contentId('laptop of Ben');
  await as.Ben.follow(t, 'GET /api/events', { query: { device: laptop, profile: 'Ben' } });
  const params = { person: 'Anna', id: ANNAS_PHONE };
  const post = async (caller: Caller, body: object): Promise<number> =>
    (await caller.ask('POST /api/queues/:person/:id', { params, body })).status;
  const get = async (caller: Caller): Promise<number> =>
    (await caller.ask('GET /api/queues/:person/:id', { params })).status;
  await post(as.Anna, { songs });
  t.same([await get(as.Ben), await post(as.Ben, { devices: [laptop] })], [404, 404]);
  await post(as.Anna, { devices: [laptop] });
  t.same([await get(as.Ben), await get(as.Nora)], [200, 404]);
});

t.test('a guest cannot take over a speaker, whether it is online or not', async (t) => {
  const attempts = async (): Promise<number[]> => {
    const params = { person: 'Gil', id: speaker };
    const replies = [
      await as.Gil.ask('POST /api/queues/:person/:id', { params, body: { songs, devices: [speaker] } }),
      await as.Gil.ask('POST /api/queues/:person/:id', { params, body: { songs } }),
      await as.Gil.ask('POST /api/queues/:person/:id', {
        params: { ...params, id: other },
        body: { songs, devices: [speaker] },
      }),
      await as.Gil.ask('POST /api/playback-sessions', {
        body: { profile: 'Gil', device: speaker, queue: songs, index: 0, positionMs: 0, playing: true },
      }),
    ];
    return replies.map(({ status }) => status);
  };
  t.same(await attempts(), [403, 403, 403, 403]);
  await as.machine.follow(t, 'GET /api/events', { query: { device: speaker, type: 'speaker' } });
  await as.Gil.follow(t, 'GET /api/events', { query: { device: speaker, profile: 'Gil' } });
  t.same(await attempts(), [403, 403, 403, 403], "nor by connecting with the speaker's id");
});

t.test("a guest cannot read the party's invitation", async (t) => {
  t.equal((await as.Gil.ask('GET /api/party')).json.link, null);
  t.type((await as.Ben.ask('GET /api/party')).json.link, 'string');
});

t.test('another computer enforces the settings too', async (t) => {
  const attic = await joined(t, peer, { name: 'attic' });
  const { pass } = (await as.Ben.ask('GET /api/machines')).json;
  const there = await until(
    'it has the playlists',
    () => namesFor(new Caller(attic, pass)),
    (names) => names.includes('Favourites'),
  );
  t.notOk(there.value.includes(SECRET.name));
  await attic.stop();
  await peer.core.forget(attic.core.id);
});

t.test("nobody else can see or apply someone's import, or import for them", async (t) => {
  const create = (caller: Caller) => caller.ask('POST /api/imports', { body: { profile: 'Anna' } });
  const params = { id: (await create(as.Anna)).json.id };
  t.equal((await create(as.Ben)).status, 403);
  for (const route of ['GET /api/imports/:id', 'POST /api/imports/:id/apply'] as const)
    t.same([(await as.Ben.ask(route, { params })).status, (await as.Anna.ask(route, { params })).status], [403, 200]);
});

t.test("a removed account's profile is marked, so that clients can warn before its name is reused", async (t) => {
  await as.Nora.ask('POST /api/users/remove', { body: { user: 'Ben' } });
  const profiles: { name: string; formerAccount?: boolean }[] = (await as.Nora.ask('GET /api/profiles')).json;
  t.same(
    profiles.filter(({ formerAccount }) => formerAccount).map(({ name }) => name),
    ['Ben'],
  );
});
