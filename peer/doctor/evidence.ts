// The evidence that an examination gathers, and the diagnosis that a rule derives from it.
import { kindOfInterface } from '../../discovery/interface-kind.ts';
import type { Interface } from '../../discovery/interfaces.ts';
import { type Message, say } from '../../lib/advice.ts';
import type { LanJson } from '../../lib/api/network.ts';
import type { OtherVersionJson, UnreachableJson } from '../../lib/api/status.ts';
import type { PeerId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';
import type { FirewallAdvice } from './firewall.ts';
import type { ProbedMachine } from './probed-machine.ts';
import type { PortTaken, WrongRoute } from './this-computer.ts';
import type { BlockedNetwork } from './windows-firewall.ts';

export interface Evidence {
  readonly platform: NodeJS.Platform;
  /** Set if this program runs in a container or in WSL. */
  readonly inside: 'docker' | 'wsl' | undefined;
  /** Without loopback. */
  readonly interfaces: readonly Interface[];
  /** The names of the LAN interfaces, if they have IPv6 addresses and none has an IPv4 address. */
  readonly ipv6Only?: readonly string[];
  /** The LANs that this computer is on, if the network is open and it trusts none of them. */
  readonly untrusted?: readonly LanJson[];
  readonly portsTaken: readonly PortTaken[];
  readonly wrongRoutes: readonly WrongRoute[];
  /** Datagrams for the local peer that were dropped because its receive buffer was full. */
  readonly dropped: number;
  readonly firewall: FirewallAdvice | undefined;
  /** Networks on which Windows Firewall blocks this program. */
  readonly blocked: readonly BlockedNetwork[];
  /** The number of multicast probes sent. */
  readonly calls: number;
  /** The number of those probes that looped back to this computer, by the address of their interface. */
  readonly echoes: ReadonlyMap<string, number>;
  /** The error code of each interface on which the system refused to send the probes, by the interface's address. */
  readonly sendErrors: ReadonlyMap<string, string>;
  /** Multicasts that reached this computer meanwhile; undefined if the system doesn't count them. */
  readonly arrived: number | undefined;
  /** Machines of this network, without those on this computer. */
  readonly machines: readonly ProbedMachine[];
  /** Members that others are connected to, but the local peer isn't. */
  readonly unreachable?: readonly UnreachableJson[];
  /** Computers that the local peer refuses as too old. They aren't among `machines`. */
  readonly outdated?: readonly OtherVersionJson[];
  /** Nearby peers that belong to another network, without those on this computer. */
  readonly elsewhere: ReadonlySet<PeerId>;
  /** Whether the house has other members, and all of them are on this computer, as in the demo. */
  readonly isWholeHouseHere?: boolean;
  /** Devices found by ARP, and whether any accepted or refused a connection; undefined if not checked. */
  readonly neighbours: { readonly addresses: readonly string[]; readonly isAnyReached: boolean } | undefined;
  /** The time after which the network stopped forwarding a multicast group that had been joined. */
  readonly forgottenAfterMs: Millis | undefined;
}

export interface Diagnosis {
  /** Cause in one plain sentence. */
  readonly cause: Message;
  /** The measurement that shows it. */
  readonly evidence: Message;
  /** Steps that help on this system. */
  readonly advice: Message;
}

/** Looks for one cause. */
export type Rule = (evidence: Evidence) => Diagnosis | undefined;

/** The number of unanswered probes that the multicast loss of a busy Wi-Fi can't explain. */
export const PROBES_MIN = 6;

export const lanOf = ({ interfaces }: Evidence): readonly Interface[] =>
  interfaces.filter((one) => kindOfInterface(one) === 'lan');

/** Whether all the machines that respond are on other LANs, as for a laptop abroad. This LAN is then not needed. */
export const isAbroad = ({ machines }: Evidence): boolean =>
  machines.some(({ isDistant, answers }) => isDistant && answers) &&
  machines.every(({ isDistant, answers, isHeard }) => isDistant || !(answers || isHeard));

/** Up to three names, and how many more there are: "attic, kitchen and studio". */
export function machineNames(machines: readonly ProbedMachine[]): string {
  const names = machines.slice(0, 3).map(({ label }) => label);
  const all = [...names.sort(), ...(machines.length > 3 ? [`${machines.length - 3} more`] : [])];
  return all.length < 2 ? all.join('') : `${all.slice(0, -1).join(', ')} and ${all.at(-1)}`;
}

/** A command on a line of its own, so that people can copy it. */
export const commandLine = (command: Message): Message => say`\n    ${command}`;
