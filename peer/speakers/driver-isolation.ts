// Tells a speaker that has gone from a computer that has lost its own connection.
import { isHere, type Member } from '../../discovery/membership.ts';
import type { Millis } from '../../lib/time.ts';

/** Two heartbeats. */
const HEARD_MS: Millis = 2_500;
const SILENCED_MS: Millis = 30_000;

/** Whether this computer had neighbours a moment ago that it can't hear now, although they didn't stop.
 *  @param hasAddress whether it still has the address at which it reached the speaker */
export function isCutOff(
  members: readonly Member[],
  { hasAddress, now }: { readonly hasAddress: boolean; readonly now: Millis },
): boolean {
  const neighbours = members.filter(
    (member) =>
      !member.distant && (isHere(member) || (member.why === 'unanswered' && now - member.since < SILENCED_MS)),
  );
  const hearsOne = hasAddress && neighbours.some(({ lastDirectAt }) => now - lastDirectAt < HEARD_MS);
  return neighbours.length > 0 && !hearsOne;
}
