// Starts a peer once, as the service's user, and stops it again. That saves the settings exactly as `start` would, and reveals
// problems such as a port in use before a unit is written.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { messageOf, PeerError } from '../../lib/errors.ts';
import type { StartPlan } from '../../peer/core/startup/start-plan.ts';
import { stopPeer } from '../commands/stop.ts';
import { USAGE } from '../exit.ts';
import { droppedText } from '../start/plan-lines.ts';
import type { Account } from './account.ts';
import { reasonIn } from './failure.ts';
import type { Job } from './job.ts';

export interface FirstStart {
  readonly account: Account;
  readonly folders: readonly string[];
  /** The options that the peer remembers. */
  readonly args: readonly string[];
  readonly networkKey: string | Uint8Array | undefined;
}

/** @returns the peer's warnings, and a line for each folder that it stopped sharing
 *  @throws PeerError with the peer's own reason */
export async function firstStart(job: Job, { account, folders, args, networkKey }: FirstStart): Promise<string[]> {
  const [node = '', ...script] = job.command;
  const { name, uid, gid, home, isCurrent } = account;
  // Other users can read a process's arguments, so the key goes through stdin.
  const key = networkKey === undefined ? [] : ['--network-key=-'];
  const child = spawn(
    node,
    [...script, 'start', `--data=${job.data}`, ...job.args, ...args, ...key, '--json', ...folders],
    {
      ...(!isCurrent && { uid, gid, cwd: '/', env: { PATH: job.path, HOME: home, USER: name, LOGNAME: name } }),
      windowsHide: true,
    },
  );
  try {
    await once(child, 'spawn');
  } catch (cause) {
    const why = `${name} can't run ${node} (${messageOf(cause)}); install Node where every user can read it`;
    throw new PeerError('FORBIDDEN', why, { cause });
  }
  const closed = once(child, 'close');
  const errors = text(child.stderr);
  child.stdin.on('error', () => undefined).end(networkKey);

  const warnings: string[] = [];
  let stopped: Promise<unknown> | undefined;
  for await (const line of createInterface({ input: child.stdout })) {
    if (!line.startsWith('{')) continue;
    const { event, what, why } = JSON.parse(line) as Partial<Record<string, string>>;
    if (event === 'trouble') warnings.push([what, why].filter(Boolean).join(': '));
    if (event !== 'ready') continue;

    warnings.push(...(JSON.parse(line) as Pick<StartPlan, 'dropped'>).dropped.map(droppedText));
    // Windows has no SIGTERM.
    if (process.platform === 'win32')
      stopped = stopPeer(job.data).then(
        (found) => found || child.kill(),
        () => child.kill(),
      );
    else stopped = Promise.resolve(child.kill());
  }
  const [code] = (await closed) as [number | null];
  if (stopped) return stopped.then(() => warnings);
  const reason = reasonIn(await errors) ?? "couldn't start; to find out why, run start with the same options";
  throw new PeerError(code === USAGE ? 'BAD_USAGE' : 'UNSUPPORTED', reason);
}
