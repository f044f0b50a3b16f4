// The rules by which `doctor` finds faults of this computer. Each rule returns a diagnosis, or undefined if the
// evidence doesn't show its fault.
import { interfaceTowards } from '../../discovery/interfaces.ts';
import { commandFor, type Message, say, THIS_COMPUTER, THIS_COMPUTER_FIRST, toolCommand } from '../../lib/advice.ts';
import type { AccessJson } from '../../lib/api/computer.ts';
import type { LanJson } from '../../lib/api/network.ts';
import { quotePowerShell } from '../../lib/system/powershell.ts';
import { PROBES_MIN, commandLine, type Diagnosis, isAbroad, lanOf, type Rule } from './evidence.ts';

/** Fewer dropped datagrams than this, over a peer's whole run, go unnoticed. */
const DROPPED_MIN = 100;

export const noNetwork: Rule = ({ interfaces }) =>
  interfaces.length > 0
    ? undefined
    : {
        cause: say`${THIS_COMPUTER_FIRST} is not connected to a network.`,
        evidence: 'No network interface has an IPv4 address.',
        advice: 'Plug in a network cable, or connect to your home Wi-Fi.',
      };

/** A container's bridge may have an IPv4 address meanwhile, and so may a VPN that leads home. */
export const onlyIpv6: Rule = (evidence) => {
  const { ipv6Only = [] } = evidence;
  if (ipv6Only.length === 0 || isAbroad(evidence)) return undefined;
  return {
    cause: 'This network has only IPv6, and computers need IPv4 to find each other.',
    evidence: `There is an IPv6 address on ${ipv6Only.join(', ')}, but no IPv4 address.`,
    advice: say`Turn on IPv4 (DHCP) for the local network in the router's settings, and in ${THIS_COMPUTER}'s.`,
  };
};

const SHOW_PORT: Readonly<Partial<Record<NodeJS.Platform, (port: number) => string>>> = {
  win32: (port) => `Get-NetUDPEndpoint -LocalPort ${port}`,
  darwin: (port) => `sudo lsof -nP -iUDP:${port}`,
  linux: (port) => `sudo ss -lunp 'sport = :${port}'`,
};

export const portTaken: Rule = ({ portsTaken: [taken], platform }) => {
  if (!taken) return undefined;

  const { port, use } = taken;
  const lost =
    use === 'names'
      ? say`names such as spotify-peer.local do not work on ${THIS_COMPUTER}`
      : say`${THIS_COMPUTER} cannot hear from the others`;
  const show = SHOW_PORT[platform]?.(port);
  return {
    cause: say`Another program has exclusive use of UDP port ${port}, so ${lost}.`,
    evidence: `The system refuses to share port ${port}.`,
    advice: say`Quit that program, or configure it to share the port.${show ? say` To find it:${commandLine(toolCommand(show))}` : ''}`,
  };
};

/** Windows Firewall's own settings explain why no other machine is heard. */
export const windowsFirewall: Rule = (evidence) => {
  const { blocked, machines, firewall } = evidence;
  const lan = lanOf(evidence);
  const network = blocked.find(({ name }) => lan.some((own) => own.name === name));
  if (!network || !firewall || machines.some(({ isHeard }) => isHeard)) return undefined;

  const { name, isPublic, hasBlockRule } = network;
  // A hotel's Wi-Fi should be a public network.
  if (isPublic && isAbroad(evidence)) return undefined;

  const makePrivate = `Set-NetConnectionProfile -InterfaceAlias ${quotePowerShell(name)} -NetworkCategory Private`;
  const allow = commandLine(toolCommand(firewall.line));
  return {
    cause: 'Windows Firewall is blocking connections from other computers.',
    evidence: hasBlockRule
      ? `A firewall rule blocks node.exe on ${name}${isPublic ? ', which is set up as a public network' : ''}.`
      : `${name} is set up as a public network, and no rule allows spotify-peer there.`,
    advice: isPublic
      ? say`If this is your home network, make it private and allow spotify-peer:${commandLine(toolCommand(makePrivate))}${allow}`
      : say`Disable that rule and allow spotify-peer:${allow}`,
  };
};

/** This computer's own multicasts loop back through its firewall, so this test works without any other computer. If the
 *  system's count shows that few of them arrived at all, the firewall isn't blamed. */
export const hostFirewall: Rule = (evidence) => {
  const { calls, echoes, arrived, firewall, sendErrors } = evidence;
  // A multicast that was never sent cannot come back.
  const lan = lanOf(evidence).filter(({ address }) => !sendErrors.has(address));
  const isDeaf = calls >= PROBES_MIN && lan.length > 0 && lan.every(({ address }) => !echoes.get(address));
  if (!isDeaf || (arrived !== undefined && arrived < calls / 2)) return undefined;

  return {
    cause: say`A firewall on ${THIS_COMPUTER} is blocking traffic from other computers.`,
    evidence:
      arrived === undefined
        ? say`${THIS_COMPUTER_FIRST} did not even receive its own multicast packets (${calls} sent).`
        : say`${calls} multicast packets reached ${THIS_COMPUTER}, but none was delivered to a program.`,
    advice: firewall
      ? say`Allow spotify-peer through the firewall:${commandLine(toolCommand(firewall.line))}`
      : 'Allow UDP ports 17783, 17784 and 5353 and TCP ports 17784 and 7700 through the firewall.',
  };
};

/** Being away from home is no fault: a VPN may then take all traffic, or that for the home's subnet when the local
 *  subnet has the same addresses. */
export const wrongInterface: Rule = (evidence) => {
  const [way] = evidence.wrongRoutes;
  if (!way || isAbroad(evidence)) return undefined;
  return {
    cause: `Traffic for your home network is going through ${way.by} instead of ${way.insteadOf}.`,
    evidence: `The system routes ${way.to} through ${way.by}.`,
    advice: `If ${way.by} is a VPN, allow local network access in its settings, or turn it off while you listen.`,
  };
};

/** The system returns an error for multicasts on every LAN interface, so no other machine is at fault. */
export const sendBlocked: Rule = (evidence) => {
  const { sendErrors, echoes, platform } = evidence;
  // A VPN's kill switch blocks the LAN on purpose.
  if (isAbroad(evidence)) return undefined;

  const sends = lanOf(evidence).map(({ name, address }) => ({
    interface: name,
    error: echoes.get(address) ? null : (sendErrors.get(address) ?? null),
  }));
  return blockedSends(sends, platform);
};

export const blockedSends = (sends: AccessJson['sends'], platform: NodeJS.Platform): Diagnosis | undefined => {
  if (sends.length === 0 || sends.some(({ error }) => error === null)) return undefined;

  const failures = sends.map((send) => `${send.interface} (${send.error})`);
  const seen = `Sending failed on ${failures.join(', ')}.`;
  // This is the error that macOS returns to a program without the Local Network permission.
  if (platform === 'darwin' && sends.some(({ error }) => error === 'EHOSTUNREACH')) {
    return {
      cause: 'macOS is not letting spotify-peer use the local network.',
      evidence: seen,
      advice:
        'Open System Settings > Privacy & Security > Local Network, turn on node or the app that starts it (such as iTerm or VS Code), and restart spotify-peer. Programs started from Terminal or over SSH do not need this permission.',
    };
  }
  return {
    cause: say`${THIS_COMPUTER_FIRST} is blocking what spotify-peer sends to the local network.`,
    evidence: seen,
    advice:
      'Allow outgoing UDP to ports 17783, 17784 and 5353 in the firewall. If you use a VPN, allow local network access in its settings.',
  };
};

/** This computer's address belongs to another subnet than the LAN's. It hears the others, but its replies to them are
 *  routed elsewhere. */
export const foreignAddress: Rule = (evidence) => {
  const { interfaces, machines } = evidence;
  const stranger = machines.find(
    ({ isHeard, answers, heardAt }) => isHeard && !answers && heardAt && !interfaceTowards(interfaces, heardAt.host),
  );
  if (!stranger) return undefined;

  const own = lanOf(evidence).map(({ address }) => address);
  return {
    cause: say`${THIS_COMPUTER_FIRST} has an address from a different subnet (${own.join(', ')}).`,
    evidence: `${stranger.label} is on the same physical network, but sends from ${stranger.heardAt?.host}.`,
    advice: say`Disconnect ${THIS_COMPUTER} from the network and reconnect it, so that the router assigns it a new address.`,
  };
};

function routerText({ router, identifiedBy }: LanJson): Message {
  if (router) return `router ${router}`;
  if (identifiedBy === 'upnp') return 'a router that is identified by its UPnP id';
  return identifiedBy === 'address' ? say`a router that ${THIS_COMPUTER} can't identify` : 'no router';
}

export const untrustedLan: Rule = ({ untrusted: [lan] = [] }) =>
  lan && {
    cause: say`${THIS_COMPUTER_FIRST} is on a local network that it doesn't trust, so other devices here can't use your library.`,
    evidence: say`${lan.subnet} on ${lan.interface}, with ${routerText(lan)}, is not a trusted network.`,
    advice: say`If you are away from home, nothing is wrong. If this is your home, for example with a new router, run:${commandLine(commandFor('house trust'))}`,
  };

export const receiveBuffer: Rule = ({ dropped, platform }) =>
  dropped < DROPPED_MIN
    ? undefined
    : {
        cause: say`${THIS_COMPUTER_FIRST} is dropping packets because its receive buffer is too small.`,
        evidence: `The system dropped ${dropped.toLocaleString('en')} packets for spotify-peer.`,
        advice:
          platform === 'linux'
            ? say`Allow a larger buffer, then restart spotify-peer:${commandLine(toolCommand('sudo sysctl -w net.core.rmem_max=4194304'))}`
            : say`Quit programs that are keeping ${THIS_COMPUTER} busy, then restart spotify-peer.`,
      };
