// Unplugs a holder of roles in a resting house, and times its replacement.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Millis } from '../../lib/time.ts';
import { holdersAmong } from '../../test/lab/homes.ts';
import { Lab } from '../../test/lab/lab.ts';
import { meet } from '../../test/lab/network.ts';
import { rest } from '../../test/lab/pace.ts';
import { apiOf, type Peer, startPeer, status } from '../../test/lab/peers.ts';
import { until } from '../../test/lab/until.ts';
import { viewAmong } from '../coordination/fail-over-peers.ts';
import { Goals } from '../goals.ts';

const WOKEN = 'a holder that vanished at rest is replaced, from waking';
const UNWOKEN = 'a holder that vanished at rest is replaced, if nothing wakes the house';
type Case = typeof WOKEN | typeof UNWOKEN;

/** About the length of a round, most of which is the minute before the house rests. */
const ROUND_MS = 80_000;
/** A cable is pulled at any point between two heartbeats. */
const HEARTBEAT_MS = 4_000;
/** Well before the house would notice the loss by itself. */
const WAKE_AFTER_MS = 3_000;

/** Takes turns between the coordinator and another holder, because only the loss of the first needs an election. */
async function victimOf(peers: readonly Peer[], round: number): Promise<Peer> {
  const { coordinator } = await holdersAmong(peers);
  const holders = Object.values((await status(coordinator)).roles);
  const other = peers.find((peer) => peer !== coordinator && holders.includes(peer.id));
  return round % 2 === 0 ? coordinator : (other ?? coordinator);
}

async function loseHolders(goals: Goals<Case>, which: Case, endAt: number): Promise<void> {
  const lab = await Lab.create({ name: which === WOKEN ? 'woken' : 'unwoken', hosts: 3 });
  const peers = await Promise.all(lab.hosts.map((host) => startPeer(host, { folders: [] })));
  for (let round = 0; round === 0 || Date.now() + ROUND_MS < endAt; round++) {
    await meet(peers);
    await rest(peers);
    const victim = await victimOf(peers, round);
    const others = peers.filter((peer) => peer !== victim);
    const ids = others.map(({ id }) => id);
    const views = (): Promise<unknown[]> => Promise.all(others.map(async (peer) => viewAmong(ids, await status(peer))));
    await sleep(HEARTBEAT_MS * (1 + Math.random()));
    await lab.cable(victim.host, 'down');
    if (which === WOKEN) await sleep(WAKE_AFTER_MS);
    await goals.time(which, async () => {
      const api = await apiOf(others[0] as Peer);
      if (which === WOKEN) await api.post('/api/playlists', { profile: 'Anna', name: `Round ${round}` });
      await until('the roles move', views, (all) => all.every(Boolean));
    });
    await lab.cable(victim.host, 'up');
  }
  await lab.close();
}

export async function measureResting(durationMs: Millis): Promise<void> {
  const endAt = Date.now() + durationMs;
  const goals = new Goals({ [WOKEN]: { limitMs: 4_000 }, [UNWOKEN]: { limitMs: 20_000 } });
  await Promise.all([loseHolders(goals, WOKEN, endAt), loseHolders(goals, UNWOKEN, endAt)]);
  goals.report();
}
