// Finds out which computers are running right now. `isOnline` can't tell, because in a resting house a computer that
// was unplugged looks online for another 16 seconds.
import type { PeerId } from '../../../lib/ids.ts';
import type { Members } from '../../members/members.ts';
import { ADDRESSES_METHOD } from '../../transport/links.ts';

/** Sends each computer a cheap request that every release answers. This doesn't wake the house.
 *  @returns those that didn't answer, which takes about two seconds to find out */
export async function silentAmong(peers: Iterable<PeerId>, members: Pick<Members, 'ask'>): Promise<Set<PeerId>> {
  const silent = new Set<PeerId>();
  await Promise.all([...peers].map((peer) => members.ask(peer, ADDRESSES_METHOD, []).catch(() => silent.add(peer))));
  return silent;
}
