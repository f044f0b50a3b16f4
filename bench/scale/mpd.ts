// Runs MPD with the same songs and search words.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdirSync, openSync, rmSync, writeFileSync, writeSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';
import { costOf, medianOf } from './cost.ts';
import { searchWords, songAt } from './songs.ts';
import { cpuMs, type Measured, privateMiB } from './usage.ts';

const TAGS = ['Artist', 'Album', 'AlbumArtist', 'Title', 'Track', 'Genre', 'Date', 'Disc'];
const SONGS_PER_FOLDER = 100;

export interface MpdFigures {
  readonly firstSearchMs: number;
  readonly searchMs: number;
  readonly memoryMiB: number;
}

/** Such as '0.23.12'; undefined if MPD is not installed. */
export const mpdVersion = (): string | undefined =>
  /\d+\.\d+\.\d+/.exec(spawnSync('mpd', ['--version'], { encoding: 'utf8' }).stdout ?? '')?.[0];

function songEntry(index: number): string {
  const { tags, durationMs } = songAt(index);
  const values = [
    tags.artist,
    tags.album,
    tags.albumArtist,
    tags.title,
    tags.track,
    tags.genre[0],
    tags.year,
    tags.disc,
  ];
  const lines = TAGS.map((tag, i) => (values[i] ? `${tag}: ${values[i]}\n` : '')).join('');
  return `song_begin: ${index}.mp3\nTime: ${durationMs / 1_000}\n${lines}mtime: 1\nsong_end\n`;
}

function writeDatabase(path: string, songs: number): void {
  const file = openSync(path, 'w');
  const tags = TAGS.map((tag) => `tag: ${tag}\n`).join('');
  writeSync(file, `info_begin\nformat: 2\nmpd_version: ${mpdVersion()}\nfs_charset: UTF-8\n${tags}info_end\n`);
  for (let first = 0; first < songs; first += SONGS_PER_FOLDER) {
    // MPD compares each folder with all its siblings while loading, so folders are nested as in a real library.
    const group = `g${Math.floor(first / SONGS_PER_FOLDER ** 2)}`;
    if (first % SONGS_PER_FOLDER ** 2 === 0) writeSync(file, `directory: ${group}\nmtime: 1\nbegin: ${group}\n`);
    const entries = Array.from({ length: Math.min(SONGS_PER_FOLDER, songs - first) }, (_, i) => songEntry(first + i));
    const folder = `${group}/${first}`;
    writeSync(file, `directory: ${first}\nmtime: 1\nbegin: ${folder}\n${entries.join('')}end: ${folder}\n`);
    const next = first + SONGS_PER_FOLDER;
    if (next % SONGS_PER_FOLDER ** 2 === 0 || next >= songs) writeSync(file, `end: ${group}\n`);
  }
  closeSync(file);
}

async function connectOnceListening(path: string, hasExited: () => boolean): Promise<Socket> {
  for (;;) {
    const socket = connect(path);
    try {
      await once(socket, 'connect');
      return socket;
    } catch (error) {
      if (hasExited()) throw error;
      await pause(20);
    }
  }
}

type Ask = (command: string) => Promise<string[]>;

/** Runs MPD for one piece of work, and then checks that it had all songs. */
async function withMpd<T>(
  { folder, music, songs }: { readonly folder: string; readonly music: string; readonly songs: number },
  work: (ask: Ask, mpd: Measured) => Promise<T>,
): Promise<T> {
  const settings = [
    `music_directory "${music}"`,
    `db_file "${folder}/database"`,
    `bind_to_address "${folder}/socket"`,
    `metadata_to_use "${TAGS.join()}"`,
    'zeroconf_enabled "no"',
    'audio_output {\n type "null"\n name "none"\n}\n',
  ];
  writeFileSync(join(folder, 'mpd.conf'), settings.join('\n'));
  const child = spawn('mpd', ['--no-daemon', join(folder, 'mpd.conf')], { stdio: 'ignore' });
  const exited = once(child, 'exit');
  try {
    const socket = await connectOnceListening(join(folder, 'socket'), () => child.exitCode !== null);
    const lines = createInterface({ input: socket })[Symbol.asyncIterator]();
    await lines.next();
    const ask = async (command: string): Promise<string[]> => {
      socket.write(`${command}\n`);
      const response: string[] = [];
      for (let line = await lines.next(); line.value !== 'OK'; line = await lines.next()) {
        if (line.done || line.value.startsWith('ACK')) throw new Error(`MPD refused ${command}: ${line.value}`);
        response.push(line.value);
      }
      return response;
    };
    const result = await work(ask, child);
    if (!(await ask('stats')).includes(`songs: ${songs}`)) throw new Error(`MPD doesn't have all ${songs} songs`);
    socket.destroy();
    return result;
  } finally {
    child.kill();
    await exited;
  }
}

const search = (ask: Ask, index: number): Promise<unknown> =>
  ask(`search any "${searchWords(index).replace(/["\\]/g, '')}" window 0:20`);

/** The database is written directly, since a million files would take too long. */
export async function measureMpd(folder: string, songs: number): Promise<MpdFigures> {
  const setup = { folder, music: join(folder, 'music'), songs };
  mkdirSync(setup.music, { recursive: true });
  writeDatabase(join(folder, 'database'), songs);
  const firstSearchMs = await medianOf(5, () => withMpd(setup, (ask, mpd) => search(ask, 1).then(() => cpuMs(mpd))));
  return withMpd(setup, async (ask, mpd) => ({
    firstSearchMs,
    searchMs: await costOf(mpd, (index) => search(ask, index)),
    memoryMiB: privateMiB(mpd),
  }));
}

export interface MpdScan {
  readonly wallMs: number;
  readonly cpuMs: number;
  readonly memoryMiB: number;
}

/** MPD scans by itself when it starts without a database. @returns the scan with the median wall time of three */
export async function measureMpdScan(
  folder: string,
  { music, files }: { readonly music: string; readonly files: number },
): Promise<MpdScan> {
  mkdirSync(folder, { recursive: true });
  const scans: MpdScan[] = [];
  while (scans.length < 3) {
    rmSync(join(folder, 'database'), { force: true });
    const startedAt = performance.now();
    await withMpd({ folder, music, songs: files }, async (ask, mpd) => {
      while ((await ask('status')).some((line) => line.startsWith('updating_db'))) await pause(20);
      await search(ask, 1);
      scans.push({ wallMs: performance.now() - startedAt, cpuMs: cpuMs(mpd), memoryMiB: privateMiB(mpd) });
    });
  }
  return scans.toSorted((a, b) => a.wallMs - b.wallMs)[1] as MpdScan;
}
