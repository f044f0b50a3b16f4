// Measures a restore against plain TCP on the same 100 Mbit/s link, and the memory of the peer that restores.
// It needs the lab's network namespaces.
//   node build/bench/restore.js [songs]
import { skip } from '../test/lab/world.ts'; // first: it runs this file again in a world of its own
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { RestoreJson } from '../lib/api/recovery.ts';
import { Lab } from '../test/lab/lab.ts';
import { generate, musicFolder } from '../test/lab/music.ts';
import { apiOf, startPeer, status } from '../test/lab/peers.ts';
import { until } from '../test/lab/until.ts';
import { residentMiB } from './resident-memory.ts';

const SONGS = Number(process.argv[2] ?? 150);
const SONG_BYTES = 4_000_000;
const TCP_BYTES = 100_000_000;
const PATIENCE_MS = 900_000;

if (skip) throw new Error(String(skip));
const lab = await Lab.create({ name: 'restore-bench', hosts: 3 });
try {
  const [lost, holder, fresh] = [lab.host(1), lab.host(2), lab.host(3)];
  generate([lost], { each: SONGS, soundBytes: SONG_BYTES });
  const owner = await startPeer(lost, { folders: [musicFolder(lost)] });
  await startPeer(holder, { folders: [musicFolder(holder)], args: ['--cache', '100GB'] });
  await until(
    'all songs are copied',
    PATIENCE_MS,
    () => status(owner),
    ({ copies }) => copies?.protected === SONGS,
  );
  await owner.process.kill('SIGKILL');
  await lab.rate(fresh, '100mbit');

  const serve = `require('node:net').createServer((s) => s.end(Buffer.alloc(${TCP_BYTES}))).listen(6000, () => console.log('ready'))`;
  await holder
    .spawn(process.execPath, ['-e', serve], { name: 'tcp' })
    .line((line) => line === 'ready', { what: 'server', timeoutMs: 10_000 });
  const receive = `const at = Date.now(); require('node:net').connect(6000, '${holder.address}').resume().on('end', () => console.log(Date.now() - at))`;
  const tcpMs = Number((await fresh.exec(process.execPath, ['-e', receive], { timeoutMs: 60_000 })).stdout);

  const peer = await startPeer(fresh, { folders: [musicFolder(fresh)], args: ['--cache', '0'] });
  const api = await apiOf(peer);
  await until(
    'it knows the songs',
    PATIENCE_MS,
    () => status(peer),
    ({ copies }) => copies?.songs[1] === SONGS,
  );
  const memory = new Map<number, number>();
  const startedAt = performance.now();
  await api.post('/api/restore', { machine: owner.id, to: join(fresh.directory, 'restored') });
  const progress = async (): Promise<RestoreJson> => {
    const now = await api.get<RestoreJson>('/api/restore');
    const quarter = Math.ceil((4 * now.doneBytes) / now.bytes);
    memory.set(quarter, Math.max(memory.get(quarter) ?? 0, residentMiB(peer.data)));
    await pause(250);
    return now;
  };
  const { value } = await until('the restore ends', PATIENCE_MS, progress, ({ state }) => state !== 'running');
  const [restoreRate, tcpRate] = [value.bytes / (performance.now() - startedAt), TCP_BYTES / tcpMs];
  console.log(
    `${value.restored} songs: ${(restoreRate / 1e3).toFixed(1)} MB/s, plain TCP ${(tcpRate / 1e3).toFixed(1)} MB/s (${Math.round((100 * restoreRate) / tcpRate)}%)`,
  );
  console.log(`peak memory in each quarter: ${[1, 2, 3, 4].map((quarter) => memory.get(quarter)).join(', ')} MiB`);
} finally {
  await lab.close();
}
