// Faults between this computer and the others: of switches, access points, routers and connections.
import { isOnLink } from '../../discovery/interfaces.ts';
import { PROTOCOL_VERSION } from '../transport/stream/hello.ts';
import { CALLS_MIN, commandLine, type Evidence, named, type Rule } from './evidence.ts';
import { type MachineSeen, percentLost } from './machine-seen.ts';

const WEAK_PERCENT = 20;
/** Peers join their groups anew every minute (discovery/multicast-socket.ts). */
const REMINDED_MS = 60_000;
/** Silent devices that make an isolating access point likely: one or two may be phones that sleep. */
const SILENT_DEVICES_MIN = 3;

const hearsCalls = ({ callsHeard }: MachineSeen): boolean => (callsHeard ?? 0) > 0;

const isSilent = (machine: MachineSeen): boolean => !machine.answers && !machine.isHeard;

const joinLine = ({ address }: MachineSeen): string =>
  commandLine(`npx spotify-peer start --join ${address?.host ?? 'ADDRESS'}`);

/** A system inside another one may have a network that ends at its border. */
const INSIDE = {
  docker: ' This program runs in a container, which needs the network of its host (`docker run --network host`).',
  wsl: ' This program runs in WSL, whose network is its own: set networkingMode=mirrored in .wslconfig, or run it on Windows.',
} as const;
const insideAdvice = ({ inside }: Evidence): string => (inside ? INSIDE[inside] : '');

export const movedMachine: Rule = ({ machines }) => {
  const moved = machines.find(
    ({ answersAt, isUnheard, knownAt }) =>
      answersAt && isUnheard && knownAt.size > 0 && ![...knownAt.values()].some(({ host }) => host === answersAt.host),
  );
  if (!moved) return undefined;
  const before = [...moved.knownAt.values()].map(({ host }) => host).join(', ');
  return {
    cause: `${moved.label} has a new address, of which multicast tells nobody here.`,
    evidence: `It was at ${before}, and answers at ${moved.answersAt?.host} now.`,
    advice: `A fixed address in the router's settings prevents it. Until then, use the new one:${joinLine(moved)}`,
  };
};

export const isolated: Rule = ({ machines, neighbours }) => {
  if (!neighbours || neighbours.isAnyReached || neighbours.addresses.length < SILENT_DEVICES_MIN) return undefined;
  if (machines.some((machine) => !isSilent(machine))) return undefined;
  return {
    cause: 'This network seems to keep its devices apart.',
    evidence: `${neighbours.addresses.length} devices are in this network, and none of them can be reached.`,
    advice:
      'Leave the guest Wi-Fi, or switch off "AP isolation" (also called "client isolation") in the settings of the access point.',
  };
};

export const forgetfulSwitch: Rule = ({ machines, forgottenAfterMs }) => {
  const forgotten = machines.filter(
    (machine) => machine.answers && machine.isUnheard && machine.aloud.checks.arrived > 0,
  );
  if (forgotten.length === 0 && forgottenAfterMs === undefined) return undefined;
  return {
    cause: 'A switch or access point forgets which machines want multicast.',
    evidence:
      forgottenAfterMs === undefined
        ? `A group joined just now brings ${named(forgotten)}, and the one joined earlier is silent.`
        : `A group that had been joined was silent after ${Math.round(forgottenAfterMs / 1_000)} s.`,
    advice: `In the settings of the switch or router, switch "IGMP querier" on, or "IGMP snooping" off.${
      (forgottenAfterMs ?? 0) > REMINDED_MS
        ? ' Music goes on: spotify-peer joins anew every minute. Other programs do not.'
        : ''
    }`,
  };
};

export const oneWay: Rule = ({ machines, calls }) => {
  const unanswered = machines.filter((machine) => machine.isHeard && !machine.answers);
  const deaf = machines.filter((machine) => machine.answers && machine.isHeard && machine.callsHeard === 0);
  const unheard = machines.filter((machine) => machine.answers && machine.isUnheard && hearsCalls(machine));
  const told = (those: readonly MachineSeen[], cause: string, evidence: string) => ({
    cause,
    evidence,
    advice: `Run "spotify-peer doctor" on ${named(those)} too: most often a firewall there is the cause.`,
  });
  const notHeardBy = (those: readonly MachineSeen[]): string =>
    `This computer hears ${named(those)}, and is not heard there.`;
  if (unanswered.length > 0) return told(unanswered, notHeardBy(unanswered), 'Nothing that it sends is answered.');
  if (deaf.length > 0 && calls >= CALLS_MIN) {
    return told(deaf, notHeardBy(deaf), `None of its ${calls} multicasts arrived there.`);
  }
  if (unheard.length === 0) return undefined;
  const cause = `This computer does not hear ${named(unheard)}, and is heard there.`;
  return told(unheard, cause, `${unheard[0]?.callsHeard} of ${calls} multicasts arrived there, and none came back.`);
};

export const multicastBlocked: Rule = (evidence) => {
  const { machines, calls, interfaces } = evidence;
  // multicasts never pass a router
  const isNear = ({ address }: MachineSeen): boolean =>
    address !== undefined && interfaces.some((own) => isOnLink(own, address.host));
  const cut = machines.filter(
    (machine) => machine.isUnheard && machine.answers && isNear(machine) && !hearsCalls(machine),
  );
  const [first] = cut;
  if (!first) return undefined;
  const isEverywhere = !machines.some((machine) => machine.isHeard);
  return {
    cause: isEverywhere
      ? 'This network does not pass multicast, by which machines find each other.'
      : `Multicast, by which machines find each other, does not pass between this computer and ${named(cut)}.`,
    evidence: `Questions to single addresses were answered by ${named(cut)}. None of ${calls} multicasts passed, either way.`,
    advice: `Allow multicast in the settings of the router or access point.${insideAdvice(evidence)} Until then machines find each other by address, some 15 seconds after they start, and at once with:${joinLine(first)}`,
  };
};

export const smallFrames: Rule = ({ machines }) => {
  const cut = machines.filter(
    ({ sizes, questions }) => questions.arrived > 0 && sizes[1_232].sent > 1 && sizes[1_232].arrived === 0,
  );
  if (cut.length === 0) return undefined;
  return {
    cause: `Large datagrams get lost on the way to ${named(cut)}.`,
    evidence: 'Small ones are answered, and none of 1,232 bytes.',
    advice:
      'Set the MTU of the network interface to 1500 on both machines, and on what is between them (a VPN, a powerline adapter).',
  };
};

export const weakConnection: Rule = ({ machines }) => {
  const weak = machines.filter(
    ({ questions }) => questions.arrived > 0 && (percentLost(questions) ?? 0) >= WEAK_PERCENT,
  );
  const [first] = weak;
  if (!first) return undefined;
  return {
    cause: `The connection to ${named(weak)} is weak.`,
    evidence: `${percentLost(first.questions)}% of all datagrams get lost.`,
    advice: 'Move the machine closer to the access point, or use a cable.',
  };
};

export const otherLan: Rule = ({ interfaces, machines }) => {
  const far = machines.filter(
    ({ isHeard, answers, addresses }) =>
      !isHeard &&
      !answers &&
      addresses.length > 0 &&
      !addresses.some(({ host }) => interfaces.some((own) => isOnLink(own, host))),
  );
  const [first] = far;
  if (!first || machines.some((machine) => !isSilent(machine))) return undefined;
  const own = interfaces.map(({ address }) => address).join(', ');
  return {
    cause: `This computer is in another network than ${named(far)}.`,
    evidence: `It is at ${own}, and ${first.label} at ${first.address?.host}.`,
    advice: 'Connect both to the same router. A second router behind the first one makes a network of its own.',
  };
};

export const otherVersion: Rule = ({ machines }) => {
  const others = machines.filter(({ version }) => version > 0 && version !== PROTOCOL_VERSION);
  const [first] = others;
  if (!first) return undefined;
  return {
    cause: `Another version of spotify-peer runs on ${named(others)}, and this one cannot talk to it.`,
    evidence: `${first.label} speaks version ${first.version} of the protocol, this computer version ${PROTOCOL_VERSION}.`,
    advice: 'Update spotify-peer on all machines.',
  };
};

/** Machines of a neighbour are no fault, so only those count that were in this network before, or where nobody was. */
export const otherNetwork: Rule = ({ machines, elsewhere }) => {
  const moved = machines.filter(({ peer }) => elsewhere.has(peer));
  const isOurs = moved.length > 0 || machines.length === 0;
  if (elsewhere.size === 0 || !isOurs || machines.some((machine) => !isSilent(machine))) return undefined;
  return {
    cause: 'The machines here are in another spotify-peer network.',
    evidence: `Machines with another name or key of their network: ${moved.length > 0 ? named(moved) : elsewhere.size}.`,
    advice: `If they are yours, type the first line there, and the second one here with the code that it shows:${commandLine('npx spotify-peer network show')}${commandLine('npx spotify-peer network join')}`,
  };
};

export const nobodyAnswers: Rule = (evidence) => {
  const { machines, neighbours, interfaces, calls } = evidence;
  if (machines.some((machine) => !isSilent(machine))) return undefined;
  const present = machines.filter(({ addresses }) =>
    addresses.some(({ host }) => neighbours?.addresses.includes(host)),
  );
  const where = interfaces.map(({ name, address }) => `${name} (${address})`).join(', ');
  return {
    cause: 'No other machine answers.',
    evidence: `Nobody answered ${calls} calls in ${where}.${present.length > 0 ? ` The network shows the address of ${named(present)}.` : ''}`,
    advice: `Start spotify-peer on another computer of this home. If it runs there, see that its firewall lets it through, that both are in the same network, and neither in a guest Wi-Fi.${insideAdvice(evidence)}`,
  };
};
