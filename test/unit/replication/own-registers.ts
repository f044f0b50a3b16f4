// What this machine says that it shares, against what is on its disk: a real file store, a real replica.
import t, { type Test } from 'tap';
import { PeerError } from '../../../lib/errors.ts';
import { type PayloadId, type PeerId, randomEpochId, randomId, type SongId } from '../../../lib/ids.ts';
import { LEAVING_KEY, LEAVING_VALUE } from '../../../lib/protocol/leaving.ts';
import type { Operation } from '../../../lib/protocol/operation.ts';
import { copyKey, decodeHolding, descriptionKey, encodeHolding, type FileDescription, holdingKey, parseDescriptionKey } from '../../../lib/music/song.ts';
import { soundKey } from '../../../lib/music/audio-features.ts';
import { SHARED_BACKUPS, SHARED_BACKUPS_KEY } from '../../../lib/protocol/shared-backups.ts';
import { systemClock } from '../../../lib/time.ts';
import { OwnRegisters } from '../../../peer/replication/own-registers.ts';
import { FileStore } from '../../../storage/file-store.ts';
import { OperationStore } from '../../../storage/operation-store.ts';
import { describeFile } from '../../fixtures/description.ts';
import { openReplica, type OpenReplica } from '../../fixtures/replica.ts';
import { putFile } from '../../fixtures/file-store.ts';

interface Machine extends OpenReplica<OperationStore> {
  readonly files: InterruptedFiles;
  readonly ownRegisters: OwnRegisters;
  /** As the next start of the program has it. */
  readonly start: (options?: { readonly onCopyGone?: (payload: PayloadId) => void; readonly onError?: (error: unknown) => void }) => OwnRegisters;
  /** Payloads that are whole in the cache. */
  readonly cache: Set<PayloadId>;
  /** How many operations this machine ever wrote. */
  writes(): number;
  /** A path gets this file. */
  put(path: string, description: FileDescription, tracks?: readonly FileDescription[]): Promise<void>;
  /** What the machine says, by key: a song's title, 'cached', or 'deleted'. */
  says(): Promise<Record<string, string>>;
}

/** Lets something happen when a reconciliation has read the files and not yet the registers. */
class InterruptedFiles extends FileStore {
  meanwhile: () => Promise<void> = async () => undefined;

  override async *holdings(): ReturnType<FileStore['holdings']> {
    yield* super.holdings();
    await this.meanwhile();
  }
}

async function machine(t: Test): Promise<Machine> {
  const disk = await openReplica(t, OperationStore);
  const { database, store, replica, self } = disk;
  const files = new InterruptedFiles(database);
  const cache = new Set<PayloadId>();
  const start: Machine['start'] = ({ onCopyGone = () => undefined, onError = (error: unknown) => t.fail(String(error)) } = {}) =>
    new OwnRegisters({ replica, store, files, clock: systemClock, copies: () => [...cache].map((payload) => [payload, []] as const), onCopyGone, hasCopyElsewhere: async () => true, onError });
  const ownRegisters = start();
  const shown = ({ key, value }: Operation): string => {
    const ids = parseDescriptionKey(key);
    if (!value) return 'deleted';
    return ids ? decodeHolding(ids, value).tags.title : 'cached';
  };
  return {
    ...disk,
    files,
    ownRegisters,
    start,
    cache,
    writes: () => replica.head?.seq ?? 0,
    put: (path, description, tracks) => putFile(files, { path, sizeBytes: 100, mtimeMs: 1, ctimeMs: 1, readAs: '', disk: '', inode: 1, problem: null, description, ...(tracks && { cue: { tracks, problems: [] } }) }, Buffer.alloc(32)),
    async says() {
      const said: Record<string, string> = {};
      for (const prefix of ['holding/', 'copy/']) {
        for await (const some of store.registers(prefix)) for (const one of some) if (one.origin === self) said[one.key] = shown(one);
      }
      return said;
    },
  };
}

const keyOf = ({ song, file }: FileDescription): string => holdingKey(song, file);
const goneKeyOf = (description: FileDescription): string => descriptionKey({ ...description, goneAtMs: 0 });

const tracksOf = (whole: FileDescription, count: number): FileDescription[] =>
  Array.from({ length: count }, (_, i) => ({
    ...whole,
    tags: { ...whole.tags, title: `track ${i + 1}` },
    excerpt: { index: i + 1, startFrames: i, endFrames: i + 1 < count ? i + 1 : null },
  }));

t.test('reconciling writes what is missing, corrects what is wrong, removes what is gone, and nothing else', async (t) => {
  const { replica, ownRegisters, cache, put, writes, says } = await machine(t);
  const [equal, missing, gone, retagged] = ['equal', 'missing', 'gone', 'old tags'].map((title) => describeFile({ title })) as [FileDescription, FileDescription, FileDescription, FileDescription];
  const [kept, dropped, fresh] = [randomId<PayloadId>(), randomId<PayloadId>(), randomId<PayloadId>()];
  for (const one of [equal, gone, retagged]) ownRegisters.found(one);
  for (const payload of [kept, dropped]) ownRegisters.cached(payload, []);
  await ownRegisters.settled();
  t.equal(writes(), 5);

  const right = { ...retagged, tags: { ...retagged.tags, title: 'new tags' } };
  await put('/music/equal', equal);
  await put('/music/missing', missing);
  await put('/music/retagged', right);
  cache.add(kept).add(fresh);
  await ownRegisters.reconcile();
  t.same(await says(), {
    [keyOf(equal)]: 'equal',
    [keyOf(missing)]: 'missing',
    [keyOf(gone)]: 'deleted',
    [goneKeyOf(gone)]: 'gone',
    [keyOf(right)]: 'new tags',
    [copyKey(kept)]: 'cached',
    [copyKey(dropped)]: 'deleted',
    [copyKey(fresh)]: 'cached',
  });
  t.equal(writes(), 5 + 6, 'one operation for each difference, and one record');

  const { digest } = replica;
  await ownRegisters.reconcile();
  t.equal(writes(), 11, 'when all is equal, deletions too, nothing is written');
  t.equal(replica.digest, digest);
});

t.test('sounds and mixes below `holding/` are no files, and stay', async (t) => {
  const { replica, ownRegisters, store, self } = await machine(t);
  const keys = [soundKey(randomId<SongId>()), 'holding/mix/anna/0'];
  await replica.write(keys.map((key) => ({ key, value: new Uint8Array([1]) })));
  await ownRegisters.reconcile();
  for (const operation of await store.held(keys.map((key) => ({ origin: self, key })))) t.ok(operation?.value, 'it is there');
});

t.test('copies are corrected before the first heartbeat, whereas files wait for the scan, and leaving lasts', async (t) => {
  const { ownRegisters, start, store, self, cache, put, says } = await machine(t);
  const file = describeFile({ title: 'not looked at yet' });
  const [wiped, kept] = [randomId<PayloadId>(), randomId<PayloadId>()];
  ownRegisters.found(file);
  ownRegisters.cached(wiped, []);
  await ownRegisters.settled();
  await ownRegisters.setLeaving(true);
  cache.add(kept);
  const gone: PayloadId[] = [];
  const again = start({ onCopyGone: (payload) => gone.push(payload) });
  await again.reconcileCopies();
  t.same(await says(), { [keyOf(file)]: 'not looked at yet', [copyKey(wiped)]: 'deleted', [copyKey(kept)]: 'cached' });
  const isLeaving = async () => (await store.held([{ origin: self, key: LEAVING_KEY }]))[0]?.value != null;
  t.ok(await isLeaving());
  t.same(gone, [wiped]);
  await put('/music/a.mp3', file);
  await again.reconcile();
  t.same([again.leaving, await isLeaving()], [true, true]);
});

t.test('a file that came back is shared again', async (t) => {
  const { ownRegisters, put, says } = await machine(t);
  const file = describeFile({ title: 'back' });
  ownRegisters.found(file);
  await ownRegisters.settled();
  await ownRegisters.reconcile();
  t.same(await says(), { [keyOf(file)]: 'deleted', [goneKeyOf(file)]: 'back' });
  await put('/music/back', file);
  await ownRegisters.reconcile();
  t.same(await says(), { [keyOf(file)]: 'back', [goneKeyOf(file)]: 'deleted' });
});

t.test('what is found or lost while a reconciliation reads is not undone by it', async (t) => {
  const { files, ownRegisters, put, says } = await machine(t);
  const [found, lost] = [describeFile({ title: 'found' }), describeFile({ title: 'lost' })];
  await put('/music/lost', lost);
  await ownRegisters.reconcile();
  files.meanwhile = async () => {
    await put('/music/found', found);
    ownRegisters.found(found);
    await files.write([{ path: '/music/lost' }]);
    await ownRegisters.lost(lost);
    await ownRegisters.settled();
  };
  await ownRegisters.reconcile();
  t.same(await says(), { [keyOf(found)]: 'found', [keyOf(lost)]: 'deleted', [goneKeyOf(lost)]: 'lost' });
});

t.test("what other machines hold is theirs to say, and a file that is no song is nobody's", async (t) => {
  const { replica, store, ownRegisters, files, writes } = await machine(t);
  const [theirs, shared] = [describeFile({ title: 'theirs' }), describeFile({ title: 'shared' })];
  const origin = randomId<PeerId>();
  const epoch = randomEpochId();
  const operations = [theirs, shared].map((file, i): Operation => ({ origin, epoch, seq: i + 1, lamport: i + 1, key: keyOf(file), value: encodeHolding(file) }));
  await replica.append(operations);
  await putFile(files, { path: '/music/cover.jpg', sizeBytes: 1, mtimeMs: 1, ctimeMs: 1, readAs: '', disk: '', inode: 1, problem: 'is no music', description: null }, null);
  await ownRegisters.reconcile();
  t.equal(writes(), 0);
  const held = await store.held(operations);
  t.same(held.map((one) => one?.value !== null), [true, true]);
});

t.test('a file that is lost at one path is shared while another path has it, and no longer', async (t) => {
  const { files, ownRegisters, put, says } = await machine(t);
  const file = describeFile({ title: 'twice' });
  await put('/music/a', file);
  await put('/music/b', file);
  ownRegisters.found(file);
  await files.write([{ path: '/music/a' }]);
  await ownRegisters.lost(file);
  await ownRegisters.settled();
  t.same(await says(), { [keyOf(file)]: 'twice' });
  await files.write([{ path: '/music/b' }]);
  await ownRegisters.lost(file);
  await ownRegisters.settled();
  t.same(await says(), { [keyOf(file)]: 'deleted', [goneKeyOf(file)]: 'twice' });
});

t.test('another file of the same song is no reason to share one that is lost', async (t) => {
  const { files, ownRegisters, put, says } = await machine(t);
  const song = randomId<SongId>();
  const [one, other] = [describeFile({ song, title: 'one' }), describeFile({ song, title: 'other' })];
  await put('/music/one', one);
  await put('/music/other', other);
  for (const found of [one, other]) ownRegisters.found(found);
  await files.write([{ path: '/music/one' }]);
  await ownRegisters.lost(one);
  await ownRegisters.settled();
  t.same(await says(), { [keyOf(one)]: 'deleted', [goneKeyOf(one)]: 'one', [keyOf(other)]: 'other' });
});

t.test('reconciling covers cue tracks, and tells a retagged file from a deleted one', async (t) => {
  const { files, ownRegisters, put, says } = await machine(t);
  const song = randomId<SongId>();
  const image = describeFile({ song, title: 'image' });
  const retagged = describeFile({ song, title: 'retagged' });
  const other = describeFile({ song, title: 'other album' });
  const live = async (): Promise<unknown> =>
    Object.fromEntries(Object.entries(await says()).filter(([, title]) => title !== 'deleted'));
  await put('/music/image', image, tracksOf(image, 2));
  await put('/music/other', other);
  await ownRegisters.reconcile();
  const tracks = { [`${keyOf(image)}/1`]: 'track 1', [`${keyOf(image)}/2`]: 'track 2' };
  t.same(await live(), { [keyOf(image)]: 'image', ...tracks, [keyOf(other)]: 'other album' });
  await put('/music/image', retagged, tracksOf(retagged, 1));
  await ownRegisters.reconcile();
  const remaining = {
    [keyOf(retagged)]: 'retagged',
    [`${keyOf(retagged)}/1`]: 'track 1',
    [`${keyOf(image)}/2/gone`]: 'track 2',
  };
  t.same(await live(), { ...remaining, [keyOf(other)]: 'other album' });
  await files.write([{ path: '/music/other' }]);
  await ownRegisters.reconcile();
  t.same(await live(), { ...remaining, [goneKeyOf(other)]: 'other album' });
});

t.test('reconciling keeps a record unless its file is here', async (t) => {
  const { replica, ownRegisters, put, says } = await machine(t);
  const [absent, here] = [describeFile({ title: 'absent' }), describeFile({ title: 'here' })];
  await put('/music/here', here);
  await ownRegisters.reconcile();
  const records = [absent, here].map((file) => ({ ...file, goneAtMs: 1 }));
  await replica.write(records.map((record) => ({ key: descriptionKey(record), value: encodeHolding(record) })));
  await ownRegisters.reconcile();
  t.same(await says(), { [goneKeyOf(absent)]: 'absent', [keyOf(here)]: 'here', [goneKeyOf(here)]: 'deleted' });
});

t.test('a file, its cue tracks and their records are written in one batch', async (t) => {
  const { replica, ownRegisters } = await machine(t);
  const image = describeFile();
  const write = t.capture(replica, 'write', replica.write.bind(replica));
  for (const description of [image, ...tracksOf(image, 300)]) ownRegisters.found(description);
  await ownRegisters.settled();
  await ownRegisters.lost(image, 300);
  await ownRegisters.settled();
  t.same(write().map(({ args: [changes] }) => changes.length), [301, 602]);
});

t.test('a file that is deleted before its description was written still leaves a record', async (t) => {
  const { ownRegisters, says } = await machine(t);
  const whole = describeFile();
  const [track] = tracksOf(whole, 1) as [FileDescription];
  ownRegisters.found(track);
  ownRegisters.lostTracks({ ...whole, cueTracks: 1 }, 0);
  await ownRegisters.settled();
  t.same(await says(), { [descriptionKey(track)]: 'deleted', [goneKeyOf(track)]: 'track 1' });
});

t.test('a payload that is evicted from the cache is no longer said to be there', async (t) => {
  const { ownRegisters, says } = await machine(t);
  const payload = randomId<PayloadId>();
  ownRegisters.cached(payload, []);
  await ownRegisters.settled();
  t.same(await says(), { [copyKey(payload)]: 'cached' });
  ownRegisters.evicted(payload);
  await ownRegisters.settled();
  t.same(await says(), { [copyKey(payload)]: 'deleted' });
});

t.test('who cannot write that it leaves does not leave, nor stay who cannot take that back', async (t) => {
  const it = await machine(t);
  const { ownRegisters, replica, store } = it;
  const said = async (): Promise<boolean> => (await store.held([{ origin: it.self, key: LEAVING_KEY }]))[0]?.value != null;
  const write = replica.write.bind(replica);
  const full = async () => Promise.reject(new PeerError('DISK_FULL', 'the disk is full'));
  replica.write = full;
  await t.rejects(ownRegisters.setLeaving(true), { code: 'DISK_FULL' });
  t.same([ownRegisters.leaving, await said()], [false, false]);
  replica.write = write;
  await ownRegisters.setLeaving(true);
  replica.write = full;
  await t.rejects(ownRegisters.setLeaving(false), { code: 'DISK_FULL' });
  t.same([ownRegisters.leaving, await said()], [true, true]);
  replica.write = write;
  await ownRegisters.setLeaving(false);
  t.same([ownRegisters.leaving, await said()], [false, false]);
});

t.test('what is said of leaving is not undone by a comparison: not by what it read before, nor by what it has still to write', async (t) => {
  const { ownRegisters, replica, store, self, cache } = await machine(t);
  const said = async (): Promise<boolean> => (await store.held([{ origin: self, key: LEAVING_KEY }]))[0]?.value != null;
  const registers = store.registersOf.bind(store);
  for (const leaving of [true, false]) {
    let first = true;
    store.registersOf = async function* (origin, prefixes) {
      if (first) await ownRegisters.setLeaving(leaving);
      first = false;
      yield* registers(origin, prefixes);
    };
    await ownRegisters.reconcile();
    t.equal(await said(), leaving);
  }
  // an earlier start said it
  await replica.write([{ key: LEAVING_KEY, value: LEAVING_VALUE }]);
  const write = replica.write.bind(replica);
  let [goOn, haveRead] = [(): void => undefined, (): void => undefined];
  const written = new Promise<void>((resolve) => (goOn = resolve));
  const read = new Promise<void>((resolve) => (haveRead = resolve));
  store.registersOf = async function* (origin, prefixes) {
    yield* registers(origin, prefixes);
    haveRead();
  };
  replica.write = async (changes) => (await written, write(changes));
  const payload = randomId<PayloadId>();
  cache.add(payload);
  ownRegisters.cached(payload, []);
  const compared = ownRegisters.reconcile();
  await read;
  replica.write = write;
  await ownRegisters.setLeaving(true);
  goOn();
  await compared;
  t.ok(await said());
});

t.test('what could not be written is not settled before all was compared again', async (t) => {
  const it = await machine(t);
  const errors: unknown[] = [];
  const ownRegisters = it.start({ onError: (error) => errors.push(error) });
  const payload = randomId<PayloadId>();
  const write = it.replica.write.bind(it.replica);
  it.replica.write = async () => Promise.reject(new Error('the disk is full'));
  ownRegisters.cached(payload, []);
  t.notOk(ownRegisters.isSettled);
  await ownRegisters.settled();
  t.notOk(ownRegisters.isSettled);
  t.equal(errors.length, 1);
  it.replica.write = write;
  it.cache.add(payload);
  await ownRegisters.reconcile();
  t.ok(ownRegisters.isSettled);
  t.same(await it.says(), { [copyKey(payload)]: 'cached' });
});

t.test('a file that could not be said to be here is not settled by a comparison of copies alone', async (t) => {
  const it = await machine(t);
  const ownRegisters = it.start({ onError: () => undefined });
  const write = it.replica.write.bind(it.replica);
  it.replica.write = async () => Promise.reject(new Error('the disk is full'));
  const file = describeFile({ title: 'found' });
  await it.put('/music/found', file);
  ownRegisters.found(file);
  await ownRegisters.settled();
  it.replica.write = write;
  await ownRegisters.reconcileCopies();
  t.notOk(ownRegisters.isSettled);
  await ownRegisters.reconcile();
  t.ok(ownRegisters.isSettled);
  t.same(await it.says(), { [keyOf(file)]: 'found' });
});

t.test('a copy that is gone and could not be said to be is not settled while all is compared, nor where that fails again', async (t) => {
  const it = await machine(t);
  const ownRegisters = it.start({ onError: () => undefined });
  const payload = randomId<PayloadId>();
  ownRegisters.cached(payload, []);
  await ownRegisters.settled();
  const write = it.replica.write.bind(it.replica);
  const full = async () => Promise.reject(new Error('the disk is full'));
  it.replica.write = full;
  ownRegisters.evicted(payload);
  await ownRegisters.settled();
  const meanwhile: boolean[] = [];
  it.files.meanwhile = async () => void meanwhile.push(ownRegisters.isSettled);
  await ownRegisters.reconcile();
  t.same(await it.says(), { [copyKey(payload)]: 'cached' });
  t.notOk(ownRegisters.isSettled, 'the correction failed too');
  it.replica.write = write;
  it.files.meanwhile = async () => {
    meanwhile.push(ownRegisters.isSettled);
    throw new Error('the disk cannot be read');
  };
  await t.rejects(ownRegisters.reconcile());
  t.notOk(ownRegisters.isSettled, 'the comparison did not come to its end');
  const other = randomId<PayloadId>();
  it.files.meanwhile = async () => {
    it.replica.write = full;
    ownRegisters.cached(other, []);
    await ownRegisters.settled();
    it.replica.write = write;
  };
  await ownRegisters.reconcile();
  t.same(await it.says(), { [copyKey(payload)]: 'deleted' });
  t.notOk(ownRegisters.isSettled, 'what failed meanwhile the comparison may have left to its report');
  it.cache.add(other);
  it.files.meanwhile = async () => void meanwhile.push(ownRegisters.isSettled);
  await ownRegisters.reconcile();
  t.ok(ownRegisters.isSettled);
  t.same(await it.says(), { [copyKey(payload)]: 'deleted', [copyKey(other)]: 'cached' });
  t.same(meanwhile, [false, false, false]);
});

t.test('a file that went unannounced leaves no deletion record while a backup is shared', async (t) => {
  const { replica, ownRegisters, says } = await machine(t);
  const file = describeFile({ title: 'on the backup disk' });
  await replica.write([{ key: SHARED_BACKUPS_KEY, value: SHARED_BACKUPS.encode({ backups: [{ id: randomId(), birthMs: 0 }] }) }]);
  ownRegisters.found(file);
  await ownRegisters.settled();
  await ownRegisters.reconcile();
  t.hasStrict(await says(), { [keyOf(file)]: 'deleted', [goneKeyOf(file)]: undefined });
});

t.test('a start compares the files again only if they or their registers have changed since they matched', async (t) => {
  const { files, replica, store, start, put, says } = await machine(t);
  const [first, second] = [describeFile({ title: 'first' }), describeFile({ title: 'second' })];
  const readsFiles = async (): Promise<boolean> => {
    let hasRead = false;
    files.meanwhile = async () => void (hasRead = true);
    await start().reconcile();
    return hasRead;
  };
  const threeStarts = async (): Promise<boolean[]> => [await readsFiles(), await readsFiles(), await readsFiles()];
  const CORRECTS_THEN_MATCHES = [true, true, false];

  await put('/music/first', first);
  t.same(await threeStarts(), CORRECTS_THEN_MATCHES);
  await replica.write([{ key: 'holding/other', value: Buffer.of(1) }]);
  t.notOk(await readsFiles(), 'other registers do not count');

  await put('/music/second', second);
  t.same(await threeStarts(), CORRECTS_THEN_MATCHES, 'a file that was stored but not announced');
  await replica.write([{ key: keyOf(first), value: null }]);
  t.same(await threeStarts(), CORRECTS_THEN_MATCHES, 'a register that was withdrawn');
  await files.write([{ path: '/music/second' }]);
  t.same(await threeStarts(), CORRECTS_THEN_MATCHES, 'a file that was forgotten');
  t.hasStrict(await says(), { [keyOf(first)]: 'first', [keyOf(second)]: 'deleted' });

  store.storedVectors = async () => new Map();
  store.registersBeyond = async function* () {};
  t.ok(await readsFiles(), 'a log that has lost operations');
});

t.test("a flush doesn't wait for a scan that finds files as fast as they are written", async (t) => {
  const { replica, ownRegisters, says } = await machine(t);
  const write = replica.write.bind(replica);
  let filesLeft = 20;
  replica.write = (changes) => {
    if (--filesLeft > 0) ownRegisters.found(describeFile({ title: `later ${filesLeft}` }));
    return write(changes);
  };

  const [first, second] = [describeFile({ title: 'first' }), describeFile({ title: 'second' })];
  ownRegisters.found(first);
  await new Promise(setImmediate);
  ownRegisters.found(second);
  await ownRegisters.flush();
  t.ok(filesLeft > 0, 'the scan is still running');
  t.hasStrict(await says(), { [keyOf(first)]: 'first', [keyOf(second)]: 'second' });
  await ownRegisters.settled();
});
