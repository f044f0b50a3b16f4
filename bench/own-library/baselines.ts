// The plain tools that a new installation is compared with. Each works on the same files as spotify-peer.
import { execFile } from 'node:child_process';
import { mkdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { Host } from '../../test/lab/lab.ts';
import type { Music } from './real-songs.ts';

const PORT = 4_001;
const TRANSFER_MS_MAX = 3_600_000;

export interface Times {
  readonly wallMs: number;
  readonly cpuMs: number;
}

/** Times a shell script, which gets `args` as "$@". */
async function timeScript(script: string, args: readonly string[]): Promise<Times> {
  const timed = `set -e; TIMEFORMAT="%R %U %S"; time { ${script}; } >/dev/null`;
  const env = { ...process.env, LC_ALL: 'C' };
  const { stderr } = await promisify(execFile)('bash', ['-c', timed, 'bash', ...args], { env });
  if (!/^[\d. ]+\n$/.test(stderr)) throw new Error(`${script}: ${stderr}`);
  const [wall = 0, user = 0, system = 0] = stderr.split(' ').map(Number);
  return { wallMs: wall * 1_000, cpuMs: (user + system) * 1_000 };
}

export const timeSha256sum = ({ folder }: Music): Promise<Times> =>
  timeScript('find "$1" -type f -exec sha256sum {} +', [folder]);

/** Runs one ffmpeg for each song. Any complaint fails the benchmark, which shows that the songs can be decoded. */
export const timeFfmpeg = ({ paths }: Music, filter: string): Promise<Times> =>
  timeScript(`for song; do ffmpeg -nostdin -v error -threads 1 -i "$song" -af ${filter} -f null -; done`, paths);

export async function timeCp({ folder }: Music, target: string): Promise<Times> {
  const times = await timeScript('cp -r --reflink=never "$1" "$2"; sync --file-system "$2"', [folder, target]);
  rmSync(target, { recursive: true });
  return times;
}

const SEND = `
  require('node:net').createServer((socket) => {
    require('node:child_process').spawn('tar', ['-cC', process.argv[1], '.'], { stdio: ['ignore', socket, 'inherit'] })
      .on('exit', () => socket.end());
  }).listen(${PORT}, () => console.log('listening'));`;

/** Sends the folder as one `tar` archive over plain TCP, and saves the archive. @returns the wall time */
export async function timePlainTcp(
  music: Music,
  { from, to, target }: { readonly from: Host; readonly to: Host; readonly target: string },
): Promise<number> {
  const sender = from.spawn(process.execPath, ['-e', SEND, music.folder], { name: 'tar' });
  await sender.line((line) => line === 'listening', { what: 'sender' });
  mkdirSync(target);
  const archive = join(target, 'music.tar');
  const receive = `cat </dev/tcp/${from.address}/${PORT} >"$1" && sync "$1"`;
  const startedAt = performance.now();
  const { code, stderr } = await to.exec('bash', ['-c', receive, 'bash', archive], { timeoutMs: TRANSFER_MS_MAX });
  const wallMs = performance.now() - startedAt;
  if (code !== 0 || statSync(archive).size < music.bytes) throw new Error(`plain TCP didn't finish: ${stderr}`);
  await sender.kill('SIGKILL');
  rmSync(target, { recursive: true });
  return wallMs;
}
