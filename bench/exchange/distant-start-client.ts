// Runs on a listener's host for distant-start.ts. Measures the round trip to the plain server, then times the start of
// the song at URL, or without a URL the plain server's answer. Prints JSON.
//   node build/bench/exchange/distant-start-client.js HOST PORT [URL TOKEN]
import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { connect, type Socket } from 'node:net';
import { CHUNK_BYTES } from '../../lib/limits.ts';

export interface Timing {
  readonly roundTripMs: number;
  readonly ms: number;
}

const HANDSHAKES = 3;
/** Longer than the header of any of the songs, so the time is that of the first audio. */
const START_BYTES = 1_024;
/** Enough to get TCP out of slow start, as a whole song would. */
const PLAYED_BYTES = 500_000;

const [host = '', port, url, token] = process.argv.slice(2);

async function open(): Promise<Socket> {
  const socket = connect({ host, port: Number(port), noDelay: true });
  await once(socket, 'connect');
  return socket;
}

async function measureRoundTrip(): Promise<number> {
  const startedAt = performance.now();
  (await open()).end();
  return performance.now() - startedAt;
}

/** Reads `totalBytes`. @returns when the first `firstBytes` had arrived */
async function arrivalOf(stream: AsyncIterable<Buffer>, firstBytes: number, totalBytes: number): Promise<number> {
  let bytes = 0;
  let arrivedAt = 0;
  for await (const part of stream) {
    if (bytes < firstBytes) arrivedAt = performance.now();
    bytes += part.byteLength;
    if (bytes >= totalBytes) return arrivedAt;
  }
  throw new Error(`the answer ended after ${bytes} bytes`);
}

async function timeSong(url: string): Promise<number> {
  const startedAt = performance.now();
  const request = get(url, { headers: { authorization: `Bearer ${token}` } });
  const [response] = (await once(request, 'response')) as [IncomingMessage];
  if (response.statusCode !== 200) throw new Error(`${url}: status ${response.statusCode}`);
  return (await arrivalOf(response, START_BYTES, PLAYED_BYTES)) - startedAt;
}

async function timePlain(): Promise<number> {
  const socket = await open();
  const startedAt = performance.now();
  socket.write('?');
  return (await arrivalOf(socket, CHUNK_BYTES, CHUNK_BYTES)) - startedAt;
}

let roundTripMs = Number.POSITIVE_INFINITY;
for (let count = 0; count < HANDSHAKES; count++) roundTripMs = Math.min(roundTripMs, await measureRoundTrip());
const timing: Timing = { roundTripMs, ms: await (url === undefined ? timePlain() : timeSong(url)) };
console.log(JSON.stringify(timing));
