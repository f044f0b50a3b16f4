// Serves the test page, collects its results, and forwards all other requests to a real peer.
import { once } from 'node:events';
import { createServer, request as send } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Test } from 'tap';
import { pageScript } from '../engine-parts/browser.ts';
import type { Plan, Result } from './types.ts';

export interface TestServerOptions extends Plan {
  readonly peerUrl: string;
  /** The speed of audio responses. At 0, they never deliver a byte. */
  readonly bytesPerSecond?: number;
}

export interface TestServer {
  readonly url: string;
  readonly results: Promise<readonly Result[]>;
}

export async function startTestServer(t: Test, options: TestServerOptions): Promise<TestServer> {
  const { peerUrl, bytesPerSecond = Infinity, ...plan } = options;
  const files = new Map([
    ['/test/', '<!doctype html><link rel="icon" href="data:,"><script src="page.js"></script>'],
    ['/test/page.js', await pageScript('test/browser/formats-parts/page.ts')],
    ['/test/plan', JSON.stringify(plan)],
  ]);
  async function* throttle(parts: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    for await (const part of parts) {
      if (bytesPerSecond > 0 && bytesPerSecond < Infinity) await sleep((part.length * 1_000) / bytesPerSecond);
      yield part;
    }
  }
  const server = createServer((request, response) => {
    const { url = '', method } = request;
    if (files.has(url)) return void response.end(files.get(url));
    if (url === '/test/results')
      return void json(request).then((results) => server.emit('results', results, response.end()));
    // Firefox uses this server as its proxy, so that its own requests to the internet end here.
    if (!url.startsWith('/')) return void response.destroy();
    if (bytesPerSecond === 0 && request.headers.range) return;
    const headers = { ...request.headers, host: new URL(peerUrl).host, origin: peerUrl };
    const forwarded = send(peerUrl + url, { method, headers }, (answer) => {
      response.writeHead(answer.statusCode ?? 502, answer.headers);
      // Browsers hang up whenever they seek.
      pipeline(answer, throttle, response).catch(() => undefined);
    });
    request.pipe(forwarded.on('error', () => response.destroy()));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.teardown(() => server.close().closeAllConnections());
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/test/`,
    results: once(server, 'results').then(([results]) => results as Result[]),
  };
}
