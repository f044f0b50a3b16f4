// Announcing files that change one by one, as when a whole library is retagged.
import t, { type Test } from 'tap';
import { type PayloadId, randomId } from '../../../lib/ids.ts';
import { OwnRegisters } from '../../../peer/replication/own-registers.ts';
import { FileStore } from '../../../storage/file-store.ts';
import { OperationStore } from '../../../storage/operation-store.ts';
import { ManualClock } from '../../fixtures/clocks.ts';
import { describeFile } from '../../fixtures/description.ts';
import { openReplica } from '../../fixtures/replica.ts';
import { until } from '../../lab/until.ts';

const written = (registers: OwnRegisters) => until('all is written', () => registers.isSettled, Boolean);

/** A computer that has just announced eight edits singly, and is holding back five more. */
async function retagging(t: Test) {
  const { database, store, replica } = await openReplica(t, OperationStore);
  const clock = new ManualClock();
  const sizes: number[] = [];
  replica.listen({ changed: (changes) => void sizes.push(changes.length) });
  const registers = new OwnRegisters({
    replica,
    store,
    clock,
    files: new FileStore(database),
    copies: () => [],
    onCopyGone: () => undefined,
    hasCopyElsewhere: async () => true,
    onError: (error) => t.fail(String(error)),
  });
  const edit = (): void => registers.found(describeFile({ title: 'Edited' }));
  for (let i = 1; i <= 8; i++) {
    edit();
    await written(registers);
  }
  edit();
  await until('the edit is held back', () => clock.pendingTimers, Boolean);
  for (let i = 0; i < 4; i++) edit();
  t.strictSame(sizes.splice(0), [1, 1, 1, 1, 1, 1, 1, 1]);
  return { registers, clock, sizes, edit };
}

t.test('edits that keep coming are written together, and one after a pause at once', async (t) => {
  const { registers, clock, sizes, edit } = await retagging(t);
  await clock.advance(250);
  await written(registers);
  await clock.advance(1_000);
  edit();
  await written(registers);
  t.strictSame(sizes, [5, 1]);
});

t.test('a copy is announced without waiting for more edits', async (t) => {
  const { registers, sizes } = await retagging(t);
  registers.cached(randomId<PayloadId>(), []);
  await written(registers);
  t.strictSame(sizes, [6]);
});

t.test('waiting for the registers writes them at once', async (t) => {
  const { registers, sizes } = await retagging(t);
  await registers.settled();
  t.strictSame(sizes, [5]);
});
