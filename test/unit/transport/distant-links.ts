// Which distant links count as part of this home.
import { setImmediate as nextTurn } from 'node:timers/promises';
import t from 'tap';
import type { PeerId } from '../../../lib/ids.ts';
import { systemClock } from '../../../lib/time.ts';
import { DistantLinks, type MeasuredConnection } from '../../../peer/transport/distant-links.ts';

const PEER = 'a'.repeat(32) as PeerId;

/** A link on which each request takes as long as its speed says. */
async function linkOf(changes: Partial<MeasuredConnection> & { roundTripMs?: number; mbit?: number } = {}) {
  const it = { roundTripMs: 2, mbit: 100, remote: '192.168.2.10', bytes: 0, changes: 0, now: 0, ...changes };
  const timers = new Set<() => void>();
  const after = (_ms: number, callback: () => void) => (timers.add(callback), () => void timers.delete(callback));
  const links = new DistantLinks({
    clock: { ...systemClock, now: () => it.now, after },
    connectionTo: () => ({
      distant: true,
      tunnelled: false,
      hello: { route: 'routed' },
      endpoints: { local: '192.168.1.10', remote: it.remote },
      request: async () => null,
      requestBytes: async (_method, params) => {
        const [bytes] = params as [number];
        it.bytes += bytes;
        it.now += it.roundTripMs + (8 * bytes) / (1_000 * it.mbit);
        return new Uint8Array(bytes);
      },
      ...changes,
    }),
    onChange: () => void (it.changes += 1),
  });
  const connect = async (): Promise<void> => {
    links.linked(PEER);
    await nextTurn();
  };
  const wait = async (): Promise<void> => {
    for (const timer of [...timers]) if (timers.delete(timer)) timer();
    await nextTurn();
  };
  await connect();
  return { it, connect, wait, kind: () => (links.isFast(PEER) ? 'fast' : links.obstacleTo(PEER)) };
}

t.test('only a quick link between private addresses, without a tunnel, is fast', async (t) => {
  for (const [changes, kind, bytesMax] of [
    [{}, 'fast', 300_000],
    [{ mbit: 10 }, 'slow', 400_000],
    [{ roundTripMs: 12 }, 'slow', 20],
    [{ tunnelled: true }, 'tunnel', 0],
    [{ hello: { route: 'tunnel' } }, 'tunnel', 0],
    [{ endpoints: { local: '192.168.1.10', remote: '203.0.113.5' } }, 'internet', 0],
  ] as const) {
    const link = await linkOf(changes);
    t.same([link.kind(), link.it.bytes <= bytesMax], [kind, true], JSON.stringify(changes));
  }
});

t.test('a busy computer only delays the result, which then holds until an address changes', async (t) => {
  const { it, connect, wait, kind } = await linkOf({ roundTripMs: 50 });
  t.equal(kind(), 'slow');
  it.roundTripMs = 2;
  await wait();
  t.equal(kind(), 'fast');
  it.roundTripMs = 50;
  await wait();
  await connect();
  t.same([kind(), it.changes], ['fast', 1]);
  it.remote = '10.8.0.2';
  await connect();
  t.same([kind(), it.changes], ['slow', 2]);
});
