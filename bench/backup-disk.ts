// Measures a first backup beside `cp -r` and `sync`, a catch-up with nothing to do beside `rsync -a`, and memory.
// Needs Linux, rsync and vmtouch. The backup goes to a folder in TMPDIR, which has to be on a real disk. The page cache
// is warm. Each size also runs at a tenth.
//   node build/bench/backup-disk.js [FULL-SIZE-SONGS [SMALL-SONGS]]     default: 250 20000; 0 leaves a table out
import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { promisify } from 'node:util';
import { Client } from '../bin/client.ts';
import { id3v2 } from '../test/fixtures/audio.ts';
import { startProgram } from './program.ts';
import { medianOf, untilQuiet } from './scale/cost.ts';
import { duration, shown, Table, withRatio } from './scale/table.ts';
import { cpuMs, type Measured, privateMiB } from './scale/usage.ts';
import { randomFrames } from './songs.ts';

const ALBUM_SONGS = 12;
const ARTIST_SONGS = 60;
const ROUNDS = 3;
/** Asking costs the peer time, so long waits ask less often. */
const POLL = { msMin: 20, shareOfWait: 0.02 };
const MEMORY_EVERY_MS = 100;

interface Setup {
  readonly client: Client;
  readonly peer: Measured;
  readonly songs: number;
  readonly music: string;
  readonly disk: string;
  /** Where `cp` and `rsync` write. */
  readonly mirror: string;
}

const run = promisify(execFile);

function writeAlbums(music: string, { songs, soundBytes }: { songs: number; soundBytes: number }): void {
  for (let index = 0; index < songs; index++) {
    const artist = `Artist ${Math.floor(index / ARTIST_SONGS)}`;
    const album = `Album ${Math.floor(index / ALBUM_SONGS)}`;
    const title = `Song ${index}`;
    const bytes = Buffer.concat([id3v2({ title, artist, album }), randomFrames(index, soundBytes)]);
    mkdirSync(join(music, artist, album), { recursive: true });
    writeFileSync(join(music, artist, album, `${title}.mp3`), bytes);
  }
}

async function timeOf(work: () => Promise<unknown>): Promise<number> {
  const startedAt = performance.now();
  await work();
  return performance.now() - startedAt;
}

async function until(holds: () => Promise<boolean>): Promise<void> {
  const startedAt = performance.now();
  while (!(await holds())) await pause(Math.max(POLL.msMin, POLL.shareOfWait * (performance.now() - startedAt)));
}

/** This route makes the peer look for its disks, so the wait for its regular look isn't measured. */
const untilDiskIs = (state: 'complete' | 'unplugged', { client, songs }: Setup): Promise<void> =>
  until(async () => {
    const [disk] = (await client.api('GET /api/storage')).backupDisks ?? [];
    if (!disk || ['failing', 'full', 'unrecognised'].includes(disk.state))
      throw new Error(`the backup has stopped: ${JSON.stringify(disk)}`);
    return disk.state === state && disk.songs === songs;
  });

async function measureFirstBackup(setup: Setup, table: Table): Promise<void> {
  const { client, peer, music, disk, mirror } = setup;
  const copyMs = await medianOf(ROUNDS, async () => {
    await run('rm', ['-rf', mirror]);
    await run('sync', ['-f', music]);
    return timeOf(async () => {
      await run('cp', ['-r', '--reflink=never', music, mirror]);
      await run('sync', ['-f', mirror]);
    });
  });

  const before = { cpuMs: cpuMs(peer), memoryMiB: privateMiB(peer) };
  let peakMiB = before.memoryMiB;
  const sampling = setInterval(() => (peakMiB = Math.max(peakMiB, privateMiB(peer))), MEMORY_EVERY_MS);
  const backupMs = await timeOf(async () => {
    await client.api('POST /api/storage/disks', { body: { folder: disk } });
    await untilDiskIs('complete', setup);
  }).finally(() => clearInterval(sampling));

  table.add('`cp -r` and `sync`', duration(copyMs));
  table.add('first backup (share of that speed)', `${duration(backupMs)} (${shown((100 * copyMs) / backupMs)}%)`);
  table.add('its CPU time', duration(cpuMs(peer) - before.cpuMs));
  table.add('memory before it; at its peak', `${shown(before.memoryMiB)}; ${shown(peakMiB)} MiB`);
}

async function unplug(setup: Setup): Promise<void> {
  renameSync(setup.disk, `${setup.disk}-unplugged`);
  await untilDiskIs('unplugged', setup);
  await untilQuiet(setup.peer);
}

async function reconnect(setup: Setup): Promise<void> {
  renameSync(`${setup.disk}-unplugged`, setup.disk);
  await untilDiskIs('complete', setup);
}

async function measureCatchUp(setup: Setup, table: Table): Promise<void> {
  const { peer, music, disk, mirror } = setup;
  await untilQuiet(peer);
  // `cp -r` has left other times.
  await run('rsync', ['-a', '--size-only', `${music}/`, mirror]);
  await run('sync', ['-f', mirror]);
  const rsyncMs = await medianOf(ROUNDS, () => timeOf(() => run('rsync', ['-a', `${music}/`, mirror])));

  // Whatever is read from now on returns to the page cache.
  const audio = ['-I', '*.mp3', music, disk];
  await run('vmtouch', ['-e', ...audio]);
  const catchUpMs = await medianOf(ROUNDS, () => unplug(setup).then(() => timeOf(() => reconnect(setup))));
  const cached = /Resident Pages: \S+\s+(\S+)\/(\S+)/.exec((await run('vmtouch', audio)).stdout);

  table.add('`rsync -a` with nothing changed', duration(rsyncMs));
  table.add('catch-up after reconnecting (× rsync)', withRatio(catchUpMs, rsyncMs));
  table.add('bytes of audio that it reads', `${cached?.[1]} of ${cached?.[2]}`);
}

async function measure(library: { songs: number; soundBytes: number }, table: Table): Promise<void> {
  const root = mkdtempSync(join(tmpdir(), 'bench-backup-disk-'));
  const [music, data, disk] = [join(root, 'music'), join(root, 'data'), join(root, 'disk')];
  writeAlbums(music, library);
  mkdirSync(disk);
  const started = await startProgram([music, '--data', data, '--network', `bench-backup-disk-${process.pid}`]);
  try {
    const client = await Client.local(data);
    const setup = { client, peer: started.child, songs: library.songs, music, disk, mirror: join(root, 'mirror') };
    await until(() => client.status().then(({ catalog }) => catalog.songs === library.songs && !catalog.scanning));
    await untilQuiet(setup.peer);
    await measureFirstBackup(setup, table);
    await measureCatchUp(setup, table);
  } finally {
    await started.stop();
    rmSync(root, { recursive: true });
  }
}

const [fullSizeSongs = 250, smallSongs = 20_000] = process.argv.slice(2).map(Number);
const libraries = [
  { songs: fullSizeSongs, soundBytes: 4_000_000, title: 'Songs of 4 MB. Goal: a first backup at 70% of the speed.' },
  { songs: smallSongs, soundBytes: 4_000, title: 'Songs of 4 kB. Goal: a catch-up in 2× the time, reading no audio.' },
];
for (const { songs, soundBytes, title } of libraries.filter((library) => library.songs > 0)) {
  const table = new Table();
  const sizes = [Math.ceil(songs / 10), songs];
  for (const size of sizes) await measure({ songs: size, soundBytes }, table);
  console.log(`\n${title}\n`);
  table.print(sizes);
}
