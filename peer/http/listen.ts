// Opens the port of the server, given as `[HOST:]PORT`. A port that somebody chose has to be free. Instead of a taken
// default port, the next free one is used.
import { once } from 'node:events';
import type { Server } from 'node:http';
import { isIPv6 } from 'node:net';
import { HTTP_PORT_DEFAULT, type HttpAddress } from '../../lib/text/http-address.ts';
import { codeOf, PeerError } from '../../lib/errors.ts';
import { type PortRefusal, portsFrom, refusalOf, refusalText } from '../../lib/system/free-port.ts';

/** Whether `http://spotify-peer.local:7700` may lead to this machine. The name stands for an address without a port, so the
 *  page has to be at the default port, and open to other machines. */
export const mayBeGateway = ({ httpPort, localOnly }: { readonly httpPort: number; readonly localOnly: boolean }): boolean =>
  httpPort === HTTP_PORT_DEFAULT && !localOnly;

/** '7700', '127.0.0.1:7700', '[::1]:7700', '0'. Throws BAD_USAGE. */
export function parseHttpAddress(text: string): HttpAddress {
  const match = /^(?:(?:\[([0-9a-fA-F:.%]+)\]|([^\s:[\]/]+)):)?(\d{1,5})$/.exec(text);
  const port = Number(match?.[3]);
  if (match === null || port > 65_535) throw new PeerError('BAD_USAGE', `'${text}' is not of the form [HOST:]PORT, such as 7700 or 127.0.0.1:7700`);
  const host = match[1] ?? match[2];
  return host === undefined ? { port } : { host, port };
}

/** @returns an address that works from this machine */
export const urlOf = ({ host, port }: HttpAddress): string => {
  const name = host === undefined || host === '::' || host === '0.0.0.0' ? '127.0.0.1' : host;
  return `http://${isIPv6(name) ? `[${name}]` : name}:${port}`;
};

/** @returns why the port was refused, or undefined once the server is listening. Throws ADDRESS_INVALID. */
async function tryListening(server: Server, { host, port }: HttpAddress): Promise<PortRefusal | undefined> {
  // '::' takes IPv4 too; a machine without IPv6 refuses it.
  const at = host ?? '::';
  try {
    await once(server.listen({ host: at, port }), 'listening');
    return undefined;
  } catch (cause) {
    const code = codeOf(cause);
    if (host === undefined && (code === 'EAFNOSUPPORT' || code === 'EADDRNOTAVAIL')) return tryListening(server, { host: '0.0.0.0', port });
    const refusal = refusalOf(cause);
    if (refusal) return refusal;
    throw new PeerError('ADDRESS_INVALID', `cannot listen on ${at}:${port}; is that one of this computer's addresses?`, { cause });
  }
}

export interface Listening extends HttpAddress {
  /** Why the default port was passed over, if it was. */
  readonly defaultRefusal?: PortRefusal | undefined;
}

/** @param address default: port 7700, or the next free one
 *  @returns the address in use. Throws PORT_TAKEN, ADDRESS_INVALID, FORBIDDEN. */
export async function listen(server: Server, address?: HttpAddress): Promise<Listening> {
  if (address !== undefined) {
    const refusal = await tryListening(server, address);
    if (refusal) throw new PeerError(refusal === 'taken' ? 'PORT_TAKEN' : 'FORBIDDEN', `${refusalText(address.port, refusal)}; choose another with --http`);
    return { ...address, port: (server.address() as { port: number }).port };
  }
  let defaultRefusal: PortRefusal | undefined;
  for (const port of portsFrom(HTTP_PORT_DEFAULT)) {
    const refusal = await tryListening(server, { port });
    if (!refusal) return { port, defaultRefusal };
    defaultRefusal ??= refusal;
  }
  throw new PeerError('PORT_TAKEN', 'no free port for the web app; choose one with --http');
}
