// The network between a page and the computers: requests and the event stream, without sockets.
import { PeerError } from '../../../lib/errors.ts';
import type { DeviceId } from '../../../lib/ids.ts';
import type { Millis } from '../../../lib/time.ts';
import type { Computer } from './computer.ts';
import { type Request, respond } from './routes.ts';
import type { Timers } from './time.ts';

const LATENCY_MS: Millis = 20;
const KEEP_ALIVE_MS: Millis = 5_000;

/** The part of a response that the page reads. Node's own would take most of a story's time. */
export class PlainResponse {
  readonly headers = new Map<string, string>();
  readonly status: number;
  readonly ok: boolean;
  readonly #text: string;
  body: unknown;

  constructor(text: string, { status }: { readonly status: number }) {
    this.#text = text;
    this.status = status;
    this.ok = status === 200;
  }

  readonly arrayBuffer = async (): Promise<string> => this.#text;
  readonly json = async (): Promise<unknown> => JSON.parse(this.#text);
}

const refusal = (code: string): PlainResponse =>
  new PlainResponse(JSON.stringify({ error: { code, message: code } }), { status: code === 'NOT_FOUND' ? 404 : 400 });

export interface ConnectionOptions {
  /** The page's timers. */
  readonly timers: Timers;
  /** The first has served the page. */
  readonly computers: readonly Computer[];
  readonly isOnline: () => boolean;
  readonly onRequest: (computer: Computer, request: Request, response: PlainResponse) => void;
  readonly onError: (error: unknown) => void;
}

export class Connection {
  readonly #options: ConnectionOptions;
  /** The computer that holds the event stream, and a function that tells it that the page has gone. */
  stream: { readonly computer: Computer; readonly close: () => void } | undefined;

  constructor(options: ConnectionOptions) {
    this.#options = options;
  }

  readonly fetch = async (path: string, { method = 'GET', body, signal }: RequestInit = {}): Promise<PlainResponse> => {
    const { timers, computers, isOnline, onRequest } = this.#options;
    const url = new URL(path, computers[0]?.url);
    const computer = computers.find((one) => one.url === url.origin);

    await timers.sleep(LATENCY_MS);
    signal?.throwIfAborted();
    if (!computer?.isUp || !isOnline()) throw new TypeError('Failed to fetch');
    if (url.pathname === '/api/events') return this.#openStream(computer, url.searchParams);

    const request = { method, url, body: body && JSON.parse(String(body)) };
    const response = await this.#respond(computer, request);
    onRequest(computer, request, response);
    await timers.sleep(LATENCY_MS);
    return response;
  };

  async #respond(computer: Computer, request: Request): Promise<PlainResponse> {
    try {
      const isAboutComputers = request.url.pathname === '/api/machines';
      const result = isAboutComputers ? this.#machines(computer) : await respond(computer, request);
      return result === undefined ? refusal('NOT_FOUND') : new PlainResponse(JSON.stringify(result), { status: 200 });
    } catch (error) {
      if (error instanceof PeerError) return refusal(error.code);
      this.#options.onError(error);
      throw error;
    }
  }

  #machines(first: Computer): object {
    const all = [first, ...first.others];
    return { pass: null, machines: all.map(({ id, name, url }) => ({ id, name, url })) };
  }

  #openStream(computer: Computer, query: URLSearchParams): PlainResponse {
    const { timers, isOnline } = this.#options;
    const { timers: boot } = computer;
    let unread = '';
    let wake = (_: object): void => undefined;
    let isWaiting = false;

    function flush(): void {
      if (!isWaiting || unread === '' || boot.hasEnded || !isOnline()) return;
      wake({ done: false, value: unread });
      unread = '';
      isWaiting = false;
    }
    function send(text: string): void {
      unread += text;
      timers.setTimeout(flush, LATENCY_MS);
    }

    const keepAlive = timers.setInterval(() => send('\n'), KEEP_ALIVE_MS);
    const unsubscribe = computer.onEvent(({ kind, ...data }) =>
      send(`event: ${kind}\ndata: ${JSON.stringify(data)}\n`),
    );
    const id = query.get('device') as DeviceId;
    const disconnect = computer.connect({ id, type: 'phone', person: query.get('profile') ?? '', isHere: false });

    const close = (): void => {
      timers.clear(keepAlive);
      unsubscribe();
      disconnect();
      if (this.stream?.close === close) this.stream = undefined;
    };
    this.stream = { computer, close };

    const reader = {
      read: () =>
        new Promise((resolve) => {
          wake = resolve;
          isWaiting = true;
          flush();
        }),
      async cancel() {
        close();
        wake({ done: true });
      },
    };
    const body = { pipeThrough: () => ({ getReader: () => reader }) };
    return Object.assign(new PlainResponse('', { status: 200 }), { body });
  }
}
