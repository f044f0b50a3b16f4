// Looks for network speakers on trusted LANs, and keeps a driver for each.
import type { Interface } from '../../../discovery/interfaces.ts';
import { messageOf } from '../../../lib/errors.ts';
import { type Millis, systemClock } from '../../../lib/time.ts';
import type { Core } from '../../../peer/core/core.ts';
import { Client } from '../../client.ts';
import type { Driver } from './driver.ts';
import type { RendererFinder } from './finder.ts';
import type { Renderer } from './renderer.ts';

export interface NetworkSpeakersOptions {
  readonly core: Core;
  readonly data: string;
  readonly finder: Pick<RendererFinder, 'close' | 'forget' | 'on' | 'setInterfaces'>;
  /** Whether the web server can be reached at this address of the computer. */
  readonly servesAt: (address: string) => boolean;
  readonly onTrouble: (why: string) => void;
}

/** A computer that lost all its neighbours this recently has probably lost its own connection. */
const CUT_OFF_MS: Millis = 30_000;

export class NetworkSpeakers {
  readonly #options: NetworkSpeakersOptions;
  /** By UDN. */
  readonly #drivers = new Map<string, Driver>();
  readonly #stopListening: () => void;
  #work: Promise<void> = Promise.resolve();
  #isUpdating = false;
  #isClosed = false;
  #addresses = '';
  #hasNeighbours = false;
  #aloneSince: Millis = Number.NEGATIVE_INFINITY;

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
    await this.#closeDrivers({ mayHandOver: true });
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
    const hasNeighbours = [...session.living()].some((peer) => !session.isDistant(peer));
    if (this.#hasNeighbours && !hasNeighbours) this.#aloneSince = systemClock.now();
    this.#hasNeighbours = hasNeighbours;
    for (const [udn, { isOver }] of this.#drivers) if (isOver) this.#drivers.delete(udn);
    if (!isOn) await this.#closeDrivers({ mayHandOver: false });
    const isUsable = ({ address, loopback }: Interface): boolean =>
      isOn && !loopback && core.lans.trustsAddress(address) && servesAt(address);
    const interfaces = session.neighbours.interfaces.filter(isUsable);
    const addresses = interfaces.map(({ address }) => address).join();
    if (addresses === this.#addresses) return;
    this.#addresses = addresses;
    finder.setInterfaces(interfaces);
  }

  async #found(renderer: Renderer): Promise<void> {
    const { core, data, finder, onTrouble } = this.#options;
    const known = this.#drivers.get(renderer.udn);
    if (known) return known.found(renderer);
    // Most homes have no network speaker, so this code is only loaded for the first one.
    const [{ Driver }, client] = await Promise.all([import('./driver.ts'), Client.local(data)]);
    const onFailure = (): void => finder.forget(renderer.udn);
    const driver = new Driver(renderer, { core, client, isCutOff: () => this.#isCutOff(), onFailure, onTrouble });
    this.#drivers.set(renderer.udn, driver);
    driver.check();
  }

  async #closeDrivers(how: { readonly mayHandOver: boolean }): Promise<void> {
    const drivers = [...this.#drivers.values()];
    this.#drivers.clear();
    await Promise.all(drivers.map((driver) => driver.close(how)));
  }

  async #isCutOff(): Promise<boolean> {
    const { core } = this.#options;
    const hadNeighbours = this.#hasNeighbours || systemClock.now() - this.#aloneSince < CUT_OFF_MS;
    const [activities, session] = await Promise.all([core.house.activities(), core.session()]);
    return hadNeighbours && ![...activities.keys()].some((peer) => peer !== core.id && !session.isDistant(peer));
  }
}
