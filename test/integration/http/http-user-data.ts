// Playlists, stars, ratings and other user data over HTTP. The peer is alone, so writes are acknowledged as "local only".
import t from 'tap';
import type { ItemJson } from '../../../lib/api/playlists.ts';
import type { StarJson } from '../../../lib/api/stars.ts';
import { HTTP_SONGS_MAX } from '../../../lib/limits.ts';
import { addAnnasData } from '../../fixtures/houses/annas-data.ts';
import { type Answer, failed, serve } from '../../fixtures/houses/http-server.ts';
import { startLonePeer } from '../../fixtures/houses/lone-peer.ts';
import { ANNAS_ITEMS, ANNAS_PLAYLIST } from '../../fixtures/parts/people.ts';
import { recordCalls } from '../../fixtures/replace.ts';

t.test('what people make is read and written by name, by whoever may listen', async (t) => {
  const kitchen = await startLonePeer(t, { songs: [{ title: 'First', genre: 'Jazz' }, { title: 'Second' }] });
  const { core, ids } = kitchen;
  await addAnnasData(kitchen);
  const { ask } = await serve(t, core);
  const [song, other] = ids;
  const post = (path: string, body: object): Promise<Answer> => ask(path, { method: 'POST', body });
  const at = `/api/playlists/${ANNAS_PLAYLIST}`;
  const [one, two] = ANNAS_ITEMS;
  const device = 'd'.repeat(32);
  t.same((await ask('/api/profiles')).json, [{ id: 'anna', name: 'Anna' }]);
  t.equal((await ask('/api/playlists?profile=anna')).json[0].name, 'Road trip');
  t.same((await ask('/api/playlists?profile=Ben')).json, []);
  const page = (await ask(`${at}?limit=1&offset=1`)).json;
  t.equal(page.items.length, 1);
  t.equal(page.items[0].song, null, 'a song that nobody has is null, and stays');
  t.equal((await ask(at)).json.items[0].song.id, song);
  const titles = async (): Promise<readonly (string | null)[]> =>
    (await ask(at)).json.items.map((item: ItemJson) => item.songId);
  const made = (await post('/api/playlists', { profile: 'Ben', name: 'New', songs: [song] })).json;
  t.match(made, { id: /^[0-9a-f]{32}$/, items: [/^[0-9a-f]{16}$/], acknowledged: 'local only' });
  t.match((await ask('/api/playlists?profile=ben')).json, [{ id: made.id, name: 'New', owner: 'Ben', songs: 1 }]);
  await post(`/api/playlists/${made.id}/add`, { songs: [song], profile: 'Cleo' });
  const [listed] = (await ask(`/api/playlists?profile=ben&song=${song}`)).json;
  t.match(listed, { songs: 2, editors: ['Cleo'], has: true });
  t.strictSame(listed.covers, []);
  t.match((await ask(`/api/playlists?profile=ben&song=${'0'.repeat(32)}`)).json, [{ has: false }]);
  t.same(
    (await ask(`/api/playlists/${made.id}`)).json.items.map(({ addedBy }: ItemJson) => addedBy),
    ['Ben', 'Cleo'],
  );
  t.same(
    (await ask(`${at}`)).json.items.map(({ addedBy }: ItemJson) => addedBy),
    [null, null],
    'earlier versions did not say',
  );
  t.match((await ask('/api/search?groups=true&q=new')).json.playlists, [{ id: made.id, owner: 'Ben' }]);
  t.equal((await post(`${at}/add`, { songs: [other, other], at: 0 })).json.items.length, 2);
  const called = { artist: 'Nora Feld', title: 'Third', album: '', durationMs: 0 };
  const unheard = (await post(`${at}/add`, { called: [called] })).json.items;
  t.match((await ask(at)).json.items.at(-1), { id: unheard[0], song: null, called }, 'a song that nobody has yet');
  await post(`${at}/remove`, { items: unheard });
  t.same((await post(`${at}/move`, { item: one, to: 0 })).json, { acknowledged: 'local only' });
  t.same((await titles()).slice(0, 3), [song, other, other]);
  t.equal((await post(`${at}/remove`, { items: [one, two] })).json.removed, 2);
  t.same(await titles(), [other, other]);
  await post(`${at}/rename`, { name: 'Other' });
  t.equal((await ask(at)).json.name, 'Other');
  const rules = { all: [{ field: 'genre', op: 'is', value: 'jazz' }] };
  t.same(failed(await post(`${at}/rules`, { rules })), [400, 'BAD_USAGE'], 'people choose the songs of this one');
  const smart = `/api/playlists/${(await post('/api/playlists', { profile: 'Ben', name: 'Smart', rules })).json.id}`;
  t.same((await post(`${smart}/rules`, { rules: { any: rules.all, limit: { songs: 5 } } })).json, {
    acknowledged: 'local only',
  });
  t.match((await ask(smart)).json, { name: 'Smart', rules: { any: rules.all, limit: { songs: 5 } } });
  t.match((await post('/api/playlists/preview', { profile: 'Ben', rules, limit: 1 })).json, {
    total: 1,
    songs: [{ id: song }],
    left: [1],
    library: 2,
  });
  await ask(`${at}/delete`, { method: 'POST' });
  t.same(failed(await ask(at)), [404, 'NOT_FOUND']);
  t.same(
    (await ask('/api/stars?profile=Anna')).json.stars.map((star: StarJson) => star.song?.id ?? null),
    [null, song],
  );
  await post('/api/stars', { profile: 'Anna', songs: [song], starred: false });
  t.equal((await ask('/api/stars?profile=Anna')).json.total, 1);
  const albums = [`al-${'1'.repeat(32)}`];
  t.same(
    failed(await post('/api/stars', { profile: 'Anna', albums, starred: true })),
    [404, 'NOT_FOUND'],
    'an album that nobody has',
  );
  t.same((await post('/api/stars', { profile: 'Anna', albums, starred: false })).json, { acknowledged: 'local only' });
  t.equal((await ask('/api/ratings?profile=Anna')).json.ratings[0].rating, 5);
  await post('/api/ratings', { profile: 'Anna', song, rating: null });
  t.equal((await ask('/api/ratings?profile=Anna')).json.total, 0);
  await post('/api/hidden', { profile: 'Anna', songs: [song], hidden: true });
  t.match((await ask('/api/hidden?profile=Anna')).json, {
    hidden: [{ what: 'song', id: song, song: { id: song } }],
    songs: [song],
  });
  await post('/api/hidden', { profile: 'Anna', songs: [song], hidden: false });
  t.same((await ask('/api/hidden?profile=Anna')).json, { hidden: [], songs: [] });
  t.same(failed(await post('/api/hidden', { profile: 'Anna', songs: ['f'.repeat(32)], hidden: true })), [
    404,
    'NOT_FOUND',
  ]);
  await post('/api/corrections', { profile: 'Anna', songs: [song], artist: 'Right' });
  t.match((await ask('/api/corrections')).json, {
    total: 1,
    corrections: [{ songId: song, fields: [{ field: 'artist', value: 'Right', by: 'anna' }] }],
  });
  t.same(failed(await post('/api/corrections/undo', { profile: 'Ben', songs: [song] })), [404, 'NOT_FOUND']);
  t.equal((await post('/api/corrections/undo', { profile: 'Anna', songs: [song] })).json.undone, 1);
  t.same(failed(await post('/api/corrections', { profile: 'Anna', songs: [song], cover: 'bm8gcGljdHVyZQ==' })), [
    400,
    'BAD_FILE',
  ]);
  t.match((await ask('/api/plays?profile=Anna')).json.plays, [{ songId: song, plays: 3, lastPlayedAtMs: 1_000 }]);
  await post('/api/plays', { profile: 'Anna', song, listenedMs: 1_000, at: 5_000 });
  t.match((await ask('/api/plays?profile=Anna')).json.plays, [{ songId: song, plays: 4, lastPlayedAtMs: 5_000 }]);
  await post('/api/skips', { profile: 'Anna', song, listenedMs: 1_000 });
  t.match((await ask('/api/plays?profile=Anna')).json.plays, [{ songId: song, plays: 4, skips: 1 }]);
  t.same((await ask('/api/playback-sessions?profile=Anna')).json, []);
  const session = { device, queue: [song], index: 0, positionMs: 5, playing: true };
  await post('/api/playback-sessions', { profile: 'Anna', ...session });
  t.match((await ask('/api/playback-sessions?profile=Anna')).json, [session]);
  t.same(failed(await post('/api/playback-sessions', { profile: 'Anna', ...session, index: 1 })), [400, 'BAD_USAGE']);
});

t.test('what is malformed or not allowed changes nothing that people made', async (t) => {
  const kitchen = await startLonePeer(t);
  const { core, ids } = kitchen;
  await addAnnasData(kitchen);
  const { ask, own } = await serve(t, core);
  const [song] = ids;
  const at = `/api/playlists/${ANNAS_PLAYLIST}`;
  const written = recordCalls(t, (await core.session()).replica, 'writeForUser');
  const bad: readonly [path: string, body: object][] = [
    ['/api/playlists', { name: 'x' }],
    ['/api/playlists', { profile: 'anna', name: '' }],
    ['/api/playlists', { profile: 'x'.repeat(1_000), name: 'x' }],
    ['/api/playlists', { profile: 'anna', name: 'x', songs: 'all' }],
    ['/api/playlists/short/add', { songs: [song] }],
    [`${at}/add`, { songs: [] }],
    [`${at}/add`, { songs: ['x'] }],
    [`${at}/add`, { called: [{ title: 'x' }] }],
    [`${at}/add`, {}],
    [`${at}/add`, { songs: Array.from({ length: HTTP_SONGS_MAX + 1 }, () => song) }],
    [`${at}/add`, { songs: [song], at: -1 }],
    [`${at}/remove`, { items: [song] }],
    [`${at}/remove`, { positions: [1] }],
    [`${at}/move`, { item: ANNAS_ITEMS[0], to: 'x' }],
    [`${at}/rules`, { rules: { all: [] } }],
    ['/api/playlists/preview', { profile: 'anna', rules: { all: [{ field: 'weather', op: 'is', value: 'calm' }] } }],
    ['/api/stars', { profile: 'anna', songs: [song] }],
    ['/api/stars', { profile: 'anna', songs: [], starred: true }],
    ['/api/stars', { profile: 'anna', albums: [song], starred: true }],
    ['/api/ratings', { profile: 'anna', song, rating: 6 }],
    ['/api/ratings', { profile: 'anna', song, rating: 0 }],
    ['/api/ratings', { profile: 'anna', song }],
    ['/api/plays', { profile: 'anna', song, listenedMs: -1 }],
    ['/api/playback-sessions', { profile: 'anna', device: 'x', queue: [], index: 0, positionMs: 0, playing: true }],
  ];
  for (const [path, body] of bad) {
    const answer = await ask(path, { method: 'POST', body });
    t.ok([400, 413].includes(answer.status), `${path} ${JSON.stringify(body).slice(0, 60)}: ${answer.status}`);
  }
  for (const query of [
    '/api/stars',
    '/api/stars?profile=',
    '/api/stars?profile=a&limit=0',
    '/api/plays?profile=a&profile=b',
  ])
    t.same(failed(await ask(query)), [400, 'BAD_USAGE'], query);
  t.same(written, []);
  await core.network.close({ newKey: false });
  const writtenWhenClosed = recordCalls(t, (await core.session()).replica, 'writeForUser');
  for (const path of ['/api/profiles', '/api/playlists', at, '/api/stars?profile=a'])
    t.same(failed(await ask(path)), [403, 'FORBIDDEN'], `closed: ${path}`);
  t.same(failed(await ask(`${at}/delete`, { method: 'POST' })), [403, 'FORBIDDEN']);
  t.same(writtenWhenClosed, []);
  t.equal((await own(`${at}/delete`, { method: 'POST' })).status, 200);
  t.equal(writtenWhenClosed.length, 1, 'a write that is allowed is recorded');
});
