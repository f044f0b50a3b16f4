// Texts that explain why computers can’t reach each other.
import type { FindingId, UnreachableJson } from '../../../lib/api/status.ts';
import type { Known } from '../../../lib/api/later-values.ts';

/** The findings that a computer detects without running `doctor`. */
type Causes = Readonly<
  Record<Exclude<FindingId, 'no-network' | 'untrusted-lan' | 'nobody-answers' | 'unreachable'>, string>
>;

interface Names {
  readonly here: string;
  readonly name: string;
  readonly tunnel: string;
}

type Advice = Readonly<Record<Known<UnreachableJson['cause']>, (names: Names) => string>>;

export const networkTrouble = {
  causes: {
    'port-taken': 'Another program is using a port that spotify-peer needs, so .local addresses may not work.',
    'host-firewall': 'Its firewall is blocking traffic from your other computers.',
    'wrong-interface': 'A VPN is capturing its local network traffic.',
    'send-blocked': 'A firewall or a privacy setting is blocking its access to the local network.',
    'stale-address': 'A computer’s IP address has changed.',
    isolated: 'This network blocks connections between devices, as guest Wi-Fi often does.',
    'snooping-without-querier': 'A network switch stops forwarding multicast traffic after a while.',
    'one-way': 'Traffic between it and another computer only gets through in one direction.',
    'multicast-blocked': 'This network blocks multicast, so computers take longer to find each other.',
    'small-frames': 'Large packets are being dropped on the way to another computer.',
    'receive-buffer': 'It’s too busy and is dropping incoming messages.',
    'weak-connection': 'Its connection is unreliable.',
    'other-lan': 'The other computers are behind a different router.',
    'other-version': 'Another computer is running an incompatible version of spotify-peer.',
    'other-network': 'The other computers belong to a different house.',
  } as Causes,
  trouble: (name: string): string => `${name} has a network problem.`,
};

export const unreachable = {
  cannotReach: ({ here, name }: Names): string => `${here} can’t reach ${name}.`,
  connected: (name: string, via: string): string => `${name} is online and connected to ${via}.`,
  advice: {
    local: () => 'Check the firewall on both computers, and that neither is on a guest Wi-Fi.',
    'open-network': () => 'Only a private house can connect two locations. Select “Make private” on this page.',
    'no-tunnel-here': ({ here }) => `${here} has no VPN address. Connect it to your WireGuard or Tailscale network.`,
    'no-tunnel-there': ({ name }) => `${name} has no VPN address. Connect it to your WireGuard or Tailscale network.`,
    'tunnel-blocked': ({ tunnel }) =>
      `It doesn’t respond at ${tunnel}. Check that each computer is listed in the other’s WireGuard configuration, or that your Tailscale access rules allow the connection.`,
  } as Advice,
};
