// The wall time from starting two computers that have never met until each has the other's songs, for this build and
// release 0.2 in turn: with empty data folders, and again in a new network once their music has been scanned.
//   node build/bench/meet.js [rounds]
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { COMMITS, releasedProgram, SECOND, type Started, startProgram } from '../test/fixtures/released.ts';
import { quantile } from './figures.ts';
import { writeSongs } from './songs.ts';

const ROUNDS = Number(process.argv[2] ?? 5);
const SONGS = 100;
const LOOK_EVERY_MS = 25;
const GIVE_UP_MS = 30_000;
const ENV = { ...process.env, SPOTIFY_PEER_NO_ROUTER_PROBES: '1', SPOTIFY_PEER_ALLOW_SLEEP: '1' };

/** Bundles the release with its own script. Its unbundled modules start much more slowly than what users ran. */
function bundledRelease(): string {
  const cwd = join(releasedProgram(SECOND), '../../..');
  const program = join(cwd, 'build/program/spotify-peer.js');
  if (!existsSync(program)) {
    const input = execFileSync('git', ['show', `${COMMITS[SECOND]}:scripts/bundle.mjs`], { cwd });
    execFileSync(process.execPath, ['--input-type=module'], { cwd, input });
  }
  return program;
}

async function hasAllSongs({ http }: Started): Promise<void> {
  for (const deadline = performance.now() + GIVE_UP_MS; performance.now() < deadline; await pause(LOOK_EVERY_MS)) {
    const { total } = (await (await fetch(`${http}/api/search?limit=1`)).json()) as { readonly total: number };
    if (total === 2 * SONGS) return;
  }
  throw new Error("a computer didn't receive the other's songs in time");
}

const folder = mkdtempSync(join(tmpdir(), 'bench-meet-'));
let meetings = 0;

async function meetMs(program: string, data: string): Promise<number> {
  const stops: (() => unknown)[] = [];
  const network = `meet-${process.pid}-${meetings++}`;
  const startedAt = performance.now();
  try {
    await Promise.all(
      // writeSongs puts each hundred songs into a numbered folder.
      ['0', '1'].map(async (name) => {
        const args = [join(folder, name), '--data', join(data, name), '--network', network];
        await hasAllSongs(await startProgram({ teardown: (stop) => void stops.push(stop) }, program, args, ENV));
      }),
    );
    return performance.now() - startedAt;
  } finally {
    await Promise.all(stops.map((stop) => stop()));
  }
}

try {
  writeSongs(folder, 2 * SONGS, () => ({ soundBytes: 20_000 }));
  const timesOf = (program: string) => ({ program, new: [] as number[], scanned: [] as number[] });
  const current = timesOf(join(import.meta.dirname, '../program/spotify-peer.js'));
  const released = timesOf(bundledRelease());
  for (let round = 0; round < ROUNDS; round++) {
    for (const build of [current, released]) {
      const data = mkdtempSync(join(folder, 'data-'));
      build.new.push(await meetMs(build.program, data));
      build.scanned.push(await meetMs(build.program, data));
    }
  }
  for (const kind of ['new', 'scanned'] as const) {
    const [ms, beforeMs] = [quantile(current[kind], 0.5), quantile(released[kind], 0.5)];
    const figures = `${ms.toFixed(0)} ms against ${beforeMs.toFixed(0)} for ${SECOND} (${(ms / beforeMs).toFixed(2)})`;
    console.log(`two ${kind} computers with ${SONGS} songs each, median of ${ROUNDS}: ${figures}`);
  }
} finally {
  rmSync(folder, { recursive: true, force: true });
}
