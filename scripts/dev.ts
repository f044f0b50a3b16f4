// `npm run dev [-- ARGS...]` runs `spotify-peer start ARGS...`, and rebuilds and restarts it when a source file changes.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { statSync, watch } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { build, BUNDLES, PROGRAM } from './build.ts';

/** Keep unfinished code away from the developer's real library. Arguments override them. */
const DEFAULTS = ['--data', 'build/dev-data', '--network', 'dev'];
/** Editors and git change several files in a row. */
const SETTLE_MS = 200;

interface RunningPeer {
  stop(): Promise<unknown>;
}

let peer: RunningPeer | undefined;
let isQueued = false;
let isStopping = false;
let work = Promise.resolve();

function startPeer(): RunningPeer {
  const child = spawn(process.execPath, [PROGRAM, 'start', ...DEFAULTS, ...process.argv.slice(2)], {
    stdio: 'inherit',
  });
  const exited = once(child, 'exit');
  let isExpected = false;
  void exited.then(() => isExpected || isStopping || console.log('dev: the peer has exited; waiting for a change'));
  return {
    stop() {
      isExpected = true;
      child.kill('SIGTERM');
      return exited;
    },
  };
}

async function rebuild(): Promise<void> {
  await sleep(SETTLE_MS);
  isQueued = false;
  if (isStopping) return;
  console.log('dev: building');
  if (!(await build(['program', 'web']))) return console.log('dev: the build failed; waiting for a change');
  await peer?.stop();
  if (!isStopping) peer = startPeer();
}

function queueRebuild(): void {
  if (isQueued) return;
  isQueued = true;
  work = work.then(rebuild);
}

const sources = new Set(Object.values(BUNDLES).flatMap((bundle) => bundle.sources));
const watchers = [...sources]
  .filter((source) => statSync(source).isDirectory())
  .map((folder) => watch(folder, { recursive: true }, queueRebuild));

for (const signal of ['SIGINT', 'SIGTERM']) {
  process.once(signal, () => {
    isStopping = true;
    for (const watcher of watchers) watcher.close();
    // Ctrl-C reaches the peer directly, and a second signal would cut its shutdown short.
    if (signal !== 'SIGINT' || !process.stdin.isTTY) void peer?.stop();
  });
}
queueRebuild();
