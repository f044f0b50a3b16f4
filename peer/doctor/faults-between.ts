// The rules by which `doctor` finds faults between this computer and the others: in switches, access points, routers
// and connections. Each rule returns a diagnosis, or undefined if the evidence doesn't show its fault.
import { isOnLink } from '../../discovery/interfaces.ts';
import {
  commandFor,
  joinMessages,
  type Message,
  runOn,
  say,
  THIS_COMPUTER,
  THIS_COMPUTER_FIRST,
} from '../../lib/advice.ts';
import { PROTOCOL_VERSION } from '../transport/stream/hello.ts';
import { OLDEST_RELEASE } from '../transport/stream/program-version.ts';
import { PROBES_MIN, commandLine, type Evidence, machineNames, type Rule } from './evidence.ts';
import { type ProbedMachine, percentLost } from './probed-machine.ts';
import { unreachableAdvice, unreachableEvidence, unreachableName } from './unreachable-text.ts';

/** The packet loss from which a connection counts as weak. */
const WEAK_PERCENT = 20;
/** Peers join their groups again every minute (discovery/multicast-socket.ts). */
const REMINDED_MS = 60_000;
/** This many unreachable devices make an isolating access point likely. One or two may be sleeping phones. */
const SILENT_DEVICES_MIN = 3;

/** Whether any of this computer's multicast probes reached the machine. */
const hearsCalls = ({ callsHeard }: ProbedMachine): boolean => (callsHeard ?? 0) > 0;

const isSilent = (machine: ProbedMachine): boolean => !machine.answers && !machine.isHeard;

const areAllDistant = (machines: readonly ProbedMachine[]): boolean =>
  machines.length > 0 && machines.every(({ isDistant }) => isDistant);

/** Ends a sentence. Only one peer can use a data folder, so the running one has to stop first. */
const restartWith = (machine?: ProbedMachine): Message =>
  say`stop spotify-peer and run:${commandLine(commandFor(`start --join ${machine?.address?.host ?? 'ADDRESS'}`))}`;

/** Extra advice for a container or WSL, whose own network may be cut off from the LAN. */
const INSIDE = {
  docker: ' A container, like this one, also needs host networking (`docker run --network host`).',
  wsl: ' spotify-peer is running in WSL, which has its own network: set networkingMode=mirrored in .wslconfig, or run it on Windows.',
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
    cause: say`${moved.label} has a new address, and multicast is not announcing it to ${THIS_COMPUTER}.`,
    evidence: `It was at ${before} and now responds at ${moved.answersAt?.host}.`,
    advice: say`To prevent this, give it a fixed address in the router's settings. Until then, ${restartWith(moved)}`,
  };
};

export const isolated: Rule = ({ machines, neighbours }) => {
  if (!neighbours || neighbours.isAnyReached || neighbours.addresses.length < SILENT_DEVICES_MIN) return undefined;
  if (machines.some((machine) => !isSilent(machine)) || areAllDistant(machines)) return undefined;
  return {
    cause: 'This network seems to isolate devices from each other.',
    evidence: `${neighbours.addresses.length} devices are on this network, but none of them can be reached.`,
    advice:
      'Leave the guest Wi-Fi, or turn off "AP isolation" (also called "client isolation") in the access point\'s settings.',
  };
};

/** Peers joined the `members` group long ago, and `checks` was joined for this examination. If only `checks` gets
 *  through, a switch has forgotten the older membership. The long test can also show that directly. */
export const forgetfulSwitch: Rule = ({ machines, forgottenAfterMs }) => {
  const forgotten = machines.filter(
    (machine) => machine.answers && machine.isUnheard && machine.multicastReplies.checks.arrived > 0,
  );
  if (forgotten.length === 0 && forgottenAfterMs === undefined) return undefined;
  return {
    cause: 'A switch or access point stops forwarding multicast after a while.',
    evidence:
      forgottenAfterMs === undefined
        ? `A newly joined multicast group receives traffic from ${machineNames(forgotten)}, but the group joined earlier does not.`
        : `A multicast group stopped receiving traffic after ${Math.round(forgottenAfterMs / 1_000)} s.`,
    advice: `In the switch or router settings, turn "IGMP querier" on or "IGMP snooping" off.${(forgottenAfterMs ?? 0) > REMINDED_MS ? ' Playback is not affected, because spotify-peer rejoins the group every minute. Other programs do not.' : ''}`,
  };
};

export const oneWay: Rule = ({ machines, calls }) => {
  const unanswered = machines.filter((machine) => machine.isHeard && !machine.answers);
  const deaf = machines.filter((machine) => machine.answers && machine.isHeard && machine.callsHeard === 0);
  const unheard = machines.filter((machine) => machine.answers && machine.isUnheard && hearsCalls(machine));

  const told = (those: readonly ProbedMachine[], cause: Message, evidence: string) => ({
    cause,
    evidence,
    advice: say`The usual cause is a firewall there. To check, ${runOn(machineNames(those), 'doctor')}`,
  });
  const notHeardBy = (those: readonly ProbedMachine[]): Message =>
    say`${THIS_COMPUTER_FIRST} receives traffic from ${machineNames(those)}, but its own traffic does not get through.`;

  if (unanswered.length > 0) return told(unanswered, notHeardBy(unanswered), 'Nothing it sends gets a reply.');
  if (deaf.length > 0 && calls >= PROBES_MIN) {
    return told(deaf, notHeardBy(deaf), `None of its ${calls} multicast packets arrived.`);
  }

  if (unheard.length === 0) return undefined;
  const cause = say`${THIS_COMPUTER_FIRST} can reach ${machineNames(unheard)}, but receives nothing back.`;
  return told(
    unheard,
    cause,
    `${unheard[0]?.callsHeard} of ${calls} multicast packets arrived there, but none came back.`,
  );
};

export const multicastBlocked: Rule = ({ machines, calls, interfaces }) => {
  // Multicasts never pass a router, so only machines on this computer's subnets count.
  const isNear = ({ address }: ProbedMachine): boolean =>
    address !== undefined && interfaces.some((own) => isOnLink(own, address.host));
  const cut = machines.filter(
    (machine) => machine.isUnheard && machine.answers && isNear(machine) && !hearsCalls(machine),
  );
  const [first] = cut;
  if (!first) return undefined;

  const isEverywhere = !machines.some((machine) => machine.isHeard);
  return {
    cause: isEverywhere
      ? 'This network blocks multicast, which computers use to find each other.'
      : say`Multicast, which computers use to find each other, is blocked between ${THIS_COMPUTER} and ${machineNames(cut)}.`,
    evidence: `${machineNames(cut)} replied to direct requests, but none of ${calls} multicast packets got through in either direction.`,
    advice: say`Allow multicast in the router or access point settings. Until then, only computers with neighbouring addresses find each other. If these two don't, ${restartWith(first)}`,
  };
};

/** 1,232 bytes is the largest datagram in normal use. If only smaller ones get a reply, an MTU on the way is wrong. */
export const smallFrames: Rule = ({ machines }) => {
  const cut = machines.filter(
    ({ sizes, questions }) => questions.arrived > 0 && sizes[1_232].sent > 1 && sizes[1_232].arrived === 0,
  );
  if (cut.length === 0) return undefined;
  return {
    cause: `Large packets are being lost on the way to ${machineNames(cut)}.`,
    evidence: 'Small packets get a reply, but 1,232-byte packets do not.',
    advice: areAllDistant(cut)
      ? "Lower the VPN's MTU on both computers, for example to 1280, so that large packets are split instead of dropped."
      : "Set the network interface's MTU to 1500 on both computers and on anything between them, such as a VPN or powerline adapter.",
  };
};

export const weakConnection: Rule = ({ machines }) => {
  const weak = machines.filter(({ questions }) => (percentLost(questions) ?? 0) >= WEAK_PERCENT);
  const [first] = weak;
  if (!first) return undefined;
  return {
    cause: `The connection to ${machineNames(weak)} is weak.`,
    evidence: `${percentLost(first.questions)}% of packets are being lost.`,
    advice: areAllDistant(weak)
      ? 'Check the internet connection at both locations.'
      : 'Move the computer closer to the access point, or use a cable.',
  };
};

const withoutRepeats = (messages: readonly Message[]): Message[] => [
  ...new Map(messages.map((message) => [String(message), message])).values(),
];

export const unreachableMember: Rule = ({ unreachable = [] }) =>
  unreachable.length === 0
    ? undefined
    : {
        cause: say`${THIS_COMPUTER_FIRST} can't reach ${unreachable.map(unreachableName).join(', ')}.`,
        evidence: unreachable.map(unreachableEvidence).join(' '),
        advice: joinMessages(withoutRepeats(unreachable.map(unreachableAdvice)), '\n'),
      };

export const otherLan: Rule = ({ interfaces, machines }) => {
  const far = machines.filter(
    ({ isHeard, answers, addresses, isDistant }) =>
      !isDistant &&
      !isHeard &&
      !answers &&
      addresses.length > 0 &&
      !addresses.some(({ host }) => interfaces.some((own) => isOnLink(own, host))),
  );
  const [first] = far;
  if (!first || machines.some((machine) => !isSilent(machine))) return undefined;

  const own = interfaces.map(({ address }) => address).join(', ');
  return {
    cause: say`${THIS_COMPUTER_FIRST} is on a different subnet from ${machineNames(far)}.`,
    evidence: `Its address is ${own}, and ${first.label} is at ${first.address?.host}.`,
    advice:
      'Connect both to the same router. A second router behind the first creates a separate network. If you are away from home, connect your VPN instead.',
  };
};

export const outdatedRelease: Rule = ({ outdated = [] }) => {
  if (outdated.length === 0) return undefined;
  const names = outdated.map(({ name }) => name).join(', ');
  return {
    cause: `The release of spotify-peer on ${names} is too old for this house.`,
    evidence: say`${THIS_COMPUTER_FIRST} works with release ${OLDEST_RELEASE} and later, and has refused to connect.`,
    advice: `Update spotify-peer on ${names}. Nothing is lost until then.`,
  };
};

export const otherVersion: Rule = ({ machines }) => {
  const others = machines.filter(({ version }) => version > 0 && version !== PROTOCOL_VERSION);
  const [first] = others;
  if (!first) return undefined;
  return {
    cause: `An incompatible version of spotify-peer is running on ${machineNames(others)}.`,
    evidence: say`${first.label} uses protocol version ${first.version}, and ${THIS_COMPUTER} uses version ${PROTOCOL_VERSION}.`,
    advice: 'Update spotify-peer on all computers.',
  };
};

/** Machines in another house may be a neighbour's, which is no fault. They only count if they were in this house
 *  before, or if no machine of this house is known. */
export const otherNetwork: Rule = ({ machines, elsewhere }) => {
  const moved = machines.filter(({ peer }) => elsewhere.has(peer));
  const isOurs = moved.length > 0 || machines.length === 0;
  if (elsewhere.size === 0 || !isOurs || machines.some((machine) => !isSilent(machine))) return undefined;
  return {
    cause: 'The other computers are in a different house.',
    evidence: `Computers with a different house name or join code: ${moved.length > 0 ? machineNames(moved) : elsewhere.size}.`,
    advice: joinMessages(
      [
        say`If they are yours, ${runOn('a computer whose house is private', 'house show')}`,
        say`With the join code that it shows, ${runOn('the others', 'house join CODE')}`,
      ],
      '\n',
    ),
  };
};

export const nobodyAnswers: Rule = (evidence) => {
  const { machines, interfaces, calls } = evidence;
  if (machines.some((machine) => !isSilent(machine))) return undefined;

  if (areAllDistant(machines)) {
    return {
      cause: 'No other computer is responding.',
      evidence: `No replies from ${machineNames(machines)}, in another location.`,
      advice: 'Check that the VPN is connected at both ends, and that spotify-peer is running there.',
    };
  }

  const where = interfaces.map(({ name, address }) => `${name} (${address})`).join(', ');
  return {
    cause: 'No other computer is responding.',
    evidence: `No replies to ${calls} requests on ${where}.`,
    advice: joinMessages(
      [
        `Start spotify-peer on another computer in your home. If it is already running, check that the firewall there allows it, that both computers are on the same network, and that neither is on a guest Wi-Fi. If you are away from home, check that your VPN is connected.${insideAdvice(evidence)}`,
        say`Otherwise the network may block multicast. To check, get the other computer's address from the first line of its doctor, then ${restartWith()}`,
      ],
      '\n',
    ),
  };
};
