// Measures the start of a song from another home, in round trips of the tunnel (test/lab/sites.ts).
//   node build/bench/exchange/distant-start.js [cubic|bbr]     the sender's congestion control; most systems use cubic
import { skip } from '../../test/lab/world.ts'; // first: it runs this file again in a world of its own
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { CHUNK_BYTES } from '../../lib/limits.ts';
import type { Host } from '../../test/lab/lab.ts';
import { musicFolder, wav } from '../../test/lab/music.ts';
import { type Peer, search, startPeer } from '../../test/lab/peers.ts';
import { Sites } from '../../test/lab/sites.ts';
import { until } from '../../test/lab/until.ts';
import { quantile } from '../figures.ts';
import { songFile } from '../songs.ts';
import type { Timing } from './distant-start-client.ts';

/** Each listener has its own connections, so all of them can be idle during the same half minute. */
const LISTENERS = 6;
const SONG_BYTES = 4_000_000;
const PAUSE_MS = 1_000;
const IDLE_MS = 30_000;
const PATIENCE_MS = 60_000;
const OCCASIONS = ['first song after connecting', 'next song, 1 s later', 'song after 30 s of idleness'] as const;
const CLIENT = join(import.meta.dirname, 'distant-start-client.js');
const PLAIN_PORT = 7_000;
/** Answers every request with as many bytes as one chunk has, which shows what TCP alone allows. */
const PLAIN_SERVER = `require('net')
  .createServer({ noDelay: true }, (socket) => socket.on('data', () => socket.write(Buffer.alloc(${CHUNK_BYTES}))))
  .listen(${PLAIN_PORT})`;

const [congestionControl = 'cubic'] = process.argv.slice(2);
const missing = skip || Sites.missing();
if (missing) throw new Error(`this benchmark cannot run here: ${missing}`);

/** MP3 is played without its tags. WAV stands for the formats whose header has to be fetched too. */
const formatOf = (listener: number): string => (listener % 2 === 0 ? 'mp3' : 'wav');
const songNumber = (listener: number, occasion: number): number => listener * OCCASIONS.length + occasion;

function writeSong(host: Host, index: number, format: string): void {
  const track = { title: `Song ${index}`, artist: `Artist ${index}`, album: `Album ${index}` };
  const file = format === 'mp3' ? songFile({ index, soundBytes: SONG_BYTES }) : wav(track, track.title, SONG_BYTES);
  writeFileSync(join(musicFolder(host), `${index}.${format}`), file);
}

function startPrivatePeer(host: Host, args: readonly string[] = []): Promise<Peer> {
  const keyFile = join(host.directory, 'key');
  writeFileSync(keyFile, 'two homes and one record shelf\n', { mode: 0o600 });
  return startPeer(host, { folders: [musicFolder(host)], args: ['--network-key', keyFile, ...args] });
}

const plans = [
  { subnet: '192.168.1', hosts: 1 },
  { subnet: '192.168.2', hosts: LISTENERS },
];
const sites = await Sites.create({ name: 'distant-start', sites: plans });
try {
  const [owner, ...hosts] = sites.hosts as [Host, ...Host[]];
  const address = sites.tunnelAddress(owner);
  await owner.run('ip', ['route', 'change', '100.64.0.0/24', 'dev', 'wg0', 'congctl', congestionControl]);
  for (const listener of hosts.keys())
    for (const occasion of OCCASIONS.keys()) writeSong(owner, songNumber(listener, occasion), formatOf(listener));
  owner.spawn(process.execPath, ['-e', PLAIN_SERVER], { name: 'plain' });
  await startPrivatePeer(owner);
  const listeners = await Promise.all(hosts.map((host) => startPrivatePeer(host, ['--join', address])));
  const ids = new Map<string, string>();
  for (const peer of listeners) {
    const { value: songs } = await until(
      `${peer.name} knows all songs`,
      PATIENCE_MS,
      () => search(peer),
      ({ length }) => length === LISTENERS * OCCASIONS.length,
    );
    for (const { title, id } of songs) ids.set(title, id);
  }

  const timings = new Map<string, Timing[]>();
  const time = async (name: string, host: Host, args: readonly string[]): Promise<void> => {
    const output = await host.run(process.execPath, [CLIENT, address, String(PLAIN_PORT), ...args]);
    timings.set(name, [...(timings.get(name) ?? []), JSON.parse(output) as Timing]);
    await sleep(PAUSE_MS);
  };
  const play = (listener: number, occasion: number): Promise<void> => {
    const { host, http, data } = listeners[listener] as Peer;
    const url = `${http}/api/songs/${ids.get(`Song ${songNumber(listener, occasion)}`)}/audio`;
    const token = readFileSync(join(data, 'token'), 'utf8').trim();
    return time(`${OCCASIONS[occasion]}, ${formatOf(listener)}`, host, [url, token]);
  };
  for (const host of hosts.slice(0, LISTENERS / 2)) await time('plain TCP, 64 KiB on an unused connection', host, []);
  const idleSince: number[] = [];
  for (const listener of hosts.keys()) {
    await play(listener, 0);
    await play(listener, 1);
    idleSince.push(performance.now());
  }
  for (const [listener, since] of idleSince.entries()) {
    await sleep(Math.max(0, since + IDLE_MS - performance.now()));
    await play(listener, 2);
  }

  const roundTripsMs = [...timings.values()].flat().map(({ roundTripMs }) => roundTripMs);
  console.log(`time to the first audio, ${congestionControl}, round trip ${quantile(roundTripsMs, 0.5).toFixed(0)} ms`);
  for (const [name, samples] of timings) {
    const trips = samples.map(({ ms, roundTripMs }) => ms / roundTripMs).sort((a, b) => a - b);
    console.log(`  ${name}: ${trips.map((each) => each.toFixed(1)).join(', ')} round trips`);
  }
} finally {
  await sites.close();
}
