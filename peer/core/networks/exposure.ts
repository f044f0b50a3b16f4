// Reports who can reach this computer's network, for `status`, `house show` and the web app.
import type { ExposureJson } from '../../../lib/api/network.ts';
import type { TrustedLans } from '../../transport/trusted-lans.ts';
import type { Session } from '../session/session.ts';

export function exposureOf({ network, neighbours, household }: Session, lans: TrustedLans): Required<ExposureJson> {
  // Someone chose to leave the previous network, so there is no point in suggesting that they join it.
  const joinable = neighbours.nearby.namesakes.filter(({ peer }) => !household.isInPreviousNetwork(peer));
  return {
    lans: lans.all,
    away: network.open && lans.isAway,
    asksIfHome: lans.asksIfHome,
    publicHost: network.open ? (lans.publicHost ?? null) : null,
    privateNearby: network.open ? joinable : [],
    joining: household.joining,
  };
}
