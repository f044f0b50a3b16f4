// Notices about who can reach the network, shared by `start`, `status` and `house show`.
import type { JoiningJson, LanJson } from '../../lib/api/network.ts';
import { shortId } from '../../lib/ids.ts';
import type { Detected } from '../../lib/problems/kinds.ts';
import { type Exposure, type ExposureKind, exposureProblems } from '../../lib/problems/network.ts';
import { runHere, runOn } from './advice.ts';
import { printable } from './text.ts';

/** A headline, followed by details and what to do. */
export type Notice = readonly string[];

const STATES: Readonly<Record<JoiningJson['state'], string>> = {
  joined: 'joined',
  open: 'still open to everyone',
  unseen: 'not joined yet, and may be open to everyone',
};

const nameOf = ({ peer, name }: Pick<JoiningJson, 'peer' | 'name'>): string => printable(name || shortId(peer));

export const lanText = (lan: LanJson): string => `${lan.subnet} on ${printable(lan.interface)}`;

/** Names the trusted networks among those that this computer is connected to. Empty if there are none. */
export function trustedNetworksLines({ lans = [] }: Pick<Exposure, 'lans'>): string[] {
  const rows = lans.filter(({ trusted }) => trusted).map((lan) => `  ${lanText(lan)}${lan.vpn ? ' (VPN)' : ''}`);
  return rows.length > 0 ? ['Trusted networks that this computer is on:', ...rows] : [];
}

/** Warns if a trusted LAN is recognised by weaker evidence than its router's hardware address. */
export function recognitionNotices(lan: LanJson): Notice[] {
  if (!lan.trusted) return [];
  const notices: Notice[] = [];
  if (lan.identifiedBy === 'upnp') {
    notices.push([
      `This computer can't read the router's hardware address for ${lanText(lan)}, so it uses the router's UPnP id.`,
    ]);
  }
  if (lan.identifiedBy === 'address') {
    notices.push([
      `This computer can't identify the router of ${lanText(lan)}, so it recognises that network by its own address there.`,
      'If that address changes, you may have to trust the network again. Another network that assigns the same one could pass for it.',
      `To require a login everywhere instead, ${runHere('house close')}`,
    ]);
  }
  return lan.assumed ? [...notices, exposureNotice({ kind: 'assumed-network', lan })] : notices;
}

const quoted = (name: string): string => (/^[\w.-]+$/.test(name) ? name : `"${printable(name)}"`);

function joiningNotice({ joining }: Detected<'still-open' | 'not-joined'>): Notice {
  const stateOf = ({ state, closed }: JoiningJson): string => (closed ? 'closed until it joins' : STATES[state]);
  const row = (computer: JoiningJson): string =>
    `  [${computer.state === 'joined' ? 'x' : ' '}] ${nameOf(computer)}: ${stateOf(computer)}`;
  return [
    'Not all of your computers have joined the private house yet:',
    ...joining.map(row),
    `To join, ${runOn('each of them', 'house join CODE')}`,
    `If you no longer have one of them, ${runHere('forget NAME')}`,
  ];
}

function awayNotice({ lans, asksIfHome }: Detected<'away'>): Notice {
  const names = lans.map(lanText).join(', ');
  if (asksIfHome)
    return [
      `Is this your home network? (${names})`,
      "Until you answer, other devices can't connect. If you say yes, anyone on it can listen, edit and copy your library.",
      `If it is, ${runHere('house trust')}`,
      `If not, ${runHere('house untrust')}`,
    ];
  return [
    `This local network (${names}) isn't trusted.`,
    "Your library works on this computer, but other devices here can't use it and no new computers can join.",
    `If this is your home, ${runHere('house trust')}`,
  ];
}

export const EXPOSURE_TEXTS: { readonly [K in ExposureKind]: (problem: Detected<K>) => Notice } = {
  away: awayNotice,
  'untrusted-network': ({ lan }) => [
    `Devices on ${lanText(lan)} can't use your library, because that network isn't trusted.`,
    `If it belongs to your home, ${runHere(`house trust --interface ${quoted(lan.interface)}`)}`,
  ],
  'assumed-network': ({ lan }) => [
    `${lanText(lan)} is assumed to be the network that you trusted before the update, ` +
      'but only its subnet could be compared.',
    `If this is your home, ${runHere('house trust')}`,
    `If not, ${runHere('house untrust')}`,
  ],
  exposed: ({ host }) => [
    `Anyone on the internet who can reach ${printable(host)} can listen and edit, because of --advertise.`,
    `To require a login, ${runHere('house close')}`,
  ],
  closed: ({ by }) => [
    `${printable(by.name)} has made the house private, so this computer refuses browsers and music apps.`,
    `To get the join code, ${runOn(printable(by.name), 'house show')}`,
    `Then, on this computer, ${runHere('house join CODE')}`,
    `To stay open instead, and ignore ${printable(by.name)} from now on, ${runHere('house open')}`,
  ],
  'private-nearby': ({ nearby }) => [
    `Found a private house nearby, on ${nearby.map(nameOf).join(', ')}.`,
    "If it is yours, open this computer's web app, and enter an owner's name and password.",
    `Or, to get its join code, ${runOn('that computer', 'house show')}`,
    `Then, on this computer, ${runHere('house join CODE')}`,
  ],
  'still-open': joiningNotice,
  'not-joined': joiningNotice,
};

const exposureNotice = <K extends ExposureKind>(problem: Detected<K>): Notice =>
  EXPOSURE_TEXTS[problem.kind as K](problem);

export const exposureNotices = (exposure: Exposure): Notice[] => [...exposureProblems(exposure)].map(exposureNotice);
