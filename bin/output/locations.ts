// Text about computers in other locations, shared by `start`, `status`, `roles` and `doctor`.
import type { MemberJson, StatusJson } from '../../lib/api/status.ts';
import { runHere } from './advice.ts';
import { printable } from './text.ts';

/** The members that are online on another LAN. */
export const remoteMembers = ({ members }: Pick<StatusJson, 'members'>): readonly MemberJson[] =>
  members.filter(({ distant, state, apart }) => distant && apart == null && (state === 'alive' || state === 'suspect'));

export const ROLES_PER_LOCATION = 'each location has its own coordinator and roles';

/** Advice for a computer that has a VPN while its network is open; otherwise nothing. */
export const privateNetworkHint = (network: {
  readonly open: boolean;
  readonly tunnels?: readonly string[] | undefined;
}): string[] =>
  network.open && network.tunnels?.length
    ? [
        `Listening away from home over a VPN (${printable(network.tunnels.join(', '))}) needs a private house.`,
        `To make yours private, ${runHere('house close')}`,
      ]
    : [];

/** For a computer of a private network that finds no others. */
export const VPN_ADVICE = 'If you are away from home, check that your VPN is connected.';

interface WebServer {
  readonly isOpen: boolean;
  readonly port: number;
  /** The address given with `--http`, if any. */
  readonly bound: string | undefined;
}

/** The web app's addresses for devices on the VPN. An open house has none, because it refuses those devices. */
export function vpnUrls(tunnels: readonly string[], { isOpen, port, bound = '::' }: WebServer): string[] {
  const served = tunnels.filter((address) => ['0.0.0.0', '::', address].includes(bound));
  return isOpen ? [] : served.map((address) => `http://${address}:${port}`);
}
