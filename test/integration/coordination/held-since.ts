// How long a role has been held, as each machine tells it.
import t from 'tap';
import { settledPeer } from '../../fixtures/peer.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const EARLIER_MS = 3_000;

t.test('a machine that came later tells the same time as the holder', async (t) => {
  const first = await settledPeer(t, await home(t));
  const heldMs = async (peer: typeof first): Promise<number> => (await peer.core.status()).leases.users?.heldMs ?? 0;
  await until(
    'it has held a role for a while',
    () => heldMs(first),
    (ms) => ms > EARLIER_MS,
  );
  const later = await settledPeer(t, await home(t));
  const times = (): Promise<number[]> => Promise.all([first, later].map(heldMs));
  const { value } = await until(
    'both tell the same',
    times,
    ([one = 0, other = 0]) => other > 0 && Math.abs(one - other) < EARLIER_MS / 2,
  );
  t.ok(value.every((ms) => ms > 0));
  const rows = await Promise.all(
    [first, later].map(async (peer) => (await peer.core.roles()).find(({ role }) => role === 'users')?.heldMs ?? 0),
  );
  t.ok(
    rows.every((ms) => ms > EARLIER_MS),
    `so does the table of roles: ${rows}`,
  );
});
