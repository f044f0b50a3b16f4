// Runs inside a measured peer. On SIGUSR2, it saves the event loop's longest delay since the previous signal.
import { renameSync, writeFileSync } from 'node:fs';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { isMainThread } from 'node:worker_threads';

/** A delay includes up to this much idle time. A finer timer would add to the CPU time that is being measured. */
const RESOLUTION_MS = 10;

const path = process.env['BLOCK_PROBE_FILE'];
// Child processes must not inherit the probe.
delete process.env['NODE_OPTIONS'];
if (path && isMainThread) {
  const delays = monitorEventLoopDelay({ resolution: RESOLUTION_MS });
  delays.enable();
  process.on('SIGUSR2', () => {
    writeFileSync(`${path}.new`, String(delays.max / 1e6));
    renameSync(`${path}.new`, path);
    delays.reset();
  });
}
