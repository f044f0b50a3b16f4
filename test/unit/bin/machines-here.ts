// Machines that can play a song now.
import t from 'tap';
import { onlineMachineCounts } from '../../../bin/output/availability.ts';
import { STATUS } from '../../fixtures/parts/example-json.ts';

t.test('a song counts the machines that are on, and those that have it in their cache if no other is', async (t) => {
  const { peer: self, members } = STATUS;
  const [alive, dead] = members.map(({ id }) => id) as [string, string];
  const counts = await onlineMachineCounts({ status: async () => STATUS }, [
    { machines: 2, providers: [self.id, alive, dead] },
    { machines: 0, providers: [dead] },
    { machines: 0, providers: [self.id, alive, dead] },
    { providers: [alive, dead] }, // from a peer of an earlier version
    { machines: 0, providers: [] },
  ]);
  t.same(counts, [2, 0, 2, 1, 0]);
});
