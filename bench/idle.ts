// Measures the cost of an idle peer, for this build and for release 0.4 side by side: alone, and in a house of three.
// Each house runs in a network namespace with a LAN of its own, so this needs Linux, `unshare` and `ip`.
//   node build/bench/idle.js [seconds]
import { type ChildProcess, execFile, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';
import { promisify } from 'node:util';
import { fileURLToPath } from 'node:url';
import { FOURTH, releasedProgram } from '../test/fixtures/released.ts';
import { writeSongs } from './songs.ts';

const PROGRAM = fileURLToPath(new URL('../program/spotify-peer.js', import.meta.url));
// Keeps the program away from this computer's system bus.
process.env['SPOTIFY_PEER_ALLOW_SLEEP'] = '1';
/** On a busy machine, audio analysis pauses after its first songs and would resume during the measurement. */
const OWN_SONGS = 2;
const IN_NAMESPACE = '--in-namespace';
/** Audio analysis begins a minute after the scan, and has to be over before anything is measured. */
const SETTLE_MS = 80_000;
/** In a house of three. They are fixed, because a peer that holds a role costs more than one that doesn't. */
const ROLES = ['gateway', 'music,users', 'recommendations'];
const LAN = [
  'link set lo up',
  'link add eth0 type veth peer name switch0',
  'address add 192.168.77.2/24 dev eth0',
  'link set eth0 up',
  'link set switch0 up',
];

interface House {
  readonly program: string;
  readonly size: number;
  readonly music: string;
  readonly seconds: number;
}

/** The total for all peers of a house. */
interface Cost {
  readonly cpuMs: number;
  readonly wakeUps: number;
  readonly packets: number;
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

/** Counts since the start. `schedstat` has nanoseconds, whereas `stat` has ticks that are too coarse for this. */
function costOf(peers: readonly ChildProcess[]): Cost {
  const threads = peers.flatMap(({ pid }) => readdirSync(`/proc/${pid}/task`).map((id) => `/proc/${pid}/task/${id}`));
  const numberIn = (path: string, pattern: RegExp): number => Number(pattern.exec(readFileSync(path, 'utf8'))?.[1]);
  const packetsOf = (device: string): number =>
    numberIn('/proc/net/dev', new RegExp(`${device}:(?:\\s*\\d+){9}\\s+(\\d+)`));
  return {
    cpuMs: sum(threads.map((thread) => numberIn(`${thread}/schedstat`, /^(\d+)/))) / 1e6,
    wakeUps: sum(threads.map((thread) => numberIn(`${thread}/status`, /^voluntary_ctxt_switches:\s+(\d+)/m))),
    packets: packetsOf('lo') + packetsOf('eth0'),
  };
}

async function scanned(peer: ChildProcess): Promise<void> {
  for await (const line of createInterface({ input: peer.stdout as NodeJS.ReadableStream })) {
    if ((JSON.parse(line) as { readonly event: string }).event === 'scanned') return void peer.stdout?.resume();
  }
  throw new Error('a peer exited before it had scanned its music');
}

/** @returns the cost per minute */
async function measureHouse({ program, size, music, seconds }: House): Promise<Cost> {
  for (const command of LAN) execFileSync('ip', command.split(' '));
  const data = mkdtempSync(join(tmpdir(), 'bench-idle-'));
  const peers = Array.from({ length: size }, (_, i) => {
    const ports = i === 0 ? [] : ['--port', '0', '--http', '127.0.0.1:0'];
    const roles = size === 1 ? [] : ['--roles', ROLES[i] as string];
    const args = [program, 'start', music, '--data', join(data, String(i)), ...ports, ...roles, '--json'];
    return spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  });
  const exits = peers.map((peer) => once(peer, 'exit'));
  try {
    await Promise.all(peers.map(scanned));
    await pause(SETTLE_MS);
    const before = costOf(peers);
    await pause(seconds * 1_000);
    const after = costOf(peers);
    const perMinute = (figure: keyof Cost): number => ((after[figure] - before[figure]) * 60) / seconds;
    return { cpuMs: perMinute('cpuMs'), wakeUps: perMinute('wakeUps'), packets: perMinute('packets') };
  } finally {
    for (const peer of peers) peer.kill('SIGTERM');
    await Promise.all(exits);
    rmSync(data, { recursive: true, force: true });
  }
}

async function measureInNamespace(house: House): Promise<Cost> {
  const script = [process.execPath, import.meta.filename, IN_NAMESPACE, JSON.stringify(house)];
  const { stdout } = await promisify(execFile)('unshare', ['--map-root-user', '--net', ...script]);
  return JSON.parse(stdout) as Cost;
}

function report(title: string, cost: Cost, baseline: Cost): void {
  const figure = (name: keyof Cost): string =>
    `${cost[name].toFixed(0)} against ${baseline[name].toFixed(0)} (${(cost[name] / baseline[name]).toFixed(2)})`;
  console.log(`${title}: CPU ms ${figure('cpuMs')}, wake-ups ${figure('wakeUps')}, packets ${figure('packets')}`);
}

async function compare(seconds: number): Promise<void> {
  const music = mkdtempSync(join(tmpdir(), 'bench-idle-music-'));
  const measure = (house: Partial<House>): Promise<Cost> =>
    measureInNamespace({ program: PROGRAM, size: 1, music, seconds, ...house });
  try {
    writeSongs(music, OWN_SONGS, () => ({ soundBytes: 2_000 }));
    const program = releasedProgram(FOURTH);
    const [alone, aloneBefore, three, threeBefore] = await Promise.all([
      measure({}),
      measure({ program }),
      measure({ size: 3 }),
      measure({ size: 3, program }),
    ]);
    console.log(`idle with ${OWN_SONGS} songs, per minute`);
    report(`alone, against ${FOURTH}`, alone, aloneBefore);
    report(`three peers together, against ${FOURTH}`, three, threeBefore);
  } finally {
    rmSync(music, { recursive: true, force: true });
  }
}

const [first, second] = process.argv.slice(2);
if (first === IN_NAMESPACE) console.log(JSON.stringify(await measureHouse(JSON.parse(second as string) as House)));
else await compare(Number(first ?? 45));
