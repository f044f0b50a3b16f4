// The registers that computers write about themselves and the network are stored and read as before they were declared.
import fc from 'fast-check';
import t, { type Test } from 'tap';
import { encode } from '../../../lib/codec.ts';
import * as features from '../../../lib/music/audio-features.ts';
import { ELECTION, ELECTION_KEY, HANDOVER, HANDOVER_KEY } from '../../../lib/protocol/coordination-events.ts';
import { answeredUntil, encodeForget, HERE, replacementIn } from '../../../lib/protocol/forget.ts';
import { ROLES } from '../../../lib/protocol/roles.ts';
import { COPIES } from '../../../lib/protocol/setting.ts';
import { SHARED_BACKUPS } from '../../../lib/protocol/shared-backups.ts';
import * as unreadable from '../../../lib/protocol/unreadable.ts';
import * as disks from '../../../peer/backup-disks/disk-record.ts';
import { decodeLayout, encodeLayout } from '../../../peer/copies/protection/layout-register.ts';
import { Emptyings } from '../../../peer/copies/trash/emptyings.ts';
import { shareComputerNames } from '../../../peer/members/computer-names.ts';
import { decodeMix, MIX, MIX_KEY } from '../../../peer/recommendations/mix-records.ts';
import { decodeArchive, encodeArchive } from '../../../peer/recommendations/sittings.ts';
import { END } from '../../../peer/recommendations/song-lists.ts';
import { includedSeries, inclusion } from '../../../peer/recovery/backup/included-series.ts';
import { any, compare, compareKeys, compareValues, samplesOf } from '../../fixtures/records/compare.ts';
import { earlier, needsHistory, type Untyped } from '../../fixtures/records/earlier.ts';
import { variationsOfKey, variationsOfValue } from '../../fixtures/records/variations.ts';

const upTo = <T>(maxLength: number, item: fc.Arbitrary<T>): fc.Arbitrary<T[]> => fc.array(item, { maxLength });
const repeated = <T>(length: number, item: T): T[] => Array.from({ length }, () => item);

/** Also pads the value to either side of the 64 bytes that some registers may have. */
function* variationsOf(...fields: unknown[]): Generator<Uint8Array> {
  yield* variationsOfValue(Buffer.from(encode(fields)));
  for (let length = 45; length < 70; length++) yield Buffer.from(encode([...fields, 'x'.repeat(length)]));
}

/** Compares two versions of a module through the same use of it. */
function compareUse(
  t: Test,
  title: string,
  inputs: Iterable<unknown>,
  { before, now, use }: { before: Untyped; now: Untyped; use: (code: Untyped, input: Untyped) => unknown },
): void {
  compare(t, title, inputs, { before: (input) => use(before, input), now: (input) => use(now, input) });
}

t.test('forgetting a computer, and its return', needsHistory, async (t) => {
  const before = await earlier('lib/protocol/forget.ts');
  const peers = samplesOf(any.id);
  const times = samplesOf(any.count);
  compare(t, 'writes the same forget', [undefined, ...peers], { before: before.encodeForget, now: encodeForget });
  const forgets = [null, ...variationsOf(Buffer.from(peers[0], 'hex'))].map((value) => ({ value }));
  compare(t, 'reads the same replacement', forgets, { before: before.replacementIn, now: replacementIn });
  compare(t, 'writes the same answer', times, {
    before: before.encodeHere,
    now: (answered) => HERE.encode({ answered }),
  });
  const answers = times.flatMap((time) => [...variationsOf(time)]).map((value) => ({ value, lamport: 3 }));
  compare(t, 'reads the same answer', answers, { before: before.answeredUntil, now: answeredUntil });
});

t.test('the number of copies', needsHistory, async (t) => {
  const before = await earlier('lib/protocol/setting.ts');
  const counts = [1, 2, 8];
  compare(t, 'writes the same', counts, {
    before: before.encodeCopies,
    now: (machines) => COPIES.encode({ machines }),
  });
  const values = counts.flatMap((count) => [...variationsOf(count)]);
  compare(t, 'reads the same', values, { before: before.decodeCopies, now: (value) => COPIES.decode(value).machines });
});

t.test('the backups that contain a music folder', needsHistory, async (t) => {
  const before = await earlier('lib/protocol/shared-backups.ts');
  compareValues(t, upTo(2, fc.record({ id: any.id, birthMs: any.count })), {
    before: { encode: before.encodeSharedBackups, decode: before.decodeSharedBackups },
    now: {
      encode: (backups) => SHARED_BACKUPS.encode({ backups }),
      decode: (value) => SHARED_BACKUPS.decode(value).backups,
    },
  });
});

t.test('unreadable files and folders', needsHistory, async (t) => {
  const before = await earlier('lib/protocol/unreadable.ts');
  const { UNREADABLE_FOLDERS, UNREADABLE_FOLDERS_KEY, UNREADABLE_GROUP, SUSPECT_KEY, decodeUnreadable } = unreadable;
  const manyMarks = fc.constant(samplesOf(any.halfId, 1_001));
  compareValues(t, fc.oneof(upTo(3, any.halfId), manyMarks), {
    before: { encode: before.encodeMarks, decode: (value) => before.decodeUnreadable(SUSPECT_KEY, value) },
    now: {
      encode: (marks) => UNREADABLE_GROUP.encode({ marks }),
      decode: (value) => decodeUnreadable(SUSPECT_KEY, value),
    },
  });
  const names = fc.oneof(upTo(3, any.text), fc.constant(['\ud800', 'long'.repeat(100), ...repeated(16, 'z')]));
  compareValues(t, names, {
    before: {
      encode: before.encodeFolderNames,
      decode: (value) => before.decodeUnreadable(UNREADABLE_FOLDERS_KEY, value),
    },
    now: {
      encode: (names) => UNREADABLE_FOLDERS.encode({ names }),
      decode: (value) => decodeUnreadable(UNREADABLE_FOLDERS_KEY, value),
    },
  });
  t.equal(Buffer.compare(unreadable.SUSPECT_VALUE, before.SUSPECT_VALUE), 0);
});

t.test('elections and handovers', needsHistory, async (t) => {
  const before = await earlier('lib/protocol/coordination-events.ts');
  const slots = fc.record({ slot: fc.constantFrom(0, 9, 63, 64, 99, 100) });
  const withSlot = (slot: number | undefined): unknown => (slot === undefined ? undefined : { slot });
  compareKeys(t, slots, {
    before: { of: ({ slot }) => before.electionKey(slot), parse: (key) => withSlot(before.parseElectionKey(key)) },
    now: ELECTION_KEY,
  });
  compareKeys(t, slots, {
    before: { of: ({ slot }) => before.handoverKey(slot), parse: (key) => withSlot(before.parseHandoverKey(key)) },
    now: HANDOVER_KEY,
  });
  const term = fc.nat(30);
  const reason = fc.constantFrom('died', 'stepped-down', 'a'.repeat(32));
  compareValues(t, fc.record({ coordinator: any.id, before: fc.option(any.id), term, reason, at: any.count }), {
    before: { encode: before.encodeElection, decode: before.decodeElection },
    now: ELECTION,
  });
  const token = fc.record({ term, coordinator: any.id, number: fc.integer({ min: 1, max: 3 }) });
  const role = fc.constantFrom(...ROLES);
  compareValues(t, fc.record({ role, from: fc.option(any.id), to: any.id, token, why: reason, at: any.count }), {
    before: { encode: before.encodeHandover, decode: before.decodeHandover },
    now: HANDOVER,
  });
});

t.test('the sound of a song', needsHistory, async (t) => {
  const before = await earlier('lib/music/audio-features.ts');
  const sounds = samplesOf(fc.int16Array({ minLength: 32, maxLength: 32 }));
  compare(t, 'writes the same', sounds, { before: before.encodeSound, now: features.encodeSound });
  const values = sounds.flatMap((sound) => [...variationsOfValue(Buffer.from(before.encodeSound(sound)))]);
  compare(t, 'reads the same', values, { before: before.decodeSound, now: features.decodeSound });
});

t.test('a backup disk', needsHistory, async (t) => {
  const before = await earlier('peer/backup-disks/disk-record.ts');
  const fields = fc.record({ id: any.id, library: any.id, name: any.text, root: any.text, turn: any.count });
  const samples = samplesOf(fields).map((disk) => ({ ...disks.NEW_DISK, ...disk }));
  const write = (code: Untyped, disk: unknown): Buffer => Buffer.from(code.encodeDisk(disk, disks.NO_REPORT));
  compareUse(t, 'writes the same', samples, { before, now: disks, use: write });
  const values = samples.flatMap((disk) => [...variationsOfValue(write(before, disk))]);
  compare(t, 'reads the same', values, { before: before.decodeDisk, now: disks.decodeDisk });
});

t.test('the disks of a computer', needsHistory, async (t) => {
  const before = await earlier('peer/copies/protection/layout-register.ts');
  const ids = upTo(2, fc.stringMatching(/^\w{8}$/));
  const disk = fc.record({ ids, isShare: fc.boolean(), isSeparate: fc.constantFrom(undefined, false, true) });
  const layout = fc.record({ music: upTo(2, disk), spares: disk, addresses: ids });
  compareValues(t, fc.record({ layout, atMs: fc.constantFrom(0, 7.5, 1.7e12) }), {
    before: { encode: before.encodeLayout, decode: before.decodeLayout },
    now: { encode: encodeLayout, decode: decodeLayout },
  });
  const long = Array.from({ length: 70 }, (_, length) => [
    Buffer.from(encode([1, [true, []], [...repeated(length, [true, []]), 'damaged'], []])),
    Buffer.from(encode([1, [true, []], [], [...repeated(length, 'id'), 7]])),
  ]);
  compare(t, 'ignores the same ends of long lists', long.flat(), { before: before.decodeLayout, now: decodeLayout });
});

t.test('emptying the trash', needsHistory, async (t) => {
  const before = (await earlier('peer/copies/trash/emptyings.ts')).Emptyings;
  const now = Emptyings;
  const options = { clock: { wall: () => 7.5 } };
  const deletion = fc.record({ song: any.id, goneAtMs: any.count });
  compareUse(t, 'writes the same', [...samplesOf(upTo(3, deletion)), samplesOf(deletion, 300)], {
    before,
    now,
    use: (Code, deletions) =>
      new Code(options).changesForAll(deletions).map(({ key, value }: Untyped) => [key.replace(/\w{32}$/, ''), value]),
  });
  const song = 'ab'.repeat(16);
  const operations = [
    ...[...variationsOf([[Buffer.from(song, 'hex'), 5]])].map((value) => ({ key: 'gone/trash/any', value })),
    ...[...variationsOf(5), ...variationsOf(5, true)].map((value) => ({ key: 'setting/trash', value })),
  ];
  compareUse(t, 'reads the same', operations, {
    before,
    now,
    use(Code, operation) {
      const emptyings = new Code(options);
      return [emptyings.learn(operation), emptyings.has({ song, goneAtMs: 5 })];
    },
  });
});

t.test("a computer's name", needsHistory, async (t) => {
  const before = await earlier('peer/members/computer-names.ts');
  const key = 'holding/computer/name';
  /** What a computer learns from a value, and what it writes if that value is its own. */
  const effectsOf = async (share: Untyped, value: Uint8Array): Promise<unknown[]> => {
    const effects: unknown[] = [];
    share({
      name: 'anna',
      store: { held: async () => [{ value }] },
      replica: {
        listen: ({ changed }: Untyped) => changed(key, [{ key, value }]),
        write: async ([change]: Untyped) => effects.push(change.key, Buffer.from(change.value)),
      },
      catalog: { counts: { ownSongs: 1 }, onChange: (listener: () => void) => (queueMicrotask(listener), () => {}) },
      members: { isOnline: () => false },
      known: { met: (_: unknown, name: string) => effects.push(name) },
      shutdown: { addFirst: () => {} },
      trouble: () => t.error,
    });
    await new Promise(setImmediate);
    return effects;
  };
  const values = [...variationsOf('anna')];
  const allEffects = (share: Untyped): Promise<unknown> => Promise.all(values.map((value) => effectsOf(share, value)));
  t.strictSame(await allEffects(shareComputerNames), await allEffects(before.shareComputerNames));
});

t.test('daily mixes, and the archive of sittings', needsHistory, async (t) => {
  const before = await earlier('peer/recommendations/mix-records.ts');
  compare(t, 'writes the same keys', samplesOf(fc.record({ profile: any.profile, number: any.count })), {
    before: ({ profile, number }) => [before.mixKey(profile, number), before.mixPrefix(profile)],
    now: ({ profile, number }) => [MIX_KEY.of({ profile, number: String(number) }), MIX_KEY.prefix({ profile })],
  });
  const mix = fc.record({
    kind: fc.constantFrom('artist', 'forgotten', 'together', 'new', 'genre'),
    about: fc.oneof(any.text, fc.constant('x'.repeat(3_000))),
    times: any.count,
    songs: upTo(2, any.id),
    like: upTo(2, any.id),
  });
  compareValues(t, fc.record({ edition: any.text, mix }), {
    before: { encode: (record) => before.encodeMix(record?.edition, record.mix), decode: before.decodeMix },
    now: { encode: (record) => MIX.encode({ edition: record?.edition, ...record.mix }), decode: decodeMix },
  });

  const sittings = await earlier('peer/recommendations/sittings.ts');
  const members = upTo(4, fc.constantFrom(0, 1, 2, END)).map((rows) => Uint32Array.from(rows));
  const lists = fc.record({ songs: fc.array(any.id, { minLength: 2, maxLength: 3 }), members });
  compareValues(t, fc.record({ before: any.count, fingerprint: any.count, later: any.count, lists }), {
    before: { encode: sittings.encodeArchive, decode: sittings.decodeArchive },
    now: { encode: encodeArchive, decode: decodeArchive },
  });
});

t.test('the series of backups that a house includes', needsHistory, async (t) => {
  const before = await earlier('peer/recovery/backup/included-series.ts');
  const series = '0123abcd-4567abcd';
  compare(t, 'writes the same', samplesOf(any.count), {
    before: (number) => before.inclusion(series, number),
    now: (number) => inclusion(series, number),
  });
  const { key, value } = inclusion(series, 3);
  const operations = [
    ...[...variationsOfKey(key)].map((other) => ({ key: other, value })),
    ...[null, ...variationsOf(3)].map((other) => ({ key, value: other })),
  ];
  const storeWith = (operation: { key: string }): Untyped => ({
    registers: (prefix: string) => (operation.key.startsWith(prefix) ? [[operation]] : []),
  });
  const readAll = (read: Untyped): Promise<unknown> => Promise.all(operations.map((one) => read(storeWith(one))));
  t.strictSame(await readAll(includedSeries), await readAll(before.includedSeries));
});
