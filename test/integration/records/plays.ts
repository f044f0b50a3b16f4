// Plays, skips and cleared histories are stored and read as they were before their records were declared.
import fc from 'fast-check';
import t from 'tap';
import { encode } from '../../../lib/codec.ts';
import { contentId } from '../../../lib/ids.ts';
import { HISTORY, HISTORY_KEY } from '../../../peer/user-data/history.ts';
import { playBackup } from '../../../peer/user-data/play-backup.ts';
import { decodePlay, despiteClearing, encodePlay, HEARD_KEYS } from '../../../peer/user-data/play-records.ts';
import { plays, timesHeard } from '../../../peer/user-data/play.ts';
import { any, compare, compareKeys, compareLines, compareValues } from '../../fixtures/records/compare.ts';
import { earlier, needsHistory, type Untyped } from '../../fixtures/records/earlier.ts';
import { stored } from '../../fixtures/records/kinds.ts';
import { variationsOfValue } from '../../fixtures/records/variations.ts';

t.test('a play and a skip keep their keys, their value and their backup lines', needsHistory, async (t) => {
  const before = await earlier('peer/user-data/play.ts');
  const { parsers } = (await earlier('peer/user-data/play-backup.ts')).playBackup;
  const listening = { profile: any.profile, song: any.id };
  for (const what of ['play', 'skip'] as const) {
    const parts = fc.record({ ...listening, play: any.halfId });
    const parse = (key: string) => before.parsePlayKey(key, what);
    compareKeys(t, parts, {
      before: { of: (one) => before.playKey(one, one.play, what), parse },
      now: HEARD_KEYS[what],
    });
    compare(t, 'has the same units', [{ profile: 'a/b', song: 'ab'.repeat(16), play: 'cd'.repeat(8) }], {
      before: before.plays.registers[what].unit,
      now: (one) => plays.registers[what].unit?.(one),
    });
    const line = fc.record({ ...listening, id: any.halfId, atMs: any.count, listenedMs: any.count });
    compareLines(t, line, { before: parsers[what], now: playBackup.parsers[what] });
  }
  compareValues(t, fc.record({ at: any.count, listenedMs: any.count }), {
    before: { encode: before.encodePlay, decode: before.decodePlay },
    now: { encode: encodePlay, decode: decodePlay },
  });
});

t.test('a play names the same clearing, and is hidden by the same ones', needsHistory, async (t) => {
  const before = await earlier('peer/user-data/play.ts');
  const play = { at: 100, listenedMs: 5 };
  compare(t, 'writes the same bytes', [0, 99, 100, 101], {
    before: (clearedAt) => before.encodePlay(play, clearedAt),
    now: (clearedAt) => encodePlay(play, clearedAt),
  });

  const key = `play/anna/${'ab'.repeat(16)}/${'cd'.repeat(8)}`;
  const values = [...variationsOfValue(encode([100, 5])), ...variationsOfValue(encode([100, 5, 200]))];
  const operations = [null, ...values].map((value) => stored(key, value));
  const history = { counts: true, clearedAt: 200, rest: [] };
  const readWith = (module: Untyped) => (operation: Untyped) => [
    module.despiteClearing(operation, 300),
    module.timesHeard([operation], history),
    module.plays.actions({}, () => ({ histories: new Map([['anna', history]]) })).isCleared(operation),
  ];
  compare(t, 'reads the same', operations, {
    before: readWith(before),
    now: readWith({ despiteClearing, timesHeard, plays }),
  });
});

t.test('a history keeps its key and its value', needsHistory, async (t) => {
  const before = await earlier('peer/user-data/history.ts');
  compareKeys(t, fc.record({ profile: any.profile }), {
    before: { of: ({ profile }) => before.historyKey(profile), parse: before.parseHistoryKey },
    now: HISTORY_KEY,
  });
  const position = fc.array(fc.tuple(any.id, any.count), { maxLength: 2 }).map((pairs) => new Map(pairs));
  const clearing = fc.record({ atMs: any.count, byTimeMs: any.count, latestPlayMs: any.count, position });
  const fields = { counts: fc.boolean(), clearedAt: any.count, rest: any.rest };
  const code = { before: { encode: before.encodeHistory, decode: before.decodeHistory }, now: HISTORY };
  compareValues(t, fc.record(fields), code);
  compareValues(t, fc.record({ ...fields, clearing }), code);

  const crowded = [256, 257].map((computers) => {
    const pairs = Array.from({ length: computers }, (_, i) => [contentId(`computer ${i}`), i % 7] as const);
    const times = { atMs: 9, byTimeMs: 1, latestPlayMs: 5 };
    return { counts: true, clearedAt: 9, clearing: { ...times, position: new Map(pairs) }, rest: [] };
  });
  compare(t, 'keeps the same computers', crowded, { before: before.encodeHistory, now: HISTORY.encode });
});
