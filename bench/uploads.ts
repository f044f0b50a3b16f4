// Measures uploads against plain HTTP on 100 Mbit/s links, and the memory that a large ZIP takes.
//   node build/bench/uploads.js [ALBUM_MB] [ZIP_MB]     needs three times the ZIP's size on the disk
import { skip } from '../test/lab/world.ts'; // first: it runs this file again in a world of its own
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { makeZip } from 'client-zip';
import { Lab } from '../test/lab/lab.ts';
import { musicFolder, wav } from '../test/lab/music.ts';
import { command, NO_COPIES, type Peer, search, startPeer } from '../test/lab/peers.ts';
import { until } from '../test/lab/until.ts';
import { residentMiB } from './resident-memory.ts';
import type { Timing } from './uploads-client.ts';

const [albumMb = 200, zipMb = 2_000] = process.argv.slice(2).map(Number);
const SONGS = 10;
const SHARE_MIN = 0.8;
/** Memory is flat if a ZIP of ten times the size, with songs of ten times the size, adds at most this much. */
const GROWTH_MIB_MAX = 64;
const PATIENCE_MS = 300_000;
const CLIENT = join(import.meta.dirname, 'uploads-client.js');
const PLAIN_PORT = 7_000;
const PLAIN_SERVER = `require('http')
  .createServer((request, response) => request.resume().on('end', () => response.end()))
  .listen(${PLAIN_PORT})`;

if (skip) throw new Error(`this benchmark cannot run here: ${skip}`);

function* songsOf(album: string, megabytes: number): Generator<{ name: string; input: Buffer }> {
  for (let track = 1; track <= SONGS; track++) {
    const title = `${album} ${track}`;
    yield { name: `${title}.wav`, input: wav({ title, album, artist: 'Ada' }, title, (megabytes * 1e6) / SONGS) };
  }
}

function report(line: string, isMet: boolean): void {
  console.log(`  ${line}${isMet ? '' : ' (target missed)'}`);
  if (!isMet) process.exitCode = 1;
}

const lab = await Lab.create({ name: 'uploads', hosts: 3 });
// The lab's own folders are in memory.
const disk = mkdtempSync(join(import.meta.dirname, 'uploads-'));
const source = join(disk, 'source');
const urlOf = ({ host, http }: Peer): string => `http://${host.address}:${new URL(http).port}`;

async function send(
  how: 'plain' | 'upload',
  url: string,
  files: Iterable<{ name: string; input: Parameters<typeof writeFile>[1] }>,
): Promise<Timing> {
  mkdirSync(source);
  for (const { name, input } of files) await writeFile(join(source, name), input, { flush: true });
  const { code, stdout, stderr } = await lab
    .host(3)
    .exec(process.execPath, [CLIENT, how, url, source], { timeoutMs: PATIENCE_MS });
  assert.equal(code, 0, stderr);
  rmSync(source, { recursive: true });
  const timing = JSON.parse(stdout) as Timing;
  assert.equal(timing.songs, SONGS);
  return timing;
}

try {
  lab.host(1).spawn(process.execPath, ['-e', PLAIN_SERVER], { name: 'plain' });
  const start = (host: number): Promise<Peer> =>
    startPeer(lab.host(host), {
      folders: [musicFolder(lab.host(host))],
      data: join(disk, `data-${host}`),
      args: NO_COPIES,
    });
  const peers = await Promise.all([start(1), start(2)]);
  const [inbox, other] = peers;
  const { code, stderr } = await command(inbox, ['folders', 'inbox', join(disk, 'inbox')]);
  assert.equal(code, 0, stderr);

  for (const host of lab.hosts) await lab.rate(host, '100mbit');
  const rate = (ms: number): string => `${((albumMb * 8_000) / ms).toFixed(1)} Mbit/s`;
  const plain = await send('plain', `http://${inbox.host.address}:${PLAIN_PORT}`, songsOf('plain', albumMb));
  console.log(`${SONGS} songs, ${albumMb} MB, on 100 Mbit/s links\n  plain HTTP: ${rate(plain.sentMs)}`);
  for (const [name, peer] of Object.entries({ direct: inbox, forwarded: other })) {
    const { sentMs, doneMs } = await send('upload', urlOf(peer), songsOf(name, albumMb));
    const share = (ms: number): string => `${Math.round((100 * plain.sentMs) / ms)}%`;
    const line = `${name}: ${rate(sentMs)}, ${share(sentMs)} of plain; ${share(doneMs)} with checking and storing`;
    report(line, plain.sentMs / doneMs >= SHARE_MIN);
    await until(
      'the other computer lists the album',
      PATIENCE_MS,
      () => search(other, [name]),
      ({ length }) => length > 0,
    );
  }

  for (const host of lab.hosts) {
    await lab.rate(host, 'off');
    // Single frames would make the lab itself the bottleneck.
    await host.run('ip', ['link', 'set', 'eth0', 'gso_max_segs', '64']);
  }
  const memory = (): number[] => peers.map(({ data }) => residentMiB(data));
  console.log(`peak memory of the inbox computer and the forwarding one, from ${memory().join(' and ')} MiB`);
  let earlier: readonly number[] = [];
  for (const megabytes of [zipMb / 10, zipMb]) {
    let peaks = memory();
    const sampler = setInterval(() => (peaks = memory().map((now, i) => Math.max(now, peaks[i] ?? 0))), 50);
    const zip = { name: 'shop.zip', input: makeZip(songsOf(`zip ${megabytes}`, megabytes)) };
    const { doneMs } = await send('upload', urlOf(other), [zip]).finally(() => clearInterval(sampler));
    const isFlat = peaks.every((peak, i) => peak - (earlier[i] ?? peak) <= GROWTH_MIB_MAX);
    report(`ZIP of ${megabytes} MB: ${peaks.join(' and ')} MiB, ${(doneMs / 1_000).toFixed(1)} s`, isFlat);
    earlier = peaks;
  }
} finally {
  await lab.close();
  rmSync(disk, { recursive: true, force: true });
}
