// Measures a grid of covers: on the computer that has them, after its restart, and on another computer.
import { buffer } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { Lab } from '../../test/lab/lab.ts';
import { apiOf, NO_COPIES, type Peer, startPeer, status } from '../../test/lab/peers.ts';
import { until } from '../../test/lab/until.ts';
import { send } from '../http.ts';
import { mebibytes, megabytes, printResult, time } from '../rows.ts';
import { costOfOne, untilQuiet } from '../scale/cost.ts';
import { privateMiB, processTree } from '../scale/usage.ts';
import type { Fixtures } from './fixtures.ts';
import { GRID } from './media.ts';
import { showGrid } from './peers.ts';

/** Longer than a child process stays idle, and over before audio analysis begins. */
const REST_SECONDS_MAX = 35;

async function gridOn(peer: Peer): Promise<number> {
  const { socket: socketPath } = await apiOf(peer);
  const headers = { host: `127.0.0.1:${new URL(peer.http).port}` };
  return showGrid(async (path) => {
    const response = await send(`http://localhost${path}`, { socketPath, headers });
    if (response.statusCode !== 200) throw new Error(`${path}: ${response.statusCode}`);
    return buffer(response);
  });
}

export async function measureCovers(fixtures: Fixtures): Promise<void> {
  const music = await fixtures.grid();
  const data = fixtures.emptyFolder();
  const lab = await Lab.create({ name: 'years', hosts: 2 });
  const startOwner = async (): Promise<Peer> => {
    const peer = await startPeer(lab.host(1), { data, folders: [music], args: NO_COPIES });
    await peer.process.event('scanned');
    await (await apiOf(peer)).get('/api/albums');
    await untilQuiet(peer.process);
    return peer;
  };
  try {
    const first = await startOwner();
    const beforeMiB = privateMiB(first.process);
    const firstMs = await costOfOne(first.process, () => gridOn(first));
    for (let second = 0; second < REST_SECONDS_MAX && processTree(first.process).length > 1; second++)
      await pause(1_000);
    printResult('memory after a grid', mebibytes(privateMiB(first.process)), `before it: ${mebibytes(beforeMiB)}`);
    await first.process.kill();

    const owner = await startOwner();
    const againMs = await costOfOne(owner.process, () => gridOn(owner));
    printResult('a grid of new covers', time(firstMs), `the same grid after a restart: ${time(againMs)}`);

    const args = [...NO_COPIES, '--cache', '0'];
    const other = await startPeer(lab.host(2), {
      data: fixtures.emptyFolder(),
      folders: [fixtures.emptyFolder()],
      args,
    });
    await until(
      'the other computer knows the albums',
      () => status(other),
      ({ catalog }) => catalog.albums === GRID.albums,
    );
    await untilQuiet(other.process);
    const before = await lab.traffic(other.host);
    const shownBytes = await gridOn(other);
    const after = await lab.traffic(other.host);
    const lanBytes = after.sentBytes + after.receivedBytes - before.sentBytes - before.receivedBytes;
    printResult('LAN bytes for a grid', megabytes(lanBytes), `the pictures shown: ${megabytes(shownBytes)}`);
  } finally {
    await lab.close();
  }
}
