// When new and lost copies are announced.
import { setImmediate } from 'node:timers/promises';
import t from 'tap';
import type { PayloadId } from '../../../lib/ids.ts';
import { CopyAnnouncer, GATHER_MS } from '../../../peer/copies/fetching/copy-announcer.ts';
import type { CacheEvents } from '../../../storage/cache/chunk-cache.ts';
import { ManualClock } from '../../fixtures/clocks.ts';

t.test('new copies are announced together and held until then, while losses never wait', async (t) => {
  const kept = 'kept' as PayloadId;
  const lost = 'lost' as PayloadId;
  const played = 'played' as PayloadId;
  const clock = new ManualClock();
  const complete = new Set([kept, lost, played]);
  const held = new Set<PayloadId>();
  const announced: string[] = [];
  let events: Partial<CacheEvents> = {};
  let written = (): void => undefined;
  void new CopyAnnouncer({
    clock,
    cache: {
      complete: (payload) => complete.has(payload),
      filesOf: () => [],
      hold: (payload) => (held.add(payload), () => held.delete(payload)),
      listen: (listener) => ((events = listener), () => undefined),
    },
    ownRegisters: {
      cached: (payload) => announced.push(`+${payload}`),
      evicted: (payload) => announced.push(`-${payload}`),
      settled: () => new Promise((resolve) => (written = resolve)),
    },
    isCopying: (payload) => payload !== played,
  });
  for (const payload of complete) events.completed?.(payload);
  events.edges?.(kept);
  complete.delete(lost);
  events.lost?.(lost);
  t.strictSame(announced.splice(0), ['+played', '-lost']);
  await clock.advance(GATHER_MS);
  t.strictSame([announced, held.has(kept)], [['+kept'], true]);
  written();
  await setImmediate();
  t.equal(held.size, 0);
});
