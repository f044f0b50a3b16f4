// Measures closing and opening a network of 100,000 songs: the time until the machine responds, and until it finds all
// songs again. Also measures merging two full states of one network, as the first release left them.
// Usage: node build/bench/replication/network-keys.js [rounds] [songs]
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { type EpochId, hex, type NetworkId, type PeerId, randomId } from '../../lib/ids.ts';
import { networkHash, openNetwork } from '../../lib/crypto/network-key.ts';
import { systemClock } from '../../lib/time.ts';
import { FormerNetworks } from '../../peer/core/networks/former.ts';
import { openDatabase } from '../../storage/database.ts';
import { CATALOG, readCatalog } from '../catalog-rows.ts';
import { quantile } from '../figures.ts';
import { foreignLogs, writeForeignLogs } from '../foreign-songs.ts';
import { startProgram } from '../program.ts';

const ROUNDS = Number(process.argv[2] ?? 5);
const SONGS = Number(process.argv[3] ?? 100_000);
const ORIGINS = 3;
const LOOK_EVERY_MS = 20;

const told = (what: string, ms: readonly number[]): void =>
  console.log(
    `${what}, ms: median ${quantile(ms, 0.5).toFixed(0)}, worst ${Math.max(...ms).toFixed(0)} (n ${ms.length})`,
  );

if (!existsSync(CATALOG))
  throw new Error(`there is no ${CATALOG}; name the folder in which catalogs lies by SPOTIFY_PEER_SHARED`);
const folder = mkdtempSync(join(tmpdir(), 'bench-keys-'));
try {
  const logs = foreignLogs(readCatalog(CATALOG).slice(0, SONGS), ORIGINS);
  const [data, network] = [join(folder, 'data'), `keys-${process.pid}`];
  await writeForeignLogs(data, { network, id: randomId<NetworkId>(), logs });
  const peer = await startProgram(['--data', data, '--network', network]);
  const authorization = `Bearer ${readFileSync(join(data, 'token'), 'utf8').trim()}`;
  const ask = async <T>(path: string, method = 'GET'): Promise<T> =>
    (await (await fetch(`${peer.http}${path}`, { method, headers: { authorization } })).json()) as T;
  const foundAll = async (): Promise<number> => {
    while ((await ask<{ catalog: { songs: number } }>('/api/status')).catalog.songs < SONGS) await pause(LOOK_EVERY_MS);
    return performance.now();
  };
  await foundAll();
  for (const what of ['close', 'open']) {
    const [served, found]: [number[], number[]] = [[], []];
    for (let round = 0; round < ROUNDS; round++) {
      const startedAt = performance.now();
      await ask(`/api/network/${what}`, 'POST');
      served.push(performance.now() - startedAt);
      found.push((await foundAll()) - startedAt);
      await ask(`/api/network/${what === 'close' ? 'open' : 'close'}`, 'POST');
      await foundAll();
    }
    told(`network ${what} with ${SONGS} songs of ${ORIGINS} machines, until it answers`, served);
    told('  until all songs are found again', found);
    await ask('/api/network/close', 'POST');
  }
  await peer.stop();

  const merged: number[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    const twice = join(folder, `twice-${round}`);
    const [before, after] = ['before', 'after'];
    await writeForeignLogs(twice, { network: before, id: randomId<NetworkId>(), logs });
    const epoch = 'e'.repeat(16) as EpochId;
    const again = logs.map(({ origin, operations }) => ({
      origin,
      epoch,
      operations: operations.map((operation) => ({ ...operation, epoch })),
    }));
    await writeForeignLogs(twice, { network: after, id: randomId<NetworkId>(), logs: again });
    const database = await openDatabase(twice);
    const self = randomId<PeerId>();
    const startedAt = performance.now();
    const [from, to] = [before, after].map((name) => hex(networkHash(openNetwork(name)))) as [string, string];
    await new FormerNetworks({ database, clock: systemClock, self: () => self }).merge({ from, to }, { open: from });
    merged.push(performance.now() - startedAt);
    await database.close();
  }
  told(`two states of ${SONGS} songs each, merged`, merged);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
