// Change notifications and the event log over HTTP.
import { once } from 'node:events';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import t from 'tap';
import type { ApiEvent } from '../../../lib/api/events.ts';
import type { EventJson } from '../../../lib/api/log.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import type { SongId } from '../../../lib/ids.ts';
import { addAnnasData } from '../../fixtures/houses/annas-data.ts';
import { type Answer, failed, serve } from '../../fixtures/houses/http-server.ts';
import { startLonePeer } from '../../fixtures/houses/lone-peer.ts';
import { ANNAS_PLAYLIST } from '../../fixtures/parts/people.ts';
import { replace } from '../../fixtures/replace.ts';
import { scriptLog } from '../../fixtures/parts/scripted-log.ts';

const kitchen = await startLonePeer(t);
const { core, ids } = kitchen;
await addAnnasData(kitchen);

t.test('pages hear of changes, bursts as few events, and the last one always', async (t) => {
  const listeners = new Set<(event: ApiEvent) => void>();
  const emit = (event: ApiEvent): void => listeners.forEach((listener) => listener(event));
  // The peer's own events would disturb the count.
  replace(t, core, 'onEvent', (listener) => {
    listeners.add(listener);
    return () => listeners.delete(listener);
  });
  const { server } = await serve(t, core);
  t.equal(listeners.size, 0);
  const gone = new AbortController();
  const answer = await fetch(`${server.url}/api/events`, { signal: gone.signal });
  t.match(answer.headers.get('content-type'), /^text\/event-stream/);
  const reader = (answer.body as ReadableStream<Uint8Array<ArrayBuffer>>)
    .pipeThrough(new TextDecoderStream())
    .getReader();
  let heard = '';
  const until = async (text: RegExp): Promise<void> => {
    while (!text.test(heard)) heard += (await reader.read()).value ?? '';
  };
  await until(/retry: \d+\n\n/);
  t.equal(listeners.size, 2, 'one sends the events, and one would end the response if the computer were closed');
  for (let i = 0; i < 1_000; i++) emit({ kind: 'catalog' });
  emit({ kind: 'members' });
  await until(/event: members\ndata: \{\}\n\n/);
  await until(/(event: catalog\n[^]*){2}/);
  t.equal(heard.match(/event: catalog/g)?.length, 2, 'the first and the last of a thousand');
  gone.abort();
  while (listeners.size > 0) await sleep(5);
  t.pass('nobody follows, nothing is listened to');
});

t.test('the event log is read in pages, each from where the last one ended, or from its end', async (t) => {
  const { ask } = await serve(t, core);
  const log = scriptLog(t, core);
  t.same((await ask('/api/log')).json, { events: [], next: null, settled: 0 });
  const songOf = (i: number): string => i.toString(16).padStart(32, '0');
  for (let i = 1; i <= 25; i++) log.add(i, `star/anna/song/${songOf(i)}`);
  log.settledTime = 24;
  const lamports = ({ json }: Answer): number[] => json.events.map((event: { lamport: number }) => event.lamport);
  const first = await ask('/api/log?limit=20');
  t.same(
    lamports(first),
    Array.from({ length: 20 }, (_, i) => i + 1),
  );
  const rest = await ask(`/api/log?limit=20&after=${first.json.next}`);
  t.same(lamports(rest), [21, 22, 23, 24, 25]);
  t.same(
    rest.json.events.map((event: { settled: boolean }) => event.settled),
    [true, true, true, true, false],
  );
  t.match(rest.json.events[0], {
    origin: /^[0-9a-f]{32}$/,
    epoch: /^[0-9a-f]{16}$/,
    seq: 21,
    at: null,
    kind: 'star',
    key: `star/anna/song/${songOf(21)}`,
    profile: 'anna',
    song: songOf(21),
    name: 'kitchen',
  });
  const none = await ask(`/api/log?after=${rest.json.next}`);
  t.same(
    none.json,
    { events: [], next: rest.json.next, settled: 24 },
    'whoever asks again goes on from the same place',
  );
  t.same(lamports(await ask('/api/log?last=3')), [23, 24, 25]);
  for (const query of [
    'after=7',
    `after=${'0'.repeat(70)}`,
    'limit=0',
    'limit=1001',
    'last=0',
    'last=1001',
    'last=3&limit=3',
    `last=3&after=${first.json.next}`,
    `before=${first.json.next}`,
    'kinds=star',
    'last=3&kinds=Star',
    'last=3&kinds=',
    'last=3&peer=kitchen',
    'last=3&profile=%00',
  ]) {
    t.same(failed(await ask(`/api/log?${query}`)), [400, 'BAD_USAGE'], query.slice(0, 20));
  }
});

t.test('the event log tells on request what the things in it are called', async (t) => {
  const { ask } = await serve(t, core);
  const log = scriptLog(t, core);
  const song = ids[0] as SongId;
  log.add(1, `star/anna/song/${song}`);
  log.add(2, `item/${ANNAS_PLAYLIST}/${'1'.repeat(16)}`);
  log.add(3, `forget/${core.id}`);
  log.add(4, `star/nobody/song/${'0'.repeat(32)}`);
  const names = async (query: string): Promise<unknown[]> =>
    (await ask(`/api/log?${query}`)).json.events.map((event: EventJson) => event.names);
  const { title, album, albumId } = (await core.songs.get(song)) as SongJson;
  t.same(await names('last=4&names=true'), [
    { song: title, album, albumId, profile: 'Anna' },
    { playlist: 'Road trip' },
    { peer: 'kitchen' },
    {},
  ]);
  t.same(await names('last=1'), [undefined]);
});

t.test(
  'whoever follows the log gets every event, however many and however slowly it reads, and late ones too',
  async (t) => {
    const { server } = await serve(t, core);
    const log = scriptLog(t, core);
    const gone = new AbortController();
    const answer = await fetch(`${server.url}/api/log/follow`, { signal: gone.signal });
    t.match(answer.headers.get('content-type'), /^text\/event-stream/);
    t.equal(log.followers.size, 1, 'the peer is listened to as soon as it answers');
    // more than the sockets hold, so that the follower's queue has to wait for its reader
    const many = 20_000;
    for (let i = 1; i <= many; i++) log.add(i + 1, `star/anna/song/${i}`);
    log.add(1, 'star/ben/song/late');
    const reader = (answer.body as ReadableStream<Uint8Array<ArrayBuffer>>)
      .pipeThrough(new TextDecoderStream())
      .getReader();
    const parts: string[] = [];
    while (!parts.slice(-2).join('').includes('late')) parts.push((await reader.read()).value ?? '');
    const lamports = [...parts.join('').matchAll(/^data: (.*)$/gm)].map(
      ([, json]) => JSON.parse(json as string).lamport as number,
    );
    t.same(lamports, [...Array.from({ length: many }, (_, i) => i + 2), 1]);
    gone.abort();
    while (log.followers.size > 0) await sleep(5);
  },
);

t.test('a follower that reads nothing is cut off, and one of another network too', async (t) => {
  const { server } = await serve(t, core);
  const log = scriptLog(t, core);
  const socket = connect(server.port, '127.0.0.1');
  socket.write('GET /api/log/follow HTTP/1.1\r\nHost: localhost\r\n\r\n');
  await once(socket, 'readable');
  const event = () => ({ key: 'x'.repeat(200) }) as unknown as EventJson;
  const some = Array.from({ length: 1_000 }, () => event);
  for (let i = 0; i < 100 && log.followers.size > 0; i++) {
    for (const follower of log.followers) follower.came(some);
    await sleep(1);
  }
  while (log.followers.size > 0) await sleep(5);
  socket.destroy();
  const answer = await fetch(`${server.url}/api/log/follow`);
  for (const follower of log.followers) follower.over();
  t.match(await answer.text(), /^retry/, 'it ends');
  t.equal(log.followers.size, 0);
});
