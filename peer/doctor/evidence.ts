// Evidence that an examination has gathered, and the sentences that a rule makes of it.
import { kindOfInterface } from '../../discovery/interface-kind.ts';
import type { Interface } from '../../discovery/interfaces.ts';
import type { LanJson } from '../../lib/api/network.ts';
import type { UnreachableJson } from '../../lib/api/status.ts';
import type { PeerId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';
import type { FirewallAdvice } from './firewall.ts';
import type { ProbedMachine } from './probed-machine.ts';
import type { PortTaken, WrongRoute } from './this-computer.ts';
import type { BlockedNetwork } from './windows-firewall.ts';

export interface Evidence {
  readonly platform: NodeJS.Platform;
  readonly inside: 'docker' | 'wsl' | undefined;
  /** Without loopback. */
  readonly interfaces: readonly Interface[];
  /** The LANs that this computer is on, if the network is open and it trusts none of them. */
  readonly untrusted?: readonly LanJson[];
  readonly portsTaken: readonly PortTaken[];
  readonly wrongWays: readonly WrongRoute[];
  /** Datagrams for the peer here that came while its buffer was full. */
  readonly dropped: number;
  readonly firewall: FirewallAdvice | undefined;
  /** Networks on which Windows Firewall blocks this program. */
  readonly blocked: readonly BlockedNetwork[];
  /** Own multicasts, and how many came back by the address of their interface. */
  readonly calls: number;
  readonly echoes: ReadonlyMap<string, number>;
  /** The error code of each interface on which the system refused to send them, by the interface's address. */
  readonly sendErrors: ReadonlyMap<string, string>;
  /** Multicasts that reached this computer meanwhile; undefined where the system does not count them. */
  readonly arrived: number | undefined;
  /** Machines of this network, without those on this computer. */
  readonly machines: readonly ProbedMachine[];
  /** Members that others are connected to while the peer here is not. */
  readonly unreachable?: readonly UnreachableJson[];
  /** Peers here that are in another network. */
  readonly elsewhere: ReadonlySet<PeerId>;
  /** Devices that ARP found, and whether any took or refused a connection; undefined where nobody looked. */
  readonly neighbours: { readonly addresses: readonly string[]; readonly isAnyReached: boolean } | undefined;
  /** Time after which the network no longer passed a group that had been joined. */
  readonly forgottenAfterMs: Millis | undefined;
}

export interface Diagnosis {
  /** Cause in one plain sentence. */
  readonly cause: string;
  /** The measurement that shows it. */
  readonly evidence: string;
  /** Steps that help on this system. */
  readonly advice: string;
}

/** Looks for one cause. */
export type Rule = (evidence: Evidence) => Diagnosis | undefined;

/** Unanswered calls that are no accident, at the losses of multicast on a busy Wi-Fi. */
export const CALLS_MIN = 6;

export const lanOf = ({ interfaces }: Evidence): readonly Interface[] =>
  interfaces.filter((one) => kindOfInterface(one) === 'lan');

/** Whether all the machines that respond are on other LANs, as for a laptop abroad. This LAN is then not needed. */
export const isAbroad = ({ machines }: Evidence): boolean =>
  machines.some(({ isDistant, answers }) => isDistant && answers) &&
  machines.every(({ isDistant, answers, isHeard }) => isDistant || !(answers || isHeard));

/** Up to three names, and how many more there are: "attic, kitchen and studio". */
export function named(machines: readonly ProbedMachine[]): string {
  const names = machines.slice(0, 3).map(({ label }) => label);
  const all = [...names.sort(), ...(machines.length > 3 ? [`${machines.length - 3} more`] : [])];
  return all.length < 2 ? all.join('') : `${all.slice(0, -1).join(', ')} and ${all.at(-1)}`;
}

/** A command on a line of its own, so that people can copy it. */
export const commandLine = (command: string): string => `\n    ${command}`;
