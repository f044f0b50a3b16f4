// A machine of a house as the audio engine knows it: songs by range, open to pages of other machines. The machine
// can die, fall silent and come back.
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';

export interface ServedFile {
  readonly bytes: Buffer;
  readonly etag: string;
  /** Bytes each second. Default: as fast as they go. */
  readonly bytesPerSecond?: number;
  /** Set once the only computer with this encoding is offline: a stream of it cannot be continued. */
  isGone?: boolean;
}

const STEP_MS = 50;

export class MusicServer {
  /** Files of each song, the one that this machine chooses first. */
  readonly songs = new Map<string, ServedFile[]>();
  readonly pages = new Map<string, string>();
  /** Paths that were asked for. */
  readonly asked: string[] = [];
  /** Songs that are refused, as by a machine without ffmpeg. */
  readonly needFfmpeg = new Set<string>();
  isSilent = false;
  #awaited: { readonly byte: number; readonly resolve: () => void } | undefined;
  #server: Server;
  #port = 0;

  constructor() {
    this.#server = this.#open();
  }

  get url(): string {
    return `http://127.0.0.1:${this.#port}`;
  }

  async start(): Promise<this> {
    this.isSilent = false;
    this.#server = this.#open();
    await new Promise<void>((resolve) => this.#server.listen(this.#port, '127.0.0.1', resolve));
    this.#port = (this.#server.address() as AddressInfo).port;
    return this;
  }

  /** Cuts all connections, and refuses new ones. */
  async die(): Promise<void> {
    const closed = new Promise((resolve) => this.#server.close(resolve));
    this.#server.closeAllConnections();
    await closed;
  }

  /** Resolves when a song was sent up to this byte, and before any later byte is. */
  sent(byte: number): Promise<void> {
    return new Promise((resolve) => (this.#awaited = { byte, resolve }));
  }

  #open(): Server {
    return createServer((request, response) => this.#answer(request, response));
  }

  #answer(request: IncomingMessage, response: ServerResponse): void {
    const { url = '/', headers, method } = request;
    const { pathname, searchParams } = new URL(url, this.url);
    this.asked.push(`${method} ${url}`);
    if (this.isSilent) return;
    // Peers send nothing to a page of another machine unless the browser says whose page asks.
    response.setHeader('cross-origin-resource-policy', headers.origin ? 'cross-origin' : 'same-origin');
    response.setHeader('access-control-allow-origin', '*');
    response.setHeader('access-control-expose-headers', 'etag, content-range');
    response.setHeader('access-control-allow-headers', 'content-type');
    if (method === 'OPTIONS') return void response.end();
    const page = this.pages.get(pathname);
    if (page !== undefined)
      return void response
        .setHeader('content-type', pathname.endsWith('.js') ? 'text/javascript' : 'text/html')
        .end(page);
    if (pathname === '/api/session') return void response.end('{"open":true}');
    if (pathname === '/api/play')
      return void request.on('data', (body: Buffer) =>
        response.end(`{"url":"/api/songs/${JSON.parse(body.toString()).song}/audio"}`),
      );
    const id = /^\/api\/songs\/([^/]+)\/audio$/.exec(pathname)?.[1] ?? '';
    if (this.needFfmpeg.has(id))
      return void response.writeHead(503).end('{"error":{"code":"NEEDS_FFMPEG","message":"install ffmpeg"}}');
    const files = this.songs.get(id) ?? [];
    const wanted = searchParams.get('file');
    const from = Number(/^bytes=(\d+)-/.exec(headers.range ?? '')?.[1] ?? 0);
    const file = files.find(({ etag, isGone }) => (wanted === null ? !isGone || from > 0 : etag === wanted));
    if (file?.isGone) {
      // The stream that the player starts next gets the next encoding, and continues with that one.
      files.shift();
      return void response.writeHead(503).end('{"error":{"code":"FILE_CHANGED","message":"start the song again"}}');
    }
    if (file && headers.range === undefined) return void response.end(file.bytes);
    if (file) return this.#send(file, from, response);
    response.writeHead(404, { 'content-type': 'application/json' });
    response.end('{"error":{"code":"NOT_FOUND","message":"there is no such song"}}');
  }

  #send({ bytes, etag, bytesPerSecond = Infinity }: ServedFile, from: number, response: ServerResponse): void {
    response.writeHead(206, {
      etag: `"${etag}"`,
      'content-range': `bytes ${from}-${bytes.length - 1}/${bytes.length}`,
      'content-length': bytes.length - from,
    });
    if (bytesPerSecond === Infinity) return void response.end(bytes.subarray(from));
    const startedAt = performance.now();
    let at = from;
    const timer = setInterval(() => {
      if (this.isSilent || response.writableNeedDrain) return;
      const due = Math.min(bytes.length, from + Math.ceil(((performance.now() - startedAt) / 1000) * bytesPerSecond));
      const end = this.#awaited && at < this.#awaited.byte ? Math.min(due, Math.ceil(this.#awaited.byte)) : due;
      response.write(bytes.subarray(at, end));
      at = end;
      if (this.#awaited && at >= this.#awaited.byte) this.#awaited.resolve();
      if (at === bytes.length) response.end();
    }, STEP_MS);
    response.once('close', () => clearInterval(timer));
  }
}
