// Likes, ratings and hidden flags are stored and read as they were before their records were declared.
import fc from 'fast-check';
import t from 'tap';
import type { Operation } from '../../../lib/protocol/operation.ts';
import { StoredIds } from '../../../peer/user-data/base/stored-ids.ts';
import { markChange } from '../../../peer/user-data/imported-marks.ts';
import { BACKUPS, KINDS } from '../../../peer/user-data/kinds.ts';
import { MARK, MARK_KEYS, RATING } from '../../../peer/user-data/mark-records.ts';
import { peopleInMemory } from '../../fixtures/people.ts';
import { any, compare, compareKeys, compareLines, compareValues, samplesOf } from '../../fixtures/records/compare.ts';
import { earlier, needsHistory, type Untyped } from '../../fixtures/records/earlier.ts';
import { variationsOfKey, variationsOfValue } from '../../fixtures/records/variations.ts';

const ID = 'c'.repeat(32);
const THINGS = Object.entries({ song: '', album: 'al-', artist: 'ar-', genre: 'ge-', computer: '', playlist: '' }).map(
  ([what, prefix]) => ({ what, id: prefix + ID }) as Untyped,
);
const MARKS = [
  { kind: 'stars', register: 'star', things: THINGS.slice(0, 3) },
  { kind: 'ratings', register: 'rating', things: THINGS.slice(0, 3) },
  { kind: 'hidden', register: 'hidden', things: THINGS },
] as const;

const rating = fc.integer({ min: 1, max: 5 });
const rest = fc.oneof(any.rest, fc.tuple(any.text));
const withName = MARK.encode({ number: 3, rest: ['Reeds', 'newer'] });

t.test('a mark keeps its value', needsHistory, async (t) => {
  const { encodeMark, decodeMark } = await earlier('peer/user-data/marks.ts');
  const { checkRating } = await earlier('peer/user-data/rating.ts');
  compareValues(t, fc.record({ number: any.count, rest }), {
    before: { encode: encodeMark, decode: decodeMark },
    now: MARK,
  });
  compareValues(t, fc.record({ number: rating, rest }), {
    before: { encode: encodeMark, decode: (value) => decodeMark(value, checkRating) },
    now: RATING,
  });
});

for (const { kind, register, things } of MARKS) {
  t.test(`${kind} keep their keys, their facts and their moves`, needsHistory, async (t) => {
    const { markKey, parseMarkKey } = await earlier('peer/user-data/marks.ts');
    const before = (await earlier('peer/user-data/kinds.ts')).KINDS[kind].registers[register];
    const now: Untyped = KINDS[kind].registers[register];
    const inBoth = (call: (code: Untyped, input: Untyped) => unknown) => ({
      before: (input: unknown) => call(before, input),
      now: (input: unknown) => call(now, input),
    });
    const of = (marked: Untyped): string => markKey(register, marked);
    const marked = fc.tuple(any.profile, fc.constantFrom(...things)).map(([profile, thing]) => ({ profile, ...thing }));
    compareKeys(t, marked, { before: { of, parse: (key) => parseMarkKey(register, key) }, now: MARK_KEYS[register] });

    const whats = [...THINGS.map(({ what }) => what), 'newer', 'toString'];
    const mixed = whats.flatMap((what) => THINGS.map(({ id }) => ({ profile: 'anna', what, id })));
    compare(t, 'refuses the same ids', mixed, { before: of, now: MARK_KEYS[register].of });

    const keys = mixed.map(({ what, id }) => `${register}/anna/${what}/${id}`);
    const oddKeys = keys.flatMap((key) => [`${key}/at`, ...variationsOfKey(key)]);
    compare(
      t,
      'logs the same parts',
      oddKeys,
      inBoth((code, key) => JSON.stringify(code.parts(key))),
    );
    const to = { arrivingPlaylist: (id: string) => (id === ID ? 'd'.repeat(32) : undefined) };
    compare(
      t,
      'moves alike',
      oddKeys,
      inBoth((code, key) => code.move({ key, value: withName }, to)),
    );

    const values = [...variationsOfValue(withName)].flatMap((value) => things.map((thing) => ({ value, thing })));
    compare(
      t,
      'logs the same facts',
      values,
      inBoth((code, { value, thing }) => code.facts(value, thing)),
    );
  });

  t.test(`${kind} keep their backup lines`, needsHistory, async (t) => {
    const { parsers } = (await earlier('peer/user-data/kinds.ts')).BACKUPS[kind];
    t.strictSame(Object.keys(BACKUPS[kind].parsers), Object.keys(parsers));
    const fields = fc.record({ profile: any.profile, name: any.text, value: rating });
    const lines = fc.tuple(fields, fc.constantFrom(...THINGS)).map(([line, thing]) => ({ ...line, ...thing }));
    for (const [type, now] of Object.entries(BACKUPS[kind].parsers))
      compareLines(t, lines, { before: parsers[type], now });
  });
}

t.test('an imported mark keeps its register', needsHistory, async (t) => {
  const before = await earlier('peer/user-data/imported-marks.ts');
  const entries = MARKS.flatMap(({ register: type }) =>
    THINGS.flatMap((thing) => samplesOf(any.text, 3).map((name) => ({ type, ...thing, name, value: 4 }))),
  );
  compare(t, 'writes the same change', entries, {
    before: (entry) => before.markChange('anna', entry),
    now: (entry) => markChange('anna' as Untyped, entry),
  });
});

t.test('marking a thing again writes the same bytes, whatever was stored', needsHistory, async (t) => {
  const { KINDS: earlierKinds } = await earlier('peer/user-data/kinds.ts');
  const who = { profile: 'anna', name: 'Anna' };
  const commands = {
    stars: (actions: Untyped, thing: unknown) => actions.star(who, [thing]),
    ratings: (actions: Untyped, thing: unknown) => actions.rate(who, thing, 5),
    hidden: (actions: Untyped, thing: unknown) => actions.hide(who, [thing]),
  };
  const stored = [[], [''], ['Reeds'], [7, 'newer'], [null, [1]]].map((rest) => MARK.encode({ number: 2, rest }));

  for (const { kind, register, things } of MARKS) {
    const writtenBy = async (implementation: Untyped): Promise<unknown[]> => {
      const { people, written } = peopleInMemory({ knowsSong: () => true, onError: (error) => t.error(error) });
      const { writer } = people.imports;
      for (const thing of things.flatMap((one) => [one, { ...one, name: 'Given' }])) {
        for (const value of [null, ...stored]) {
          const data = implementation.empty();
          const marked = { ...who, ...thing };
          const operation = {
            key: MARK_KEYS[register].of(marked),
            value,
            origin: ID,
            lamport: 1,
          } as Partial<Operation>;
          implementation.registers[register].put(data, marked, [operation]);
          const ids = new StoredIds(writer, { followsAlbumRenames: true });
          await commands[kind](
            implementation.actions(writer, () => data, ids),
            thing,
          );
        }
      }
      return written;
    };
    t.strictSame(await writtenBy(KINDS[kind]), await writtenBy(earlierKinds[kind]), kind);
  }
});
