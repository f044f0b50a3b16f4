// Default and chosen ports on a computer that reserves blocks of them, as Windows does for Hyper-V. No port is opened.
import { Socket } from 'node:dgram';
import { createServer } from 'node:http';
import { Server } from 'node:net';
import t, { type Test } from 'tap';
import { listen } from '../../../peer/http/listen.ts';
import { openPort } from '../../../peer/transport/ports.ts';

type Refuse = (port: number, host?: string) => string | undefined;

const reserved =
  (from: number, to: number): Refuse =>
  (port) =>
    port >= from && port <= to ? 'EACCES' : undefined;
const free: Refuse = () => undefined;

/** Replaces the system's sockets. Each function returns the error code for a port, if there is one. */
function simulate(t: Test, { tcp = free, udp = free }: { readonly tcp?: Refuse; readonly udp?: Refuse }): void {
  const opener = (refuse: Refuse) =>
    function (this: Server | Socket, { port, host }: { port: number; host?: string }, onListening?: () => void) {
      const code = refuse(port, host);
      if (onListening) this.once('listening', onListening);
      Object.assign(this, { address: () => ({ port }) });
      process.nextTick(() =>
        code ? this.emit('error', Object.assign(new Error(code), { code })) : this.emit('listening'),
      );
      return this;
    };
  // t.capture would record a stack trace for each of thousands of calls.
  const original = { listen: Server.prototype.listen, bind: Socket.prototype.bind };
  Object.assign(Server.prototype, { listen: opener(tcp) });
  Object.assign(Socket.prototype, { bind: opener(udp) });
  t.teardown(() => {
    Server.prototype.listen = original.listen;
    Socket.prototype.bind = original.bind;
  });
}

async function peerPort(ports: { readonly wanted?: number; readonly remembered?: number } = {}): Promise<number> {
  const unicast = await openPort({ wanted: ports.wanted, remembered: ports.remembered });
  const { port } = unicast;
  await unicast.close();
  return port;
}

t.test('the web app counts past several reserved blocks, and knows why it left 7700', async (t) => {
  simulate(t, { tcp: (port) => (port === 8_150 ? 'EADDRINUSE' : reserved(7_650, 8_149)(port)) });
  const server = createServer();
  const listeners = server.listenerCount('listening');
  t.strictSame(await listen(server), { port: 8_151, defaultRefusal: 'reserved' });
  t.equal(server.listenerCount('listening'), listeners, 'failed attempts leave no listeners behind');
});

t.test('the web app passes a taken port on a computer without IPv6', async (t) => {
  simulate(t, { tcp: (port, host) => (host === '::' ? 'EAFNOSUPPORT' : port === 7_700 ? 'EADDRINUSE' : undefined) });
  t.strictSame(await listen(createServer()), { port: 7_701, defaultRefusal: 'taken' });
});

t.test('the port between computers is the first that is free for both UDP and TCP', async (t) => {
  simulate(t, { udp: reserved(17_700, 17_899), tcp: reserved(17_900, 18_099) });
  t.equal(await peerPort(), 18_100);
  t.equal(await peerPort({ remembered: 17_784 }), 18_100);
  t.equal(await peerPort({ remembered: 18_200 }), 18_200);
});

t.test('a chosen port fails with the true reason', async (t) => {
  simulate(t, { tcp: (port) => (port === 8_080 ? 'EADDRINUSE' : 'EACCES') });
  await t.rejects(listen(createServer(), { port: 7_700 }), {
    code: 'FORBIDDEN',
    message: 'port 7700 is reserved by the system; choose another with --http',
  });
  await t.rejects(listen(createServer(), { port: 80 }), {
    message: process.platform === 'win32' ? /reserved/ : /elevated privileges/,
  });
  await t.rejects(peerPort({ wanted: 17_784 }), { message: /17784 is reserved .* --port/ });
  await t.rejects(peerPort({ wanted: 8_080 }), { code: 'PORT_TAKEN', message: /already in use/ });
});

t.test('when no port nearby is free, the start fails instead of taking a random one', async (t) => {
  simulate(t, { tcp: reserved(1, 65_535), udp: reserved(1, 65_535) });
  await t.rejects(listen(createServer()), { code: 'PORT_TAKEN', message: /no free port/ });
  await t.rejects(peerPort(), { code: 'PORT_TAKEN', message: /no free port/ });
});
