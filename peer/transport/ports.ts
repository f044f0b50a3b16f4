// The port of peer traffic: one number, for datagrams and for streams. A number that a person gave must be free; otherwise
// it is the one of last time, so that others find this peer where they remember it, or the next free one.
import { createServer } from 'node:net';
import { Unicast } from '../../discovery/unicast.ts';
import { PeerError } from '../../lib/errors.ts';
import { type PortRefusal, portsFrom, refusalOf, refusalText } from '../../lib/system/free-port.ts';

export const PEER_PORT_DEFAULT = 17_784;
/** Attempts for `--port 0`, which asks for any port. */
const TRIES = 64;
/** Any port is one of these. Systems give higher ones to outgoing connections, and one of those could take the port
 *  before streams listen there. */
const ANY = { from: 20_000, count: 12_000 } as const;
const anyPort = (): number => ANY.from + Math.floor(Math.random() * ANY.count);

/** @throws PeerError PORT_TAKEN when `wanted` is not free */
export async function openPort({ wanted, remembered }: { readonly wanted: number | undefined; readonly remembered: number | undefined }): Promise<Unicast> {
  if (wanted) {
    const opened = await tryPort(wanted);
    if (opened instanceof Unicast) return opened;
    throw new PeerError('PORT_TAKEN', `${refusalText(wanted, opened)}; choose another with --port`);
  }
  const ports = wanted === 0 ? Array.from({ length: TRIES }, anyPort) : [...(remembered ? [remembered] : []), ...portsFrom(PEER_PORT_DEFAULT)];
  for (const port of ports) {
    const opened = await tryPort(port);
    if (opened instanceof Unicast) return opened;
  }
  throw new PeerError('PORT_TAKEN', 'no free port for traffic between computers; choose one with --port');
}

async function tryPort(port: number): Promise<Unicast | PortRefusal> {
  try {
    const unicast = await Unicast.open({ port });
    const refusal = await streamRefusal(port);
    if (refusal) await unicast.close();
    return refusal ?? unicast;
  } catch (error) {
    const refusal = refusalOf(error);
    if (refusal) return refusal;
    throw error;
  }
}

/** The datagrams' port is ours by now; are streams free there too? */
const streamRefusal = (port: number): Promise<PortRefusal | undefined> =>
  new Promise((resolve) => {
    const server = createServer();
    server.once('error', (error) => resolve(refusalOf(error) ?? 'taken'));
    server.listen({ port, host: '0.0.0.0', exclusive: true }, () => server.close(() => resolve(undefined)));
  });
