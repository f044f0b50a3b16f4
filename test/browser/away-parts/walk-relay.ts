// A relay that delivers requests but loses their responses, so that the phone can't know what has arrived.
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import type { Test } from 'tap';

/** With `all`, every connection hangs. With `reports`, one breaks when it is about to confirm a play or a like. */
export type Losses = 'none' | 'reports' | 'all';

export interface LossyRelay {
  readonly port: number;
  lose(losses: Losses): void;
}

export async function lossyRelay(t: Test, peerUrl: () => string): Promise<LossyRelay> {
  let losses: Losses = 'none';
  const hanging = new Set<Socket>();
  const server = createServer({ noDelay: true }, (phone) => {
    const computer = connect({ port: Number(new URL(peerUrl()).port), host: '127.0.0.1', noDelay: true });
    let isReport = false;
    phone.on('data', (bytes) => {
      const [request] = /^(GET|POST) \S+/.exec(bytes.toString('latin1')) ?? [];
      if (request) isReport = /^POST \/api\/(plays|stars|playlists.*)$/.test(request);
      computer.write(bytes);
    });
    computer.on('data', (bytes) => {
      if (losses === 'all') hanging.add(phone);
      else if (losses === 'reports' && isReport) phone.destroy();
      else phone.write(bytes);
    });
    phone.on('error', () => phone.destroy()).on('close', () => computer.destroy());
    computer.on('error', () => computer.destroy());
    computer.on('close', () => (losses === 'all' ? hanging.add(phone) : phone.end()));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.teardown(() => void server.close());
  return {
    port: (server.address() as AddressInfo).port,
    lose(next) {
      losses = next;
      if (next === 'all') return;
      for (const socket of hanging) socket.destroy();
      hanging.clear();
    },
  };
}
