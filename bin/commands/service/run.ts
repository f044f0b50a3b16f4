// `service run`: the supervisor process that launchd, the Windows logon script and `open` start.
import { delimiter } from 'node:path';
import { stopBackgroundCompilers } from '../../end-process.ts';
import { dataFolder, type DataOptions } from '../../options/data-folder.ts';
import { type Job, ownCommand } from '../../service/job.ts';
import { claimPipe } from '../../service/supervisor-pipe.ts';
import { runPeer, supervise } from '../../service/supervisor.ts';
import { onStopSignal } from '../../stop-signals.ts';

export interface RunOptions extends DataOptions {
  readonly once?: boolean;
  readonly path?: string;
}

export async function run(args: readonly string[], options: RunOptions): Promise<void> {
  stopBackgroundCompilers();
  const path = [process.env.PATH, options.path].filter(Boolean).join(delimiter);
  const job: Job = { command: ownCommand(), data: dataFolder(options), args, path };
  const stop = new AbortController();
  onStopSignal(() => stop.abort());
  if (options.once) process.exit(await runPeer(job, stop.signal));
  // Windows has no service manager for this, so a named pipe keeps a data folder from getting a second supervisor.
  if (process.platform !== 'win32' || (await claimPipe(job.data, () => stop.abort())))
    await supervise(job, stop.signal);
  // After any other exit code, launchd would start the supervisor again.
  process.exit(0);
}
