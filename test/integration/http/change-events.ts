// Events say whose data has changed, and tell each person only about what they may see.
import t, { type Test } from 'tap';
import type { ApiEventData, UserDataChange } from '../../../lib/api/events.ts';
import type { SongId } from '../../../lib/ids.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { type Caller, houseWithEveryRole } from '../../fixtures/houses/every-role.ts';
import { settled } from '../../fixtures/settled.ts';
import { until } from '../../lab/until.ts';

const { peer, as, apps, songs, secret } = await houseWithEveryRole(t);
const [song] = songs;
const WATCHERS = ['Anna', 'Ben', 'Gil', 'machine'] as const;
const MARKER = { kind: 'corrections' } as const;

const eventsIn = (text: string): ApiEventData[] =>
  [...text.matchAll(/^event: userData\ndata: (.*)\n/gm)].map(([, data]) => JSON.parse(data as string));
const named = ({ kind, profile, playlist }: UserDataChange): string => [kind, profile ?? playlist].join(' ').trim();

/** What each watcher is told about some actions. A marker that everyone sees shows when all events have arrived. */
async function told(t: Test, act: () => Promise<unknown>): Promise<Record<(typeof WATCHERS)[number], string[]>> {
  const streams = await Promise.all(WATCHERS.map((name) => as[name].follow(t, 'GET /api/events')));
  const marked = async (count: number): Promise<void> => {
    await peer.core.people(() => peer.core.emit('userData', [MARKER]));
    for (const stream of streams)
      await until('the marker arrives', stream, (text) => text.split(MARKER.kind).length > count);
  };
  await marked(1);
  const seen = streams.map((stream) => eventsIn(stream()).length);
  await act();
  await marked(2);
  const lists = streams.map((stream, i) => {
    const events = eventsIn(stream()).slice(seen[i]);
    const all = events.flatMap(({ changes }) => (changes?.length ? changes.map(named) : 'unspecific'));
    return [WATCHERS[i], [...new Set(all)].filter((name) => name !== MARKER.kind).sort()];
  });
  return Object.fromEntries(lists);
}

async function listen(caller: Caller, profile: string): Promise<void> {
  await caller.ask('POST /api/plays', { body: { profile, song, listenedMs: 1_000 } });
  await caller.ask('POST /api/stars', { body: { profile, songs: [song], starred: true } });
  await caller.ask('POST /api/ratings', { body: { profile, song, rating: 4 } });
  await caller.ask('POST /api/hidden', { body: { profile, songs: [songs[1]], hidden: true } });
}
const listening = (profile: string): string[] => ['hidden', 'plays', 'ratings', 'stars'].map((k) => `${k} ${profile}`);

await listen(as.Ben, 'Ben');

t.test('listening is named with its person, except to guests', async (t) => {
  const all = listening('ben');
  t.same(await told(t, () => listen(as.Ben, 'Ben')), { Anna: all, Ben: all, Gil: [], machine: all });
});

t.test('private listening causes no event for other people', async (t) => {
  const all = listening('anna');
  t.same(await told(t, () => listen(as.Anna, 'Anna')), { Anna: all, Ben: [], Gil: [], machine: all });
});

t.test('private marks on albums and artists leave no trace for others, even when they move', async (t) => {
  const { albumId, artists } = (await as.Anna.ask('GET /api/songs/:id', { params: { id: song } })).json;
  const { store } = await peer.core.session();
  const registers = async (): Promise<Set<string>> => {
    const all = (await Array.fromAsync(store.registers(''))).flat();
    return new Set(all.map(({ key, lamport }) => `${key} ${lamport}`));
  };
  const rename = async (album: string): Promise<void> => {
    await peer.core.people(({ corrections }) =>
      corrections.correct(profileNamed('Ben'), [...songs] as SongId[], { album }),
    );
    await settled(peer);
  };
  // An app's first request records that its password was used.
  await apps.Anna.ask('ping');
  await rename('Before');

  const body = { profile: 'Anna', albums: [albumId], artists: [artists[0].id] };
  const before = await registers();
  const marking = await told(t, async () => {
    await as.Anna.ask('POST /api/stars', { body: { ...body, starred: true } });
    await as.Anna.ask('POST /api/hidden', { body: { ...body, hidden: true } });
    await apps.Anna.ask('setRating', { id: albumId, rating: 4 });
    await settled(peer);
  });
  t.same([marking.Anna, marking.Ben, marking.Gil], [['hidden anna', 'ratings anna', 'stars anna'], [], []]);
  const written = [...(await registers()).difference(before)].map((key) => key.split('/', 2).join('/'));
  t.same(new Set(written), new Set(['hidden/anna', 'rating/anna', 'star/anna']));

  const moving = await told(t, () => rename('After'));
  t.ok(moving.Anna.includes('stars anna'));
  t.notMatch([...moving.Ben, ...moving.Gil].join(), /stars|hidden|ratings|unspecific/);

  const logOf = async (caller: Caller) => (await caller.ask('GET /api/log', { query: { last: 200 } })).json;
  const MARKED = /(star|rating|hidden)\/anna\/(album|artist)/;
  t.match(JSON.stringify(await logOf(as.Anna)), MARKED);
  t.notMatch(JSON.stringify([await logOf(as.Ben), await logOf(as.Gil)]), MARKED);

  await as.Anna.ask('POST /api/stars', { body: { ...body, starred: false } });
  await as.Anna.ask('POST /api/hidden', { body: { ...body, hidden: false } });
});

t.test('a private playlist causes no event for other people, from its creation to its deletion', async (t) => {
  let id = '';
  const { Anna, Ben, Gil } = await told(t, async () => {
    const body = { profile: 'Anna', name: 'Diary', songs, visibility: 'private' };
    ({ id } = (await as.Anna.ask('POST /api/playlists', { body })).json);
    await as.Anna.ask('POST /api/playlists/:id/add', { params: { id: secret }, body: { songs } });
  });
  t.ok(Anna.includes(`playlists ${id}`) && Anna.includes(`playlists ${secret}`));
  t.same([Ben, Gil], [[], []]);
  const deleted = await told(t, () => as.Anna.ask('POST /api/playlists/:id/delete', { params: { id } }));
  t.ok(deleted.Anna.includes(`playlists ${id}`));
  t.same([deleted.Ben, deleted.Gil], [[], []]);
});

t.test('hiding a playlist causes events only for those who see both it and the listening', async (t) => {
  const body = { profile: 'Ben', name: 'Lullabies', songs, visibility: 'private' };
  const { id } = (await as.Ben.ask('POST /api/playlists', { body })).json;
  const hide = (profile: 'Anna' | 'Ben') =>
    as[profile].ask('POST /api/hidden', { body: { profile, playlists: [id], hidden: true } });
  t.same(await told(t, () => hide('Ben')), { Anna: [], Ben: ['hidden ben'], Gil: [], machine: ['hidden ben'] });
  const edited = await told(t, () => as.Ben.ask('POST /api/playlists/:id/add', { params: { id }, body: { songs } }));
  t.same([edited.Anna, edited.Ben], [[], ['hidden ben', `playlists ${id}`]], 'an edit changes the hidden songs');
  const shared = { profile: 'Ben', visibility: 'visible' };
  await as.Ben.ask('POST /api/playlists/:id/visibility', { params: { id }, body: shared });
  t.same(await told(t, () => hide('Anna')), { Anna: ['hidden anna'], Ben: [], Gil: [], machine: ['hidden anna'] });
});

t.test('people who could see a playlist are told when it becomes private', async (t) => {
  const { id } = (await as.Anna.ask('POST /api/playlists', { body: { profile: 'Anna', name: 'Shared', songs } })).json;
  const body = { profile: 'Anna', visibility: 'private' };
  const { Ben } = await told(t, () => as.Anna.ask('POST /api/playlists/:id/visibility', { params: { id }, body }));
  t.same(Ben, [`playlists ${id}`]);
});

t.test("a smart playlist follows its owner's listening only, and disappears when that becomes private", async (t) => {
  const rules = { all: [{ field: 'plays', op: 'is', value: 1 }] };
  const { id } = (await as.Ben.ask('POST /api/playlists', { body: { profile: 'Ben', name: 'Once', rules } })).json;
  const own = await told(t, () => listen(as.Ben, 'Ben'));
  t.same(own.Anna, [...listening('ben'), `smartSongs ${id}`].sort());
  t.same(own.Gil, []);
  t.same((await told(t, () => listen(as.Anna, 'Anna'))).Anna, listening('anna'));
  const hide = () => as.Ben.ask('POST /api/privacy', { body: { profile: 'Ben', privateListening: true } });
  t.ok((await told(t, hide)).Anna.includes(`playlists ${id}`));
});

t.test('an event without details stays so, even when others are merged into it', async (t) => {
  const stream = await as.Ben.follow(t, 'GET /api/events');
  for (const changes of [[MARKER], [MARKER], undefined, [MARKER]]) peer.core.emit('userData', changes);
  await until('it arrives', stream, (text) => text.includes('event: userData\ndata: {}\n\n'));
  t.pass();
});

t.test('likes come as ids, to those who may see them', async (t) => {
  const input = { query: { profile: 'Anna' } };
  t.same((await as.Anna.ask('GET /api/stars/ids', input)).json, { songs: [song], albums: [], artists: [] });
  t.equal((await as.Ben.ask('GET /api/stars/ids', input)).status, 403);
});
