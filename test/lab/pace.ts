// The pace of real peers, read from their logs so that looking at it can't change it.
import type { Pace } from '../../lib/pace.ts';
import { eventsOf, type Peer } from './peers.ts';
import { until } from './until.ts';

export const paceOf = (peer: Peer): Pace => eventsOf<{ readonly pace: Pace }>(peer, 'pace').at(-1)?.pace ?? 'active';

/** Waits until all these peers are resting. @returns milliseconds */
export async function rest(peers: readonly Peer[]): Promise<number> {
  const paces = (): Pace[] => peers.map(paceOf);
  const { ms } = await until('the house rests', paces, (all) => !all.includes('active'));
  return ms;
}
