// What a resting house of three computers costs, beside three Syncthings that run at the same time on a LAN of their own.
//   node bench/idle.ts [--seconds 120] [--settle-seconds 1800]
import { installed, skip } from '../test/lab/world.ts'; // first: it runs this file again in a world of its own
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { Millis } from '../lib/time.ts';
import { Lab } from '../test/lab/lab.ts';
import { command, type Peer, search, startPeer } from '../test/lab/peers.ts';
import type { Running } from '../test/lab/running.ts';
import { until } from '../test/lab/until.ts';
import { startSyncthings } from './copying/syncthing.ts';
import { privateMiB, processTree } from './scale/usage.ts';
import { writeSongs } from './songs.ts';

const COMPUTERS = 3;
/** On a busy machine, audio analysis pauses after its first songs and would resume during the measurement. */
const SONGS = 2;
/** V8's helper threads work for up to half an hour after a start, which is no cost of resting. */
const SETTLE_SECONDS = 1_800;
/** Audio analysis begins a minute after the scan, and has to be over before anything is measured. */
const SETTLE_SECONDS_MIN = 80;
const REST_TIMEOUT_MS: Millis = 70_000;
const GOALS = { cpuMs: 4, packets: 3, wakeUps: 0.7, loopbackPacketsPerSecond: 1, opensPerMinute: 20 };

/** Prints a line whenever a file below a folder is opened. Node's own watcher can't report that. */
const WATCH_OPENS = `
import ctypes, os, struct, sys
IN_CLOSE_NOWRITE, IN_OPEN, IN_ISDIR = 0x10, 0x20, 0x40000000
libc = ctypes.CDLL(None)
watcher = libc.inotify_init()
for folder, _, _ in os.walk(sys.argv[1]):
    # Watching closes too keeps the system from merging two opens of one file.
    assert libc.inotify_add_watch(watcher, folder.encode(), IN_OPEN | IN_CLOSE_NOWRITE) >= 0
print('ready', flush=True)
events = os.fdopen(watcher, 'rb')
while True:
    _, mask, _, length = struct.unpack('iIII', events.read(16))
    name = events.read(length).rstrip(b'\\0')
    if mask & IN_OPEN and not mask & IN_ISDIR:
        print('opened', name, flush=True)
`;

interface Cost {
  readonly cpuMs: number;
  readonly wakeUps: number;
  /** Those that the computer sent to the LAN, including the system's own. */
  readonly packets: number;
  readonly loopbackPackets: number;
}

const { values } = parseArgs({
  options: {
    seconds: { type: 'string', default: '120' },
    'settle-seconds': { type: 'string', default: String(SETTLE_SECONDS) },
  },
});
const seconds = Number(values.seconds);
const settleSeconds = Number(values['settle-seconds']);

if (!(seconds > 0)) throw new Error('--seconds needs a positive number');
if (!(settleSeconds >= SETTLE_SECONDS_MIN)) throw new Error(`--settle-seconds needs at least ${SETTLE_SECONDS_MIN}`);
if (skip) throw new Error(`this benchmark needs network namespaces: ${skip}`);
for (const program of ['syncthing', 'python3'])
  if (!installed(program)) throw new Error(`this benchmark needs ${program} (Debian: apt-get install ${program})`);
const root = mkdtempSync(join(tmpdir(), 'idle-'));
const music = join(root, 'music');
const backupDisk = join(root, 'backup');

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);
const numberIn = (path: string, pattern: RegExp): number => Number(pattern.exec(readFileSync(path, 'utf8'))?.[1]);

/** Counts since the start. `schedstat` has nanoseconds, whereas `stat` has ticks that are too coarse for this. */
function costOf(running: Running): Cost {
  const threads = processTree(running).flatMap((pid) =>
    readdirSync(`/proc/${pid}/task`).map((id) => `/proc/${pid}/task/${id}`),
  );
  const sentOn = (device: string): number =>
    numberIn(`/proc/${running.pid}/net/dev`, new RegExp(`${device}:(?:\\s*\\d+){9}\\s+(\\d+)`));
  return {
    cpuMs: sum(threads.map((thread) => numberIn(`${thread}/schedstat`, /^(\d+)/))) / 1e6,
    wakeUps: sum(threads.map((thread) => numberIn(`${thread}/status`, /^voluntary_ctxt_switches:\s+(\d+)/m))),
    packets: sentOn('eth0'),
    loopbackPackets: sentOn('lo'),
  };
}

/** @returns the cost per second */
async function measure(running: Running): Promise<Cost> {
  const before = costOf(running);
  await pause(seconds * 1_000);
  const after = costOf(running);
  const perSecond = (figure: keyof Cost): number => (after[figure] - before[figure]) / seconds;
  return {
    cpuMs: perSecond('cpuMs'),
    wakeUps: perSecond('wakeUps'),
    packets: perSecond('packets'),
    loopbackPackets: perSecond('loopbackPackets'),
  };
}

/** The first computer has the songs and the backup disk, and the others fetch copies. */
async function startHouse(): Promise<Peer[]> {
  const lab = await Lab.create({ name: 'spotify-peer', hosts: COMPUTERS });
  const peers = await Promise.all(
    lab.hosts.map((host, i) => startPeer(host, { folders: i === 0 ? [music] : [], data: join(root, host.name) })),
  );
  for (const peer of peers)
    await until(
      'the songs are known',
      () => search(peer),
      (songs) => songs.length === SONGS,
    );
  mkdirSync(backupDisk);
  const { code, stderr } = await command(peers[0]!, ['storage', '--full-copy', '--folder', backupDisk]);
  if (code !== 0) throw new Error(`cannot add the backup disk: ${stderr}`);
  return peers;
}

async function startBaseline(): Promise<Running[]> {
  const lab = await Lab.create({ name: 'Syncthing', hosts: COMPUTERS });
  const setups = lab.hosts.map((host) => {
    const home = join(root, `syncthing-${host.name}`);
    return { host, home, folder: `${home}-music` };
  });
  writeSongs(setups[0]!.folder, SONGS, () => ({ soundBytes: 2_000 }));
  const syncthings = await startSyncthings(setups);
  const connectionsOf = (running: Running): number =>
    running.lines().filter((line) => line.includes('Established secure connection')).length;
  for (const running of syncthings)
    await until(
      'Syncthing connects',
      () => connectionsOf(running),
      (count) => count >= COMPUTERS - 1,
    );
  return syncthings;
}

const paceChangesOf = (peer: Peer): string[] =>
  peer.process.lines().filter((line) => line.startsWith('{"event":"pace"'));

function untilResting(peers: readonly Peer[]): Promise<unknown> {
  const latest = (): string[] => peers.map((peer) => paceChangesOf(peer).at(-1) ?? '');
  return until('the house rests', latest, (lines) => lines.every((line) => line.includes('resting')), REST_TIMEOUT_MS);
}

function judged(figure: number, goal: number, unit = ''): string {
  if (figure > goal) process.exitCode = 1;
  return `${figure.toFixed(2)}${unit}, goal ${goal}${unit}${figure > goal ? ' MISSED' : ''}`;
}

function report(name: string, cost: Cost, baselines: readonly Cost[]): void {
  const labels = { cpuMs: 'CPU ms', packets: 'packets', wakeUps: 'wake-ups' };
  for (const figure of ['cpuMs', 'packets', 'wakeUps'] as const) {
    const baseline = sum(baselines.map((one) => one[figure])) / baselines.length;
    const ratio = judged(cost[figure] / baseline, GOALS[figure], '×');
    console.log(
      `${name}, ${labels[figure]} a second: ${cost[figure].toFixed(2)} against ${baseline.toFixed(2)}; ${ratio}`,
    );
  }
}

async function compare(): Promise<void> {
  writeSongs(music, SONGS, () => ({ soundBytes: 2_000 }));
  const [peers, syncthings] = await Promise.all([startHouse(), startBaseline()]);
  console.log(`letting both houses settle for ${settleSeconds} s`);
  await pause(settleSeconds * 1_000);
  await untilResting(peers);
  const watcher = peers[0]!.host.spawn('python3', ['-c', WATCH_OPENS, backupDisk], { name: 'opens' });
  await watcher.line((line) => line === 'ready', { what: 'watch' });

  const changeCount = peers.flatMap(paceChangesOf).length;
  const processes = peers.map((peer) => peer.process);
  const [costs, baselines] = await Promise.all([
    Promise.all(processes.map(measure)),
    Promise.all(syncthings.map(measure)),
  ]);
  const opens = watcher.lines().filter((line) => line.startsWith('opened')).length;

  console.log(`${seconds} s at rest, against the mean of ${COMPUTERS} Syncthings; h1 has the songs and a backup disk`);
  for (const [i, { name }] of peers.entries()) report(name, costs[i]!, baselines);
  const loopback = sum(costs.map(({ loopbackPackets }) => loopbackPackets));
  console.log(`the house's loopback packets a second: ${judged(loopback, GOALS.loopbackPacketsPerSecond)}`);
  console.log(`backup files opened a minute: ${judged((opens * 60) / seconds, GOALS.opensPerMinute)}`);
  const memoryOf = (all: readonly Running[]): string => all.map((one) => privateMiB(one).toFixed(0)).join(', ');
  console.log(`private memory, MiB: ${memoryOf(processes)} against ${memoryOf(syncthings)}`);
  const changes = peers.flatMap(paceChangesOf);
  if (changes.length > changeCount) throw new Error(`the house woke up meanwhile:\n${changes.join('\n')}`);
}

try {
  await compare();
} finally {
  rmSync(root, { recursive: true, force: true });
}
// Everything in the labs ends with this process.
process.exit();
