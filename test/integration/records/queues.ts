// Queues are stored and read as they were before their records were declared.
import fc from 'fast-check';
import t from 'tap';
import { encode } from '../../../lib/codec.ts';
import { QUEUE_DEVICES_MAX, QUEUE_SONGS_MAX, QUEUE_WINDOW_SONGS_MAX } from '../../../lib/limits.ts';
import { readable } from '../../../peer/user-data/base/merge.ts';
import { EDITS_PAGE, SONGS_PAGE, SOURCE } from '../../../peer/user-data/queues/list-records.ts';
import { queueKey, queues } from '../../../peer/user-data/queues/queues.ts';
import { SESSION } from '../../../peer/user-data/queues/session-record.ts';
import { START, startChanges } from '../../../peer/user-data/queues/started.ts';
import { any, compare, compareValues, samplesOf } from '../../fixtures/records/compare.ts';
import { earlier, needsHistory, type Untyped } from '../../fixtures/records/earlier.ts';
import { variationsOfKey, variationsOfValue } from '../../fixtures/records/variations.ts';

const earlierModule = (name: string) => earlier(`peer/user-data/queues/${name}.ts`);

const ID = 'ab'.repeat(16);
const LIST = 5;

const small = fc.nat(1_000);
const flag = fc.boolean();
const position = fc.constantFrom('a0', 'a1V');
const ids = fc.array(any.id, { minLength: 1, maxLength: 2 });
const maybe = <T>(arbitrary: fc.Arbitrary<T>) => fc.option(arbitrary, { nil: undefined, freq: 3 });

t.test('queues keep their keys', needsHistory, async (t) => {
  const before = await earlierModule('queues');
  const endings = [ID, `${ID}/songs/0`, `${ID}/source`, 'autoplay', 'started/liked', 'started/albums/al-1'];
  compare(
    t,
    'accepts the same keys',
    endings.flatMap((ending) => [...variationsOfKey(`session/anna/${ending}`)]),
    {
      before: before.queues.registers.session.parts,
      now: (key) => queues.registers.session.parts(key),
    },
  );
  const part = fc.constantFrom(undefined, '', 'edits/2');
  compare(t, 'writes the same keys', samplesOf(fc.record({ profile: any.profile, device: any.id, part })), {
    before: (owner) => before.queueKey(owner, owner.part),
    now: (owner) => queueKey(owner, owner.part),
  });
  const writer: Untyped = { inTurn: (_: string, run: () => unknown) => run(), introduce: () => [], write: Array.from };
  compare(t, 'writes the same autoplay setting', samplesOf(any.profile), {
    before: (profile) => before.queues.actions(writer).setAutoplay({ profile }, true),
    now: (profile) => queues.actions(writer, queues.empty, {} as Untyped).setAutoplay({ profile, name: '' }, true),
  });
});

t.test('the session record keeps its value', needsHistory, async (t) => {
  const { encodeSession, decodeSession } = await earlierModule('session-record');
  const repeat = fc.constantFrom('off', 'all', 'one');
  const sounding = fc.record({
    devices: ids,
    chosen: small,
    placeAt: fc.constantFrom(-1.5, 7),
    repeat,
    pressed: small,
  });
  const cursor = fc.record({
    list: fc.record({ id: any.count, stamp: small, length: small, start: position }),
    entry: any.count,
    index: small,
    window: fc.record({ index: small, length: small, checksum: any.count }),
  });
  const sleep = fc.constantFrom(undefined, { kind: 'at', at: 9 }, { kind: 'song', entry: 3 });
  const session = fc.record({
    songs: ids,
    index: fc.constant(0),
    positionMs: any.count,
    playing: flag,
    at: any.count,
    app: maybe(any.text),
    sounding: maybe(sounding),
    hints: maybe(fc.uint8Array({ maxLength: 4 })),
    cursor: maybe(cursor),
    sleep,
    sleepChanged: maybe(small),
    rest: any.rest,
  });
  compareValues(t, session, { before: { encode: encodeSession, decode: decodeSession }, now: SESSION });

  const many = samplesOf(session, 200);
  compare(t, 'writes every combination of fields', many, { before: encodeSession, now: SESSION.encode });
  const full: Untyped = many.find((one) => one.sounding && one.cursor);
  const atLimits = [0, 1].flatMap((excess) => [
    { ...full, songs: Array(QUEUE_WINDOW_SONGS_MAX + excess).fill(ID) },
    { ...full, sounding: { ...full.sounding, devices: Array(QUEUE_DEVICES_MAX + excess).fill(ID) } },
    { ...full, cursor: { ...full.cursor, list: { ...full.cursor.list, length: 2 * QUEUE_SONGS_MAX + excess } } },
  ]);
  compare(t, 'has the same limits', [...many, ...atLimits].map(encodeSession), {
    before: decodeSession,
    now: SESSION.decode,
  });
});

t.test('the parts of a list keep their values', needsHistory, async (t) => {
  const before = await earlierModule('list-records');
  const entry = fc.record({
    id: any.count,
    song: any.id,
    isAdded: flag,
    reason: maybe(fc.constant({ kind: 'liked' })),
  });
  const edit = fc.record({ id: any.count, stamp: small, placed: maybe(fc.record({ list: small, position, entry })) });
  compareValues(t, fc.array(edit, { minLength: 1, maxLength: 2 }), {
    before: { encode: before.encodeEdits, decode: before.decodeEdits },
    now: EDITS_PAGE,
  });

  const source = fc.record({
    name: any.text,
    href: fc.constantFrom('', `/playlists/${ID}`),
    isShuffled: flag,
    radio: maybe(fc.record({ from: ids, far: fc.nat(100), skipped: ids, since: any.count, isStale: flag })),
    library: maybe(fc.record({ seed: any.count, last: maybe(any.id) })),
    autoplay: maybe(flag),
  });
  const formats: Untyped[] = [
    ['entries', fc.array(entry, { maxLength: 2 }), SONGS_PAGE, before.encodeSongs, before.decodeSongs],
    ['source', source, SOURCE, before.encodeSource, before.decodeSource],
  ];
  for (const [field, contents, format, encodeBefore, decodeBefore] of formats) {
    const samples = samplesOf(contents);
    compare(t, `writes the same ${field}`, samples, {
      before: (sample) => encodeBefore(LIST, sample),
      now: (sample) => format.encode({ list: LIST, [field]: sample }),
    });
    // The merge ignores a damaged value just as it ignores one of another list.
    compare(
      t,
      `accepts the same ${field}`,
      samples.flatMap((one) => [...variationsOfValue(encodeBefore(LIST, one))]),
      {
        before: (value) => readable(value, () => decodeBefore(value, LIST)),
        now(value) {
          const record: Untyped = readable(value, format.decode);
          return record?.list === LIST ? record[field] : undefined;
        },
      },
    );
  }
});

t.test('a started page keeps its key and its value', needsHistory, async (t) => {
  const before = await earlierModule('started');
  compare(t, 'writes the same', samplesOf(fc.tuple(any.profile, any.count)), {
    before: ([profile, clearedAt]) => before.startChanges(profile, '/liked', { atMs: 1.6, clearedAt }),
    now: ([profile, clearedAt]) => startChanges(profile, '/liked', { atMs: 1.6, clearedAt }),
  });
  compare(t, 'accepts the same', variationsOfValue(encode([5, 3])), { before: before.decodeStart, now: START.decode });
});
