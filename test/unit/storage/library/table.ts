// The packed structures behave like the plain arrays and maps that they replace.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import * as fc from 'fast-check';
import t from 'tap';
import { mix } from '../../../../lib/mix.ts';
import { ChangeLog } from '../../../../storage/library/change-log.ts';
import { plainName } from '../../../../lib/music/names.ts';
import { indexesBy, numbersOf } from '../../../../storage/library/search/text-order.ts';
import { restore, sectionsOf } from '../../../../storage/library/snapshot/archive.ts';
import { readSnapshot, writeSnapshot } from '../../../../storage/library/snapshot/snapshot-file.ts';
import { SortedRows } from '../../../../storage/library/sorted-rows.ts';
import { NumberColumn } from '../../../../storage/library/table/number-column.ts';
import { RowIndex } from '../../../../storage/library/table/row-index.ts';
import '../../../fixtures/effort.ts';

const ascending = (a: number, b: number): number => a - b;
const textOf = (...units: string[]) => fc.array(fc.constantFrom(...units)).map((some) => some.join(''));

t.test('a column keeps numbers of every width, dense or sparse, also through a snapshot', async () => {
  for (let bits = 1; bits <= 32; bits++) {
    const column = new NumberColumn();
    const copy = new NumberColumn();
    const model = new Uint32Array(20_000);
    for (let step = 0; step < 600; step++) {
      const row = mix(step + bits) % (step % 9 === 0 ? model.length : 700);
      column.set(row, (model[row] = mix(step) >>> (32 - Math.min(bits, 1 + (step >> 4)))));
    }
    restore(copy, sectionsOf(column));
    assert.deepEqual(
      numbersOf(model.length, (row) => copy.get(row)),
      model,
    );
    assert.deepEqual(
      copy.rowsWithBits(5).sort(ascending),
      [...model.keys()].filter((row) => (model[row]! & 5) === 5),
    );
  }
});

t.test('an index finds its rows while it grows, and while long chains change', async () => {
  const keys = new Uint32Array(2_000);
  const index = new RowIndex((row) => keys[row]!);
  for (let step = 0; step < 20_000; step++) {
    const row = 1 + (mix(step) % (keys.length - 1));
    index.remove(row);
    const key = (keys[row] = mix(~step) % (step % 2 === 0 ? 3 : 500));
    index.add(row);
    if (step % 99 !== 0 || key === 0) continue;
    assert.deepEqual(
      index.rowsWith(key).sort(ascending),
      [...keys.keys()].filter((each) => keys[each] === key),
    );
  }
});

t.test('ASCII names have the same plain form as with an invisible character', async () => {
  for (const text of await fc.sample(textOf('The', 'the ', ' ', '\t', 'a', '7', '&', '+', '!', '_'), {
    numRuns: 3_000,
  }))
    assert.equal(plainName(text), plainName(`${text}\u200b`), text);
});

t.test('sorting by value, or a few rows at a time, equals a stable sort', async (t) => {
  const valueOf = (row: number): number => mix(row % 300);
  const compare = (a: number, b: number): number => valueOf(a) - valueOf(b) || a - b;
  const rows = Array.from({ length: 500 }, (_, row) => row);
  const order = new SortedRows(compare, () => true);
  for (const row of rows) order.changed.add(row);
  while (order.changed.size > 0) order.update(64);
  t.strictSame([...order.rows], rows.toSorted(compare));
  t.strictSame([...indexesBy(rows.length, valueOf)], rows.toSorted(compare));
});

t.test('a change log reports all changes since a version, or none', async (t) => {
  const log = new ChangeLog<number>(0);
  for (let item = 0; item < 30_000; item++) {
    log.note(item);
    if (item % 1_000 === 999) log.commit((item + 1) / 1_000);
  }
  const sizes = Array.from({ length: 31 }, (_, version) => log.since(version)?.size);
  t.ok(sizes.every((size, version) => size === undefined || size === 1_000 * (30 - version)));
  t.strictSame([sizes[0], sizes[27]], [undefined, 3_000]);
});

t.test('a snapshot file keeps arrays that take several reads', async (t) => {
  const path = join(t.testdir(), 'snapshot');
  const arrays = [0, 3, 1_200_000, 5].map((length) => ({ array: numbersOf(length, mix).fill(0, 0.9 * length) }));
  await writeSnapshot(path, [{ value: 'first' }, ...arrays]);
  assert.deepEqual(await readSnapshot(path, () => true), [{ value: 'first' }, ...arrays]);
});
