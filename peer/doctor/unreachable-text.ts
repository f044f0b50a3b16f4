// Explains why a member is unreachable and what to do about it, for `status` and `doctor`.
import { type Message, runHere, runOn, say, THIS_COMPUTER_FIRST } from '../../lib/advice.ts';
import type { UnreachableJson } from '../../lib/api/status.ts';
import { shortId } from '../../lib/ids.ts';

export const unreachableName = ({ id, name }: UnreachableJson): string => name || shortId(id);

export const unreachableEvidence = (member: UnreachableJson): string =>
  `${unreachableName(member)} is online and connected to ${member.viaName || shortId(member.via)}.`;

export function unreachableAdvice(member: UnreachableJson): Message {
  const name = unreachableName(member);
  switch (member.cause) {
    case 'open-network':
      return say`${name} is in another location, which needs a private house. To make yours private, ${runHere('house close')}`;
    case 'no-tunnel-here':
      return say`${THIS_COMPUTER_FIRST} has no VPN address. Connect it to the same WireGuard or Tailscale network as ${name}.`;
    case 'no-tunnel-there':
      return `${name} has no VPN address. Connect it to your WireGuard or Tailscale network.`;
    case 'tunnel-blocked':
      return `${name} doesn't respond at its VPN address, ${member.tunnel}. Check that each computer is a peer in the other's WireGuard configuration, or that your Tailscale access rules allow the connection.`;
    default:
      return say`Check the firewall on both computers, and that neither is on a guest Wi-Fi. To find out more, ${runOn(name, 'doctor')}`;
  }
}
