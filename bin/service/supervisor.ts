// Runs a peer as a child process where systemd isn't there to do it: keeps its log and restarts it after a crash.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { messageOf } from '../../lib/errors.ts';
import type { Millis } from '../../lib/time.ts';
import { FAILED, INTERRUPTED, STOPPED_ANYWAY, USAGE } from '../exit.ts';
import { clearFailure, reasonIn, saveFailure } from './failure.ts';
import { dataMarker, type Job, needsAddress } from './job.ts';
import { appendToLog, makeLogFolder } from './log-file.ts';

const FIRST_DELAY_MS: Millis = 1_000;
const DELAY_MAX_MS: Millis = 60_000;
/** A peer that ran this long was healthy, so the delay after its crash starts over. */
const HEALTHY_MS: Millis = 60_000;
const DATA_POLL_MS: Millis = 2_000;
/** A crashed peer's own children can keep its output open, so the last lines are only awaited this long. */
const OUTPUT_MS: Millis = 5_000;
const ERROR_CHARACTERS_MAX = 8_000;

export const nextDelayMs = ({ lastDelayMs, ranMs }: { readonly lastDelayMs: Millis; readonly ranMs: Millis }): Millis =>
  ranMs >= HEALTHY_MS ? FIRST_DELAY_MS : Math.min(DELAY_MAX_MS, Math.max(FIRST_DELAY_MS, 2 * lastDelayMs));

const note = (data: string, text: string): void => appendToLog(data, `[${new Date().toISOString()}] ${text}\n`);

const pause = (ms: Millis, signal: AbortSignal): Promise<void> =>
  sleep(ms, undefined, { signal }).catch(() => undefined);

/** Runs the peer until it exits or `stop` aborts.
 *  @returns its exit code, or 0 if it was asked to stop */
export async function runPeer({ command, data, args, path }: Job, stop: AbortSignal): Promise<number> {
  makeLogFolder(data);
  await clearFailure(data);
  if (stop.aborted) return 0;

  note(data, 'starting');
  const [node = '', ...script] = command;
  const child = spawn(node, [...script, 'start', `--data=${data}`, ...args], {
    env: { ...process.env, PATH: path },
    stdio: ['ignore', 'pipe', 'pipe'],
    windowsHide: true,
  });

  let errors = '';
  for (const output of [child.stdout, child.stderr]) output.on('data', (bytes: Buffer) => appendToLog(data, bytes));
  child.stderr.on('data', (bytes: Buffer) => (errors = (errors + bytes).slice(-ERROR_CHARACTERS_MAX)));

  const terminate = (): void => void child.kill();
  stop.addEventListener('abort', terminate);
  const closed = once(child, 'close').catch(() => undefined);
  const [code, signal] = (await once(child, 'exit').catch((error: unknown) => {
    errors = `spotify-peer: ${messageOf(error)}`;
    return [FAILED, null];
  })) as [number | null, string | null];
  stop.removeEventListener('abort', terminate);
  await Promise.race([closed, sleep(OUTPUT_MS, undefined, { ref: false })]);

  if (code === 0 || code === INTERRUPTED || errors.includes(STOPPED_ANYWAY) || stop.aborted) {
    note(data, 'stopped');
    return 0;
  }

  const ending = signal ? `it was killed by ${signal}` : `it exited with code ${code}`;
  note(data, `failed: ${ending}`);
  await saveFailure(data, reasonIn(errors) ?? ending);
  return code ?? FAILED;
}

/** Restarts the peer until it stops on request or rejects its options. */
export async function supervise(job: Job, stop: AbortSignal): Promise<void> {
  for (let delayMs = 0; !stop.aborted;) {
    if (!existsSync(dataMarker(job.data))) {
      await pause(DATA_POLL_MS, stop);
      continue;
    }

    const startedAt = performance.now();
    const code = await runPeer(job, stop).catch(() => FAILED);
    if (code === 0 || (code === USAGE && !needsAddress(job.args))) return;

    delayMs = nextDelayMs({ lastDelayMs: delayMs, ranMs: performance.now() - startedAt });
    note(job.data, `restarting in ${delayMs / 1_000} s`);
    await pause(delayMs, stop);
  }
}
