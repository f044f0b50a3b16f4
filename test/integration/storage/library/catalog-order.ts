// The same files give the same catalog, in any order of arrival and on any distribution across machines.
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import t from 'tap';
import { type PeerId } from '../../../../lib/ids.ts';
import { descriptionKey, encodeHolding, type FileDescription } from '../../../../lib/music/song.ts';
import type { Operation } from '../../../../lib/protocol/operation.ts';
import { Catalog } from '../../../../storage/library/catalog.ts';
import type { Correction, CorrectionScope } from '../../../../storage/library/correction.ts';
import { registerRow } from '../../../../storage/operation-rows.ts';
import type { OperationStore } from '../../../../storage/operation-store.ts';
import { audioNamed } from '../../../fixtures/parts/library.ts';
import { files, viewOf } from '../../../fixtures/parts/random-files.ts';

const MACHINES = ['a', 'b', 'c'].map((digit) => digit.repeat(32) as PeerId);
const seed = Number(process.env['SEED'] ?? 39);

const corrections = {
  of: ({ ids, includes }: CorrectionScope): Correction | undefined =>
    ids.includes(audioNamed('0')) && includes(audioNamed('0'), { at: 1 }) ? { title: 'Sun', album: 'Two' } : undefined,
};

/** A catalog over registers in memory. */
function machine(self: PeerId) {
  const rows = new Map<string, Operation>();
  const store = {
    held: async (ids: readonly Operation[]) => ids.map((each) => rows.get(registerRow(each))),
    async *registers(prefix: string) {
      yield [...rows.keys()]
        .filter((row) => row.startsWith(prefix))
        .sort()
        .map((row) => rows.get(row));
    },
  } as unknown as OperationStore;
  const open = (): Catalog => {
    const catalog = new Catalog({ store, self, corrections, onError: (error) => t.error(error) });
    catalog.load();
    return catalog;
  };
  const catalog = open();
  const write = (origin: PeerId, description: FileDescription, { remove = false } = {}): void => {
    const value = remove ? null : encodeHolding(description);
    const operation = { origin, key: descriptionKey(description), value } as Operation;
    rows.set(registerRow(operation), operation);
    catalog.refresh([operation]);
  };
  return { catalog, write, restart: open };
}

t.test(`the same files give the same catalog in any order and on any machines (SEED=${seed})`, async (t) => {
  let merged = 0;
  await fc.assert(
    fc.property(
      files,
      files,
      fc.iterator(fc.noBias(fc.nat()), { minLength: Infinity }),
      async (kept, passing, chances) => {
        const chance = (below: number): number => chances.next().value! % below;
        const expected = machine(MACHINES[0]!);
        for (const description of kept.flat()) expected.write(MACHINES[0]!, description);
        const view = await viewOf(expected.catalog);

        const actual = machine(MACHINES[chance(3)]!);
        const writes = kept.flatMap((descriptions) => {
          const holders = new Set([chance(3), chance(3)]);
          return [...holders].flatMap((holder) =>
            descriptions.map((each) => () => actual.write(MACHINES[holder]!, each)),
          );
        });
        // Files that come and go again must leave no trace.
        const visitor = 'd'.repeat(32) as PeerId;
        for (const description of passing.flat()) actual.write(visitor, description);
        writes.push(...passing.flat().map((each) => () => actual.write(visitor, each, { remove: true })));
        while (writes.length > 0) {
          writes.splice(chance(writes.length), 1)[0]!();
          if (chance(2) === 0) await actual.catalog.settled();
        }
        assert.deepEqual(await viewOf(actual.catalog), view);
        assert.deepEqual(await viewOf(actual.restart()), view);

        const { recordings } = actual.catalog;
        for (const song of (await actual.catalog.library()).songs) {
          const stored = recordings.storedIds(song.id);
          assert.deepEqual(new Set(stored.map((each) => recordings.idOf(each))), new Set([recordings.idOf(song.id)]));
          if (stored.length > 1) merged += 1;
        }
      },
    ),
    { seed, numRuns: Number(process.env['RUNS'] ?? 150) },
  );
  t.ok(merged > 100, 'many of the generated files were encodings of one recording');
});
