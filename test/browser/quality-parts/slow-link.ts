// Proxies on loopback that stand for the computers of a home behind one slow connection.
import { once } from 'node:events';
import { createServer, request as send, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { pipeline } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Test } from 'tap';

const PACKET_BYTES = 2_000;
/** Timers are late on a busy computer. The link makes up for this much. */
const SLACK_MS = 20;

class Throttle {
  kbps = Infinity;
  #freeAt = 0;

  async *pass(parts: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    for await (const part of parts) {
      const size = this.kbps === Infinity ? part.length : PACKET_BYTES;
      for (let at = 0; at < part.length; at += size) {
        const packet = part.subarray(at, at + size);
        this.#freeAt = Math.max(this.#freeAt, performance.now() - SLACK_MS) + (packet.length * 8) / this.kbps;
        if (this.#freeAt > performance.now()) await sleep(this.#freeAt - performance.now());
        yield packet;
      }
    }
  }
}

export class SlowLink {
  /** Shared by all responses. */
  readonly link = new Throttle();
  /** Slows only audio, like a peer that fetches the song from another home. */
  readonly source = new Throttle();
  readonly requests: URL[] = [];
  readonly urls: string[] = [];
  readonly #servers: Server[] = [];

  static async start(t: Test, peerUrl: string): Promise<SlowLink> {
    const link = new SlowLink();
    for (const index of [0, 1]) {
      await link.#listen(peerUrl);
      t.teardown(() => link.kill(index));
    }
    return link;
  }

  kill(index: number): void {
    this.#servers[index]?.close().closeAllConnections();
  }

  async #listen(peerUrl: string): Promise<void> {
    const server = createServer((request, response) => {
      const { url = '', method } = request;
      const cors = {
        'access-control-allow-origin': request.headers.origin ?? '*',
        'access-control-allow-headers': '*',
        'access-control-expose-headers': '*',
      };
      if (method === 'OPTIONS') return void response.writeHead(204, cors).end();
      if (url === '/api/machines') {
        const machines = this.urls.map((url, index) => ({ id: String(index), name: `computer ${index}`, url }));
        return void response.writeHead(200, cors).end(JSON.stringify({ machines, pass: null }));
      }
      this.requests.push(new URL(url, `http://${request.headers.host}`));
      const headers = { ...request.headers, host: new URL(peerUrl).host, origin: peerUrl };
      const forwarded = send(peerUrl + url, { method, headers }, (answer) => {
        response.writeHead(answer.statusCode ?? 502, { ...answer.headers, ...cors });
        const parts = answer.headers['content-type']?.startsWith('audio/') ? this.source.pass(answer) : answer;
        // Browsers hang up whenever they seek.
        pipeline(this.link.pass(parts), response).catch(() => answer.destroy());
      });
      response.once('close', () => forwarded.destroy());
      request.pipe(forwarded.on('error', () => response.destroy()));
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    this.#servers.push(server);
    this.urls.push(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  }
}
