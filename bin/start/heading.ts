// The first lines of `start`: where the web app is, and what to do next.
import { type PortRefusal, refusalText } from '../../lib/system/free-port.ts';
import { HTTP_PORT_DEFAULT } from '../../lib/text/http-address.ts';
import type { StartPlan } from '../../peer/core/startup/start-plan.ts';
import { runHere } from '../output/advice.ts';
import { keepWhole } from '../output/wrap.ts';
import { inFolder, isClone, startLine } from '../program.ts';
import { planLines } from './plan-lines.ts';

export interface Addresses {
  /** The address that works on this computer. */
  readonly here: string;
  /** The address with this computer's own name. Undefined if other devices can't use it. */
  readonly named: string | undefined;
  /** The numeric address for other devices, which the router may give to another computer one day. */
  readonly lan: string | undefined;
  readonly vpn: readonly string[];
}

export interface Heading {
  readonly plan: StartPlan;
  readonly house: { readonly name: string; readonly isOpen: boolean; readonly isClosed?: boolean };
  readonly addresses: Addresses;
  /** The web app's port, and why the default one was passed over, if it was. */
  readonly port: { readonly number: number; readonly defaultRefusal: PortRefusal | undefined };
  readonly isFirstStart: boolean;
  readonly hasBrowser: boolean;
  /** The path of a login link. Undefined in a log, because the link is a key to this computer. */
  readonly loginPath: string | undefined;
}

type Line = readonly [label: string, text: string];

/** Whether the person at this terminal is likely to open links on this same computer. */
export function hasBrowser(env: NodeJS.ProcessEnv, platform: NodeJS.Platform): boolean {
  if (env.SSH_CONNECTION) return false;
  if (platform === 'win32' || platform === 'darwin') return true;
  return Boolean(env.DISPLAY || env.WAYLAND_DISPLAY || env.WSL_DISTRO_NAME);
}

/** The address to bookmark. A browser sends its login to whichever computer has the address next, so this avoids
 *  the name that computers share, and `lan`, which the router may reassign. */
const addressToKeep = ({ addresses, hasBrowser }: Heading): string =>
  (hasBrowser ? undefined : addresses.named) ?? addresses.here;

export function webAppLines(heading: Heading): Line[] {
  const { addresses, isFirstStart, loginPath } = heading;
  const address = addressToKeep(heading);
  const vpn: Line[] = addresses.vpn.length > 0 ? [['', `${addresses.vpn.join(' or ')} over your VPN`]] : [];
  if (loginPath === undefined) {
    const others = [...new Set([addresses.lan, addresses.named, addresses.here])].filter(
      (url) => url && url !== address,
    );
    return [
      ['web app', address],
      ...others.map((url): Line => ['', `${url} ${url === addresses.here ? 'on this computer' : 'on other devices'}`]),
      ...vpn,
      ['set up', `for a link to this computer's settings, ${runHere('login')}`],
    ];
  }
  // Some devices and networks can't look up names that end in .local.
  const fallback: Line[] = heading.hasBrowser
    ? []
    : [['', `if it doesn't open, use another terminal to ${runHere('login')}`]];
  if (isFirstStart)
    return [['set up', 'open this link, then bookmark the page:'], ['', address + loginPath], ...fallback];
  return [['web app', address], ...vpn, ['log in', `in a new browser, open ${address}${loginPath}`], ...fallback];
}

function portLines({ number, defaultRefusal }: Heading['port']): Line[] {
  if (defaultRefusal === undefined) return [];
  return [['port', `the web app is on ${number}, because ${refusalText(HTTP_PORT_DEFAULT, defaultRefusal)}`]];
}

function accessText({ isOpen, isClosed }: Heading['house']): string {
  if (isClosed) return 'closed until this computer joins the private house';
  return isOpen
    ? `open to anyone on your home network; to make it private, ${runHere('house close')}`
    : `private; to see the join code, ${runHere('house show')}`;
}

export function headingLines(heading: Heading): Line[] {
  const { name, isOpen } = heading.house;
  const access = accessText(heading.house);
  const options = isOpen ? (name === 'home' ? '' : `--network ${name}`) : '--network-key -';
  const where = isClone ? 'in its clone of the repository' : inFolder ? 'in its spotify-peer folder' : 'on it';
  return [
    ...planLines(heading.plan),
    ['house', name === 'home' ? access : `${name}, ${access}`],
    ['next', `to add a computer, run this ${where}: ${keepWhole(startLine(options))}`],
    ...portLines(heading.port),
  ];
}
