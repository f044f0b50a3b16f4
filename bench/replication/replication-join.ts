// A peer joins a network in which one origin has all the songs. Reports the time, memory and disk writes that this
// takes. With --kill, the newcomer is killed once while it receives and once while it saves, and has to resume.
//   node build/bench/replication/replication-join.js [--songs 200000] [--kill]
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { StatusJson } from '../../lib/api/status.ts';
import { networkHash, openNetwork } from '../../lib/crypto/network-key.ts';
import { hex, type NetworkId, randomId } from '../../lib/ids.ts';
import { digestOf } from '../../lib/protocol/digest.ts';
import { openDatabase } from '../../storage/database.ts';
import { byKey } from '../../storage/download-file.ts';
import { OperationStore } from '../../storage/operation-store.ts';
import { CATALOG, readCatalog, type Row } from '../catalog-rows.ts';
import { type ForeignLog, foreignLogs } from '../foreign-songs.ts';
import { memoryOf, processorMsOf, type Started, startProgram } from '../program.ts';

const { values } = parseArgs({ options: { songs: { type: 'string', default: '200000' }, kill: { type: 'boolean' } } });
const SONGS = Number(values.songs);
const NETWORK = `join-${process.pid}`;
const LOOK_EVERY_MS = 500;
const GIVE_UP_MS = 3_600_000;
const OPERATIONS_PER_COMMIT = 8_192;
const MB = 1e6;

/** Writes the songs in key order, which is much faster than applying them as deltas. */
async function writeHouse(data: string): Promise<void> {
  const catalog = readCatalog(CATALOG);
  const rows = Array.from({ length: SONGS }, (_, i): Row => {
    const [title, artist, album, albumArtist, track, disc] = catalog[i % catalog.length] as Row;
    const round = Math.floor(i / catalog.length);
    return [title, `${artist} ${round}`, album, albumArtist && `${albumArtist} ${round}`, track, disc];
  });
  const [{ origin, epoch, operations }] = foreignLogs(rows, 1) as [ForeignLog];
  const sorted = [...operations].sort(byKey);
  const state = { superseded: [], digest: digestOf(sorted), lamport: SONGS, network: randomId<NetworkId>() };
  const database = await openDatabase(data);
  const store = new OperationStore(database, hex(networkHash(openNetwork(NETWORK))));
  await store.load();
  for (let i = 0; i < SONGS; i += OPERATIONS_PER_COMMIT)
    await store.commit({ ...state, puts: sorted.slice(i, i + OPERATIONS_PER_COMMIT), heads: [] });
  await store.commit({ ...state, puts: [], heads: [{ origin, epoch, head: SONGS }] });
  await database.close();
}

const statusOf = async ({ http }: Started): Promise<StatusJson> =>
  (await (await fetch(`${http}/api/status`)).json()) as StatusJson;

async function until(peer: Started, isSo: (status: StatusJson) => boolean): Promise<StatusJson> {
  for (const deadline = performance.now() + GIVE_UP_MS; performance.now() < deadline; await pause(LOOK_EVERY_MS)) {
    const status = await statusOf(peer);
    if (isSo(status)) return status;
  }
  throw new Error('the newcomer did not finish in time');
}

const bytesWritten = ({ child }: Started): number =>
  Number(/^write_bytes: (\d+)/m.exec(readFileSync(`/proc/${child.pid}/io`, 'utf8'))?.[1]);

const sizeOf = (folder: string): number =>
  readdirSync(folder).reduce((sum, name) => sum + statSync(join(folder, name)).size, 0);

const startedAt = performance.now();
const say = (text: string): void => console.log(`${((performance.now() - startedAt) / 1_000).toFixed(0)} s: ${text}`);

async function joinHouse(data: string): Promise<void> {
  const used = { bytes: 0, processorMs: 0, peakMiB: 0 };
  const count = (peer: Started): void => {
    used.bytes += bytesWritten(peer);
    used.processorMs += processorMsOf(peer.child);
    used.peakMiB = Math.max(used.peakMiB, memoryOf(peer.child).peak);
  };
  const start = (): Promise<Started> => startProgram(['--data', data, '--network', NETWORK]);
  let peer = await start();
  try {
    for (const stage of values.kill ? ['receiving', 'saving'] : []) {
      const { replication } = await until(peer, ({ replication: { transfer } }) =>
        Boolean(transfer?.stage === stage && transfer.done > 0.4 * transfer.total),
      );
      count(peer);
      peer.child.kill('SIGKILL');
      await once(peer.child, 'exit');
      say(`killed while ${stage}, at ${replication.transfer?.done} of ${replication.transfer?.total}`);
      peer = await start();
      const { transfer } = (await until(peer, (status) => Boolean(status.replication.transfer))).replication;
      say(`resumed ${transfer?.stage} at ${transfer?.done}`);
    }
    await until(peer, ({ members, replication }) => !replication.transfer && members.some(({ inSync }) => inSync));
    say('in sync');
    const response = await fetch(`${peer.http}/api/search?limit=1`);
    const { total } = (await response.json()) as { readonly total: number };
    count(peer);
    say(`search finds ${total} songs; digest ${(await statusOf(peer)).replication.digest.slice(0, 8)}`);
  } finally {
    await peer.stop();
  }
  const size = sizeOf(join(data, 'db'));
  console.log(`CPU time ${(used.processorMs / 1_000).toFixed(0)} s, peak memory ${used.peakMiB.toFixed(0)} MiB`);
  const ratio = (used.bytes / size).toFixed(1);
  console.log(`wrote ${(used.bytes / MB).toFixed(0)} MB for a database of ${(size / MB).toFixed(0)} MB: ${ratio}×`);
}

if (!existsSync(CATALOG))
  throw new Error(`${CATALOG} is missing; set SPOTIFY_PEER_SHARED to the folder with catalogs/`);
const folder = mkdtempSync(join(tmpdir(), 'bench-join-'));
try {
  await writeHouse(join(folder, 'holder'));
  const holder = await startProgram(['--data', join(folder, 'holder'), '--network', NETWORK]);
  try {
    say(`a peer with ${SONGS} songs is running`);
    await joinHouse(join(folder, 'newcomer'));
    say(`the first peer's digest is ${(await statusOf(holder)).replication.digest.slice(0, 8)}`);
  } finally {
    await holder.stop();
  }
} finally {
  rmSync(folder, { recursive: true, force: true });
}
