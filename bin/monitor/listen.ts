// Listens to the peers' multicast groups and to mDNS, also on interfaces that appear later. It sends nothing.
import { Group, groupAddress } from '../../discovery/group.ts';
import { InterfaceWatcher, interfaceTowards } from '../../discovery/interfaces.ts';
import { MDNS_ADDRESS, MDNS_PORT } from '../../discovery/mdns-socket.ts';
import { MulticastSocket } from '../../discovery/multicast-socket.ts';
import { kernelLosses, LOSS_POLL_MS } from './kernel-losses.ts';
import type { Datagram } from './datagram-decoder.ts';

export interface ListenOptions {
  readonly group: { readonly host: string; readonly port: number };
  /** The names of the interfaces to listen on. An empty list means all of them. */
  readonly interfaces: readonly string[];
  readonly hear: (datagram: Datagram) => void;
  /** Called with the number of datagrams that the kernel has dropped since the previous call. */
  readonly missed: (count: number) => void;
}

export interface Listening {
  /** Describes the current interfaces, and any multicast addresses on which listening has failed. */
  where(): string;
  close(): Promise<void>;
}

export async function listen({
  group: { host, port },
  interfaces: names,
  hear,
  missed,
}: ListenOptions): Promise<Listening> {
  const watcher = new InterfaceWatcher({ names });
  const { interfaces } = watcher;
  const groups = (['members', 'catalog'] as const).map((name) => ({
    to: groupAddress(host, name),
    toPort: port,
    socket: new Group({ name, base: host, port, interfaces }),
  }));
  // With `sendFrom: 'own'`, only the receiving socket is bound to the mDNS port, which other programs need too.
  const options = { address: MDNS_ADDRESS, port: MDNS_PORT, sendFrom: 'own', ttl: 1, interfaces } as const;
  const all = [...groups, { to: MDNS_ADDRESS, toPort: MDNS_PORT, socket: new MulticastSocket(options) }];
  for (const { to, toPort, socket } of all) {
    socket.on('message', (bytes, { address, port: fromPort }) => {
      // The system also delivers datagrams from interfaces on which only other programs have joined the group. These
      // datagrams never cross a router, so the sender's address shows whether one came in on a chosen interface.
      if (names.length > 0 && !interfaceTowards(watcher.interfaces, address)) return;
      hear({ at: Date.now(), from: address, fromPort, to, toPort, bytes });
    });
  }
  await Promise.all(all.map(({ socket }) => socket.ready));

  watcher.on('change', (change) => {
    for (const { socket } of all) socket.setInterfaces(change.interfaces);
  });
  watcher.start();
  let losses = 0;
  const ask = (): void => {
    const now = kernelLosses();
    if (now > losses) missed(now - losses);
    losses = now;
  };
  const asking = setInterval(ask, LOSS_POLL_MS);
  return {
    where: () => {
      const deaf = all.filter(({ socket }) => !socket.listening);
      return [
        watcher.interfaces.map(({ name }) => name).join(', ') || 'no interface',
        ...deaf.map(({ to, toPort, socket }) => `cannot listen on ${to}:${toPort} (${socket.counters.lastError})`),
      ].join('; ');
    },
    close: async () => {
      clearInterval(asking);
      ask();
      watcher.stop();
      await Promise.all(all.map(({ socket }) => socket.close()));
    },
  };
}
