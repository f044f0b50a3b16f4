// `service status`: shows whether spotify-peer starts with the computer, and whether that is working.
import { existsSync } from 'node:fs';
import { dataFolder, type DataOptions } from '../../options/data-folder.ts';
import { runHere } from '../../output/advice.ts';
import { printable } from '../../output/text.ts';
import { keepWhole } from '../../output/wrap.ts';
import { type Account, findAccount } from '../../service/account.ts';
import { findInstalled } from '../../service/choose.ts';
import { logFile } from '../../service/log-file.ts';
import { missingText, nextStart } from '../../service/missing-program.ts';
import type { Service, StartsAt } from '../../service/service.ts';

export interface StatusOptions extends DataOptions {
  readonly user?: string;
  readonly json?: boolean;
}

/** Completes a sentence that begins with "It starts". */
export function startsText(startsAt: StartsAt, { kind }: Service, { name }: Account): string {
  if (startsAt === 'boot') return 'when the computer starts.';
  if (startsAt === 'never') return `only when you open it. To change that, ${runHere('service install')}`;
  if (kind !== 'systemd-user') return 'when you log in.';
  return `when you log in. To start it at boot and keep it running after you log out, run: ${keepWhole(`sudo loginctl enable-linger ${name}`)}`;
}

/** Without a service, there is still a log once `open` has started a peer. */
function printNotInstalled({ isCurrent }: Account, options: StatusOptions): void {
  const file = logFile(dataFolder(options));
  // The default data folder belongs to whoever runs this command, so it says nothing about another user.
  const logs = (isCurrent || options.data) && existsSync(file) ? file : undefined;
  if (options.json) return void process.stdout.write(`${JSON.stringify({ installed: false, logs })}\n`);

  process.stdout.write(
    `The service isn't installed. To start spotify-peer with this computer, ${runHere('service install')}\n`,
  );
  if (logs) process.stdout.write(`Log of background runs: ${printable(logs)}\n`);
}

export async function status(options: StatusOptions): Promise<void> {
  const { user, json } = options;
  const account = await findAccount(user);
  const installed = await findInstalled(account);
  if (!installed) return printNotInstalled(account, options);

  const { service, installation } = installed;
  const { file, data, missing } = installation;
  const { running, problem: failure } = await service.activity(installation);
  const problem = missing === undefined ? (failure ?? null) : missingText(missing);
  const startsAt = await nextStart(installed);
  const logs = service.logs(installation);

  if (json) {
    const facts = { installed: true, kind: service.kind, file, data, running, problem, startsAt, logs };
    return void process.stdout.write(`${JSON.stringify(facts)}\n`);
  }

  const idle = problem === null ? `stopped; to start it, ${runHere('open')}` : `failed: ${problem}`;
  // The reason is given once: in the state, unless the service is still running.
  const never = running ? `never, because ${problem}` : 'never';
  const rows = {
    service: service.title,
    state: running ? 'running' : idle,
    starts: missing === undefined ? startsText(startsAt, service, account).replace(/\.$/, '') : never,
    data,
    file,
    log: logs,
  };
  for (const [label, text] of Object.entries(rows)) process.stdout.write(`${label.padEnd(9)}${printable(text)}\n`);
}
