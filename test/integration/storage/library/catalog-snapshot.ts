// A snapshot plus later operations gives the same catalog as a rebuild, and a bad snapshot costs nothing but time.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { mock } from 'node:test';
import * as fc from 'fast-check';
import t, { type Test } from 'tap';
import { type EpochId, type PeerId, randomEpochId, type SongId } from '../../../../lib/ids.ts';
import {
  copyKey,
  descriptionKey,
  encodeCopy,
  encodeHolding,
  type FileDescription,
} from '../../../../lib/music/song.ts';
import type { Operation, Value } from '../../../../lib/protocol/operation.ts';
import { toSongJson } from '../../../../peer/library/song-json.ts';
import { Catalog } from '../../../../storage/library/catalog.ts';
import type { CorrectionScope } from '../../../../storage/library/correction.ts';
import { sectionsOf } from '../../../../storage/library/snapshot/archive.ts';
import { openSaved } from '../../../../storage/library/snapshot/saved-library.ts';
import { SNAPSHOT_FORMAT } from '../../../../storage/library/snapshot/snapshots.ts';
import { OperationStore } from '../../../../storage/operation-store.ts';
import { file, libraryWith } from '../../../fixtures/parts/library.ts';
import { listsOf } from '../../../fixtures/parts/library-lists.ts';
import { files, viewOf } from '../../../fixtures/parts/random-files.ts';
import { openReplica } from '../../../fixtures/replica.ts';

const MACHINES = ['a', 'b', 'c'].map((digit) => digit.repeat(32) as PeerId) as [PeerId, PeerId, PeerId];
const TRUE: Value = Uint8Array.of(0xf5);
const seed = Number(process.env['SEED'] ?? 40);

class CountingStore extends OperationStore {
  rebuilds = 0;
  failures = 0;

  override registers(prefix: string): AsyncGenerator<Operation[]> {
    if (prefix === 'holding/') this.rebuilds += 1;
    if (prefix === 'holding/' && this.failures-- > 0) throw new Error('disk error');
    return super.registers(prefix);
  }
}

async function computer(t: Test, folder = t.testdir()) {
  const { store, replica } = await openReplica(t, CountingStore);
  const path = join(folder, 'catalog.snapshot');
  const titles = new Map<SongId, string>();
  const corrections = {
    of: ({ ids, includes }: CorrectionScope) => {
      const id = ids.toSorted().find((each) => titles.has(each) && includes(each, { at: 1 }));
      return id && { title: titles.get(id)! };
    },
  };
  let running: Catalog | undefined;
  replica.listen({ changed: (changes) => running?.refresh(changes.map(({ after }) => after)) });
  const open = (snapshot?: { vectors?: () => any; isDatabaseRepaired?: boolean }): Catalog => {
    const options = snapshot && { snapshot: { path, vectors: () => replica.origins, ...snapshot } };
    const catalog = new Catalog({
      store,
      self: MACHINES[0],
      corrections,
      onError: (error) => t.error(error),
      ...options,
    });
    catalog.load();
    return catalog;
  };
  const logs = new Map<PeerId, { epoch: EpochId; seq: number }>();
  let lamport = 0;
  const write = (origin: PeerId, key: string, value: Value | null): Promise<unknown> => {
    const log = logs.getOrInsertComputed(origin, () => ({ epoch: randomEpochId(), seq: 0 }));
    return replica.append([{ origin, epoch: log.epoch, seq: ++log.seq, lamport: ++lamport, key, value }]);
  };
  return {
    store,
    path,
    titles,
    write,
    holds: (description: FileDescription) =>
      write(MACHINES[1], descriptionKey(description), encodeHolding(description)),
    /** Abandons the running catalog, as a kill does, and starts another. */
    start: (snapshot: Parameters<typeof open>[0] = {}): Catalog => (running = open(snapshot)),
    stop: () => (running = undefined),
    rebuilt: () => open(),
  };
}

/** Everything that clients get, including who holds what. */
async function everythingIn(catalog: Catalog) {
  const library = await catalog.library();
  const ids = library.index.search('', { limit: 1_000 });
  return {
    ...(await viewOf(catalog)),
    lists: await listsOf(library, await catalog.orders()),
    json: ids.map((id) => toSongJson(id, { library, isOnline: () => true })),
    found: ['rain', 'ann', 'sno', 'snaw', '1979', 'edited'].map((words) => library.index.find(words, { limit: 99 })),
    holders: [...catalog.holderCounts!].map((each) => JSON.stringify(each)).sort(),
    unreplaced: [...library.unreplaced].map(({ id }) => id).sort(),
  };
}

t.test(`a snapshot plus later operations equals a rebuild (SEED=${seed})`, async (t) => {
  const it = await computer(t);
  let catalog = it.start();
  const random = await fc.sample(fc.noBias(fc.nat()), { seed, numRuns: 20_000 });
  const chance = (below: number): number => random.pop()! % below;
  const written: [PeerId, FileDescription][] = [];

  const change = async (descriptions: readonly FileDescription[]): Promise<void> => {
    const machine = MACHINES[chance(3)]!;
    for (const description of descriptions) {
      written.push([machine, description]);
      await it.write(machine, descriptionKey(description), encodeHolding(description));
    }
    while (written.length > 25) {
      const [[origin, description]] = written.splice(chance(written.length), 1) as [[PeerId, FileDescription]];
      await it.write(origin, descriptionKey(description), null);
    }
    const [, { song, payload, file: id }] = written[chance(written.length)]!;
    const other = chance(24);
    if (other < 8) await it.write(machine, copyKey(payload), [encodeCopy([id]), TRUE, null][chance(3)]!);
    else if (other === 8) await it.write(MACHINES[0], `forget/${MACHINES[2]}`, chance(2) === 0 ? TRUE : null);
    else if (other < 12) {
      if (!it.titles.delete(song)) it.titles.set(song, `Edited ${chance(3)}`);
      await it.write(machine, `correction/${song}/title`, TRUE);
    }
  };

  let restored = 0;
  for (const [round, changes] of (
    await fc.sample(files, { seed, numRuns: Number(process.env['RUNS'] ?? 40) })
  ).entries()) {
    const [before, whileSaving, after, whileOff] = [0, 1, 2, 3].map((part) =>
      changes.filter((_, i) => (i % 8) >> 1 === part).slice(0, 3),
    );
    for (const each of before!) await change(each);
    const saved = catalog.save();
    for (const each of whileSaving!) await change(each);
    await saved;
    for (const each of after!) await change(each);
    await catalog.settled();
    it.stop();
    for (const each of whileOff!) await change(each);
    const { rebuilds } = it.store;
    catalog = it.start();
    const actual = await everythingIn(catalog);
    if (it.store.rebuilds === rebuilds) restored += 1;
    assert.deepEqual(actual, await everythingIn(it.rebuilt()), `round ${round}`);
  }
  t.ok(restored >= 20, `${restored} starts used the snapshot`);
});

t.test('a snapshot that is damaged or stale is deleted, and the catalog is rebuilt', async (t) => {
  const it = await computer(t);
  const first = it.start();
  for (const title of ['Rain', 'Snow']) await it.holds(file(title));
  await first.save();
  const good = await readFile(it.path);
  const expected = await everythingIn(first);
  const flipped = (at: number): Buffer => Buffer.from(good).fill(good[at]! ^ 0x40, at, at + 1);
  const places = [0, 7, 11, 30, ...[0.2, 0.5, 0.9].map((share) => Math.floor(share * good.length)), good.length - 5];
  const cases: [string, Buffer, object?][] = [
    ...places.map((at): [string, Buffer] => [`byte ${at} changed`, flipped(at)]),
    ...places.map((at): [string, Buffer] => [`cut at ${at}`, good.subarray(0, at)]),
    ['from an older version', Buffer.concat([Buffer.from(Uint32Array.of(1, 0, 2).buffer), Buffer.from('{}')])],
    ['zeros', Buffer.alloc(good.length)],
    ['ahead of the database', good, { vectors: () => new Map() }],
    ['older than a repair of the database', good, { isDatabaseRepaired: true }],
  ];
  for (const [name, bytes, options] of cases) {
    await writeFile(it.path, bytes);
    const { rebuilds } = it.store;
    t.same(await everythingIn(it.start(options)), expected, name);
    t.same([it.store.rebuilds, existsSync(it.path)], [rebuilds + 1, false]);
  }
});

t.test('another process gets a snapshot that is recent enough, and one song does not rewrite it', async (t) => {
  const it = await computer(t);
  const catalog = it.start();
  const songsIn = async (changesMax: number) => (await openSaved((await catalog.saved(changesMax))!))?.size;
  await it.holds(file('Rain'));
  t.equal(await songsIn(5), 1);
  await it.holds(file('Snow'));
  t.equal(await songsIn(5), 1);
  t.equal(await songsIn(0), 2);
  t.equal(await openSaved({ ...(await catalog.saved(0))!, subject: 'another network' }), undefined);
  t.ok(existsSync(it.path));
});

t.test('a library that could not be read is not mistaken for an empty one, and is read again', async (t) => {
  const it = await computer(t);
  await it.holds(file('Rain'));
  t.teardown(() => mock.timers.reset());
  mock.timers.enable({ apis: ['setTimeout'] });
  it.store.failures = 1;
  const errors: unknown[] = [];
  const catalog = new Catalog({ store: it.store, self: MACHINES[0], onError: (error) => errors.push(error) });
  catalog.load();
  await t.rejects(catalog.complete(), { code: 'UNREADABLE' });
  await t.rejects(catalog.encodings(() => true).next(), { code: 'UNREADABLE' });
  t.same([catalog.holderCounts, errors.length], [undefined, 1]);
  mock.timers.tick(5_000);
  await catalog.complete();
  t.equal(catalog.counts.songs, 1);
});

t.test('the format number changes whenever snapshots do', async (t) => {
  const library = libraryWith((await fc.sample(files, { seed: 1, numRuns: 6 })).flat(2));
  const hash = createHash('sha256');
  for (const section of sectionsOf(library))
    hash.update('array' in section ? section.array : JSON.stringify(section.value));
  t.same(
    [SNAPSHOT_FORMAT, hash.digest('hex').slice(0, 16)],
    [19, 'a0ae07847b7a8683'],
    'if this fails, increment SNAPSHOT_FORMAT and update both values here',
  );
});
