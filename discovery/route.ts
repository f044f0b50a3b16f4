// Asks the routing table which local address it would use. Connecting a UDP socket looks up the route without sending
// anything, and works the same on Linux, macOS and Windows.
import { createSocket } from 'node:dgram';

/** Reserved for documentation (RFC 5737), so only the default route matches it. */
const OFF_LINK_ADDRESS = '203.0.113.1';
const DISCARD_PORT = 9;

/** @returns the source address for datagrams to `host`, or undefined if there is no route */
export function sourceTowards(host: string): Promise<string | undefined> {
  return new Promise((resolve) => {
    const socket = createSocket('udp4');
    const finish = (address: string | undefined): void => {
      resolve(address);
      socket.close();
    };
    socket.once('error', () => finish(undefined));
    socket.once('connect', () => finish(socket.address().address));
    socket.connect(DISCARD_PORT, host);
  });
}

/** @returns the address of the interface that has the default route, if any does */
export const defaultRouteSource = (): Promise<string | undefined> => sourceTowards(OFF_LINK_ADDRESS);
