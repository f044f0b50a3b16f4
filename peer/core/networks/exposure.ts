// Reports who can reach this computer's network, for `status`, `house show` and the web app.
import type { ExposureJson } from '../../../lib/api/network.ts';
import type { TrustedLans } from '../../transport/trusted-lans.ts';
import type { Session } from '../session/session.ts';

export function exposureOf(
  { network, neighbours, household, closure }: Session,
  lans: TrustedLans,
): Required<ExposureJson> {
  // Someone chose to leave the previous network, or to stay open, so there is no point in suggesting that they join.
  const joinable = neighbours.nearby.namesakes.filter(
    ({ peer }) => !household.isInPreviousNetwork(peer) && !closure.isIgnored(peer),
  );
  const { closer } = closure;
  return {
    lans: lans.all,
    away: network.open && lans.isAway,
    asksIfHome: lans.asksIfHome,
    publicHost: network.open ? (lans.publicHost ?? null) : null,
    privateNearby: network.open ? joinable : [],
    closedBy: closer ? { peer: closer.peer, name: closer.name } : null,
    joining: household.joining,
  };
}
