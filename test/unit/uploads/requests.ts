// The bytes of the uploads' requests, which released versions rely on.
import { deflateRawSync } from 'node:zlib';
import t from 'tap';
import { encode } from '../../../lib/codec.ts';
import type { FileId, PeerId, SongId } from '../../../lib/ids.ts';
import { done } from '../../../peer/recovery/outcome.ts';
import type { Paths } from '../../../peer/transport/paths.ts';
import { guarded, type Method } from '../../../peer/transport/requests/declared.ts';
import type { Handler } from '../../../peer/transport/stream/connection.ts';
import { handlersOf, type Receiver, remoteReceiver } from '../../../peer/features/uploads/requests.ts';

const PEER = 'aa'.repeat(16) as PeerId;
const FILE = 'bb'.repeat(16) as FileId;
const SONG = 'cc'.repeat(16) as SongId;
const REF = { id: 'u1', caller: 'anna' };
const BYTES = Buffer.from('abc');
const NAMES = { title: 'T', artist: 'A', album: 'B', albumArtist: 'C', format: 'mp3' };
const KEPT = { id: SONG, ...NAMES, bytes: 1, changedMs: 2, deletedAtMs: 3 };

interface Exchange {
  readonly call: readonly [keyof Receiver, ...unknown[]];
  readonly result: unknown;
  readonly request: readonly [method: string, params: unknown[]];
  readonly response: Buffer;
}

const exchange = (
  call: Exchange['call'],
  request: Exchange['request'],
  result: unknown,
  response: Buffer,
): Exchange => ({ call, request, result, response });
const packed = deflateRawSync;

const FOR_ANYONE = [
  exchange(['list'], ['upload-list', []], { uploads: [] }, packed('{"uploads":[]}')),
  exchange(
    ['offer', 'Anna', [{ path: 'a.mp3', bytes: 3, modifiedMs: 4 }], true],
    ['upload-offer', ['Anna', packed('[["a.mp3",3,4]]'), true]],
    null,
    packed('null'),
  ),
  exchange(
    ['act', { id: 'u1', caller: null }, 'finish'],
    ['upload', ['u1', null, 'finish']],
    { id: 'u1' },
    packed('{"id":"u1"}'),
  ),
  exchange(
    ['append', REF, { index: 1, offset: 20, bytes: BYTES }],
    ['upload-bytes', ['u1', 'anna', 1, 20, BYTES]],
    23,
    Buffer.from('23'),
  ),
  exchange(
    ['hasCompanion', SONG, FILE, false],
    ['verify-companion', [Buffer.alloc(16, 0xcc), Buffer.alloc(16, 0xbb), false]],
    true,
    packed('true'),
  ),
  exchange(['changed'], ['upload-changed', []], null, packed('null')),
];
const FOR_THE_HOUSE = [
  exchange(
    ['undo', 'u1', { isOwner: true, profile: 'anna', undoKey: 'k' }],
    ['upload-undo', ['u1', true, 'anna', 'k']],
    done(2, 1),
    packed('[2,1,null,""]'),
  ),
  exchange(['kept'], ['upload-kept', []], [KEPT], packed(JSON.stringify([KEPT]))),
  exchange(['discard', [SONG]], ['upload-discard', [packed(`["${SONG}"]`)]], undefined, packed('null')),
  exchange(['knownSongs', 'Anna', 5], ['upload-known', ['Anna', 5]], [FILE], packed(`["${FILE}"]`)),
];
const ALL = [...FOR_ANYONE, ...FOR_THE_HOUSE];

/** Connects both sides, and records the bytes between them and the calls that arrive. */
function connect({ call: [name, ...args], result }: Exchange, { isApart = false } = {}) {
  const wire: Uint8Array[] = [];
  const calls: unknown[] = [];
  const receive = async (...received: unknown[]) => {
    calls.push([name, ...received]);
    return result;
  };
  const handlers = handlersOf({ [name]: receive } as unknown as Receiver, { open: false });
  const send = async (method: string, params: unknown) => {
    wire.push(encode([method, params]));
    return guarded(handlers.get(method) as Method, () => isApart)(params, { peer: PEER } as Parameters<Handler>[1]);
  };
  const link = {
    async requestBytes(method: string, params: unknown) {
      const reply = await send(method, params);
      if (reply.kind === 'bytes') wire.push(reply.bytes);
      return wire[1];
    },
    async *requestStream(method: string, params: unknown) {
      const reply = await send(method, params);
      if (reply.kind === 'stream') for await (const frame of reply.frames) wire.push(frame);
      yield* wire.slice(1);
    },
  };
  const paths = { chunkLink: () => link, sync: (_: PeerId, work: (link: unknown) => unknown) => work(link) };
  const remote = remoteReceiver(PEER, paths as unknown as Paths);
  return { wire, calls, send, ask: (): Promise<unknown> => Reflect.apply(remote[name], remote, args) };
}

t.test('requests and responses have the released bytes', async (t) => {
  for (const one of ALL) {
    const { wire, calls, ask } = connect(one);
    t.strictSame(await ask(), one.result);
    t.strictSame(calls, [one.call]);
    t.same(wire, [encode(one.request), one.response], one.request[0]);
  }
});

t.test('a computer of another house cannot undo uploads or see their songs', async (t) => {
  for (const one of FOR_THE_HOUSE) {
    const { calls, ask } = connect(one, { isApart: true });
    await t.rejects(ask(), { code: 'FORBIDDEN' });
    t.strictSame(calls, []);
  }
  for (const one of FOR_ANYONE) t.strictSame(await connect(one, { isApart: true }).ask(), one.result);
});

t.test("malformed parameters are refused, and a newer version's extra ones are ignored", async (t) => {
  for (const one of ALL) {
    const [method, params] = one.request;
    const { calls, send } = connect(one);
    await t.rejects(send(method, 'text'), { code: 'BAD_MESSAGE' });
    if (params.length > 0) await t.rejects(send(method, params.with(0, -1)), { code: 'BAD_MESSAGE' });
    await send(method, [...params, 'more']);
    t.strictSame(calls, [one.call]);
  }
});

t.test("in an open house, another computer can't delete the files of undone uploads", async (t) => {
  const discarded: SongId[] = [];
  const receiver = { discard: async (songs: SongId[]) => void discarded.push(...songs) } as unknown as Receiver;
  for (const open of [true, false]) {
    const { handler } = handlersOf(receiver, { open }).get('upload-discard') as Method;
    await handler([packed(`["${SONG}"]`)], { peer: PEER } as Parameters<Handler>[1]);
    t.strictSame(discarded, open ? [] : [SONG]);
  }
});
