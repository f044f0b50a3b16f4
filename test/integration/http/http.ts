// The HTTP server in general: input checks, errors, the API description and listening. The http-*.ts files cover other subjects.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { connect } from 'node:net';
import t from 'tap';
import { Check } from 'typebox/schema';
import { routes } from '../../../lib/api/index.ts';
import { PeerError } from '../../../lib/errors.ts';
import { ROLES } from '../../../lib/protocol/roles.ts';
import { listen, mayBeGateway, parseHttpAddress, urlOf } from '../../../peer/http/listen.ts';
import { compileInput } from '../../../peer/http/server/validate.ts';
import { ROLE_HOLDERS, STATUS } from '../../fixtures/parts/example-json.ts';
import { failed, serve } from '../../fixtures/houses/http-server.ts';
import { numberedSongs, startLonePeer } from '../../fixtures/houses/lone-peer.ts';
import { recordCalls, replace } from '../../fixtures/replace.ts';

const songs = numberedSongs(60).map((song, i) => (i < 8 ? { ...song, artist: '林小雨' } : song));
const { core } = await startLonePeer(t, { songs });

t.test('only a machine whose page the LAN finds at port 7700 may be gateway', async (t) => {
  t.ok(mayBeGateway({ httpPort: 7700, localOnly: false }));
  t.notOk(mayBeGateway({ httpPort: 7701, localOnly: false }), 'the port was taken');
  t.notOk(mayBeGateway({ httpPort: 7700, localOnly: true }), '--http 127.0.0.1:7700');
});

t.test('a search checks its words and its page', async (t) => {
  const { ask } = await serve(t, core);
  t.equal((await ask('/api/search')).json.songs.length, 50);
  t.equal((await ask('/api/search?q=%E6%9E%97%E5%B0%8F%E9%9B%A8&limit=3')).json.songs.length, 3);
  t.equal((await ask('/api/search?offset=59')).json.songs.length, 1);
  for (const query of [
    'limit=0',
    'limit=100000',
    'limit=1.5',
    'limit=x',
    'offset=-1',
    `q=${'x'.repeat(513)}`,
    'q=a&q=b',
    'colour=red',
    '__proto__=1',
  ]) {
    t.same(failed(await ask(`/api/search?${query}`)), [400, 'BAD_USAGE'], query.slice(0, 20));
  }
});

t.test('the list of songs takes orders, filters and pages, and refuses everything else', async (t) => {
  const { ask } = await serve(t, core);
  const { songList } = await core.session();
  const pages = recordCalls(t, songList, 'page');
  const letters = recordCalls(t, songList, 'letters');
  await ask(
    '/api/songs?q=%20love%20&order=added&descending=true&only=unplayed&profile=ANNA&limit=7&offset=3&version=2',
  );
  await ask('/api/songs/letters?order=album');
  const queries = [...pages.map(([query, page]) => ({ ...query, ...page })), ...letters.map(([query]) => query)];
  t.same(queries, [
    {
      words: 'love',
      order: 'added',
      descending: true,
      only: 'unplayed',
      profile: 'anna',
      version: 2,
      limit: 7,
      offset: 3,
    },
    { words: '', order: 'album', descending: false, only: undefined, profile: undefined, version: undefined },
  ]);
  for (const query of [
    'order=random',
    'only=old',
    'descending=2',
    'limit=0',
    'limit=1001',
    'offset=-1',
    'profile=',
    'colour=red',
  ]) {
    t.same(failed(await ask(`/api/songs?${query}`)), [400, 'BAD_USAGE'], query);
  }
  t.same(failed(await ask('/api/songs/letters?order=plays')), [400, 'BAD_USAGE']);
});

t.test('copies are told to whoever listens, and decided by who has the token, within bounds', async (t) => {
  // This test makes the peer leave, so it has one of its own.
  const { core, ids } = await startLonePeer(t);
  const { ask, own } = await serve(t, core);
  const session = await core.session();
  const calls = (['setCopies', 'pin', 'setLeaving'] as const).map((method) =>
    recordCalls(t, session.copiesApi, method),
  );
  const song = ids[0] as string;
  t.match((await ask('/api/safe')).json, { wanted: 2, vanishing: null });
  t.equal((await ask(`/api/safe?peer=${core.id}`)).json.vanishing.total, 2);
  t.equal((await ask('/api/safe?peer=kitchen')).status, 400);
  for (const copies of [0, 9, 1.5, '3']) {
    const { status } = await own('/api/network/set', { method: 'POST', body: { copies } });
    t.equal(status, 400, JSON.stringify(copies));
  }
  t.same((await own('/api/network/set', { method: 'POST', body: { copies: 3 } })).json, {
    copies: 3,
    acknowledged: 'local only',
  });
  // The peer has the original file, so there is nothing to pin.
  t.same((await own('/api/pins', { method: 'POST', body: { song, pinned: true } })).json, {
    pinned: false,
    state: 'own',
  });
  replace(t, session.copiesApi, 'pins', async () => [
    { songId: song, title: 'Tone 1', artist: 'Somebody', state: 'here', reason: null },
  ]);
  t.match((await own('/api/pins')).json, [{ songId: song, state: 'here' }]);
  t.equal((await own('/api/pins', { method: 'POST', body: { song: 'f'.repeat(32), pinned: true } })).status, 404);
  t.match((await own('/api/leave', { method: 'POST', body: { leaving: true } })).json, { leaving: true, total: 2 });
  t.equal((await own('/api/leave', { method: 'POST', body: {} })).status, 400);
  t.same(calls.flat(), [[3], [song, true], ['f'.repeat(32), true], [true]]);
});

t.test('the description lists every route, with its audience', async (t) => {
  const { ask } = await serve(t, core);
  const { json } = await ask('/api/openapi.json');
  t.equal(json.openapi, '3.1.0');
  const listed = Object.entries(json.paths as Record<string, object>).flatMap(([path, item]) =>
    Object.keys(item).map((method) => `${method} ${path}`),
  );
  for (const wantedRoute of [
    'get /healthz',
    'get /metrics',
    'get /login',
    'get /api/session',
    'get /api/status',
    'get /api/roles',
    'get /api/search',
    'get /api/songs/{id}',
    'get /api/songs/{id}/audio',
    'get /api/sample',
    'post /api/play',
    'get /play/{key}',
    'get /api/events',
    'get /api/log',
    'get /api/log/follow',
    'get /api/files',
    'post /api/login-link',
    'get /api/network',
    'post /api/network/close',
    'post /api/network/open',
    'post /api/network/join',
    'post /api/forget',
    'get /api/openapi.json',
    'get /api/profiles',
    'get /api/playlists',
    'post /api/playlists',
    'get /api/playlists/{id}',
    'post /api/playlists/{id}/add',
    'post /api/playlists/{id}/remove',
    'post /api/playlists/{id}/move',
    'post /api/playlists/{id}/rename',
    'post /api/playlists/{id}/delete',
    'get /api/stars',
    'post /api/stars',
    'get /api/ratings',
    'post /api/ratings',
    'get /api/plays',
    'post /api/plays',
    'get /api/playback-sessions',
    'post /api/playback-sessions',
    'get /api/covers/{id}',
    'get /api/songs/{id}/lyrics',
    'get /api/safe',
    'get /api/pins',
    'post /api/pins',
    'get /api/leave',
    'post /api/leave',
    'post /api/network/set',
    'get /api/songs',
    'get /api/songs/letters',
    'get /api/albums',
    'get /api/albums/{id}',
    'get /api/artists',
    'get /api/artists/{id}',
    'get /api/artists/{id}/songs',
    'get /api/genres',
    'get /api/genres/{id}',
    'get /api/time',
  ]) {
    t.ok(listed.includes(wantedRoute), wantedRoute);
  }
  t.equal(listed.length, Object.keys(routes).length);
  t.same(json.paths['/api/forget'].post.security, [{ token: [] }, { session: [] }]);
  t.equal(json.paths['/api/search'].get.parameters.length, 5);
  t.ok(json.paths['/api/status'].get.responses[200].content['application/json'].schema.properties.replication);
});

t.test('status and roles answer as the description says, with and without a coordinator', async (t) => {
  const { ask } = await serve(t, core);
  const { paths } = (await ask('/api/openapi.json')).json;
  const schemaOf = (path: string) => paths[path].get.responses[200].content['application/json'].schema;
  const isAsDescribed = async (path: string): Promise<boolean> => Check(schemaOf(path), (await ask(path)).json);
  t.ok(await isAsDescribed('/api/status'));
  t.ok(await isAsDescribed('/api/roles'));
  t.ok(await isAsDescribed('/api/time'));
  t.same(
    (await ask('/api/roles')).json.map(({ role }: { role: string }) => role),
    ROLES,
    'every role, whoever holds it',
  );

  replace(t, core, 'status', async () => STATUS);
  replace(t, core, 'roles', async () => ROLE_HOLDERS);
  t.ok(await isAsDescribed('/api/status'));
  t.ok(await isAsDescribed('/api/roles'));
  const { json } = await ask('/api/roles');
  t.match(json[0], {
    name: 'studio',
    token: '3.1a2b3c4d.1',
    heldMs: 7_200_000,
    healthy: true,
    why: null,
    url: 'http://spotify-peer.local:7700/',
  });
  t.match(json[2], { name: 'kitchen', healthy: false, why: 'did not answer for 2 s' });
  t.match(json[3], { holder: null, name: '', healthy: null });

  const none = { gateway: null, users: null, music: null, recommendations: null };
  replace(t, core, 'status', async () => ({
    ...STATUS,
    coordinator: null,
    election: 'electing',
    roles: none,
    leases: none,
    gatewayName: null,
  }));
  const vacant = ROLES.map((role) => ({
    role,
    holder: null,
    name: '',
    token: null,
    heldMs: null,
    healthy: null,
    why: null,
  }));
  replace(t, core, 'roles', async () => vacant);
  t.ok(await isAsDescribed('/api/status'));
  t.ok(await isAsDescribed('/api/roles'));
  t.notOk(Check(schemaOf('/api/roles'), [{ ...vacant[0], holder: 'nobody' }]), 'a holder is an id');
});

t.test('no answer carries a stack, whatever goes wrong', async (t) => {
  const { ask, own, server } = await serve(t, core);
  replace(t, core, 'status', async () => {
    throw new TypeError('secret of the inside');
  });
  const broken = await ask('/api/status');
  t.same(failed(broken), [500, 'INTERNAL']);
  t.notMatch(broken.text, /secret|\.ts|\.js|at /);
  replace(t, core, 'status', async () => {
    throw new PeerError('DISK_FULL', 'no room in /home/nora');
  });
  t.notMatch((await ask('/api/status')).text, /nora/, 'nor a path of this machine');
  for (const [answer, status] of [
    [await ask('/api/nothing'), 404],
    [await ask('/assets/no-such-file.js'), 404],
    [await ask('/assets/../../../../etc/passwd'), 404],
    [await ask('/assets/%2e%2e/%2e%2e/%2e%2e/package.json'), 404],
    [await ask('/%zz'), 400],
    [await ask('/api/status', { method: 'DELETE' }), 404],
    [await own('/api/forget', { method: 'POST', body: '{"peer":' }), 400],
    [await own('/api/forget', { method: 'POST', body: { peer: 'x'.repeat(20_000) } }), 413],
    [await own('/api/forget', { method: 'POST', body: '[]' }), 400],
    [await own('/api/forget', { method: 'POST', body: '{"__proto__":{"peer":1}}' }), 400],
  ] as const) {
    t.equal(answer.status, status);
    t.type(answer.json.error.code, 'string', answer.text);
    t.notMatch(answer.text, /node_modules|\.[jt]s:\d|FST_/);
    t.equal(answer.headers['x-content-type-options'], 'nosniff');
  }
  const socket = connect(server.port, '127.0.0.1');
  socket.end('\x16\x03\x01 this is not HTTP\r\n\r\n');
  const [reply] = (await once(socket, 'data')) as [Buffer];
  t.match(reply.toString(), /^HTTP\/1\.1 400/);
  t.notMatch(reply.toString(), /node_modules|\.js/);
});

t.test('pages are framed by nobody, run nothing foreign and are asked for again', async (t) => {
  const { ask } = await serve(t, core);
  const page = await ask('/');
  t.match(page.headers['content-type'], /^text\/html/);
  t.match(page.headers['content-security-policy'], /default-src 'self'/);
  t.match(page.headers['content-security-policy'], /frame-ancestors 'none'/);
  t.equal(page.headers['x-content-type-options'], 'nosniff');
  t.equal(page.headers['cross-origin-resource-policy'], 'same-origin');
  t.match(page.headers['cache-control'], /no-cache/);
  t.equal((await ask('/', { headers: { 'if-none-match': page.headers.etag as string } })).status, 304);
  t.notMatch(
    page.text,
    /<script>|\sstyle="|\son\w+="|https?:\/\/(?!www\.w3\.org)/,
    'no inline script, style or foreign address',
  );
});

t.test('an address is [HOST:]PORT, and a taken port gives way only when nobody named it', async (t) => {
  t.same(parseHttpAddress('7700'), { port: 7700 });
  t.same(parseHttpAddress('127.0.0.1:0'), { host: '127.0.0.1', port: 0 });
  t.same(parseHttpAddress('[::1]:80'), { host: '::1', port: 80 });
  for (const text of ['', 'x', '70000', '1:2:3', 'host:', ':80', '-1'])
    t.throws(() => parseHttpAddress(text), { code: 'BAD_USAGE' }, text);
  t.equal(urlOf({ port: 80 }), 'http://127.0.0.1:80');
  t.equal(urlOf({ host: '::1', port: 80 }), 'http://[::1]:80');
  const [first, second, third] = [createServer(), createServer(), createServer()];
  t.teardown(() => [first, second, third].forEach((server) => server.close()));
  const { port } = await listen(first, { port: 0 });
  await t.rejects(listen(second, { port }), { code: 'PORT_TAKEN' });
  await t.rejects(listen(second, { host: '192.0.2.1', port: 0 }), { code: 'ADDRESS_INVALID' });
  const [one, two] = [await listen(second), await listen(third)];
  t.ok(one.port >= 7700 && two.port > one.port, `${one.port}, then ${two.port}`);
});

t.test('input schemas check what they say and refuse what they cannot check', async (t) => {
  const schema = {
    type: 'object',
    additionalProperties: false,
    required: ['id'],
    properties: {
      id: { type: 'string', pattern: '^[a-f]+$', minLength: 2 },
      n: { type: 'integer', minimum: 1 },
      yes: { type: 'boolean' },
      some: { type: 'array', items: { type: 'string', pattern: '^[a-f]+$' }, minItems: 1, maxItems: 2 },
      maybe: { type: ['integer', 'null'], minimum: 1, maximum: 5 },
    },
  } as const;
  const check = compileInput(schema, { texts: true });
  t.same(check({ id: 'abc', some: ['a', 'b'], maybe: null }), { id: 'abc', some: ['a', 'b'], maybe: null });
  t.same(check({ id: 'abc', maybe: 3 }), { id: 'abc', maybe: 3 });
  t.same(check({ id: 'abc', n: '7', yes: '1' }), { id: 'abc', n: 7, yes: true });
  for (const bad of [
    null,
    [],
    'x',
    {},
    { id: 'a' },
    { id: 'xyz' },
    { id: 'abc', n: 0 },
    { id: 'abc', n: '1e3' },
    { id: 'abc', n: '' },
    { id: 'abc', yes: 'maybe' },
    { id: 'abc', more: 1 },
    { id: ['abc'] },
    { id: null },
    { id: 'abc', some: 'a' },
    { id: 'abc', some: [] },
    { id: 'abc', some: ['a', 'b', 'c'] },
    { id: 'abc', some: [1] },
    { id: 'abc', maybe: 6 },
    { id: 'abc', maybe: 'null' },
  ]) {
    t.throws(() => check(bad), { code: 'BAD_USAGE' }, JSON.stringify(bad));
  }
  const ofJson = compileInput(schema, { texts: false });
  t.same(ofJson({ id: 'abc', n: 7, yes: true }), { id: 'abc', n: 7, yes: true });
  for (const bad of [
    { id: 'abc', n: '7' },
    { id: 'abc', yes: '1' },
  ])
    t.throws(() => ofJson(bad), { code: 'BAD_USAGE' }, `${JSON.stringify(bad)}: JSON has numbers and booleans`);
  t.throws(() =>
    compileInput(
      { type: 'object', additionalProperties: false, properties: { a: { type: 'string', format: 'date' } as never } },
      { texts: true },
    ),
  );
  t.throws(
    () =>
      compileInput(
        {
          type: 'object',
          additionalProperties: false,
          properties: { a: { type: 'array', items: { type: 'string' } } },
        },
        { texts: true },
      ),
    'a list without a bound',
  );
});
