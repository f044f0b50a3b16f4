// Tests what the system lets this process do. A service may lack permissions that the user's terminal has.
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import type { Address } from '../../discovery/address.ts';
import { groupAddress } from '../../discovery/group.ts';
import { kindOfInterface } from '../../discovery/interface-kind.ts';
import type { Interface } from '../../discovery/interfaces.ts';
import type { AccessJson } from '../../lib/api/computer.ts';
import { codeOf } from '../../lib/errors.ts';
import { ACCESS_CHECK_MS } from '../../lib/limits.ts';
import { displayPath, pathOnDisk } from '../../lib/system/path-bytes.ts';
import type { Clock } from '../../lib/time.ts';
import { access, constants, readdir } from '../../storage/gate/fs.ts';
import { withGate } from '../../storage/gate/gates.ts';

export interface AccessTargets {
  readonly interfaces: readonly Interface[];
  readonly folders: readonly string[];
}

/** Peers don't listen to the `checks` group, so they don't count this datagram as an invalid message. */
async function multicast(address: string, { host, port }: Address): Promise<void> {
  const socket = createSocket('udp4');
  try {
    await once(socket.bind({ address }), 'listening');
    socket.setMulticastInterface(address);
    await new Promise<void>((resolve, reject) => {
      socket.send('\0', port, groupAddress(host, 'checks'), (error) => (error ? reject(error) : resolve()));
    });
  } finally {
    socket.close();
  }
}

async function read(folder: string): Promise<void> {
  await readdir(pathOnDisk(folder));
  // Without the search permission, a folder's files can be listed but not opened.
  await access(pathOnDisk(folder), constants.X_OK);
}

export async function checkAccess(
  { interfaces, folders }: AccessTargets,
  { group, clock }: { readonly group: Address; readonly clock: Clock },
): Promise<AccessJson> {
  const errorOf = (attempt: Promise<void>): Promise<string | null> =>
    new Promise((resolve) => {
      const cancel = clock.after(ACCESS_CHECK_MS, () => resolve('ETIMEDOUT'), { ref: false });
      void attempt
        .then(() => resolve(null))
        .catch((error: unknown) => resolve(codeOf(error) ?? 'UNKNOWN'))
        .finally(cancel);
    });
  const sends = interfaces
    .filter((one) => !one.loopback && kindOfInterface(one) === 'lan')
    .map(async ({ name, address }) => ({ interface: name, error: await errorOf(multicast(address, group)) }));
  const reads = folders.map(async (path) => ({
    label: displayPath(path),
    error: await errorOf(withGate(path, () => read(path))),
  }));
  return { sends: await Promise.all(sends), folders: await Promise.all(reads) };
}
