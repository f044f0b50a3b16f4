// Follows a long job of the running peer, such as a restore.
import { setTimeout } from 'node:timers/promises';
import { PeerError } from '../lib/errors.ts';
import { onStopSignal } from './stop-signals.ts';

const POLL_MS = 250;
/** Time between progress lines where there is no terminal. */
const LINE_MS = 5_000;

export interface FollowOptions<Job> {
  /** Both resolve to null if the peer has forgotten the job. */
  readonly read: () => Promise<Job | null>;
  readonly cancel: () => Promise<Job | null>;
  readonly textOf: (progress: Job) => string;
  readonly isQuiet: boolean;
}

/** Shows the progress on stderr until the job has ended. Ctrl-C cancels it. */
export async function followJob<Job extends { readonly state: string }>(
  started: Job,
  { read, cancel, textOf, isQuiet }: FollowOptions<Job>,
): Promise<Job> {
  const isTerminal = process.stderr.isTTY && process.env['TERM'] !== 'dumb';
  let isCancelled = false;
  onStopSignal(() => (isCancelled = true));
  let shownAt = performance.now();
  let progress: Job | null = started;
  try {
    while (progress?.state === 'running') {
      if (!isQuiet && (isTerminal || performance.now() - shownAt > LINE_MS)) {
        process.stderr.write(isTerminal ? `\r${textOf(progress)}\x1b[K` : `${textOf(progress)}\n`);
        shownAt = performance.now();
      }
      await setTimeout(POLL_MS);
      progress = await (isCancelled ? cancel() : read());
    }
  } finally {
    if (isTerminal && !isQuiet) process.stderr.write('\r\x1b[K');
  }
  if (!progress) throw new PeerError('CLOSED', 'spotify-peer was restarted; to continue, run this command again');
  return progress;
}
