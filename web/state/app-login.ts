// The address, name and password for a music app. No known app reads QR codes, but every phone's camera opens links, so
// the code links to a page that shows all three for copying. The password is in the fragment, which is never sent.
import { computed } from '@preact/signals';
import { machines } from '../api/machines.ts';
import { status } from '../api/status.ts';

export interface AppLogin {
  readonly server: string;
  readonly name: string;
  readonly password: string;
}

export const LINKED_PAGE = '/music-app';
const PORT = 7700;

const isNumbers = (url: string): boolean => /^http:\/\/[\d.]+(:|$)/.test(url);
/** Whether this is a loopback address, which is of no use on another device. */
export const isOnlyHere = (url: string): boolean => /^http:\/\/(127\.|localhost\b|\[::1\])/.test(url);

/** Only a reverse proxy serves HTTPS. Its address is then the one to hand out. */
const isBehindProxy = location.protocol === 'https:';

export const isOverTunnel = computed(() => machines.value.some(({ url, tunnel }) => tunnel && url === location.origin));

/** Whether this page came through a proxy or a VPN. Its own address is then the only one known to work for its user. */
export const isRemote = computed(() => isBehindProxy || isOverTunnel.value);

/** The shared address, which moves to another computer when one goes offline. */
const gateway = computed(() => (isBehindProxy ? undefined : (status.value?.gatewayName ?? undefined)));
const addressOf = (host: string): string => `http://${host}:${PORT}`;

/** The LAN address of one computer, for phones that do not know names that end in .local. */
export const lanAddress = computed(
  () => machines.value.find(({ url, tunnel }) => !tunnel && isNumbers(url) && !isOnlyHere(url))?.url,
);

const serverAtHome = computed(() =>
  gateway.value === undefined ? (lanAddress.value ?? location.origin) : addressOf(gateway.value),
);

export const server = computed(() => (isRemote.value ? location.origin : serverAtHome.value));

/** Address that a phone without a VPN, such as a party guest's, can open; undefined if none is known. */
export const originForPhones = computed(() => {
  const origin = lanAddress.value ?? serverAtHome.value;
  return isOnlyHere(origin) ? undefined : origin;
});

/** The address for links that are sent to other people. */
export const originForLinks = (): string => (isOnlyHere(location.origin) && originForPhones.value) || location.origin;

/** @returns undefined if no address is known that a phone could open */
export function linkOf({ name, password }: AppLogin): string | undefined {
  const origin = isRemote.value ? location.origin : originForPhones.value;
  if (origin === undefined) return undefined;
  const house = isRemote.value ? '' : (gateway.value ?? '');
  return `${origin}${LINKED_PAGE}#${new URLSearchParams({ name, password, house })}`;
}

interface Kept {
  readonly app?: AppLogin;
}

/** Reads the link that led to this page, and takes the password out of the address. The login is kept in this tab's
 *  history entry, because phones reload a page when someone comes back from another app. */
export function linkedLogin(): AppLogin | undefined {
  const link = new URLSearchParams(location.hash.slice(1));
  const [name, password, house] = ['name', 'password', 'house'].map((part) => link.get(part) ?? '');
  if (name && password) {
    // Another site may have made the link, so only a .local name is accepted, which no internet server can have.
    const server = /^[\w-]+\.local$/.test(house ?? '') ? addressOf(house ?? '') : location.origin;
    history.replaceState({ app: { server, name, password } } satisfies Kept, '', LINKED_PAGE);
  }
  return (history.state as Kept | null)?.app;
}
