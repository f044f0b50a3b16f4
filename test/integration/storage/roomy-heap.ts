// The heap's size around large commits, as in a restore or a join.
import { cachedDataVersionTag } from 'node:v8';
import t from 'tap';
import { keepHeapSmall } from '../../../lib/system/heap-size.ts';
import { OperationStore } from '../../../storage/operation-store.ts';
import { openReplica } from '../../fixtures/replica.ts';
import { until } from '../../lab/until.ts';

/** V8 doesn't show its flags, but this tag is derived from them. */
const flags = cachedDataVersionTag;

t.test('a large commit lets the heap grow for a while, and a small one does not', async (t) => {
  const { replica } = await openReplica(t, OperationStore);
  const write = (count: number): Promise<unknown> =>
    replica.write(Array.from({ length: count }, (_, i) => ({ key: `star/${i}`, value: Buffer.from('v') })));

  const atStart = flags();
  await write(1_000);
  t.equal(flags(), atStart, 'the code cache needs the first flags until it is saved');

  keepHeapSmall();
  const small = flags();
  await write(10);
  t.equal(flags(), small);

  await write(1_000);
  t.not(flags(), small);
  await until('the heap is small again', flags, (now) => now === small);
});
