// Notices about who can reach the network, shared by `start`, `status` and `network show`.
import type { ExposureJson, JoiningJson, LanJson } from '../../lib/api/network.ts';
import { shortId } from '../../lib/ids.ts';
import { program } from '../program.ts';
import { printable } from './text.ts';

export type Exposure = ExposureJson & { readonly open: boolean };

/** A headline, followed by details and what to do. */
export type Notice = readonly string[];

const STATES: Readonly<Record<JoiningJson['state'], string>> = {
  joined: 'joined',
  open: 'still open to everyone',
  unseen: 'not joined yet',
};

const nameOf = ({ peer, name }: Pick<JoiningJson, 'peer' | 'name'>): string => printable(name || shortId(peer));

export const lanText = (lan: LanJson): string => `${lan.subnet} on ${printable(lan.interface)}`;

/** Says where the trust in a LAN rests on less than its router's hardware address. */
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
      `To require a login everywhere instead, run: ${program} network close`,
    ]);
  }
  return [...notices, ...assumptionNotices(lan)];
}

function assumptionNotices(lan: LanJson): Notice[] {
  if (!lan.assumed) return [];
  return [
    [
      `${lanText(lan)} is assumed to be the network that you trusted before the update, but only its subnet could be compared.`,
      `If this is your home, run '${program} network trust'. If not, run '${program} network untrust'.`,
    ],
  ];
}

function trustNotices({ lans = [], away }: ExposureJson): Notice[] {
  const untrusted = lans.filter(({ trusted }) => !trusted);
  if (away) {
    const where = untrusted.filter(({ vpn }) => !vpn).map(lanText);
    return [
      [
        `This local network (${where.join(', ')}) isn't trusted.`,
        "Your library works on this computer, but other devices here can't use it and no new computers can join.",
        `If this is your home, run: ${program} network trust`,
      ],
    ];
  }
  return untrusted.map((lan) => [
    `Devices on ${lanText(lan)} can't use your library, because that network isn't trusted.`,
    `If it belongs to your home, run: ${program} network trust --interface ${quoted(lan.interface)}`,
  ]);
}

const quoted = (name: string): string => (/^[\w.-]+$/.test(name) ? name : `"${printable(name)}"`);

function joiningNotice(joining: readonly JoiningJson[]): Notice {
  const row = (computer: JoiningJson): string =>
    `  [${computer.state === 'joined' ? 'x' : ' '}] ${nameOf(computer)}: ${STATES[computer.state]}`;
  return [
    'Not all of your computers are private yet. Each stays open, and may keep the shared web address, until it joins:',
    ...joining.map(row),
    `On each of them, run: ${program} network join CODE`,
    `If you no longer have one of them, run: ${program} forget NAME`,
  ];
}

export function exposureNotices(exposure: Exposure): Notice[] {
  const { open, lans = [], publicHost, privateNearby = [], joining = [] } = exposure;
  const notices = open ? [...trustNotices(exposure), ...lans.flatMap(assumptionNotices)] : [];
  if (publicHost) {
    notices.push([
      `Anyone on the internet who can reach ${printable(publicHost)} can listen and edit, because of --advertise.`,
      `To require a login, run: ${program} network close`,
    ]);
  }
  if (privateNearby.length > 0) {
    notices.push([
      `Found a private house nearby, on ${privateNearby.map(nameOf).join(', ')}.`,
      `If it is yours, get its join code there with '${program} network show', then run: ${program} network join CODE`,
    ]);
  }
  if (joining.length > 0) notices.push(joiningNotice(joining));
  return notices;
}
