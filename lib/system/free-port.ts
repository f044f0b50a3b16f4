// Which ports to try when a default one can't be opened, and how to say why it couldn't. Counting upwards gives the same
// port under the same conditions, so bookmarks and firewall rules keep working.
import { codeOf } from '../errors.ts';
import { PORT_SEARCH_COUNT } from '../limits.ts';

/** Why a port can't be opened. Hyper-V, WSL 2 and Docker make Windows reserve ports, in blocks of 100. */
export type PortRefusal = 'taken' | 'reserved';

const FIRST_UNPRIVILEGED_PORT = 1_024;

/** @returns undefined for an error that another port wouldn't cure */
export function refusalOf(error: unknown): PortRefusal | undefined {
  const code = codeOf(error);
  if (code === 'EADDRINUSE' || code === 'PORT_TAKEN') return 'taken';
  return code === 'EACCES' ? 'reserved' : undefined;
}

export function refusalText(port: number, refusal: PortRefusal): string {
  if (refusal === 'taken') return `port ${port} is already in use`;
  // Windows has no privileged ports.
  if (port < FIRST_UNPRIVILEGED_PORT && process.platform !== 'win32')
    return `port ${port} requires elevated privileges, like all ports below ${FIRST_UNPRIVILEGED_PORT}`;
  return `port ${port} is reserved by the system`;
}

/** The ports to try, in order, when nobody chose one. */
export function* portsFrom(defaultPort: number): Generator<number> {
  for (let offset = 0; offset < PORT_SEARCH_COUNT; offset++) yield defaultPort + offset;
}
