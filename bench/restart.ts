// Measures a restart of a heavy listener's computer, until it is quiet: CPU time, and private memory at its peak and at
// rest. It is compared with an empty peer, with a restart that lacks the scanner's saved index, and with a loop that
// lists and stats the same files.
//   node bench/restart.ts [files]
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { startProgram } from './program.ts';
import { mebibytes, printHeader, printResult, time } from './rows.ts';
import { medianOf, REST_MS, untilQuiet } from './scale/cost.ts';
import { cpuMs, privateMiB } from './scale/usage.ts';
import { GROUP, type HeavyHouse, heavyHouse, NETWORK, withHeavyPeer } from './sweep/heavy-house.ts';

const SAMPLE_EVERY_MS = 50;
const LOOPS = 3;
const LOOPS_GOAL = 9;
const LOOP = `
  const { readdirSync, statSync } = require('node:fs');
  (function walk(folder) {
    for (const entry of readdirSync(folder, { withFileTypes: true }))
      (entry.isDirectory() ? walk : statSync)(folder + '/' + entry.name);
  })(process.argv[1]);
  const { user, system } = process.cpuUsage();
  console.log((user + system) / 1000);`;

interface Restart {
  readonly cpuMs: number;
  readonly peakMiB: number;
  readonly restMiB: number;
}

async function measureRestart({ music, data }: HeavyHouse): Promise<Restart> {
  const peer = await startProgram([music, '--data', data, '--network', NETWORK, '--group', GROUP]);
  let peakMiB = 0;
  const sampler = setInterval(() => (peakMiB = Math.max(peakMiB, privateMiB(peer.child))), SAMPLE_EVERY_MS);
  try {
    await peer.event('scanned');
    await untilQuiet(peer.child);
    const spentMs = cpuMs(peer.child);
    await pause(REST_MS);
    return { cpuMs: spentMs, peakMiB, restMiB: privateMiB(peer.child) };
  } finally {
    clearInterval(sampler);
    await peer.stop();
  }
}

const files = Number(process.argv[2] ?? 100_000);
const scratch = mkdtempSync(join(tmpdir(), 'bench-restart-'));
try {
  const heavy = await heavyHouse(files, scratch);
  const empty = { music: join(scratch, 'no-music'), data: join(scratch, 'no-data') };
  mkdirSync(empty.music);
  // A first start saves the code cache of this build.
  for (const house of [heavy, empty]) await withHeavyPeer(house, async () => undefined);

  const loopMs = await medianOf(LOOPS, async () => Number(execFileSync(process.execPath, ['-e', LOOP, heavy.music])));
  const large = await measureRestart(heavy);
  const small = await measureRestart(empty);
  rmSync(join(heavy.data, 'files.snapshot'));
  const withoutIndexMs = await withHeavyPeer(heavy, async ({ child }) => cpuMs(child));

  const name = `a restart with ${files.toLocaleString('en')} files`;
  const inLoops = (ms: number): string => `${time(ms)} (${(ms / loopMs).toFixed(1)}×)`;
  printHeader();
  printResult(
    `${name}: CPU time`,
    `${inLoops(large.cpuMs)}, goal ${LOOPS_GOAL}×`,
    `listing and statting them: ${time(loopMs)}; without the saved index: ${inLoops(withoutIndexMs)}; ` +
      `an empty peer: ${time(small.cpuMs)}`,
  );
  printResult(`${name}: peak private memory`, mebibytes(large.peakMiB), `an empty peer: ${mebibytes(small.peakMiB)}`);
  printResult(
    'private memory at rest afterwards',
    mebibytes(large.restMiB),
    `an empty peer: ${mebibytes(small.restMiB)}`,
  );
} finally {
  rmSync(scratch, { recursive: true, force: true });
}
