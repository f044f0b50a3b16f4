// Plays that arrive in bulk, as in a restore or a join: what they cost, and that they count as in a full read.
import * as fc from 'fast-check';
import t, { type Test } from 'tap';
import type { PeerId, PlayId, SongId } from '../../../lib/ids.ts';
import type { Operation } from '../../../lib/protocol/operation.ts';
import type { Change } from '../../../peer/replication/transaction.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { HISTORY, HISTORY_KEY } from '../../../peer/user-data/history.ts';
import { encodePlay, PLAY_KEY } from '../../../peer/user-data/play-records.ts';
import { Summaries } from '../../../peer/user-data/summaries.ts';
import { openPeople, type People, type PeopleOptions } from '../../../peer/user-data/user-data.ts';
import { OperationStore } from '../../../storage/operation-store.ts';
import { ManualClock } from '../../fixtures/clocks.ts';
import { HERE } from '../../fixtures/parts/people.ts';
import { operationOf, Registers } from '../../fixtures/registers.ts';
import { openReplica } from '../../fixtures/replica.ts';

const OTHER = 'b'.repeat(32) as PeerId;
const { profile } = profileNamed('Nora');
const songId = (n: number): SongId => n.toString(16).padStart(32, '0') as SongId;
const keyOf = (song: number, id: number): string =>
  PLAY_KEY.of({ profile, song: songId(song), play: id.toString(16).padStart(16, '0') as PlayId });
/** Plays of 500 songs in turn. */
const plays = (first: number, count: number): Change[] =>
  Array.from({ length: count }, (_, i) => first + i).map((n) => ({
    key: keyOf(n % 500, n),
    value: encodePlay({ at: 1 + n, listenedMs: 1 }),
  }));
const totalOf = (people: People): number => [...people.plays.ofAll().values()].reduce((sum, n) => sum + n, 0);

function start(options: Pick<PeopleOptions, 'store'> & Partial<PeopleOptions>): People {
  const people = openPeople({
    self: HERE,
    knowsSong: () => true,
    write: () => Promise.reject(new Error('nobody writes here')),
    lamport: () => 0,
    wall: () => 0,
    onChange: () => undefined,
    onError: (error) => t.fail(String(error)),
    ...options,
  });
  people.load();
  return people;
}

/** Applies operations, and reports them with their previous values as the replica does. */
async function deliver(store: Registers, people: People, operations: readonly Operation[]): Promise<void> {
  const before = await store.held(operations);
  store.apply(operations);
  people.refresh(
    operations,
    operations.map((after, i) => ({ before: before[i], after })),
  );
}

async function onDisk(t: Test) {
  const { store, replica } = await openReplica(t, OperationStore);
  const counts = { scans: 0, lookups: 0, saves: 0 };
  const counted: PeopleOptions['store'] & ConstructorParameters<typeof Summaries>[0]['store'] = {
    held: (registers) => ((counts.lookups += 1), store.held(registers)),
    registers: (prefix) => ((counts.scans += Number(prefix.startsWith('play/'))), store.registers(prefix)),
    saveSummary: (name, bytes) => ((counts.saves += 1), store.saveSummary(name, bytes)),
    summary: (name) => store.summary(name),
    registersBeyond: (base) => store.registersBeyond(base),
  };
  const clock = new ManualClock();
  const restart = async (): Promise<People> => {
    const summaries = new Summaries({ store: counted, vectors: () => replica.origins });
    const people = start({ self: replica.self, store: counted, summaries, clock });
    await people.settled();
    return people;
  };
  const people = await restart();
  replica.listen({ changed: (changes, winners) => people.refresh(winners, changes) });
  Object.assign(counts, { scans: 0, lookups: 0, saves: 0 });
  return { replica, people, clock, counts, restart };
}

t.test('a restore reads each batch once, and saves the summary once it is over', async (t) => {
  const { replica, people, clock, counts, restart } = await onDisk(t);
  for (let batch = 0; batch < 4; batch++) {
    await replica.write(plays(1_000 * batch, 1_000));
    await people.settled();
    await clock.advance(3_000);
  }
  t.equal(totalOf(people), 4_000);
  t.same(counts, { scans: 0, lookups: 4, saves: 0 });
  await clock.advance(3_000);
  await people.settled();
  t.equal(counts.saves, 1);
  t.equal(totalOf(await restart()), 4_000);
  t.equal(counts.scans, 0, 'the next start reads no plays');
});

t.test('a start after a crash counts the plays that the summary lacks', async (t) => {
  const { replica, people, counts, restart } = await onDisk(t);
  await replica.write(plays(0, 1_200));
  await people.settled();
  t.equal(counts.saves, 0);
  t.equal(totalOf(await restart()), 1_200);
});

t.test('new, repeated, overwritten, deleted and cleared plays count as in a full read', async (t) => {
  const small = fc.nat(2);
  const change = fc.oneof(
    {
      weight: 12,
      arbitrary: fc.tuple(small, small, fc.option(fc.nat(5), { freq: 8 })).map(([song, id, at]) => ({
        key: keyOf(song, id),
        value: at === null ? null : encodePlay({ at, listenedMs: 1 }),
      })),
    },
    small.map((clearedAt) => ({
      key: HISTORY_KEY.of({ profile }),
      value: HISTORY.encode({ counts: true, clearedAt, rest: [] }),
    })),
  );
  const steps = fc.array(fc.tuple(fc.constantFrom(HERE, OTHER), change, fc.boolean()), { maxLength: 25, size: 'max' });
  const property = fc.property(steps, async (all) => {
    const store = new Registers();
    const people = start({ store });
    for (const [i, [origin, written, waits]] of all.entries()) {
      await deliver(store, people, [operationOf({ origin, lamport: i + 1, ...written })]);
      if (waits) await people.settled();
    }
    const fresh = start({ store });
    await Promise.all([people.settled(), fresh.settled()]);
    const timesIn = (index: People): string => JSON.stringify([...index.plays.timesByStoredId(profile)].sort());
    return timesIn(people) === timesIn(fresh);
  });
  await t.resolves(fc.assert(property, { seed: 82, numRuns: 200 }));
});
