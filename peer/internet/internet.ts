// HTTP requests to addresses that people or other servers have named. Each name is resolved once, and the connection
// goes to the addresses that were checked, so neither a redirect nor a DNS answer can lead into the local network.
import { lookup, resolveSrv } from 'node:dns/promises';
import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { connect, isIP, type LookupFunction, type Socket } from 'node:net';
import { addAbortSignal, Duplex } from 'node:stream';
import { connect as connectTls } from 'node:tls';
import { codeOf, PeerError } from '../../lib/errors.ts';
import {
  INTERNET_ATTEMPT_MS,
  INTERNET_REDIRECTS_MAX,
  INTERNET_TIMEOUT_MS,
  URL_CHARACTERS_MAX,
} from '../../lib/limits.ts';
import { type Clock, type Millis, systemClock } from '../../lib/time.ts';
import { isFakeIp, isKnownService } from './fake-ip.ts';
import { isLocalAddress } from './local-address.ts';

export interface InternetOptions {
  /** The contact address in the User-Agent. */
  readonly homepage?: string | undefined;
  // Tests replace the rest, so that their own servers stand for the internet.
  readonly resolve?: (hostname: string) => Promise<readonly string[]>;
  readonly findServers?: (service: string) => Promise<readonly string[]>;
  readonly isLocal?: (address: string) => boolean;
  readonly isFakeIp?: (address: string) => boolean;
  readonly clock?: Clock;
}

export interface RequestOptions {
  /** The one host and port that may be local, because an owner has entered it. */
  readonly localHost?: string | undefined;
  readonly headers?: Readonly<Record<string, string>>;
  readonly signal?: AbortSignal | undefined;
  /** How long to wait for the response, and then for its body. */
  readonly timeoutMs?: Millis;
}

export interface InternetResponse extends Pick<IncomingMessage, 'headers'> {
  /** The address after redirects. */
  readonly url: URL;
  readonly status: number;
  /** Fails if the server falls silent. */
  readonly body: AsyncIterable<Buffer>;
  /** Reads the whole body. @throws PeerError INTERNET_FAILED */
  bytes(bytesMax: number): Promise<Buffer>;
  close(): void;
}

export const failure = ({ host }: URL, what: string): PeerError => new PeerError('INTERNET_FAILED', `${host} ${what}`);

/** @throws PeerError BAD_USAGE */
export function parseUrl(text: string, base?: URL): URL {
  const url = URL.canParse(text, base?.href) ? new URL(text, base) : undefined;
  if (!url || !/^https?:$/.test(url.protocol))
    throw new PeerError('BAD_USAGE', 'the address must start with http:// or https://');
  if (url.href.length > URL_CHARACTERS_MAX)
    throw new PeerError('BAD_USAGE', `the address is longer than ${URL_CHARACTERS_MAX} characters`);
  return url;
}

const EACH_ADDRESS_IN_TURN = { autoSelectFamily: true, autoSelectFamilyAttemptTimeout: INTERNET_ATTEMPT_MS };

const hostnameOf = ({ hostname }: URL): string => hostname.replace(/^\[|\]$/g, '');
const resolveByDns = async (name: string): Promise<string[]> =>
  (await lookup(name, { all: true })).map(({ address }) => address);
const findServers = async (service: string): Promise<string[]> =>
  (await resolveSrv(service)).map(({ name, port }) => `https://${name}:${port}`);

/** Old SHOUTcast servers answer "ICY 200 OK", which Node's parser rejects. */
async function* withHttpStatusLine(socket: Socket): AsyncGenerator<Buffer> {
  let start: string | undefined = '';
  for await (const part of socket as AsyncIterable<Buffer>) {
    if (start === undefined) yield part;
    else if ((start += part.toString('latin1')).length > 3) {
      yield Buffer.from(start.replace(/^ICY /, 'HTTP/1.0 '), 'latin1');
      start = undefined;
    }
  }
}

export class Internet {
  readonly #options: Required<Omit<InternetOptions, 'homepage'>>;
  readonly #userAgent: string;

  constructor(version: string, { homepage, ...options }: InternetOptions = {}) {
    this.#options = {
      resolve: resolveByDns,
      findServers,
      isLocal: isLocalAddress,
      isFakeIp,
      clock: systemClock,
      ...options,
    };
    this.#userAgent = homepage ? `spotify-peer/${version} (${homepage})` : `spotify-peer/${version}`;
  }

  /** Whether the address needs an owner's permission. @throws PeerError INTERNET_FAILED */
  async isLocal(url: URL): Promise<boolean> {
    return (await this.refusalOf(url)) !== undefined;
  }

  /** The error that a request would get without an owner's permission. @throws PeerError INTERNET_FAILED */
  async refusalOf(url: URL): Promise<PeerError | undefined> {
    const addresses = await this.#resolve(url);
    return addresses.some((address) => this.#isPublic(url, address)) ? undefined : this.#refusal(url, addresses);
  }

  /** The origins in a service's SRV records. @throws PeerError INTERNET_FAILED */
  serversOf(service: string, domain: string): Promise<readonly string[]> {
    return this.#wait(new URL(`https://${domain}`), this.#options.findServers(`${service}.${domain}`));
  }

  /** Follows redirects. @throws PeerError LOCAL_ADDRESS, or INTERNET_FAILED, also for a status other than 200 */
  async get(url: URL, options: RequestOptions = {}): Promise<InternetResponse> {
    const response = await this.follow(url, options);
    if (response.status === 200) return response;
    response.close();
    throw failure(response.url, `answered with HTTP status ${response.status}`);
  }

  /** Returns the first response that isn't a redirect. @throws PeerError LOCAL_ADDRESS, INTERNET_FAILED */
  async follow(url: URL, options: RequestOptions): Promise<InternetResponse> {
    for (let redirects = 0; redirects <= INTERNET_REDIRECTS_MAX; redirects += 1) {
      const response = await this.send(url, options);
      const { status, headers } = response;
      if (status < 300 || status > 308 || !headers.location) return response;
      response.close();
      url = parseUrl(headers.location, url);
    }
    throw failure(url, 'redirects too often');
  }

  /** Sends one request, as a POST if it has a body. @throws PeerError INTERNET_FAILED, LOCAL_ADDRESS */
  async send(url: URL, { body, ...options }: RequestOptions & { readonly body?: string }): Promise<InternetResponse> {
    const socket = await this.#connect(url, options);
    const close = (): void => void socket.destroy();
    const wait = <T>(work: Promise<T>): Promise<T> => this.#wait(url, work, close, options.timeoutMs);

    const outgoing = request({
      method: body === undefined ? 'GET' : 'POST',
      path: url.pathname + url.search,
      headers: { Host: url.host, 'User-Agent': this.#userAgent, ...options.headers },
      // Old servers end their lines without a carriage return. No connection is reused, so leniency does no harm.
      insecureHTTPParser: true,
      // Node's types only know a pair of web streams.
      createConnection: () =>
        Duplex.from({ writable: socket, readable: withHttpStatusLine(socket) } as never) as Socket,
    });
    // Later errors also end the body.
    outgoing.on('error', close).end(body);
    const [response] = (await wait(once(outgoing, 'response'))) as [IncomingMessage];

    async function* read(): AsyncGenerator<Buffer> {
      const parts = response[Symbol.asyncIterator]();
      try {
        for (let part; !(part = await wait(parts.next())).done;) yield part.value;
      } finally {
        close();
      }
    }

    async function readAll(bytesMax: number): Promise<Buffer> {
      const parts: Buffer[] = [];
      for await (const part of read()) {
        if ((bytesMax -= part.length) < 0) throw failure(url, 'sent more data than expected');
        parts.push(part);
      }
      return Buffer.concat(parts);
    }

    const { statusCode: status = 0, headers } = response;
    return { url, status, headers, body: read(), bytes: (bytesMax) => wait(readAll(bytesMax)), close };
  }

  async #connect(url: URL, { localHost, signal }: RequestOptions): Promise<Socket> {
    // A cancelled request must cause neither a DNS query nor a connection.
    const resolved = signal?.aborted ? [] : await this.#resolve(url);
    if (signal?.aborted) throw failure(url, "wasn't contacted, because the request was cancelled");

    const allowed = resolved.filter((address) => url.host === localHost || this.#isPublic(url, address));
    if (allowed.length === 0) throw this.#refusal(url, resolved);

    const addresses = allowed.map((address) => ({ address, family: isIP(address) }));
    const checked: LookupFunction = (_name, _options, done) => process.nextTick(done, null, addresses);
    const host = hostnameOf(url);
    const isTls = url.protocol === 'https:';
    const to = { host, port: Number(url.port || (isTls ? 443 : 80)), lookup: checked, ...EACH_ADDRESS_IN_TURN };
    const socket = isTls ? connectTls({ ...to, servername: isIP(host) ? '' : host }) : connect(to);
    return signal ? addAbortSignal(signal, socket).on('error', () => {}) : socket;
  }

  /** A fake IP is one that a proxy has made up in place of the real address. It passes only for built-in services. */
  #isPublic(url: URL, address: string): boolean {
    return !this.#options.isLocal(address) || (this.#options.isFakeIp(address) && isKnownService(url));
  }

  #refusal(url: URL, addresses: readonly string[]): PeerError {
    const why =
      !isIP(hostnameOf(url)) && addresses.some(this.#options.isFakeIp)
        ? "may be local, because a proxy hides its address; turn off the proxy's fake-IP mode for this name"
        : 'is a local address, which only an owner can add, in the web app or with a command';
    return new PeerError('LOCAL_ADDRESS', `${url.host} ${why}`);
  }

  async #resolve(url: URL): Promise<readonly string[]> {
    const name = hostnameOf(url);
    return isIP(name) ? [name] : this.#wait(url, this.#options.resolve(name));
  }

  /** Limits the time of one step, and turns its errors into messages. */
  #wait<T>(url: URL, work: Promise<T>, onFailure?: () => void, timeoutMs: Millis = INTERNET_TIMEOUT_MS): Promise<T> {
    return new Promise((resolve, reject) => {
      const fail = (error: unknown): void => {
        reject(error instanceof PeerError ? error : failure(url, `can't be reached (${codeOf(error) ?? 'no reply'})`));
        onFailure?.();
      };
      const cancel = this.#options.clock.after(timeoutMs, () => fail(failure(url, "isn't responding")));
      void work.then(resolve, fail).finally(cancel);
    });
  }
}
