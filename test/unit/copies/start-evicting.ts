// A cache offers only its unused space until it may evict, so the planner of copies has to hear when that changes.
import t from 'tap';
import { contentId, type PayloadId, type PeerId, type SongId } from '../../../lib/ids.ts';
import { startEvicting } from '../../../peer/copies/eviction/start-evicting.ts';

for (const owner of ['attic', 'hall'])
  t.test(`the hall announces its room once it may evict a copy of the ${owner}'s song`, async (t) => {
    const steps: string[] = [];
    const holders = { owners: [contentId<PeerId>(owner)], copiers: [] };
    await startEvicting({
      self: contentId<PeerId>('hall'),
      cache: {
        payloads: () => [contentId<PayloadId>('Heron')],
        unusedBytes: 0,
        hold: () => () => undefined,
        judgeWith: async () => void steps.push('may evict'),
      },
      keeping: {
        lookUp: () => ({ id: contentId<SongId>('Heron'), state: 'inTrash', holders }),
        settled: async () => undefined,
      },
      judge: () => 'free',
      gate: async (attempt) => attempt({ judge: () => 'free', allows: () => true }),
      scanned: async () => undefined,
      isStopped: () => false,
      onMoreRoom: () => steps.push('announced'),
    });
    t.strictSame(steps, ['may evict', 'announced']);
  });
