// Load of `monitor` while twenty machines say thousands of datagrams a second, and how many it misses.
//   node build/bench/monitor.js [datagrams a second, …]
import { skip } from '../test/lab/world.ts'; // first: it runs this file again in a world of its own
import { type ChildProcess, spawn, type SpawnOptions, spawnSync } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { GROUP_BASE, GROUP_PORT } from '../discovery/group.ts';
import { encodeMark } from '../peer/user-data/marks.ts';
import { Talker } from '../test/fixtures/talker.ts';
import { processorMsOf } from './program.ts';

const RATES = process.argv.length > 2 ? process.argv.slice(2).map(Number) : [5_000, 20_000];
const SECONDS = 6;
const MACHINES = 20;
/** A receive buffer of Linux holds a hundred datagrams, so they come in small portions. */
const EVERY_MS = 1;
const START_MS = 3_000;
const PROGRAM = new URL('../program/spotify-peer.js', import.meta.url).pathname;

if (skip) throw new Error(`this bench needs network namespaces: ${skip}`);
spawnSync('ip', ['link', 'set', 'lo', 'up']);
const folder = mkdtempSync(join(tmpdir(), 'bench-monitor-'));
const socket = createSocket('udp4');
socket.bind(0, '127.0.0.1');
await once(socket, 'listening');
socket.setMulticastInterface('127.0.0.1');

/** Makes datagrams: of ten, one is a beat, one an operation, and all others are pulses. */
function datagramsOf(count: number): readonly Buffer[] {
  const talkers = Array.from({ length: MACHINES }, () => new Talker());
  return Array.from({ length: count }, (_, i) => {
    const talker = talkers[i % MACHINES] as Talker;
    const turn = Math.floor(i / MACHINES) % 10;
    if (turn === 0) return talker.beat();
    return turn === 1
      ? talker.operation(i + 1, `star/anna/song/${talker.peer}`, encodeMark({ number: 1, rest: [] }))
      : talker.pulse();
  });
}

/** Sends them at an even pace, with one part in each tick. */
async function flood(datagrams: readonly Buffer[], rate: number): Promise<void> {
  const startedAt = performance.now();
  for (let sent = 0; sent < datagrams.length; await sleep(EVERY_MS)) {
    const due = Math.min(datagrams.length, Math.ceil(((performance.now() - startedAt) * rate) / 1_000));
    for (; sent < due; sent += 1) socket.send(datagrams[sent] as Buffer, GROUP_PORT, GROUP_BASE);
  }
}

/** The program itself, where it runs inside of another. */
const innermost = (pid: number): number => {
  const [child] = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').split(' ');
  return child ? innermost(Number(child)) : pid;
};

type Start = (argv: readonly string[], output: number) => ChildProcess;

async function measure(what: string, start: Start, rate: number): Promise<void> {
  // Into a file: a pipe would wait for this process, which is busy sending.
  const output = join(folder, 'output');
  const file = openSync(output, 'w');
  const child = start([PROGRAM, 'monitor', '--data', folder, '--interface', 'lo'], file);
  await sleep(START_MS);
  const pid = innermost(child.pid as number);
  const datagrams = datagramsOf(rate * SECONDS);
  const [before, since] = [processorMsOf({ pid }), performance.now()];
  await flood(datagrams, rate);
  const share = (100 * (processorMsOf({ pid }) - before)) / (performance.now() - since);
  const real = (1_000 * datagrams.length) / (performance.now() - since);
  await sleep(500); // what waits in the kernel is read
  process.kill(pid, 'SIGINT');
  await once(child, 'close');
  closeSync(file);
  const text = readFileSync(output, 'utf8');
  const lost = Number(/ missed ([\d,]+) datagram/.exec(text)?.[1]?.replaceAll(',', '') ?? 0);
  console.log(
    `${what}, ${Math.round(real)} datagrams a second: ${share.toFixed(0)}% of a core, ${lost} of ${datagrams.length} missed`,
  );
}

const into = (output: number): SpawnOptions => ({
  stdio: ['ignore', output, output],
  env: { ...process.env, TERM: 'xterm' },
});
const asLines: Start = (argv, output) => spawn(process.execPath, [...argv, '--json'], into(output));
const onScreen: Start = (argv, output) =>
  spawn(
    'script',
    ['-qec', `stty cols 120 rows 40; exec ${process.execPath} ${argv.join(' ')}`, '/dev/null'],
    into(output),
  );
const recording: Start = (argv, output) =>
  onScreen([...argv, '--record', join(folder, `${performance.now()}.pcapng`)], output);
try {
  for (const rate of RATES) {
    await measure('JSON lines', asLines, rate);
    await measure('full screen', onScreen, rate);
    await measure('full screen and a recording', recording, rate);
  }
} finally {
  socket.close();
  rmSync(folder, { recursive: true, force: true });
}
