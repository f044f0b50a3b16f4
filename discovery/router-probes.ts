// Everything that this computer sends to a router in order to identify it.
import { createSocket } from 'node:dgram';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Millis } from '../lib/time.ts';

const DISCARD_PORT = 9;
const SSDP_PORT = 1900;
/** A device must answer a search that is addressed to it within a second. Searches are repeated because UDP is lossy. */
const SEARCH_EVERY_MS: Millis = 300;
const SEARCHES = 4;
/** A router may present itself as several devices. The ids are saved, so their number and length are bounded. */
const IDS_MAX = 4;
const DEVICE_ID = /^usn:[ \t]*uuid:([\w-]{8,80})::urn:[\w.-]+:device:InternetGatewayDevice:/im;

/** The variable turns both kinds of probe off, as tests and benchmarks do. */
const mayProbe = (): boolean => !process.env['SPOTIFY_PEER_NO_ROUTER_PROBES'];

/** Makes the system look up a router's hardware address, by sending it a datagram that it discards. */
export function probeRouter(address: string): void {
  if (!mayProbe()) return;
  const socket = createSocket('udp4').unref();
  socket.on('error', () => socket.close());
  socket.send('\0', DISCARD_PORT, address, () => socket.close());
}

/** Asks a router for its UPnP device ids. Resolves with none if it doesn't answer, and never rejects.
 *  @param from this computer's address on the router's LAN. */
export async function askUpnpIds(address: string, { from }: { readonly from: string }): Promise<readonly string[]> {
  if (!mayProbe()) return [];

  const search = [
    'M-SEARCH * HTTP/1.1',
    `HOST: ${address}:${SSDP_PORT}`,
    'MAN: "ssdp:discover"',
    'MX: 1',
    'ST: urn:schemas-upnp-org:device:InternetGatewayDevice:1',
    '\r\n',
  ].join('\r\n');

  const ids = new Set<string>();
  const socket = createSocket('udp4');
  socket.on('error', () => undefined);
  socket.on('message', (bytes, sender) => {
    const id = DEVICE_ID.exec(bytes.toString('latin1'))?.[1];
    if (id && sender.address === address && ids.size < IDS_MAX) ids.add(id.toLowerCase());
  });

  const isBound = await new Promise((resolve) => {
    socket.once('error', () => resolve(false)).bind(0, from, () => resolve(true));
  });
  for (let left = isBound ? SEARCHES : 0; left > 0 && ids.size === 0; left--) {
    socket.send(search, SSDP_PORT, address);
    await sleep(SEARCH_EVERY_MS);
  }

  socket.close();
  return [...ids].sort();
}
