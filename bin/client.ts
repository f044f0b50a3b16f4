// How a command reaches a peer: the one that runs on the same data folder, else one that is found on the LAN. Requests go by
// node:http, because loading fetch() takes longer than everything else that a command does.
import { readFile, stat } from 'node:fs/promises';
import { type IncomingMessage, request, type RequestOptions } from 'node:http';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { json, text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { browseOnce } from '../discovery/browse-once.ts';
import type { Candidate } from '../discovery/instance.ts';
import type { ErrorJson } from '../lib/api/fields.ts';
import type { Api } from '../lib/api/index.ts';
import type { EventJson } from '../lib/api/log.ts';
import {
  type AnyInput,
  type Input,
  type InputArguments,
  type JsonRoute,
  type Output,
  prepare,
  type RouteName,
} from '../lib/api/request.ts';
import type { FoundNamesJson, SearchJson } from '../lib/api/search.ts';
import type { SongJson } from '../lib/api/songs.ts';
import type { StatusJson } from '../lib/api/status.ts';
import { isUnknownRequest } from '../lib/api/unknown-request.ts';
import type { Explanation } from '../lib/error-reasons.ts';
import { type ErrorCode, messageOf, PeerError } from '../lib/errors.ts';
import { systemClock } from '../lib/time.ts';
import { type Running, RUNNING_FILE, STARTING_FILE } from '../peer/core/running.ts';
import { isOutdated } from '../peer/transport/stream/program-version.ts';
import { isAlive } from './is-alive.ts';
import { commandFor, partsText } from './output/advice.ts';
import { printable } from './output/text.ts';

const BROWSE_MS = 1_500;
/** A peer usually answers at once. */
const ANSWER_MS = 2_000;
/** How much longer a peer gets if its process exists. */
const BUSY_MS = 15_000;
/** An older mark of a start was left by a killed process, whose id may have been reused. */
const STARTING_MS = 10 * 60_000;
/** The pause before a request is repeated on a new computer, and between its reports of progress. */
const JOINING_MS = { retry: 500, report: 5_000 };
/** The server's own bound on one page of songs. */
const PAGE_SONGS = 1_000;
/** And on one page of events. */
const PAGE_EVENTS = 1_000;

/** Looks for peers on the LAN. */
export type Browse = () => Promise<readonly Pick<Candidate, 'host' | 'httpPort' | 'name'>[]>;

/** The routes that respond with the given media type. */
type RouteOfType<Type extends string> = {
  [Name in RouteName]: Api[Name] extends { readonly type: Type } ? Name : never;
}[RouteName];

/** The routes whose body is a file. */
type UploadRoute = {
  [Name in JsonRoute]: Api[Name] extends { readonly upload: true } ? Name : never;
}[JsonRoute];

interface Abortable {
  readonly signal?: AbortSignal;
}

export class Client {
  readonly url: string;
  /** Proof of who asks: the machine, or a person. */
  readonly #login: Readonly<Record<string, string>> | undefined;
  /** The name of the computer, if it is not this one. */
  readonly remoteName: string | undefined;
  #reportedWaitAt = -Infinity;

  private constructor(url: string, login?: Readonly<Record<string, string>>, remoteName?: string) {
    this.url = url;
    this.#login = login;
    this.remoteName = remoteName;
  }

  /** The peer of this data folder.
   *  @param anyVersion whether to accept one that is too old for most commands, for example to stop it after an update
   *  @throws PeerError NO_PEER, TIMED_OUT, UNSUPPORTED */
  static async local(dataFolder: string, { anyVersion = false } = {}): Promise<Client> {
    const client = await Client.#running(dataFolder, { anyVersion });
    if (client) return client;
    await failIfStarting(dataFolder);
    throw new PeerError('NO_PEER', `not running on this computer; start it with: ${commandFor('start')}`);
  }

  /** The peer of this data folder, else another one on the LAN, which is named on stderr: good enough to search and to listen.
   *  @throws PeerError NO_PEER, TIMED_OUT, UNSUPPORTED */
  static async any(dataFolder: string, browse: Browse = () => browseOnce(BROWSE_MS)): Promise<Client> {
    const client = await Client.#running(dataFolder);
    if (client) return client;
    await failIfStarting(dataFolder);
    for (const { host, httpPort, name } of await browse()) {
      const found = new Client(`http://${host}:${httpPort}`, undefined, printable(name) || host);
      if ((await found.#health(ANSWER_MS)) !== 'ok') continue;
      process.stderr.write(`spotify-peer is not running on this computer. Using ${printable(name) || host} instead.\n`);
      return found;
    }
    throw new PeerError(
      'NO_PEER',
      `not running on this computer, and not found on the local network; start it with: ${commandFor('start')}`,
    );
  }

  static async #running(dataFolder: string, { anyVersion = false } = {}): Promise<Client | undefined> {
    const running = await readRunning(dataFolder).catch(() => undefined);
    if (!running) return undefined;
    const { http, pid, token, version } = running;
    const client = new Client(http, { authorization: `Bearer ${token}` });
    for (const timeoutMs of [ANSWER_MS, BUSY_MS]) {
      const health = await client.#health(timeoutMs);
      if (health === 'ok' && !anyVersion) await client.#failIfOutdated(version);
      if (health === 'ok') return client;
      if (health === 'absent' || !(await isAlive(pid))) return undefined;
    }
    throw new PeerError('TIMED_OUT', `running as process ${pid}, but not responding; try again in a moment`);
  }

  /** An update leaves the old program running, which could misread a request or omit fields from its answer. */
  async #failIfOutdated(noted: string | undefined): Promise<void> {
    // If the status fails, the command's own request reports why.
    const version =
      noted ??
      (await this.status().then(
        ({ peer }) => peer.version ?? '0',
        () => undefined,
      ));
    if (version !== undefined && isOutdated(version)) throw this.#needsUpdate();
  }

  #needsUpdate(): PeerError {
    const message =
      this.remoteName === undefined
        ? 'an older version is still running on this computer; restart spotify-peer to finish the update'
        : `${this.remoteName} runs an older version that can't do this; update spotify-peer there`;
    return new PeerError('UNSUPPORTED', message);
  }

  async #health(timeoutMs: number): Promise<'ok' | 'silent' | 'absent'> {
    const { path } = prepare('GET /healthz');
    const signal = AbortSignal.timeout(timeoutMs);
    try {
      return (await ask(this.url + path, { signal })).resume().statusCode === 200 ? 'ok' : 'absent';
    } catch {
      return signal.aborted ? 'silent' : 'absent';
    }
  }

  /** The same peer, asked by a person who has an account.
   *  @throws PeerError FORBIDDEN */
  async as(name: string, password: string): Promise<Client> {
    const answer = await this.#send('POST /api/login', { body: { name, password } } satisfies Input<'POST /api/login'>);
    answer.resume();
    const [cookie = ''] = (answer.headers['set-cookie']?.[0] ?? '').split(';');
    return new Client(this.url, { cookie, origin: this.url }, this.remoteName);
  }

  status = (): Promise<StatusJson> => this.api('GET /api/status');

  song = (id: string): Promise<SongJson> => this.api('GET /api/songs/:id', { params: { id } });

  /** Songs in order, page by page, at most `limit`; and how many match in all, when that is known. */
  async search(words: string, limit: number): Promise<SearchJson & FoundNamesJson> {
    const songs: SongJson[] = [];
    let first: FoundNamesJson | undefined;
    let total: number | null = null;
    while (songs.length < limit) {
      const asked = Math.min(PAGE_SONGS, limit - songs.length);
      const page = await this.api('GET /api/search', { query: { q: words, limit: asked, offset: songs.length } });
      songs.push(...page.songs);
      total = page.total;
      first ??= page;
      if (page.songs.length < asked) break;
    }
    return { ...first, total, songs };
  }

  /** The whole event log, in order. */
  async *allEvents(): AsyncGenerator<EventJson> {
    let after: string | undefined;
    for (;;) {
      const page = await this.api('GET /api/log', { query: { limit: PAGE_EVENTS, after } });
      yield* page.events;
      if (page.events.length < PAGE_EVENTS) return;
      after = page.next ?? undefined;
    }
  }

  /** Its latest `count` events, in order. */
  async lastEvents(count: number): Promise<readonly EventJson[]> {
    if (count <= PAGE_EVENTS) return (await this.api('GET /api/log', { query: { last: count } })).events;
    // more than a page is read from the start on, and never held whole
    const last: EventJson[] = [];
    for await (const event of this.allEvents()) {
      last.push(event);
      if (last.length > 2 * count) last.splice(0, count);
    }
    return last.slice(-count);
  }

  /** The texts of Server-Sent Events. Resolves when the peer listens for us, ends when `signal` aborts or the peer ends. */
  async follow<Name extends RouteOfType<'text/event-stream'>>(
    name: Name,
    input: Input<Name> & Required<Abortable>,
  ): Promise<AsyncGenerator<string>> {
    return eventTexts(await this.#send(name, input));
  }

  /** Calls a route that responds with JSON. */
  async api<Name extends JsonRoute>(name: Name, ...[input]: InputArguments<Name, Abortable>): Promise<Output<Name>> {
    return (await json(await this.#send(name, input))) as Output<Name>;
  }

  /** Opens the response of a route that responds with a file, as a stream. */
  download<Name extends RouteOfType<'audio/*' | 'application/gzip' | 'application/zip'>>(
    name: Name,
    ...[input]: InputArguments<Name>
  ): Promise<IncomingMessage> {
    return this.#send(name, input);
  }

  /** Calls a route whose body is a file, and closes the stream afterwards. */
  async upload<Name extends UploadRoute>(name: Name, input: Input<Name>, file: Readable): Promise<Output<Name>> {
    try {
      return (await json(await this.#send(name, input, file))) as Output<Name>;
    } finally {
      file.destroy();
    }
  }

  /** Sends a request for a caller that handles statuses and lost connections itself. */
  async exchange(
    { method, path }: { readonly method: string; readonly path: string },
    body?: Readable | string,
  ): Promise<{ status: number; text: string }> {
    const type = typeof body === 'object' ? 'application/octet-stream' : 'application/json';
    const headers = { ...(body !== undefined && { 'content-type': type }), ...this.#login };
    const answer = await ask(this.url + path, { method, headers }, body);
    return { status: answer.statusCode ?? 0, text: await text(answer) };
  }

  /** Waits a moment for a new computer's first fetch, and says so. @returns false if waiting is of no use */
  async #waitForHouse(): Promise<boolean> {
    const { joining } = await this.api('GET /api/session');
    if (joining?.isPaused) return false;

    if (joining && performance.now() - this.#reportedWaitAt > JOINING_MS.report) {
      this.#reportedWaitAt = performance.now();
      const computer = this.remoteName ?? 'this computer';
      process.stderr.write(`Waiting for ${computer} to fetch the house's library (${joining.percent}%).\n`);
    }
    await sleep(JOINING_MS.retry);
    return true;
  }

  async #send(
    name: RouteName,
    { signal, ...input }: AnyInput & Abortable = {},
    file?: Readable,
  ): Promise<IncomingMessage> {
    const { method, path, body } = prepare(name, input);
    const type = file ? 'application/octet-stream' : 'application/json';
    const headers = { ...(body !== undefined && { 'content-type': type }), ...this.#login };
    let answer: IncomingMessage;
    try {
      answer = await ask(this.url + path, { method, headers, signal }, file ?? body);
    } catch (cause) {
      if (file?.errored) throw new PeerError('BAD_FILE', `cannot read the file (${messageOf(cause)})`, { cause });
      throw new PeerError('NO_PEER', `spotify-peer at ${this.url} is not responding`, { cause });
    }
    if (answer.statusCode === 200) return answer;
    const { error } = (await json(answer).catch(() => ({}))) as { error?: Partial<ErrorJson['error']> };
    if (error?.reason === 'joining' && !file && (await this.#waitForHouse()))
      return this.#send(name, { signal, ...input });
    if (error && isUnknownRequest(error)) throw this.#needsUpdate();
    if (error?.code === 'FORBIDDEN' && !this.#login) {
      throw new PeerError(
        'FORBIDDEN',
        `spotify-peer at ${this.url} only accepts this command from its own computer; start it on this one with: ${commandFor('start')}`,
      );
    }
    const message = error?.parts ? partsText(error.parts, this.remoteName) : error?.message;
    throw new PeerError(
      (error?.code as ErrorCode | undefined) ?? 'NOT_FOUND',
      message ?? `the request failed with HTTP status ${answer.statusCode}`,
      { reason: error?.reason, values: error?.values } as Explanation,
    );
  }
}

/** @throws PeerError NO_PEER */
export async function failIfStarting(dataFolder: string): Promise<void> {
  const path = join(dataFolder, STARTING_FILE);
  const pid = Number(await readFile(path, 'utf8').catch(() => ''));
  const stats = await stat(path).catch(() => undefined);
  if (pid > 0 && stats && systemClock.wall() - stats.mtimeMs < STARTING_MS && (await isAlive(pid)))
    throw new PeerError('NO_PEER', `still starting as process ${pid}; try again in a moment`);
}

async function readRunning(dataFolder: string): Promise<Running & { readonly token: string }> {
  const running = JSON.parse(await readFile(join(dataFolder, RUNNING_FILE), 'utf8')) as Running;
  return { ...running, token: (await readFile(join(dataFolder, 'token'), 'utf8')).trim() };
}

/** @returns the answer when its head is here */
const ask = (url: string, options: RequestOptions, body?: Readable | string): Promise<IncomingMessage> =>
  new Promise((resolve, reject) => {
    const sent = request(url, options, resolve).on('error', reject);
    if (typeof body !== 'object') return void sent.end(body);
    // A request whose file was closed early would otherwise stay open.
    body.once('close', () => body.readableEnded || sent.destroy(body.errored ?? undefined));
    body.on('error', reject).pipe(sent);
  });

/** Ends where the stream does, whole or cut. */
async function* eventTexts(body: IncomingMessage): AsyncGenerator<string> {
  const decoder = new TextDecoder();
  let rest = '';
  try {
    for await (const bytes of body) {
      const lines = (rest + decoder.decode(bytes, { stream: true })).split('\n');
      rest = lines.pop() as string;
      for (const line of lines) if (line.startsWith('data: ')) yield line.slice('data: '.length);
    }
  } catch {
    return;
  }
}
