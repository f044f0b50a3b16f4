// The network between a phone and its computer. It is a TCP relay, since Playwright's routes turn off the HTTP cache.
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import type { Test } from 'tap';

/** With `refuse`, connections fail at once. With `drop`, they hang, and like TCP they deliver late if still open. */
export type LinkState = 'pass' | 'refuse' | 'drop';

export class Link {
  /** The port of the computer that new connections reach. */
  target: number;
  #state: LinkState = 'pass';
  readonly #sockets = new Set<Socket>();
  readonly #delayed: (() => void)[] = [];
  readonly #server = createServer({ noDelay: true }, (socket) => this.#accept(socket));

  private constructor(target: number) {
    this.target = target;
  }

  static async to(t: Test, peerUrl: string): Promise<Link> {
    const link = new Link(Number(new URL(peerUrl).port));
    await once(link.#server.listen(0, '127.0.0.1'), 'listening');
    t.teardown(() => {
      link.set('refuse');
      link.#server.close();
    });
    return link;
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  get state(): LinkState {
    return this.#state;
  }

  set(state: LinkState): void {
    this.#state = state;
    if (state === 'refuse') for (const socket of this.#sockets) socket.destroy();
    if (state !== 'drop') for (const deliver of this.#delayed.splice(0)) deliver();
  }

  #accept(phone: Socket): void {
    if (this.#state === 'refuse') return void phone.resetAndDestroy();
    const computer = connect({ port: this.target, host: '127.0.0.1', noDelay: true });
    this.#forward(phone, computer);
    this.#forward(computer, phone);
  }

  #forward(from: Socket, to: Socket): void {
    this.#sockets.add(from);
    from.on('error', () => from.destroy());
    from.on('data', (bytes) => this.#send(() => from.destroyed || to.write(bytes)));
    from.on('close', () => {
      this.#sockets.delete(from);
      this.#send(() => to.end());
    });
  }

  #send(deliver: () => void): void {
    if (this.#state === 'drop') this.#delayed.push(deliver);
    else deliver();
  }
}
