// Finds Cast devices and groups with mDNS, and notices when they change, move or disappear.
import { EventEmitter } from 'node:events';
import { isDeepStrictEqual } from 'node:util';
import { type Interface, interfaceTowards } from '../../../discovery/interfaces.ts';
import { MDNS_ADDRESS, MDNS_PORT } from '../../../discovery/mdns-socket.ts';
import { MulticastSocket } from '../../../discovery/multicast-socket.ts';
import { RENDERERS_MAX, RENDERERS_PER_HOST_MAX } from '../../../lib/limits.ts';
import { type Clock, type Millis, systemClock } from '../../../lib/time.ts';
import type { Renderer, RendererFinder } from '../renderer.ts';
import { type Announcement, detailsQuery, readAnnouncements, SEARCH } from './announcements.ts';
import { CastRenderer } from './cast-renderer.ts';
import type { CastDevice } from './connection.ts';
import { isStandalone } from './multizone.ts';

/** After a change, the interval between searches starts at the first value and doubles until it reaches the second. */
const SEARCH_SOON_MS: Millis = 1_000;
const SEARCH_EVERY_MS: Millis = 60_000;
/** A device that misses two searches is asked directly, because multicast is unreliable on Wi-Fi. */
const SILENT_AFTER_MS: Millis = 150_000;
/** A device is asked again after this time whether it is a standalone speaker. People rarely make or split a stereo
 *  pair. */
const ASK_AGAIN_MS: Millis = 10 * 60_000;

/** A service at one address. If several have the same id, the oldest is used for as long as it responds. */
interface Entry {
  readonly instance: string;
  readonly host: string;
  readonly localHost: string;
  readonly details: Announcement['details'];
  heardAt: Millis;
  /** The time at which it was last asked whether it is a standalone speaker, and not half of a stereo pair or a
   *  temporary group. `isStandalone` is its answer. */
  askedAt?: Millis;
  isStandalone?: boolean;
  /** Only a standalone speaker has a renderer. */
  renderer?: CastRenderer;
  isChecking?: boolean;
}

type Socket = Pick<MulticastSocket, 'send' | 'setInterfaces' | 'close'> & {
  on(event: 'message', listener: (bytes: Buffer, from: { readonly address: string }) => void): unknown;
};

const openMdnsSocket = (interfaces: readonly Interface[]): Socket =>
  new MulticastSocket({ address: MDNS_ADDRESS, port: MDNS_PORT, sendFrom: 'shared', ttl: 255, interfaces });

export class CastFinder extends EventEmitter<{ found: [Renderer]; lost: [id: string] }> implements RendererFinder {
  readonly #clock: Clock;
  readonly #openSocket: typeof openMdnsSocket;
  readonly #isStandalone: typeof isStandalone;
  #entries: Entry[] = [];
  #interfaces: readonly Interface[] = [];
  #socket: Socket | undefined;
  #cancelSearch: (() => void) | undefined;

  constructor(
    clock: Clock = systemClock,
    openSocket: typeof openMdnsSocket = openMdnsSocket,
    ask: typeof isStandalone = isStandalone,
  ) {
    super();
    this.#clock = clock;
    this.#openSocket = openSocket;
    this.#isStandalone = ask;
  }

  setInterfaces(interfaces: readonly Interface[]): void {
    if (isDeepStrictEqual(interfaces, this.#interfaces)) return;
    if (interfaces.length === 0) return void this.close();

    this.#interfaces = interfaces;
    this.#remove(({ host, localHost }) => interfaceTowards(interfaces, host)?.address !== localHost);

    this.#socket?.setInterfaces(interfaces);
    if (!this.#socket) {
      this.#socket = this.#openSocket(interfaces);
      this.#socket.on('message', (bytes, from) => this.#receive(bytes, from.address));
    }
    this.#search(SEARCH_SOON_MS);
  }

  forget(id: string): void {
    const entry = this.#current(id);
    if (!entry) return;
    this.#remove((other) => other === entry);
    this.#scheduleSearch(SEARCH_SOON_MS);
  }

  async close(): Promise<void> {
    const socket = this.#socket;
    this.#socket = undefined;
    this.#interfaces = [];
    this.#cancelSearch?.();
    this.#remove(() => true);
    await socket?.close();
  }

  #search(nextInMs: Millis): void {
    this.#socket?.send(SEARCH);
    this.#scheduleSearch(nextInMs);
    for (const entry of this.#entries) {
      if (this.#clock.now() - entry.heardAt > SILENT_AFTER_MS) void this.#check(entry);
      else if (entry.askedAt === undefined) this.#socket?.send(detailsQuery(entry.instance), entry.localHost);
    }
  }

  #scheduleSearch(delayMs: Millis): void {
    this.#cancelSearch?.();
    this.#cancelSearch = this.#clock.after(delayMs, () => this.#search(Math.min(delayMs * 2, SEARCH_EVERY_MS)));
  }

  #current(id: string): Entry | undefined {
    return this.#entries.find(({ renderer }) => renderer?.id === id);
  }

  #receive(bytes: Buffer, host: string): void {
    for (const { instance, isGoodbye, details } of readAnnouncements(bytes, host)) {
      const matches = (entry: Entry): boolean => entry.host === host && entry.instance === instance;
      const isReplaced = ({ details: { id } }: Entry): boolean => Boolean(id && details.id && details.id !== id);
      this.#remove((entry) => matches(entry) && (isGoodbye || isReplaced(entry)));
      const entry = isGoodbye ? undefined : (this.#entries.find(matches) ?? this.#add({ instance, host }));
      if (entry) this.#update(entry, details);
    }
  }

  #add({ instance, host }: Pick<Entry, 'instance' | 'host'>): Entry | undefined {
    const localHost = interfaceTowards(this.#interfaces, host)?.address;
    const atHost = this.#entries.filter((entry) => entry.host === host).length;
    if (!localHost || atHost >= RENDERERS_PER_HOST_MAX || this.#entries.length >= RENDERERS_MAX) return undefined;
    this.#entries.push({ instance, host, localHost, details: {}, heardAt: this.#clock.now() });
    return this.#entries.at(-1);
  }

  #update(entry: Entry, details: Announcement['details']): void {
    entry.heardAt = this.#clock.now();
    const { id, name, model = '', port } = Object.assign(entry.details, details);
    if (!id || !port) return;

    const { host, localHost } = entry;
    const device = { id, name: name || model || host, model, host, port, localHost };
    if (this.#clock.now() - (entry.askedAt ?? -Infinity) > ASK_AGAIN_MS) void this.#ask(entry, device);
    if (!entry.isStandalone) return;

    const hasChanged = !isDeepStrictEqual(device, entry.renderer?.device);
    // An entry's age counts from when it is complete.
    if (!entry.renderer) this.#entries = [...this.#entries.filter((other) => other !== entry), entry];
    entry.renderer ??= new CastRenderer(device, this.#clock);
    entry.renderer.device = device;

    const current = this.#current(id) as Entry;
    // A group moves when another speaker starts to lead it.
    if (current !== entry) void this.#check(current);
    else if (hasChanged) this.emit('found', entry.renderer);
  }

  async #ask(entry: Entry, device: CastDevice): Promise<void> {
    entry.askedAt = this.#clock.now();
    entry.isStandalone = (await this.#isStandalone(device)) ?? entry.isStandalone ?? true;
    if (!this.#entries.includes(entry)) return;
    if (entry.isStandalone) this.#update(entry, {});
    else if (entry.renderer) this.#remove((other) => other === entry);
  }

  /** Asks a device for its status directly, and removes its entry unless it answers. */
  async #check(entry: Entry): Promise<void> {
    if (entry.isChecking) return;
    entry.isChecking = true;
    if (await entry.renderer?.status().catch(() => undefined)) entry.heardAt = this.#clock.now();
    else this.#remove((other) => other === entry);
    entry.isChecking = false;
  }

  #remove(matches: (entry: Entry) => boolean): void {
    const removed = this.#entries.filter(matches).flatMap(({ renderer }) => renderer ?? []);
    const offered = removed.filter((renderer) => this.#current(renderer.id)?.renderer === renderer);

    this.#entries = this.#entries.filter((entry) => !matches(entry));
    for (const renderer of removed) renderer.disconnect();

    for (const { id } of offered) {
      const successor = this.#current(id)?.renderer;
      if (successor) this.emit('found', successor);
      else this.emit('lost', id);
    }
  }
}
