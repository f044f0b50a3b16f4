// Looks for network speakers on trusted LANs, and keeps a driver for each.
import { type Interface, ownAddresses } from '../../discovery/interfaces.ts';
import { messageOf } from '../../lib/errors.ts';
import { SerialQueue } from '../../lib/async/serial-queue.ts';
import type { Driver } from './driver.ts';
import type { RunningOutput, SpeakerHost } from './outputs.ts';
import type { Renderer, RendererFinder } from './renderer.ts';

export class NetworkSpeakers implements RunningOutput {
  readonly #host: SpeakerHost;
  readonly #finder: RendererFinder;
  /** By renderer id. */
  readonly #drivers = new Map<string, Driver>();
  readonly #stopListening: () => void;
  readonly #work = new SerialQueue();
  #isUpdating = false;
  #isClosed = false;
  #addresses = '';

  constructor(host: SpeakerHost, finder: RendererFinder) {
    this.#host = host;
    this.#finder = finder;
    finder.on('found', (renderer) => this.#enqueue(() => this.#found(host.speakerLog.wrap(renderer))));
    finder.on('lost', (id) => this.#enqueue(async () => this.#drivers.get(id)?.lost()));
    this.#stopListening = host.core.onEvent(({ kind }) => {
      if (kind === 'playing' || kind === 'members') for (const driver of this.#drivers.values()) driver.check();
      if (kind === 'playing' || kind === 'members' || kind === 'network' || kind === 'userData') this.#updateSoon();
    });
    this.#updateSoon();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#stopListening();
    await this.#work.settled();
    await this.#closeDrivers(() => true, { mayHandOver: true });
    await this.#finder.close();
  }

  #enqueue(work: () => Promise<void>): void {
    this.#work.run(() => (this.#isClosed ? undefined : work())).catch((error: unknown) => this.#warn(messageOf(error)));
  }

  #warn(why: string): void {
    this.#host.log('trouble', { what: 'network speaker', why });
  }

  #updateSoon(): void {
    if (this.#isUpdating) return;
    this.#isUpdating = true;
    this.#enqueue(() => {
      this.#isUpdating = false;
      return this.#update();
    });
  }

  async #update(): Promise<void> {
    const { core, servesAt } = this.#host;
    const isOn = await core.people(({ devices }) => devices.findsNetworkSpeakers());
    const session = await core.session();
    const isUsable = ({ address, loopback }: Interface): boolean =>
      isOn && !loopback && core.lans.trustsAddress(address) && servesAt(address);
    const interfaces = session.neighbours.interfaces.filter(isUsable);
    const addresses = interfaces.map(({ address }) => address);

    for (const [id, { isOver }] of this.#drivers) if (isOver) this.#drivers.delete(id);
    if (addresses.join() === this.#addresses && isOn) return;
    this.#addresses = addresses.join();

    // A speaker that can still be reached must not be left playing. The finder reports the others as lost.
    const isGivenUp = ({ localHost }: Driver): boolean =>
      !isOn || (!addresses.includes(localHost) && ownAddresses().includes(localHost));
    await this.#closeDrivers(isGivenUp, { mayHandOver: false });
    this.#finder.setInterfaces(interfaces);
  }

  async #found(renderer: Renderer): Promise<void> {
    const known = this.#drivers.get(renderer.id);
    if (known) return known.found(renderer);

    // Most homes have no network speaker, so this code is only loaded for the first one.
    const { Driver } = await import('./driver.ts');
    const onFailure = (): void => this.#finder.forget(renderer.id);
    const driver = new Driver(renderer, { ...this.#host, onFailure, onTrouble: (why) => this.#warn(why) });
    this.#drivers.set(renderer.id, driver);
    driver.check();
  }

  async #closeDrivers(which: (driver: Driver) => boolean, how: { readonly mayHandOver: boolean }): Promise<void> {
    const closing = [...this.#drivers].filter(([, driver]) => which(driver));
    for (const [id] of closing) this.#drivers.delete(id);
    await Promise.all(closing.map(([, driver]) => driver.close(how)));
  }
}
