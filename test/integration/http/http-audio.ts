// Audio over HTTP: ranges, sources that fail, and play URLs.
import { once } from 'node:events';
import { createServer, type IncomingMessage, request, type ServerResponse } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import * as fc from 'fast-check';
import type { FastifyReply } from 'fastify';
import t from 'tap';
import { PeerError } from '../../../lib/errors.ts';
import type { SongId } from '../../../lib/ids.ts';
import { PLAY_URL_LIFE_MS } from '../../../lib/limits.ts';
import { goneSignal } from '../../../peer/http/audio.ts';
import { wanted } from '../../../peer/http/range.ts';
import { failed, serve } from '../../fixtures/houses/http-server.ts';
import { startLonePeer } from '../../fixtures/houses/lone-peer.ts';
import { memorySource, replaceAudio } from '../../fixtures/parts/memory-source.ts';
import { recordCalls } from '../../fixtures/replace.ts';
import { until } from '../../lab/until.ts';

const { core, ids } = await startLonePeer(t);
const empty = await startLonePeer(t, { songs: [] });
await until('the sample is ready', () => empty.core.sample() !== null, Boolean);

t.test('a range header means what RFC 9110 says', async (t) => {
  /** The specification's words, byte by byte, for well-formed single ranges. */
  const reference = (bytes: number, first: number | undefined, last: number | undefined): number[] =>
    Array.from({ length: bytes }, (_, index) => index).filter((index) =>
      first === undefined ? index >= bytes - (last as number) : index >= first && (last === undefined || index <= last),
    );
  const position = fc.option(fc.nat(40), { nil: undefined });
  await fc.assert(
    fc.property(fc.nat(30), position, position, (bytes, first, last) => {
      fc.pre(first !== undefined || last !== undefined);
      const want = wanted({ range: `bytes=${first ?? ''}-${last ?? ''}` }, { etag: '"e"', bytes });
      if (first !== undefined && last !== undefined && last < first) return want.kind === 'whole';
      const expected = reference(bytes, first, last);
      if (expected.length === 0) return want.kind === 'unsatisfiable';
      return want.kind === 'part' && want.start === expected[0] && want.end === (expected.at(-1) as number) + 1;
    }),
    { numRuns: 2_000, seed: 5 },
  );
  const at = { etag: '"e"', bytes: 10 };
  for (const range of [
    'bytes=-',
    'bytes=a-b',
    'bytes=1-2,4-5',
    'items=0-1',
    'bytes 0-1',
    'bytes=5',
    '',
    'bytes=--1',
    'bytes=1-2-3',
  ]) {
    t.same(wanted({ range }, at), { kind: 'whole' }, `'${range}' is ignored`);
  }
  t.same(wanted({ range: 'bytes=0-0', ifRange: '"e"' }, at), { kind: 'part', start: 0, end: 1 });
  t.same(wanted({ range: 'bytes=0-0', ifRange: '"f"' }, at), { kind: 'whole' });
  t.same(wanted({ range: 'bytes=0-0', ifRange: 'W/"e"' }, at), { kind: 'whole' }, 'weak tags do not compare');
  t.same(wanted({ range: 'bytes=0-0', ifRange: 'Tue, 01 Jan 2030 00:00:00 GMT' }, at), { kind: 'whole' });
  t.same(wanted({ ifNoneMatch: '"x", W/"e"' }, at), { kind: 'unchanged' });
  t.same(wanted({ ifNoneMatch: '*' }, at), { kind: 'unchanged' });
  t.same(wanted({ ifNoneMatch: '"x"' }, at), { kind: 'whole' });
  t.same(wanted({ range: 'bytes=99999999999999999999-' }, at), { kind: 'unsatisfiable' });
});

t.test('audio arrives whole, in the part that was asked for, or not at all', async (t) => {
  const { ask } = await serve(t, core);
  const bytes = Buffer.from(Array.from({ length: 200_000 }, (_, index) => (index * 7 + (index >> 8)) & 255));
  replaceAudio(t, core, memorySource(bytes));
  const path = `/api/songs/${ids[0]}/audio`;
  const whole = await ask(path);
  t.equal(whole.status, 200);
  t.ok(whole.body.equals(bytes));
  t.equal(whole.headers['content-length'], '200000');
  t.equal(whole.headers['accept-ranges'], 'bytes');
  t.equal(whole.headers['content-type'], 'audio/mpeg');
  t.match(
    whole.headers['content-disposition'],
    /^inline; filename="Sigur R_s _ _Svefn-g-englar_.mp3"; filename\*=UTF-8''Sigur%20R%C3%B3s/,
  );
  const { etag } = whole.headers as { etag: string };

  for (const [range, start, end] of [
    ['0-0', 0, 1],
    ['0-', 0, 200_000],
    ['199999-', 199_999, 200_000],
    ['-1', 199_999, 200_000],
    ['-500000', 0, 200_000],
    ['65535-65536', 65_535, 65_537],
    ['100-999999', 100, 200_000],
  ] as const) {
    const part = await ask(path, { headers: { range: `bytes=${range}` } });
    t.equal(part.status, 206, range);
    t.equal(part.headers['content-range'], `bytes ${start}-${end - 1}/200000`);
    t.equal(part.headers['content-length'], String(end - start));
    t.ok(part.body.equals(bytes.subarray(start, end)), `bytes of ${range}`);
  }
  for (const range of ['200000-', '-0', '300000-400000']) {
    const none = await ask(path, { headers: { range: `bytes=${range}` } });
    t.equal(none.status, 416, range);
    t.equal(none.headers['content-range'], 'bytes */200000');
    t.equal(none.json.error.code, 'BAD_USAGE');
  }
  t.equal((await ask(path, { headers: { range: 'bytes=0-9', 'if-range': etag } })).status, 206);
  t.equal((await ask(path, { headers: { range: 'bytes=0-9', 'if-range': '"other"' } })).body.length, 200_000);
  for (const [ifMatch, status] of [
    [etag, 206],
    [`"other", ${etag}`, 206],
    ['*', 206],
    ['"other"', 412],
    [`W/${etag}`, 412],
  ] as const)
    t.equal((await ask(path, { headers: { range: 'bytes=0-9', 'if-match': ifMatch } })).status, status, ifMatch);
  const unchanged = await ask(path, { headers: { 'if-none-match': etag } });
  t.equal(unchanged.status, 304);
  t.equal(unchanged.body.length, 0);

  replaceAudio(t, core, memorySource(new Uint8Array(0)));
  t.equal((await ask(path)).status, 200, 'an empty file is served');
  t.equal((await ask(path, { headers: { range: 'bytes=0-' } })).status, 416);
});

t.test('HEAD tells of the whole sound whatever range it names, on every route that has sound', async (t) => {
  const { ask, own } = await serve(t, core);
  const silent = await serve(t, empty.core);
  const { json } = await own('/api/play', { method: 'POST', body: { song: ids[0] } });
  const routes = [
    [ask, `/api/songs/${ids[0]}/audio`],
    [ask, json.url as string],
    [silent.ask, '/api/sample'],
  ] as const;
  for (const [ask, path] of routes) {
    const whole = await ask(path);
    for (const range of ['bytes=1-2', 'bytes=99999999999-']) {
      const { status, headers, body } = await ask(path, { method: 'HEAD', headers: { range } });
      t.same(
        [status, headers['content-length'], headers['accept-ranges'], headers['content-range'], body.length],
        [200, String(whole.body.length), 'bytes', undefined, 0],
        `${path}, ${range}`,
      );
    }
    t.equal((await ask(path, { headers: { range: 'bytes=1-2' } })).status, 206, 'GET has its range');
  }
});

t.test('the peer is told which form and which file are wanted', async (t) => {
  const { ask } = await serve(t, core);
  const [song] = ids;
  const file = (await core.songs.get(song as SongId))?.files[0]?.id;
  const calls = recordCalls(t, core, 'audio');
  const original = await ask(`/api/songs/${song}/audio?original=1&file=${file}`, { method: 'HEAD' });
  t.match(original.headers['content-disposition'], /^attachment/);
  await ask(`/api/songs/${song}/audio`, { method: 'HEAD' });
  t.same(
    calls.map(([id, options]) => [id, options.original, options.file]),
    [
      [song, true, file],
      [song, false, undefined],
    ],
  );
  t.same(failed(await ask(`/api/songs/${'0'.repeat(32)}/audio`)), [404, 'NOT_FOUND']);
  t.same(failed(await ask('/api/songs/no-id/audio')), [400, 'BAD_USAGE']);
});

t.test('the peer is told when a player goes on behind the beginning, by either address', async (t) => {
  const { ask, own } = await serve(t, core);
  const [song] = ids;
  const { json } = await own('/api/play', { method: 'POST', body: { song } });
  const calls = recordCalls(t, core, 'audio');
  for (const path of [`/api/songs/${song}/audio`, json.url as string]) {
    calls.length = 0;
    for (const range of ['bytes=0-', 'bytes= 00-9', 'bytes=1-', 'bytes=10-19', 'bytes=-5'])
      await ask(path, { method: 'HEAD', headers: { range } });
    t.same(
      calls.map(([id, { original, from = 0 }]) => [id, original, from]),
      [0, 0, 1, 10, Infinity].map((from) => [song, false, from]),
    );
  }
});

t.test('a listener who leaves ends the reading, also while nothing is read', async (t) => {
  const { server } = await serve(t, core);
  for (const kind of ['back pressure', 'a silent provider'] as const) {
    let produced = 0;
    let returned: () => void = () => {};
    const ended = new Promise<void>((resolve) => (returned = resolve));
    replaceAudio(t, core, {
      ...memorySource(Buffer.alloc(0)),
      bytes: 2 ** 40,
      read: async function* (_start, _end, signal) {
        try {
          for (;;) {
            produced += 1;
            yield Buffer.alloc(65_536);
            if (kind === 'a silent provider') await once(signal, 'abort');
          }
        } finally {
          returned();
        }
      },
    });
    const socket = connect(server.port, '127.0.0.1');
    socket.write(`GET /api/songs/${ids[0]}/audio HTTP/1.1\r\nHost: localhost\r\n\r\n`);
    await once(socket, 'readable');
    if (kind === 'back pressure') {
      // The socket is not read any further: the server has to stop by itself.
      for (let before = -1; before !== produced; await sleep(50)) before = produced;
      t.ok(produced < 400, `${produced} parts were read ahead of a listener who reads nothing`);
    }
    socket.destroy();
    await ended;
    t.pass(`${kind}: the iterator was returned`);
  }
});

t.test('who has gone before anybody looked has gone', async (t) => {
  const http = createServer().listen(0, '127.0.0.1');
  t.teardown(() => http.close());
  await once(http, 'listening');
  const socket = connect((http.address() as AddressInfo).port, '127.0.0.1');
  socket.write('GET / HTTP/1.1\r\nHost: localhost\r\n\r\n');
  const [, raw] = (await once(http, 'request')) as [IncomingMessage, ServerResponse];
  const reply = { raw } as unknown as FastifyReply;
  const early = goneSignal(reply);
  t.notOk(early.aborted);
  socket.destroy();
  await once(raw, 'close');
  t.same([early.aborted, goneSignal(reply).aborted], [true, true]);
});

t.test('a song that fails before its first byte is an answer, one that fails later is cut', async (t) => {
  const { ask } = await serve(t, core);
  const path = `/api/songs/${ids[0]}/audio`;
  const source = memorySource(Buffer.alloc(100_000));
  // oxlint-disable-next-line require-yield -- it fails before its first byte
  async function* read(): AsyncGenerator<Uint8Array> {
    throw new PeerError('SONG_UNAVAILABLE', 'no provider is alive');
  }
  replaceAudio(t, core, { ...source, read });
  const early = await ask(path, { headers: { range: 'bytes=5-' } });
  t.same(failed(early), [503, 'SONG_UNAVAILABLE']);
  t.equal(early.headers['content-range'], undefined);
  t.match(early.headers['content-type'], /json/);
  for (const fault of ['throws', 'ends', 'overflows'] as const) {
    replaceAudio(t, core, {
      ...source,
      read: async function* () {
        yield Buffer.alloc(fault === 'overflows' ? 100_001 : 10);
        if (fault === 'throws') throw new Error('disk on fire');
      },
    });
    await t.rejects(ask(path), { code: 'ECONNRESET' }, fault);
  }
  t.equal((await ask('/healthz')).status, 200, 'and the server lives');
});

t.test('a play URL plays one song for one client for half a day, and opens nothing else', async (t) => {
  const { core, ids } = await startLonePeer(t, { open: false });
  const { ask, own, advance } = await serve(t, core);
  const [song] = ids;
  replaceAudio(t, core, memorySource(Buffer.from('0123456789')));
  const calls = recordCalls(t, core, 'audio');
  const { json } = await own('/api/play', { method: 'POST', body: { song, original: true } });
  t.match(json.url, /^\/play\/[0-9a-f]{48}$/);
  t.notMatch(json.url, core.token);
  t.equal((await ask(json.url)).text, '0123456789', 'without any token');
  t.equal((await ask(json.url, { headers: { range: 'bytes=4-5' } })).text, '45', 'again, to seek');
  t.match(calls[0], [song, { original: true }]);
  const key = json.url.slice('/play/'.length);
  t.same(failed(await ask('/api/search', { headers: { authorization: `Bearer ${key}` } })), [403, 'FORBIDDEN']);
  t.same(failed(await ask(`/play/${'0'.repeat(48)}`)), [404, 'NOT_FOUND']);
  advance(PLAY_URL_LIFE_MS - 60_000);
  t.equal((await ask(json.url)).status, 200);
  advance(120_000);
  t.same(failed(await ask(json.url)), [404, 'NOT_FOUND']);
  t.same(failed(await own('/api/play', { method: 'POST', body: { song: '0'.repeat(32) } })), [404, 'NOT_FOUND']);
});

t.test('a play URL belongs to the first client that uses it', async (t) => {
  const { server } = await serve(t, core);
  const made = await fetch(`${server.url}/api/play`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ song: ids[0] }),
  });
  const { url } = (await made.json()) as { url: string };
  const statusFrom = (localAddress: string): Promise<number | undefined> =>
    new Promise((resolve, reject) => {
      request(
        { host: '127.0.0.1', port: server.port, path: url, localAddress, headers: { range: 'bytes=0-1' } },
        (answer) => {
          answer.resume();
          resolve(answer.statusCode);
        },
      )
        .on('error', reject)
        .end();
    });
  t.equal(await statusFrom('127.0.0.1'), 206);
  // All of 127/8 is loopback on Linux, on other systems only its first address.
  if (process.platform === 'linux') t.equal(await statusFrom('127.0.0.2'), 404);
  t.equal(await statusFrom('127.0.0.1'), 206);
});

t.test('with no music, the sample plays', async (t) => {
  const { ask } = await serve(t, empty.core);
  const sample = await ask('/api/sample');
  t.equal(sample.headers['content-type'], 'audio/wav');
  t.equal(sample.body.subarray(0, 4).toString(), 'RIFF');
  t.equal(sample.body.length, Number(sample.headers['content-length']));
  const rich = await serve(t, core);
  t.equal((await rich.ask('/api/sample')).status, 404);
});
