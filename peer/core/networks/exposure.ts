// Reports who can reach this computer's network, for `status`, `network show` and the web app.
import type { ExposureJson } from '../../../lib/api/network.ts';
import type { TrustedLans } from '../../transport/trusted-lans.ts';
import type { Session } from '../session/session.ts';

export function exposureOf({ network, neighbours, household }: Session, lans: TrustedLans): Required<ExposureJson> {
  return {
    lans: lans.all,
    away: network.open && lans.isAway,
    publicHost: network.open ? (lans.publicHost ?? null) : null,
    privateNearby: network.open ? neighbours.nearby.namesakes : [],
    joining: household.joining,
  };
}
