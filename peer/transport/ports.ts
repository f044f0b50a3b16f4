// The port of peer traffic: one number, for datagrams and for streams. A number that a person gave must be free; otherwise
// it is the one of last time, so that others find this peer where they remember it, or the next free one.
import { createServer } from 'node:net';
import { listInterfaces, LOOPBACK } from '../../discovery/interfaces.ts';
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

interface PortOptions {
  readonly wanted: number | undefined;
  readonly remembered: number | undefined;
  /** The names given with `--interface`. */
  readonly interfaces?: readonly string[] | undefined;
}

/** Only loopback's address is certain to last. Any other interface may get a new one while the port is open. */
function hostFor(names: readonly string[]): string {
  const chosen = listInterfaces(names);
  const isOnlyLoopback = names.every((name) => chosen.some((one) => one.name === name && one.loopback));
  return names.length > 0 && isOnlyLoopback ? LOOPBACK.address : '0.0.0.0';
}

/** @throws PeerError PORT_TAKEN when `wanted` is not free */
export async function openPort({ wanted, remembered, interfaces = [] }: PortOptions): Promise<Unicast> {
  const host = hostFor(interfaces);
  if (wanted) {
    const opened = await tryPort(host, wanted);
    if (opened instanceof Unicast) return opened;
    throw new PeerError('PORT_TAKEN', `${refusalText(wanted, opened)}; choose another with --port`);
  }
  const ports = wanted === 0 ? Array.from({ length: TRIES }, anyPort) : [...(remembered ? [remembered] : []), ...portsFrom(PEER_PORT_DEFAULT)];
  for (const port of ports) {
    const opened = await tryPort(host, port);
    if (opened instanceof Unicast) return opened;
  }
  throw new PeerError('PORT_TAKEN', 'no free port for traffic between computers; choose one with --port');
}

async function tryPort(host: string, port: number): Promise<Unicast | PortRefusal> {
  try {
    const unicast = await Unicast.open({ host, port });
    const refusal = await streamRefusal(host, port);
    if (refusal) await unicast.close();
    return refusal ?? unicast;
  } catch (error) {
    const refusal = refusalOf(error);
    if (refusal) return refusal;
    throw error;
  }
}

/** The datagrams' port is ours by now; are streams free there too? */
const streamRefusal = (host: string, port: number): Promise<PortRefusal | undefined> =>
  new Promise((resolve) => {
    const server = createServer();
    server.once('error', (error) => resolve(refusalOf(error) ?? 'taken'));
    server.listen({ port, host, exclusive: true }, () => server.close(() => resolve(undefined)));
  });
