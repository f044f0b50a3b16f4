// Finds the renderers on the LAN with SSDP, and notices when they change or disappear.
import { EventEmitter } from 'node:events';
import { isDeepStrictEqual } from 'node:util';
import { type Interface, interfaceTowards } from '../../../discovery/interfaces.ts';
import { MulticastSocket } from '../../../discovery/multicast-socket.ts';
import { RENDERERS_MAX, RENDERERS_PENDING_MAX, RENDERERS_PER_HOST_MAX } from '../../../lib/limits.ts';
import { type Clock, type Millis, systemClock } from '../../../lib/time.ts';
import { type Description, fetchDescription, type Source } from './description.ts';
import { urlAt } from './http.ts';
import type { Renderer, RendererFinder } from '../renderer.ts';
import { SoapRenderer } from './soap-renderer.ts';
import { isSonosFollower } from './sonos.ts';
import { readAnnouncement, SEARCH, SSDP_GROUP } from './ssdp.ts';

/** Replies to a search come back to this port. */
const SEARCH_PORT = 17_782;
/** After a change, the interval between searches starts at the first value and doubles until it reaches the second. */
const SEARCH_SOON_MS: Millis = 1_000;
const SEARCH_EVERY_MS: Millis = 30_000;
/** A device that misses two searches is asked over HTTP, because multicast is unreliable on Wi-Fi. */
const SILENT_AFTER_MS: Millis = 75_000;
/** The age at which an announcement causes a description to be fetched again. Sonos groups change often. */
const REFRESH_AFTER_MS = { failed: 3_000, sonos: 50_000, other: 300_000 } as const;

/** A device at one location. Several addresses mean several entries, and the oldest usable one is offered. */
interface Entry extends Source {
  heardAt: Millis;
  fetchedAt: Millis;
  fetching?: AbortController;
  description?: Description;
  /** Set for a Sonos player that follows another one, and so isn't offered as a speaker. */
  isHidden?: boolean;
}

export type SsdpSocket = Pick<MulticastSocket, 'send' | 'setInterfaces' | 'close'> & {
  on(event: 'message', listener: (bytes: Buffer, from: { readonly address: string }) => void): unknown;
};

export interface FinderOptions {
  readonly clock?: Clock;
  readonly openSocket?: (interfaces: readonly Interface[]) => SsdpSocket;
}

const openSsdpSocket = (interfaces: readonly Interface[]): SsdpSocket =>
  new MulticastSocket({ ...SSDP_GROUP, sendFrom: 'own', ownPort: SEARCH_PORT, ttl: 2, interfaces });

function refreshAfterMs({ description }: Entry): Millis {
  if (description === undefined) return REFRESH_AFTER_MS.failed;
  return description.isSonos ? REFRESH_AFTER_MS.sonos : REFRESH_AFTER_MS.other;
}

/** Emits `found` for a new renderer, and again whenever its address, URLs or name change. */
export class SsdpFinder extends EventEmitter<{ found: [Renderer]; lost: [udn: string] }> implements RendererFinder {
  readonly #clock: Clock;
  readonly #openSocket: (interfaces: readonly Interface[]) => SsdpSocket;
  #entries: Entry[] = [];
  /** The descriptions that listeners know of, by UDN. */
  readonly #offered = new Map<string, Description>();
  #interfaces: readonly Interface[] = [];
  #socket: SsdpSocket | undefined;
  #cancelSearch: (() => void) | undefined;
  #isClosed = false;

  constructor({ clock = systemClock, openSocket = openSsdpSocket }: FinderOptions = {}) {
    super();
    this.#clock = clock;
    this.#openSocket = openSocket;
  }

  /** Searches at once on new interfaces. An empty list closes the sockets and loses every device. */
  setInterfaces(interfaces: readonly Interface[]): void {
    if (this.#isClosed || isDeepStrictEqual(interfaces, this.#interfaces)) return;
    this.#interfaces = interfaces;
    if (interfaces.length === 0) {
      void this.#closeSocket();
    } else {
      this.#socket?.setInterfaces(interfaces);
      if (this.#socket === undefined) {
        this.#socket = this.#openSocket(interfaces);
        this.#socket.on('message', (bytes, from) => this.#receive(bytes, from.address));
      }
      this.#search(SEARCH_SOON_MS);
    }
    this.#remove(({ host, localHost }) => interfaceTowards(interfaces, host)?.address !== localHost);
  }

  /** Loses a device that has stopped responding, and searches more often for a while to find it when it's back. */
  forget(udn: string): void {
    if (!this.#offered.has(udn)) return;
    this.#scheduleSearch(SEARCH_SOON_MS);
    this.#remove(({ description }) => description?.udn === udn);
  }

  /** Stops for good, without emitting `lost`. */
  close(): Promise<void> {
    this.#isClosed = true;
    this.#interfaces = [];
    this.#offered.clear();
    this.#remove(() => true);
    return this.#closeSocket();
  }

  async #closeSocket(): Promise<void> {
    this.#cancelSearch?.();
    const socket = this.#socket;
    this.#socket = undefined;
    await socket?.close();
  }

  #search(nextInMs: Millis): void {
    this.#socket?.send(SEARCH);
    this.#scheduleSearch(nextInMs);
    const now = this.#clock.now();
    const isSilent = ({ heardAt }: Entry): boolean => now - heardAt > SILENT_AFTER_MS;
    this.#remove((entry) => isSilent(entry) && entry.description === undefined);
    for (const entry of this.#entries.filter(isSilent)) void this.#fetch(entry, { removeOnFailure: true });
  }

  #scheduleSearch(delayMs: Millis): void {
    this.#cancelSearch?.();
    this.#cancelSearch = this.#clock.after(delayMs, () => this.#search(Math.min(delayMs * 2, SEARCH_EVERY_MS)));
  }

  #receive(bytes: Buffer, host: string): void {
    const announcement = readAnnouncement(bytes);
    const localHost = announcement && interfaceTowards(this.#interfaces, host)?.address;
    if (announcement === undefined || localHost === undefined) return;
    const { udn } = announcement;
    if (announcement.kind === 'byebye') return this.#remove((entry) => entry.udn === udn && entry.host === host);

    const location = urlAt(host, { url: announcement.location });
    if (location === undefined) return;
    const entry =
      this.#entries.find((known) => known.udn === udn && known.location === location) ??
      this.#add({ udn, location, host, localHost });
    if (entry === undefined) return;
    entry.heardAt = this.#clock.now();
    if (entry.heardAt - entry.fetchedAt >= refreshAfterMs(entry)) void this.#fetch(entry, { removeOnFailure: false });
  }

  #add(source: Source): Entry | undefined {
    if (this.#entries.filter(({ host }) => host === source.host).length >= RENDERERS_PER_HOST_MAX) return undefined;
    if (this.#isFull()) return undefined;
    const pending = this.#entries.filter(({ description }) => description === undefined);
    // The oldest entry without a description makes room, so that devices that hang can't keep a working one waiting.
    if (pending.length >= RENDERERS_PENDING_MAX) this.#remove((entry) => entry === pending[0]);
    const entry = { ...source, heardAt: this.#clock.now(), fetchedAt: -Infinity };
    this.#entries.push(entry);
    return entry;
  }

  #isFull(): boolean {
    return this.#entries.filter(({ description }) => description !== undefined).length >= RENDERERS_MAX;
  }

  async #fetch(entry: Entry, { removeOnFailure }: { readonly removeOnFailure: boolean }): Promise<void> {
    if (entry.fetching !== undefined) return;
    const { signal } = (entry.fetching = new AbortController());
    const isNew = entry.description === undefined;
    try {
      const description = await fetchDescription(entry, signal);
      entry.isHidden = await isSonosFollower(description, signal);
      if (isNew && this.#isFull()) return;
      entry.description = description;
      entry.heardAt = this.#clock.now();
    } catch {
      if (removeOnFailure) this.#remove((other) => other === entry);
      return;
    } finally {
      entry.fetching = undefined;
      entry.fetchedAt = this.#clock.now();
    }
    if (signal.aborted) return;
    // The device may have moved, but it keeps its old location while that works: a second address isn't a change, and
    // another host can't take over a speaker by announcing its UDN.
    const rivals = this.#entries.filter(
      (other) => other !== entry && other.description?.udn === entry.description?.udn,
    );
    if (isNew) for (const rival of rivals) void this.#fetch(rival, { removeOnFailure: true });
    this.#publish();
  }

  #remove(matches: (entry: Entry) => boolean): void {
    const removed = this.#entries.filter(matches);
    if (removed.length === 0) return;
    this.#entries = this.#entries.filter((entry) => !removed.includes(entry));
    for (const entry of removed) entry.fetching?.abort();
    this.#publish();
  }

  /** Emits the differences between the entries and what listeners know. */
  #publish(): void {
    const current = (udn: string): Description | undefined =>
      this.#entries.find(({ description, isHidden }) => description?.udn === udn && !isHidden)?.description;
    const udns = [...this.#offered.keys(), ...this.#entries.flatMap(({ description }) => description?.udn ?? [])];
    for (const udn of new Set(udns)) {
      const description = current(udn);
      if (isDeepStrictEqual(description, this.#offered.get(udn))) continue;
      if (description === undefined) {
        this.#offered.delete(udn);
        this.emit('lost', udn);
      } else {
        this.#offered.set(udn, description);
        this.emit('found', new SoapRenderer(description));
      }
    }
  }
}
