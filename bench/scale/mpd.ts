// MPD with the same songs and search words. Its database is written directly, since a million files would take too long.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdirSync, openSync, writeFileSync, writeSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';
import { memoryOf, processorMsOf } from '../program.ts';
import { costOf } from './cost.ts';
import { searchWords, songAt } from './songs.ts';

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

export async function measureMpd(folder: string, songs: number): Promise<MpdFigures> {
  mkdirSync(join(folder, 'music'), { recursive: true });
  writeDatabase(join(folder, 'database'), songs);
  const settings = [
    `music_directory "${folder}/music"`,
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
    const search = (i: number) => ask(`search any "${searchWords(i).replace(/["\\]/g, '')}" window 0:20`);
    await search(0);
    const firstSearchMs = processorMsOf(child);
    if (!(await ask('stats')).includes(`songs: ${songs}`)) throw new Error('MPD did not load its database');
    const figures = { firstSearchMs, searchMs: await costOf(child, search), memoryMiB: memoryOf(child).now };
    socket.destroy();
    return figures;
  } finally {
    child.kill();
    await exited;
  }
}
