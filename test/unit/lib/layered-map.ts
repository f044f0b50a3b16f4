// Layered maps and rankings give the same results as plain maps and sorting.
import { deepStrictEqual } from 'node:assert/strict';
import t from 'tap';
import { LayeredMap } from '../../../lib/collections/layered-map.ts';
import { Ranking } from '../../../lib/collections/ranking.ts';
import { integerBetween } from '../../../lib/random.ts';
import { oneOf, seeded } from '../../fixtures/effort.ts';

t.test('every version of a layered map keeps its entries, and knows how it differs from any other', async (t) => {
  const random = seeded(t);
  const first = new Map(Array.from({ length: 200 }, (_, key) => [key, 1]));
  const versions = [{ layered: new LayeredMap(first), plain: first }];

  for (let step = 0; step < 300; step++) {
    const from = random() < 0.8 ? versions.at(-1)! : oneOf(random, versions);
    const changes = Array.from(
      { length: integerBetween(random, 0, 4) },
      () => [integerBetween(random, 180, 230), oneOf(random, [undefined, 1, 2])] as const,
    );
    const plain = new Map(from.plain);
    for (const [key, value] of changes) {
      if (value === undefined) plain.delete(key);
      else plain.set(key, value);
    }
    const layered = from.layered.with(changes);
    versions.push({ layered, plain });

    const other = oneOf(random, versions);
    const keys = new Set([...plain.keys(), ...other.plain.keys()]);
    deepStrictEqual([new Map(layered), layered.size, new Map(other.layered)], [plain, plain.size, other.plain]);
    deepStrictEqual(
      LayeredMap.changedKeys(other.layered, layered).sort(),
      [...keys].filter((key) => plain.get(key) !== other.plain.get(key)).sort(),
    );
  }
  t.equal(versions[0]!.layered.with([[0, 1]]), versions[0]!.layered, 'no change gives the same map');
});

t.test('a ranking has the first of the sorted list, and looks at few of the others', async (t) => {
  const random = seeded(t);
  const things = Array.from({ length: 5_000 }, () => ({ id: `${random()}`, score: integerBetween(random, 0, 5) }));
  const sorted = things
    .filter(({ id, score }) => score > 0 && !id.endsWith('7'))
    .sort((a, b) => b.score - a.score || (a.id < b.id ? -1 : 1));

  for (const limit of [1, 20, Infinity]) {
    let looks = 0;
    const ranking = new Ranking<string>({ limit, idOf: (id) => id, isListed: (id) => (looks++, !id.endsWith('7')) });
    for (const { id, score } of things) ranking.offer(id, score);
    t.strictSame(
      ranking.best().map(({ id }) => id),
      sorted.slice(0, limit).map(({ id }) => id),
    );
    t.ok(limit === Infinity || looks < 500, `${looks} looks`);
  }
});
