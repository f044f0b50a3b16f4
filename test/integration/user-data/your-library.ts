// Pins, folders and recent choices: who sees them, and what they survive.
import t from 'tap';
import type { RouteName } from '../../../lib/api/request.ts';
import { startLonePeer } from '../../fixtures/houses/lone-peer.ts';
import { ANNAS_PHONE, Caller, houseWithEveryRole, SECRET } from '../../fixtures/houses/every-role.ts';
import { SONGS_MIN } from '../../../peer/recommendations/mixes.ts';

const { as, songs, secret } = await houseWithEveryRole(t, { moreSongs: SONGS_MIN, roles: ['users'] });
const profile = 'Anna';
const queue = { person: profile, id: ANNAS_PHONE };
const act = async (route: RouteName, body: object = {}, id?: string) =>
  (await as.Anna.ask(route, { params: { id }, body: { profile, ...body } })).json;
const start = (href: string) =>
  as.Anna.ask('POST /api/queues/:person/:id', { params: queue, body: { songs, source: { name: 'Chosen', href } } });
const recent = async (caller = as.Anna) =>
  (await caller.ask('GET /api/history/recent', { query: { profile } })).json.sources.map(({ name }: any) => name);
const placements = async (caller = as.Anna, name = profile) =>
  (await caller.ask('GET /api/playlists/placements', { query: { profile: name } })).json;
await act('POST /api/privacy', { privateListening: false });

t.test('what a person started is listed once, latest first, and a private playlist only for her', async (t) => {
  const { albumId, artists } = (await as.Anna.ask('GET /api/songs/:id', { params: { id: songs[0] } })).json;
  for (const href of [
    '/liked',
    `/albums/${albumId}`,
    '/search?q=one',
    `/artists/${artists[0].id}`,
    '/liked',
    `/playlists/${secret}`,
  ])
    await start(href);
  const shared = ['Liked Songs', 'Somebody', 'Something'];
  t.strictSame([await recent(), await recent(as.Ben)], [[SECRET.name, ...shared], shared]);
  const sourceFor = async (caller: Caller) =>
    (await caller.ask('GET /api/queues/:person/:id/entries', { params: queue })).json.source.name;
  t.strictSame([await sourceFor(as.Anna), await sourceFor(as.Ben)], ['Chosen', '']);
});

t.test('clearing the history forgets earlier choices, but not later ones or pins', async (t) => {
  await act('POST /api/playlists/placements', { playlists: [secret], isPinned: true });
  await start(`/playlists/${secret}`);
  await act('POST /api/history/forget');
  await start('/liked');
  t.strictSame(await recent(), ['Liked Songs']);
  t.strictSame(await placements(), [
    { playlist: secret, isPinned: true, isHidden: false, folder: '', playedAtMs: null },
  ]);
});

t.test("nobody reads another person's folders, or finds her private playlist by a typo", async (t) => {
  t.equal((await placements(as.Nora)).error?.code, 'FORBIDDEN');
  const body = { profile: 'Ben', playlists: [secret], isPinned: true };
  t.equal((await as.Ben.ask('POST /api/playlists/placements', { body })).status, 404);
  const found = async (caller: Caller) =>
    (await caller.ask('GET /api/search', { query: { q: 'surprize', groups: true } })).json.playlists.length;
  t.strictSame([await found(as.Anna), await found(as.Ben)], [1, 0]);
});

t.test(
  'a pin and a folder follow their playlist through the trash, and into a restore under another name',
  async (t) => {
    await act('POST /api/playlists/placements', { playlists: [secret], folder: ' Gifts ' });
    await act('POST /api/playlists/placements', { playlists: [secret], isPinned: true });
    await act('POST /api/playlists/:id/visibility', { visibility: 'visible' }, secret);
    await act('POST /api/playlists/:id/delete', {}, secret);
    t.strictSame(await placements(), []);
    const { id } = (await as.Anna.ask('POST /api/playlists/:id/restore', { params: { id: secret } })).json;
    t.match(await placements(), [{ playlist: id, isPinned: true, folder: 'Gifts' }]);

    const backup = await as.Anna.send('GET /api/backup/profile', { query: { profile } });
    const file = Buffer.from(await backup.arrayBuffer()).toString('base64');
    const { peer, core } = await startLonePeer(t);
    const elsewhere = new Caller(peer, core.token);
    const restore = () => elsewhere.ask('POST /api/backup/restore', { query: { profile: 'Anita' }, body: { file } });
    t.match(await restore(), { status: 200 });
    const [restored] = await placements(elsewhere, 'Anita');
    t.match(restored, { isPinned: true, folder: 'Gifts' });
    await elsewhere.ask('POST /api/playlists/placements', {
      body: { profile: 'Anita', playlists: [restored.playlist], isPinned: false },
    });
    await restore();
    t.match(await placements(elsewhere, 'Anita'), [{ isPinned: false, folder: 'Gifts' }], 'a later choice stays');
  },
);

t.test('only its guests are told that a party has ended', async (t) => {
  const hasEnded = async (caller: Caller) => (await caller.ask('GET /api/party/ended')).json.hasEnded;
  t.equal(await hasEnded(as.partyGuest), false);
  await as.Nora.ask('POST /api/party/end');
  t.strictSame([await hasEnded(as.partyGuest), await hasEnded(as.nobody)], [true, false]);
});

t.test('a mix is remembered by what it is, and never by its place on the shelf', async (t) => {
  await act('POST /api/history/forget');
  for (const name of ['Anna', 'Ben'] as const)
    for (const song of songs)
      await as[name].ask('POST /api/plays', {
        body: { profile: name, song, listenedMs: 1_000, at: Date.now() - 86_400_000 },
      });
  const [mix] = (await as.Anna.ask('GET /api/mixes', { query: { profile } })).json.mixes;
  for (const id of [mix.key, mix.id]) await start(`/mixes/${id}?today`);
  t.strictSame(await recent(), [mix.title]);
  t.equal(
    (await as.Anna.ask('GET /api/mixes/:id', { params: { id: mix.key }, query: { profile } })).json.mix.id,
    mix.id,
  );
});
