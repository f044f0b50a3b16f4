// The messages of SSDP, the multicast protocol with which UPnP devices announce themselves and answer searches.
import { UDN_CHARACTERS_MAX } from '../../../lib/limits.ts';

export const SSDP_GROUP = { address: '239.255.255.250', port: 1900 } as const;

/** Newer renderers also answer a search for version 1. MX is the number of seconds within which they must answer. */
export const SEARCH: Buffer = Buffer.from(
  [
    'M-SEARCH * HTTP/1.1',
    `HOST: ${SSDP_GROUP.address}:${SSDP_GROUP.port}`,
    'MAN: "ssdp:discover"',
    'MX: 1',
    'ST: urn:schemas-upnp-org:device:MediaRenderer:1',
    '\r\n',
  ].join('\r\n'),
);

export type Announcement =
  | { readonly kind: 'alive'; readonly udn: string; readonly location: string }
  | { readonly kind: 'byebye'; readonly udn: string };

const RENDERER_TYPE = ':device:MediaRenderer:';
const RENDERER_TYPE_BYTES = Buffer.from(RENDERER_TYPE);
/** An SSDP message has to fit into one packet. */
const MESSAGE_BYTES_MAX = 2048;

/** Whether a text is acceptable as a UDN (unique device name), the id of a UPnP device. */
export const isUdn = (text: string): boolean => text.length <= UDN_CHARACTERS_MAX && /^[ -~]+$/.test(text);

/** Reads a renderer's NOTIFY or its answer to a search. Returns undefined for any other datagram. */
export function readAnnouncement(bytes: Buffer): Announcement | undefined {
  // Routers, printers and TVs send most of the traffic on this port, so reject theirs before decoding anything.
  if (bytes.length > MESSAGE_BYTES_MAX || !bytes.includes(RENDERER_TYPE_BYTES)) return undefined;
  const [start = '', ...lines] = bytes.toString('latin1').split('\n');
  if (!/^(NOTIFY |HTTP\/1\.[01] 200)/i.test(start)) return undefined;
  const header = (name: string): string | undefined =>
    lines
      .find((line) => line.toLowerCase().startsWith(`${name}:`))
      ?.slice(name.length + 1)
      .trim();

  const [udn = ''] = header('usn')?.split('::') ?? [];
  if (!isUdn(udn) || !(header('nt') ?? header('st'))?.includes(RENDERER_TYPE)) return undefined;
  if (header('nts') === 'ssdp:byebye') return { kind: 'byebye', udn };
  const location = header('location');
  return location === undefined ? undefined : { kind: 'alive', udn, location };
}
