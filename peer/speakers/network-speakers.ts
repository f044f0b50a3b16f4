// Looks for network speakers on trusted LANs, and keeps a driver for each.
import { type Interface, ownAddresses } from '../../discovery/interfaces.ts';
import { messageOf } from '../../lib/errors.ts';
import type { Core } from '../core/core.ts';
import { Client } from '../../bin/client.ts';
import type { Driver } from './driver.ts';
import type { RendererFinder } from './upnp/finder.ts';
import type { Renderer } from './renderer.ts';

export interface NetworkSpeakersOptions {
  readonly core: Core;
  readonly data: string;
  readonly finder: Pick<RendererFinder, 'close' | 'forget' | 'on' | 'setInterfaces'>;
  /** Whether the web server can be reached at this address of the computer. */
  readonly servesAt: (address: string) => boolean;
  readonly onTrouble: (why: string) => void;
}

export class NetworkSpeakers {
  readonly #options: NetworkSpeakersOptions;
  /** By UDN. */
  readonly #drivers = new Map<string, Driver>();
  readonly #stopListening: () => void;
  #work: Promise<void> = Promise.resolve();
  #isUpdating = false;
  #isClosed = false;
  #addresses = '';

  constructor(options: NetworkSpeakersOptions) {
    const { core, finder } = options;
    this.#options = options;
    finder.on('found', (renderer) => this.#enqueue(() => this.#found(renderer)));
    finder.on('lost', (udn) => this.#enqueue(async () => this.#drivers.get(udn)?.lost()));
    this.#stopListening = core.onEvent(({ kind }) => {
      if (kind === 'playing' || kind === 'members') for (const driver of this.#drivers.values()) driver.check();
      if (kind === 'playing' || kind === 'members' || kind === 'network' || kind === 'userData') this.#updateSoon();
    });
    this.#updateSoon();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#stopListening();
    await this.#work;
    await this.#closeDrivers(() => true, { mayHandOver: true });
    await this.#options.finder.close();
  }

  #enqueue(work: () => Promise<void>): void {
    this.#work = this.#work
      .then(() => (this.#isClosed ? undefined : work()))
      .catch((error: unknown) => this.#options.onTrouble(messageOf(error)));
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
    const { core, finder, servesAt } = this.#options;
    const isOn = await core.people(({ devices }) => devices.findsNetworkSpeakers());
    const session = await core.session();
    const isUsable = ({ address, loopback }: Interface): boolean =>
      isOn && !loopback && core.lans.trustsAddress(address) && servesAt(address);
    const interfaces = session.neighbours.interfaces.filter(isUsable);
    const addresses = interfaces.map(({ address }) => address);
    for (const [udn, { isOver }] of this.#drivers) if (isOver) this.#drivers.delete(udn);
    if (addresses.join() === this.#addresses && isOn) return;
    this.#addresses = addresses.join();
    // A speaker that can still be reached must not be left playing. The finder reports the others as lost.
    const isGivenUp = ({ localHost }: Driver): boolean =>
      !isOn || (!addresses.includes(localHost) && ownAddresses().includes(localHost));
    await this.#closeDrivers(isGivenUp, { mayHandOver: false });
    finder.setInterfaces(interfaces);
  }

  async #found(renderer: Renderer): Promise<void> {
    const { core, data, finder, onTrouble } = this.#options;
    const known = this.#drivers.get(renderer.udn);
    if (known) return known.found(renderer);
    // Most homes have no network speaker, so this code is only loaded for the first one.
    const [{ Driver }, client] = await Promise.all([import('./driver.ts'), Client.local(data)]);
    const onFailure = (): void => finder.forget(renderer.udn);
    const driver = new Driver(renderer, { core, client, onFailure, onTrouble });
    this.#drivers.set(renderer.udn, driver);
    driver.check();
  }

  async #closeDrivers(which: (driver: Driver) => boolean, how: { readonly mayHandOver: boolean }): Promise<void> {
    const closing = [...this.#drivers].filter(([, driver]) => which(driver));
    for (const [udn] of closing) this.#drivers.delete(udn);
    await Promise.all(closing.map(([, driver]) => driver.close(how)));
  }
}
