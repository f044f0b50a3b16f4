// Large deltas in parts: interruptions at every stage, senders that change, and long vectors.
import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import { encode } from '../../../lib/codec.ts';
import { codeOf, PeerError } from '../../../lib/errors.ts';
import { type EpochId, idToBytes, type PeerId, randomEpochId, randomId } from '../../../lib/ids.ts';
import { EPOCHS_PER_FRAME_MAX, PART_POSITIONS_MAX, VALUE_BYTES_MAX } from '../../../lib/limits.ts';
import type { Operation } from '../../../lib/protocol/operation.ts';
import { BUCKET_HASHES_BYTES } from '../../../lib/protocol/vector-buckets.ts';
import { EMPTY_VECTOR } from '../../../lib/protocol/vector.ts';
import { integerBetween, seededRandom } from '../../../lib/random.ts';
import { type AskForPart, partFrames } from '../../../peer/replication/parts.ts';
import { Replica } from '../../../peer/replication/replica.ts';
import { pullFrom, syncHandlers } from '../../../peer/replication/sync.ts';
import { IN_MEMORY_OPERATIONS, LAGGING_ATTEMPTS_MAX } from '../../../peer/replication/transfers.ts';
import type { SyncLink } from '../../../peer/transport/paths.ts';
import type { RequestContext } from '../../../peer/transport/stream/connection.ts';
import { BODY_BYTES_MAX } from '../../../peer/transport/stream/frame.ts';
import type { OperationBatch } from '../../../storage/operation-batch.ts';
import { OperationStore } from '../../../storage/operation-store.ts';
import { openReplica, type OpenReplica, pullAll, replicaOptions } from '../../fixtures/replica.ts';
import { seed } from '../../fixtures/effort.ts';

class FailingStore extends OperationStore {
  refuses: (batch: OperationBatch) => boolean = () => false;

  override async commit(batch: OperationBatch): Promise<void> {
    if (this.refuses(batch)) throw new PeerError('DISK_FULL', 'the disk is full');
    await super.commit(batch);
  }
}

type Side = OpenReplica<FailingStore>;
const open = (t: Test): Promise<Side> => openReplica(t, FailingStore);
const changes = (count: number) => Array.from({ length: count }, (_, i) => ({ key: `k${i}`, value: Buffer.from('.') }));
const partsFolder = ({ database }: Side): string => join(dirname(database.location), 'aside', 'home.parts');
const filesOf = (side: Side): Promise<string[]> => readdir(partsFolder(side)).catch(() => []);
const stateOf = ({ replica }: Side): unknown => [replica.digest, Buffer.from(replica.root).toString('hex')];

async function restart(t: Test, side: Side): Promise<Side> {
  await side.replica.close();
  const store = new FailingStore(side.database, 'home');
  const replica = await Replica.open(replicaOptions(side.self, store));
  t.teardown(() => replica.close());
  return { ...side, store, replica };
}

/** Asks `from` for parts, and loses the connection after that many frames. */
function partsOf(from: Side, frames = Infinity): AskForPart {
  let left = frames;
  return async function* (params) {
    for await (const frame of partFrames(from.replica, params)) {
      if (left-- <= 0) throw new PeerError('CONNECTION_LOST', 'lost');
      yield frame;
    }
  };
}

const fetch = ({ replica: { transfers } }: Side, origin: PeerId, ask: AskForPart, positions = 4): Promise<number> =>
  transfers.exclusively(origin, () => transfers.fetch(origin, ask, positions));

/** A connection with the real limit on frames, which counts its traffic. */
function linkTo(side: Side): SyncLink & { bytes: number; methods: string[] } {
  const handlers = syncHandlers(side.replica, { behind: () => undefined, asked: () => undefined });
  const count = (frame: Uint8Array): Uint8Array => {
    if (frame.byteLength > BODY_BYTES_MAX) throw new Error('a frame is too large');
    link.bytes += frame.byteLength;
    return frame;
  };
  const link = {
    bytes: 0,
    methods: [] as string[],
    request: () => Promise.reject(new Error('a pull only uses streams')),
    notify: () => undefined,
    async *requestStream(method: string, params: unknown) {
      link.methods.push(method);
      count(encode([method, params]));
      const reply = await handlers.get(method)?.(params, {} as RequestContext);
      if (reply?.kind !== 'stream') throw new Error('not a stream');
      for await (const frame of reply.frames) yield count(frame);
    },
  };
  return link;
}

/** Gives `side` one operation in each of that many new epochs of `origin`. */
async function addEpochs({ replica }: Side, origin: PeerId, count: number): Promise<EpochId[]> {
  const { time } = replica.clock;
  const operations = Array.from({ length: count }, (_, i): Operation => {
    return { origin, epoch: randomEpochId(), seq: 1, lamport: time + i + 1, key: `k${i % 100}`, value: encode(i) };
  });
  const vector = new Map(operations.map(({ epoch }) => [epoch, 1]));
  await replica.apply({ origin, base: EMPTY_VECTOR, vector, operations }, null);
  return [...vector.keys()];
}

t.test('a transfer that is cut after any frame claims nothing, and resumes after a restart', async (t) => {
  const ann = await open(t);
  await ann.replica.write(changes(16));
  // The vector takes two frames, and each of the four parts takes two more.
  for (let frames = 0; frames < 10; frames++) {
    let ben = await open(t);
    const before = stateOf(ben);
    await t.rejects(fetch(ben, ann.self, partsOf(ann, frames)), { code: 'CONNECTION_LOST' });
    t.same(stateOf(ben), before);
    ben = await restart(t, ben);
    const partsLeft = 4 - Math.max(0, Math.floor(frames / 2) - 1);
    t.equal(await fetch(ben, ann.self, partsOf(ann, 2 * partsLeft + (partsLeft === 4 ? 2 : 0))), 16, 'nothing twice');
    t.same([stateOf(ben), await filesOf(ben)], [stateOf(ann), []]);
  }
});

t.test('progress continues from where the transfer was interrupted', async (t) => {
  const ann = await open(t);
  await ann.replica.write(changes(16));
  let ben = await open(t);
  await t.rejects(fetch(ben, ann.self, partsOf(ann, 6)));
  ben = await restart(t, ben);
  const seen: unknown[] = [];
  await fetch(ben, ann.self, (params) => {
    seen.push(ben.replica.transfers.progress);
    return partsOf(ann)(params);
  });
  t.same(
    seen,
    [8, 12].map((done) => ({ origin: ann.self, stage: 'receiving', done, total: 16 })),
  );
  t.equal(ben.replica.transfers.progress, null);
});

t.test('a file that is truncated or damaged anywhere only costs the parts after that point', async (t) => {
  const ann = await open(t);
  await ann.replica.write(changes(16));
  for (const share of [0, 0.05, 0.3, 0.6, 0.99]) {
    for (const damage of ['truncated', 'changed']) {
      let ben = await open(t);
      await t.rejects(fetch(ben, ann.self, partsOf(ann, 8)));
      const path = join(partsFolder(ben), (await filesOf(ben))[0] as string);
      const bytes = await readFile(path);
      const at = Math.floor(share * bytes.length);
      bytes.writeUInt8(bytes.readUInt8(at) ^ 1, at);
      await writeFile(path, damage === 'truncated' ? bytes.subarray(0, at) : bytes);
      ben = await restart(t, ben);
      t.equal(await fetch(ben, ann.self, partsOf(ann)), 16);
      t.same(stateOf(ben), stateOf(ann), `${damage} at byte ${at}`);
    }
  }
});

t.test('a merge that is interrupted at any piece finishes after a restart without the sender', async (t) => {
  const ann = await open(t);
  await ann.replica.write(changes(5_000));
  for (const piece of [1, 2, undefined]) {
    let ben = await open(t);
    ben.store.refuses = ({ merging }) => merging?.done === piece;
    await t.rejects(fetch(ben, ann.self, partsOf(ann), 700), { code: 'DISK_FULL' });
    ben = await restart(t, ben);
    t.match(ben.replica.transfers.progress, { stage: 'saving', total: 5_000 });
    await t.rejects(fetch(ben, ann.self, partsOf(ann)), { code: 'BUSY' }, 'it is not fetched a second time');
    ben.replica.feed({ kind: 'started' });
    await ben.replica.settled();
    t.same([stateOf(ben), ben.replica.salvaged, await filesOf(ben)], [stateOf(ann), null, []]);
  }
});

t.test('a partly merged file that is gone is noticed, and the origin is fetched again', async (t) => {
  const ann = await open(t);
  await ann.replica.write(changes(5_000).map(({ key, value }) => ({ key: `holding/${key}`, value })));
  let ben = await open(t);
  ben.store.refuses = ({ merging }) => merging?.done === 2;
  await t.rejects(pullFrom(ben.replica, linkTo(ann), null), { code: 'DISK_FULL' });
  await rm(partsFolder(ben), { recursive: true });
  ben = await restart(t, ben);
  t.ok(ben.replica.salvaged);
  await pullFrom(ben.replica, linkTo(ann), null);
  t.same(stateOf(ben), stateOf(ann));
});

t.test('parts from different moments and peers add up to what the last sender holds', async (t) => {
  t.comment(`SEED=${seed}`);
  const random = seededRandom(seed);
  const upTo = (most: number): number => integerBetween(random, 0, most);
  for (let round = 0; round < 8; round++) {
    let ann = await open(t);
    let ben = await open(t);
    const cat = await open(t);
    const write = async (): Promise<void> => {
      const keys = new Set(Array.from({ length: 1 + upTo(5) }, () => `k${upTo(30)}${upTo(9) === 0 ? '🎵' : ''}`));
      await ann.replica.write([...keys].map((key) => ({ key, value: upTo(4) === 0 ? null : encode(upTo(999)) })));
    };
    for (let step = 0; step < 25; step++) {
      await write();
      if (upTo(3) === 0) ann = await restart(t, ann);
      if (upTo(3) === 0) ben = await restart(t, ben);
      if (upTo(2) === 0) await pullAll(cat.replica, ann.replica);
      if (step < 5) continue;
      const sender = upTo(1) === 0 ? ann : cat;
      const ask = partsOf(sender, upTo(14));
      try {
        await fetch(ben, ann.self, async function* (params) {
          if (upTo(3) === 0) await write();
          yield* ask(params);
        });
      } catch (error) {
        if (codeOf(error) !== 'BUSY' && codeOf(error) !== 'CONNECTION_LOST') throw error;
      }
      for (const other of [ann, cat])
        if (Buffer.compare(other.replica.root, ben.replica.root) === 0)
          t.equal(ben.replica.digest, other.replica.digest);
    }
    await fetch(ben, ann.self, partsOf(ann));
    t.same(stateOf(ben), stateOf(ann));
  }
});

t.test('a sender that lags behind the parts cannot finish them, but takes over if no other does', async (t) => {
  const ann = await open(t);
  const ben = await open(t);
  const cat = await open(t);
  await ann.replica.write(changes(16));
  await pullAll(cat.replica, ann.replica);
  // The first part now leaves out k0, which cat still holds in its old place.
  await ann.replica.write(changes(1));
  await t.rejects(fetch(ben, ann.self, partsOf(ann, 6)));
  for (let i = 0; i < LAGGING_ATTEMPTS_MAX; i++) await t.rejects(fetch(ben, ann.self, partsOf(cat)), { code: 'BUSY' });
  await fetch(ben, ann.self, partsOf(cat));
  t.same(stateOf(ben), stateOf(cat));
});

t.test('parts are discarded once the operations that they build on are gone', async (t) => {
  const ann = await open(t);
  let ben = await open(t);
  await ann.replica.write(changes(3));
  await pullAll(ben.replica, ann.replica);
  await ann.replica.write(changes(20).slice(3));
  await t.rejects(fetch(ben, ann.self, partsOf(ann, 6)));
  await ben.store.commit({ puts: [], superseded: [], heads: [], digest: new Uint8Array(32), lamport: 9, drop: true });
  ben = await restart(t, ben);
  t.equal(await fetch(ben, ann.self, partsOf(ann)), 20);
  t.same(stateOf(ben), stateOf(ann));
});

t.test('a pull uses parts only for a delta with many operations or large values', async (t) => {
  const ann = await open(t);
  const ben = await open(t);
  await ann.replica.write(changes(IN_MEMORY_OPERATIONS));
  const small = linkTo(ann);
  await pullFrom(ben.replica, small, ann.self);
  t.same(small.methods, ['sync.delta']);
  await ann.replica.write(changes(IN_MEMORY_OPERATIONS + 1));
  const large = linkTo(ann);
  await pullFrom(ben.replica, large, ann.self);
  t.same([large.methods, stateOf(ben)], [['sync.delta', 'sync.part', 'sync.part'], stateOf(ann)]);

  await ann.replica.write(changes(500).map(({ key }) => ({ key, value: new Uint8Array(VALUE_BYTES_MAX) })));
  const heavy = linkTo(ann);
  await pullFrom(ben.replica, heavy, ann.self);
  t.same([heavy.methods.slice(0, 2), stateOf(ben)], [['sync.delta', 'sync.part'], stateOf(ann)]);
});

t.test('an origin with more epochs than fit a frame syncs, and later changes cost little', async (t) => {
  const ann = await open(t);
  let ben = await open(t);
  const origin = randomId<PeerId>();
  const [epoch] = (await addEpochs(ann, origin, 3 * EPOCHS_PER_FRAME_MAX)) as [EpochId];
  await t.rejects(fetch(ben, origin, partsOf(ann, 8), 100), { code: 'CONNECTION_LOST' });
  t.match(await pullFrom(ben.replica, linkTo(ann), null), { whole: true });
  ben = await restart(t, ben);
  t.same(stateOf(ben), stateOf(ann));

  await ann.replica.append([{ origin, epoch, seq: 2, lamport: 99_999, key: 'late', value: null }]);
  await addEpochs(ann, origin, 1);
  const link = linkTo(ann);
  t.same(await pullFrom(ben.replica, link, null), { operations: 2, whole: true });
  t.same(stateOf(ben), stateOf(ann));
  t.ok(link.bytes < 30_000, `${link.bytes} bytes`);
});

t.test('malformed requests and parts are refused, and change nothing', async (t) => {
  const ann = await open(t);
  const ben = await open(t);
  await ann.replica.write(changes(8));
  const origin = idToBytes(ann.self);
  const hashes = new Uint8Array(BUCKET_HASHES_BYTES);
  const requests = [[], [origin, hashes.subarray(1), [], 1], [origin, hashes, [[1, 1]], 1]];
  for (const params of [...requests, [origin, hashes, [], PART_POSITIONS_MAX + 1]])
    await t.rejects(partFrames(ann.replica, params).next(), { code: 'BAD_MESSAGE' });
  const epoch = idToBytes(randomEpochId());
  const answers = [[], [[[0], 1]], [[[0], 1], []], [[[], 0], []], [[[], 0], [[epoch, 1, 1, 'k', null]]]];
  for (const frames of answers) {
    const ask: AskForPart = async function* () {
      yield* frames.map(encode);
    };
    await t.rejects(fetch(ben, ann.self, ask), { code: 'BAD_MESSAGE' });
  }
  t.same([ben.replica.origins.size, await filesOf(ben)], [0, []]);
});
