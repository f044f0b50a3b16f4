// A browser that has downloaded the whole library. Its storage outlasts the pages that it opens.
import { contentId, type DeviceId } from '../../../lib/ids.ts';
import type { Millis } from '../../../lib/time.ts';
import { LoneChannel, MemoryStorage } from '../../fixtures/parts/browser-globals.ts';
import { backendFor } from './backend.ts';
import type { Computer } from './computer.ts';
import { Connection, type ConnectionOptions, PlainResponse } from './connection.ts';
import { ALL_SONGS, BOOK, type Person } from './music.ts';
import type { LoadPage } from './page.ts';
import { SESSION } from './routes.ts';
import type { Ears, Sound } from './sound.ts';
import { EPOCH_MS, type Time, Timers } from './time.ts';

export interface BrowserOptions extends Pick<ConnectionOptions, 'computers' | 'onError' | 'onRequest'> {
  readonly name: string;
  readonly person: Person;
  readonly time: Time;
  readonly clockErrorMs: Millis;
  readonly loadPage: LoadPage;
}

interface Page {
  /** The exports of the web app's modules. */
  readonly web: any;
  readonly window: EventTarget;
  readonly timers: Timers;
  readonly connection: Connection;
  readonly sounds: readonly Sound[];
}

export class Browser {
  readonly name: string;
  readonly id: DeviceId;
  person: Person;
  /** The files that the book had when the page was last connected. */
  book = BOOK.files;
  readonly #options: BrowserOptions;
  readonly #storage = new MemoryStorage();
  readonly #usedAt = new Map<Computer, Millis>();
  /** The last answer about hidden songs, which the app keeps with its downloads. */
  #hidden: PlainResponse | undefined;
  #page: Page | undefined;
  #isOnline = true;

  constructor(options: BrowserOptions) {
    this.#options = options;
    this.name = options.name;
    this.person = options.person;
    this.id = contentId<DeviceId>('device', options.name);
    this.#storage.setItem('device', this.id);
    this.#storage.setItem('profile', this.person);
  }

  /** Undefined while the page is closed. */
  get web(): any {
    return this.#page?.web;
  }

  get isOnline(): boolean {
    return this.#isOnline;
  }

  /** The computer that the page is connected to. */
  get computer(): Computer | undefined {
    const computer = this.#page?.connection.stream?.computer;
    return this.#isOnline && computer?.isUp ? computer : undefined;
  }

  get sound(): Sound | undefined {
    return this.#page?.sounds.find(({ isPlaying }) => isPlaying);
  }

  computersSince(at: Millis): Computer[] {
    return [...this.#usedAt].flatMap(([computer, usedAt]) => (usedAt >= at ? computer : []));
  }

  setOnline(isOnline: boolean): void {
    this.#isOnline = isOnline;
    this.#page?.window.dispatchEvent(new Event(isOnline ? 'online' : 'offline'));
  }

  /** Starts the app as web/main.tsx does, or as the stored app does if its computer doesn't answer. */
  async open(ears: Ears): Promise<void> {
    const { time, computers, loadPage } = this.#options;
    const timers = new Timers(time);
    const connection = new Connection({
      ...this.#options,
      timers,
      isOnline: () => this.#isOnline,
      onRequest: (computer, request, response) => {
        this.#usedAt.set(computer, time.now);
        if (request.url.pathname === '/api/hidden') this.#hidden = response;
        this.#options.onRequest(computer, request, response);
      },
    });
    const parts = { window: new EventTarget(), timers, connection, sounds: [] as Sound[] };

    const SimulatedBackend = backendFor({ timers, now: () => time.now, ears }, parts.sounds);
    const web = loadPage({ ...this.#globals(parts), SimulatedBackend });
    this.#page = { ...parts, web };

    web.offline.ready = Promise.resolve();
    web.offline.respond = async (path: string) => (path.startsWith('/api/hidden') ? this.#hidden : undefined);
    web.offline.audio = new Map(ALL_SONGS.map(({ id }) => [id, {}]));
    web.downloaded.value = { songs: new Map(ALL_SONGS.map((song) => [song.id, song])), pages: new Map() };
    web.machines.value = computers.map(({ id, name, url }) => ({ id, name, url }));
    void web.listen();

    if (this.#isOnline && computers[0]?.isUp) await web.openSession();
    else {
      web.networkTags.value = SESSION.networkTags;
      web.isConnected.value = false;
      web.resumeSession({ session: SESSION, name: this.person, profiles: [] });
    }
    web.restorePlace();
  }

  /** @param options.isCrash true if the page gets no notice */
  close({ isCrash }: { readonly isCrash: boolean }): void {
    if (!this.#page) return;

    const { window, timers, connection, sounds } = this.#page;
    if (!isCrash) window.dispatchEvent(new Event('pagehide'));
    for (const sound of sounds) sound.stop(isCrash ? 'cut' : 'closed');
    timers.hasEnded = true;
    connection.stream?.close();
    this.#page = undefined;
  }

  #globals({ window, timers, connection }: Omit<Page, 'web'>): Record<string, unknown> {
    const { time, computers, clockErrorMs } = this.#options;
    const openedAt = time.now;
    const timeout = (ms: Millis): AbortSignal => {
      const controller = new AbortController();
      timers.setTimeout(() => controller.abort(), ms);
      return controller.signal;
    };

    return {
      ...timers.globals,
      Date: class extends Date {
        static override now = (): Millis => EPOCH_MS + Math.floor(time.now) + clockErrorMs;
      },
      performance: { now: () => time.now - openedAt },
      fetch: connection.fetch,
      Response: PlainResponse,
      AbortSignal: { timeout },
      TextDecoderStream: Object,
      addEventListener: window.addEventListener.bind(window),
      document: Object.assign(new EventTarget(), { hidden: false, documentElement: { style: {} } }),
      location: new URL(computers[0]?.url ?? ''),
      history: { length: 1, state: null },
      navigator: { userAgent: '', vendor: '', languages: ['en'] },
      localStorage: this.#storage,
      sessionStorage: new MemoryStorage(),
      BroadcastChannel: LoneChannel,
      // The page logs every request that fails.
      console: { warn() {} },
    };
  }
}
