// Searches a second, and how long each takes, beside MPD and supysonic: the same words, the same 20,000 songs, one after
// the other in one run. MPD and supysonic come from Debian (mpd, supysonic, gunicorn), and get small files with the tags of the catalog.
//   node build/bench/subsonic-rivals.js
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';
import type { StatusJson } from '../lib/api/status.ts';
import { type NetworkId, randomId } from '../lib/ids.ts';
import { id3v2, mp3 } from '../test/fixtures/audio.ts';
import { CATALOG, readCatalog, type Row } from './catalog-rows.ts';
import { summary } from './figures.ts';
import { foreignLogs, writeForeignLogs } from './foreign-songs.ts';
import { memoryOf, startProgram } from './program.ts';

const SONGS = 20_000;
const SEARCHES = 300;
const RESULTS = 20;
const FOLDER_FILES = 500;
const [MPD_PORT, SUPYSONIC_PORT] = [16_600, 15_722];
const WORDS = 2;

type Search = (words: string) => Promise<unknown>;

async function measure(name: string, child: ChildProcess, rows: readonly Row[], search: Search): Promise<void> {
  const ms: number[] = [];
  for (let i = -20; i < SEARCHES; i++) {
    const words = String(rows[((i + 20) * 7919) % rows.length]?.[i % 3 === 0 ? 0 : 1] ?? '').split(' ').slice(0, WORDS).join(' ');
    const from = performance.now();
    await search(words);
    if (i >= 0) ms.push(performance.now() - from);
  }
  const perSecond = (1_000 * SEARCHES) / ms.reduce((sum, one) => sum + one, 0);
  console.log(`${name}: ${perSecond.toFixed(0)} searches a second; ms: ${summary(ms)}; ${memoryOf(child).now.toFixed(0)} MiB`);
}

const fetched = async (url: string): Promise<void> => {
  const answer = await (await fetch(url)).text();
  if (!answer.includes('"ok"')) throw new Error(answer.slice(0, 300));
};

async function ours(folder: string, rows: readonly Row[]): Promise<void> {
  const network = `rivals-${process.pid}`;
  const data = join(folder, 'ours');
  await writeForeignLogs(data, { network, id: randomId<NetworkId>(), logs: foreignLogs(rows, 1) });
  const peer = await startProgram(['--data', data, '--network', network]);
  const { network: shown } = (await (await fetch(`${peer.http}/api/status`)).json()) as StatusJson;
  const login = new URLSearchParams({ u: 'anna', p: shown.appPassword ?? '', f: 'json', songCount: String(RESULTS) });
  await measure('spotify-peer', peer.child, rows, (words) => fetched(`${peer.http}/rest/search3?${login}&query=${encodeURIComponent(words)}`));
  await peer.stop();
}

/** Small files with these tags; their sound is the same. */
async function writeFiles(folder: string, rows: readonly Row[]): Promise<string> {
  const music = join(folder, 'music');
  const sound = await mp3({ seconds: 0.1 });
  for (const [i, [title, artist, album, , track]] of rows.entries()) {
    const inside = join(music, String(Math.floor(i / FOLDER_FILES)));
    if (i % FOLDER_FILES === 0) mkdirSync(inside, { recursive: true });
    writeFileSync(join(inside, `${i}.mp3`), Buffer.concat([id3v2({ title, artist, album, track }), sound]));
  }
  return music;
}

async function mpd(folder: string, music: string, rows: readonly Row[]): Promise<void> {
  const conf = join(folder, 'mpd.conf');
  writeFileSync(conf, `music_directory "${music}"\ndb_file "${folder}/mpd.db"\nbind_to_address "127.0.0.1"\nport "${MPD_PORT}"\naudio_output {\n type "null"\n name "none"\n}\n`);
  const child = spawn('mpd', ['--no-daemon', conf], { stdio: 'ignore' });
  await pause(2_000);
  const socket = connect(MPD_PORT, '127.0.0.1');
  const lines = createInterface({ input: socket })[Symbol.asyncIterator]();
  await lines.next();
  const ask = async (command: string): Promise<string[]> => {
    socket.write(`${command}\n`);
    const answer: string[] = [];
    for (;;) {
      const line = String((await lines.next()).value);
      if (line === 'OK') return answer;
      if (line.startsWith('ACK')) throw new Error(line);
      answer.push(line);
    }
  };
  await ask('update');
  while ((await ask('status')).some((line) => line.startsWith('updating_db'))) await pause(500);
  await measure('MPD', child, rows, (words) => ask(`search any "${words.replace(/["\\]/g, '')}" window 0:${RESULTS}`));
  socket.destroy();
  child.kill();
  await once(child, 'exit');
}

async function supysonic(folder: string, music: string, rows: readonly Row[]): Promise<void> {
  const conf = join(folder, '.supysonic');
  writeFileSync(conf, `[base]\ndatabase_uri = sqlite:///${folder}/supysonic.db\n[webapp]\ncache_dir = ${folder}/cache\nlog_file = ${folder}/log\n[daemon]\nsocket = ${folder}/socket\n`);
  const env = { ...process.env, HOME: folder };
  const run = (...words: string[]): Buffer => execFileSync('supysonic-cli', words, { env, cwd: folder });
  run('user', 'add', 'anna', '-p', 'secret');
  run('folder', 'add', 'Music', music);
  run('folder', 'scan', 'Music', '--foreground');
  const child = spawn('supysonic-server', ['--host', '127.0.0.1', '--port', String(SUPYSONIC_PORT)], { env, cwd: folder, stdio: 'ignore' });
  await pause(8_000);
  const login = new URLSearchParams({ u: 'anna', p: 'secret', f: 'json', c: 'bench', v: '1.12.0', songCount: String(RESULTS) });
  await measure('supysonic', child, rows, (words) => fetched(`http://127.0.0.1:${SUPYSONIC_PORT}/rest/search3.view?${login}&query=${encodeURIComponent(words)}`));
  child.kill();
  await once(child, 'exit');
}

const folder = mkdtempSync(join(tmpdir(), 'bench-rivals-'));
try {
  const rows = readCatalog(CATALOG).slice(0, SONGS);
  await ours(folder, rows);
  const music = await writeFiles(folder, rows);
  await mpd(folder, music, rows);
  await supysonic(folder, music, rows);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
