// Hears the groups of peers and mDNS on all interfaces, also those that come later. Sends nothing.
import { Group, groupAddress } from '../../discovery/group.ts';
import { InterfaceWatcher, interfaceTowards } from '../../discovery/interfaces.ts';
import { MDNS_ADDRESS, MDNS_PORT } from '../../discovery/mdns-socket.ts';
import { MulticastSocket } from '../../discovery/multicast-socket.ts';
import { kernelLosses, LOSS_POLL_MS } from './kernel-losses.ts';
import type { Datagram } from './datagram-decoder.ts';

export interface ListenOptions {
  readonly group: { readonly host: string; readonly port: number };
  /** Names of interfaces; none for all. */
  readonly interfaces: readonly string[];
  readonly hear: (datagram: Datagram) => void;
  /** Tells how many datagrams were lost here since the last time. */
  readonly missed: (count: number) => void;
}

export interface Listening {
  /** Interfaces now, and addresses that it cannot hear. */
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
  // With `own`, nothing but the receiver is bound to the port that other programs need.
  const options = { address: MDNS_ADDRESS, port: MDNS_PORT, sendFrom: 'own', ttl: 1, interfaces } as const;
  const all = [...groups, { to: MDNS_ADDRESS, toPort: MDNS_PORT, socket: new MulticastSocket(options) }];
  for (const { to, toPort, socket } of all) {
    socket.on('message', (bytes, { address, port: fromPort }) => {
      // The system passes on what other programs here have joined, by any interface. No message crosses a router.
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
