// Measures a backup's CPU time beside a plain Node loop, and counts what a backup, a plug and a start read.
// Needs Linux and strace. The backup goes to a folder in TMPDIR, which has to be on a real disk. The page cache is warm.
//   node bench/backup-disk.ts [SONGS]     default: 60
import { createHash, randomBytes } from 'node:crypto';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { Client } from '../bin/client.ts';
import { id3v2 } from '../test/fixtures/audio.ts';
import { quantile } from './figures.ts';
import { startProgram } from './program.ts';
import { untilQuiet } from './scale/cost.ts';
import { duration, shown } from './scale/table.ts';
import { cpuMs, type Measured } from './scale/usage.ts';
import { randomFrames } from './songs.ts';

const SONGS = Number(process.argv[2] ?? 60);
const SONG_BYTES = 7_000_000;
const COVER_BYTES = 180_000;
const JPEG_START = Buffer.from([0xff, 0xd8, 0xff, 0xe0]);
const ALBUM_SONGS = 12;
/** These have to end before audio analysis begins, a minute after the scan. */
const ROUNDS = 5;
const CPU_RATIO_MAX = 1.5;
/** Asking costs the peer CPU time. */
const POLL_MS = 500;

interface Running {
  readonly client: Client;
  readonly peer: Measured;
}

const root = mkdtempSync(join(tmpdir(), 'bench-backup-disk-'));
const music = join(root, 'music');
const disk = join(root, 'disk');
const trace = join(root, 'trace');
/** Logs each read with the path of its file. This slows the peer down, so such runs aren't timed. */
const TRACED = ['strace', '-Dfy', '-s0', '--seccomp-bpf', '--trace=read,pread64', '-o', trace];

function writeAlbums(): void {
  for (let index = 0; index < SONGS; index++) {
    const tags = { title: `Song ${index}`, artist: 'Artist', album: `Album ${Math.floor(index / ALBUM_SONGS)}` };
    const folder = join(music, tags.artist, tags.album);
    if (index % ALBUM_SONGS === 0) {
      mkdirSync(folder, { recursive: true });
      writeFileSync(join(folder, 'cover.jpg'), Buffer.concat([JPEG_START, randomBytes(COVER_BYTES)]));
    }
    writeFileSync(join(folder, `${tags.title}.mp3`), Buffer.concat([id3v2(tags), randomFrames(index, SONG_BYTES)]));
  }
}

/** The least that a verified backup has to do. */
async function plainLoop(): Promise<void> {
  const buffer = Buffer.allocUnsafe(1024 * 1024);
  const files = readdirSync(music, { recursive: true, encoding: 'utf8' }).filter((path) => extname(path) !== '');
  for (const [index, path] of files.entries()) {
    const from = await open(join(music, path));
    const to = await open(join(disk, String(index)), 'wx');
    const hash = createHash('sha256');
    for (;;) {
      const { bytesRead } = await from.read(buffer, 0, buffer.byteLength);
      if (bytesRead === 0) break;
      hash.update(buffer.subarray(0, bytesRead));
      await to.write(buffer, 0, bytesRead);
    }
    hash.digest();
    await to.sync();
    await Promise.all([from.close(), to.close()]);
  }
}

async function until(holds: () => Promise<boolean>): Promise<void> {
  while (!(await holds())) await pause(POLL_MS);
}

async function withPeer(launcher: readonly string[], work: (running: Running) => Promise<void>): Promise<void> {
  const data = join(root, 'data');
  const args = [music, '--data', data, '--network', `bench-backup-disk-${process.pid}`];
  const started = await startProgram(args, {}, launcher);
  try {
    const client = await Client.local(data);
    await until(() => client.status().then(({ catalog }) => catalog.songs === SONGS && !catalog.scanning));
    await untilQuiet(started.child);
    await work({ client, peer: started.child });
  } finally {
    await started.stop();
  }
}

/** This route makes the peer look for its disks at once. */
const untilDiskIs = (state: 'complete' | 'unplugged', { client }: Running): Promise<void> =>
  until(async () => {
    const [report] = (await client.api('GET /api/storage')).backupDisks ?? [];
    if (!report || ['failing', 'full', 'unrecognised'].includes(report.state))
      throw new Error(`the backup has stopped: ${JSON.stringify(report)}`);
    return report.state === state && report.songs === SONGS;
  });

async function backUp(running: Running): Promise<void> {
  await running.client.api('POST /api/storage/disks', { body: { folder: disk } });
  await untilDiskIs('complete', running);
}

async function emptyDisk({ client }: Running): Promise<void> {
  for (const { id } of (await client.api('GET /api/storage')).backupDisks ?? [])
    await client.api('POST /api/storage/disks/forget', { body: { id } });
  rmSync(disk, { recursive: true, force: true });
  mkdirSync(disk);
}

function report(row: string, value: number, goal: number, unit = ''): void {
  const result = shown(value) + unit;
  console.log(`| ${row} | ${value > goal ? `**${result}**` : result} | ${goal}${unit} |`);
  if (value > goal) process.exitCode = 1;
}

async function measureCpuTime(running: Running): Promise<void> {
  const loopMs: number[] = [];
  const backupMs: number[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    await emptyDisk(running);
    const usage = process.cpuUsage();
    await plainLoop();
    const { user, system } = process.cpuUsage(usage);
    loopMs.push((user + system) / 1_000);

    await emptyDisk(running);
    const beforeMs = cpuMs(running.peer);
    await backUp(running);
    backupMs.push(cpuMs(running.peer) - beforeMs);
  }
  await emptyDisk(running);
  const loop = quantile(loopMs, 0.5);
  const backup = quantile(backupMs, 0.5);
  console.log(`| CPU time of a Node loop that reads, hashes, writes and syncs | ${duration(loop)} | |`);
  console.log(
    `| CPU time of a backup; of the first after a start | ${duration(backup)}; ${duration(backupMs[0]!)} | |`,
  );
  report('a backup relative to the loop', backup / loop, CPU_RATIO_MAX, '×');
}

/** The song or cover of each read since the peer started. */
const tracedReads = (): string[] => readFileSync(trace, 'utf8').match(/(?<=<)[^<>\n]+\.(mp3|jpg)(?=>)/g) ?? [];

async function readsDuring(work: () => Promise<void>): Promise<string[]> {
  const before = tracedReads().length;
  await work();
  return tracedReads().slice(before);
}

async function countBackupReads(running: Running): Promise<void> {
  const reads = await readsDuring(() => backUp(running));
  if (new Set(reads).size < SONGS + SONGS / ALBUM_SONGS) throw new Error('strace has missed songs or covers');
  const turns = reads.filter((path) => path.endsWith('.mp3')).filter((path, i, all) => path !== all[i - 1]);
  report('times that reading leaves a song unfinished for another', turns.length - SONGS, 0);
}

async function countUnchangedReads(running: Running): Promise<void> {
  await untilDiskIs('complete', running);
  report('covers and songs read at an unchanged start', new Set(tracedReads()).size, 0);
  const reads = await readsDuring(async () => {
    renameSync(disk, `${disk}-unplugged`);
    await untilDiskIs('unplugged', running);
    renameSync(`${disk}-unplugged`, disk);
    await untilDiskIs('complete', running);
    await untilQuiet(running.peer);
  });
  report('covers and songs read when an unchanged disk is plugged in', new Set(reads).size, 0);
}

try {
  writeAlbums();
  console.log(`| ${SONGS} songs of 7 MB, with a cover for every ${ALBUM_SONGS} | result | goal |\n|---|---|---|`);
  await withPeer([], measureCpuTime);
  await withPeer(TRACED, countBackupReads);
  await withPeer(TRACED, countUnchangedReads);
} finally {
  rmSync(root, { recursive: true });
}
