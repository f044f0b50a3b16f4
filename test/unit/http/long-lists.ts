// Long lists are made while they are sent, and give the same text as if they had been written at once.
import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { setImmediate } from 'node:timers/promises';
import * as fc from 'fast-check';
import fastify, { type FastifyReply } from 'fastify';
import t, { type Test } from 'tap';
import { LazyList } from '../../../lib/collections/lazy-list.ts';
import { apiBodyOf, bodyOf, TextStream } from '../../../peer/http/body/body.ts';
import { compressResponse } from '../../../peer/http/server/compression.ts';
import { jsonParts, type Part, Written } from '../../../peer/http/body/parts.ts';
import { xmlElementOf, xmlParts } from '../../../peer/http/subsonic/format/xml.ts';

const REPLY = { request: { method: 'GET' } } as FastifyReply;
const LINE = 'x'.repeat(1_000);

const numbers = (length: number): number[] => Array.from({ length }, (_, i) => i);

async function textOf(parts: readonly Part[]): Promise<string> {
  const body = await bodyOf(parts, REPLY, () => undefined);
  return body instanceof TextStream ? text(body) : body.toString();
}

/** The path is one whose responses are compressed. */
async function serve(t: Test, list: LazyList<unknown>) {
  const server = fastify({ forceCloseConnections: true }).addHook('onSend', compressResponse);
  const logged: unknown[] = [];
  server.get('/rest/list', (_request, reply) => apiBodyOf({ list }, reply, (_event, facts) => void logged.push(facts)));
  const url = `${await server.listen({ host: '127.0.0.1', port: 0 })}/rest/list`;
  t.teardown(() => server.close());

  const request = (coding = 'identity'): Promise<IncomingMessage> =>
    new Promise((resolve, reject) => get(url, { headers: { 'accept-encoding': coding } }, resolve).on('error', reject));
  return { server: server.server, request, logged };
}

t.test('lazy lists and long arrays are written like any array, whichever items are left out', async (t) => {
  const lists = fc.record({
    length: fc.nat(400),
    keptEvery: fc.integer({ min: 1, max: 90 }),
    name: fc.string({ unit: 'binary' }),
  });
  await fc.assert(
    fc.property(lists, async ({ length, keptEvery, name }) => {
      const itemsOf = (some: readonly number[]): object[] =>
        some.filter((i) => (i + 1) % keptEvery === 0).map((id) => ({ id, name, text: LINE, genres: [{ name }] }));
      const around = (song: unknown) => ({ result: { none: undefined, song, count: length, id: numbers(length) } });
      const whole = around(itemsOf(numbers(length)));
      const lazy = around(LazyList.from(numbers(length)).mapSlices(itemsOf));

      const xml = await textOf(xmlParts('response', lazy));
      const isSameXml = xml.endsWith(`">${xmlElementOf('result', whole.result)}</response>`);
      return isSameXml && (await textOf(jsonParts(lazy))) === JSON.stringify(whole);
    }),
    { numRuns: 60 },
  );
  t.pass();
});

t.test('text that was written earlier is sent as it is', async (t) => {
  const entries = numbers(200).map((i) => Buffer.from(`${i === 0 ? '' : ','}"é${LINE}"`));
  const json = await textOf(jsonParts({ index: new Written(['[', ...entries, ']']), after: 1 }));
  t.equal(json, JSON.stringify({ index: entries.map(() => `é${LINE}`), after: 1 }));
});

t.test('other work gets turns while a list is made, even if all its items are left out', async (t) => {
  let made = 0;
  const list = LazyList.from(numbers(5_000)).mapSlices((some) => {
    made += some.length;
    return [];
  });
  const json = textOf(jsonParts(list));
  await setImmediate();
  t.ok(made < 500);
  t.equal(await json, '[]');
});

t.test('a short list is sent with its length', async (t) => {
  const response = await (await serve(t, LazyList.from(numbers(3)))).request();
  t.match(response.headers, { 'content-length': '16', 'content-type': 'application/json; charset=utf-8' });
  t.equal(await text(response), '{"list":[0,1,2]}');
});

for (const coding of ['identity', 'gzip']) {
  t.test(`a list waits for its client, and ends when that leaves (${coding})`, async (t) => {
    const length = 200_000;
    let made = 0;
    const list = LazyList.from(numbers(length)).map(() => `${made++} ${LINE}`);
    const { server, request } = await serve(t, list);
    const closed = once(server, 'request').then(([, response]) => once(response, 'close'));
    const turns = async (count: number): Promise<void> => {
      while (count-- > 0) await setImmediate();
    };

    const response = await request(coding);
    // Enough for the whole list, if nothing held it back. Compressed, all of it would fit into the socket's buffers.
    if (coding === 'identity') await turns(length / 32);
    response.destroy();
    await closed;
    await turns(length / 32);
    t.ok(made < length / 2, `${made} items were made`);
  });

  t.test(`an early failure is answered as an error, and a late one breaks the connection (${coding})`, async (t) => {
    let failingItem = 10;
    const list = LazyList.from(numbers(5_000)).map((i) => {
      if (i === failingItem) throw new Error('failed');
      return LINE;
    });
    const { request, logged } = await serve(t, list);
    t.equal((await request(coding)).statusCode, 500);

    for (failingItem of [100, 4_000]) await t.rejects(request(coding).then(text), { code: 'ECONNRESET' });
    t.match(logged, [{ why: 'failed' }, { why: 'failed' }], 'the late ones are logged');
  });
}
