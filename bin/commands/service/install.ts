// `service install`: saves the settings, installs the service and starts it.
import { resolve } from 'node:path';
import { PeerError } from '../../../lib/errors.ts';
import { expandHome } from '../../../lib/system/home-path.ts';
import { lookUpFolder, NO_ANSWER } from '../../../storage/gate/look-up.ts';
import type { Client } from '../../client.ts';
import { confirmHomeFolder } from '../../confirm-home.ts';
import { dataFolder } from '../../options/data-folder.ts';
import { parseStart, type StartOptions } from '../../options/start.ts';
import { commandFor, runHere } from '../../output/advice.ts';
import { print } from '../../output/print.ts';
import { printable } from '../../output/text.ts';
import { accessProblems } from '../../service/access-problems.ts';
import { type Account, defaultData, findAccount } from '../../service/account.ts';
import { chooseService, findInstalled } from '../../service/choose.ts';
import { notify } from '../../service/desktop.ts';
import { firstStart } from '../../service/first-start.ts';
import { jobFor } from '../../service/job.ts';
import type { Installed, Service } from '../../service/service.ts';
import { rememberedArguments } from '../../service/start-arguments.ts';
import { startService } from '../../service/wait-for-peer.ts';
import { stopPeer } from '../stop.ts';
import { startsText } from './status.ts';

export interface InstallOptions extends StartOptions {
  readonly print?: boolean;
  readonly system?: boolean;
  readonly user?: string;
}

const report = (line: string): void => print(printable(line));

export async function install(given: readonly string[], options: InstallOptions): Promise<void> {
  const system = options.system === true;
  const account = await findAccount(options.user);
  if (!account.isCurrent && !system)
    throw new PeerError('BAD_USAGE', `add --system, or run this as ${account.name} without sudo or --user`);

  const service = chooseService(account, { system });
  const data = options.data ? dataFolder(options) : defaultData(account);
  const { networkKey } = await parseStart(given, { ...options, data });
  // The service must not inherit the key, or it would override a later change of network.
  delete process.env.SPOTIFY_PEER_NETWORK_KEY;

  const job = jobFor(data, options);
  if (options.print) return void process.stdout.write(Buffer.from(service.render(job)));

  const folders = await Promise.all(given.map(existingFolder));
  const earlier = await findInstalled(account);
  if (earlier && earlier.service.kind !== service.kind) throw conflictWith(earlier.service, account);
  await service.checkAccess();
  await confirmHomeFolder(folders, { data, home: account.home, yes: options.yes });

  const wasRunning = await stopEarlier(earlier);
  const hasStopped = await stopPeer(data);
  if (hasStopped) report('Stopped the running spotify-peer so that the service can take over.');

  try {
    const warnings = await firstStart(job, { account, folders, args: rememberedArguments(options), networkKey });
    for (const warning of warnings) report(`! ${warning}`);
  } catch (error) {
    if (earlier && wasRunning) await startService(earlier).catch(() => undefined);
    else if (hasStopped) report(`The service wasn't installed. To start spotify-peer again, ${runHere('open')}`);
    throw error;
  }

  const installation = await service.install(job);
  await service.tryStartingAtBoot?.();
  const client = await startService({ service, installation });
  await verifyAccess(client, service);

  report(`${earlier ? 'Replaced' : 'Installed'} the ${service.title}.`);
  report(
    `spotify-peer is running at ${client.url} and starts ${startsText(await service.startsAt(), service, account)}`,
  );
  if (account.uid === 0)
    report('! It runs as root. To run it as an ordinary user, uninstall it and use --system --user NAME.');
  report(`To open the web app, ${runHere('open')}`);
}

/** Asks the running service whether it has the access that it needs. The trial run (`firstStart`) can't show that,
 *  because it had this terminal's permissions. On failure the service is left running, so that the user can grant what
 *  it has asked for. */
async function verifyAccess(client: Client, { title }: Service): Promise<void> {
  const access = await client.api('POST /api/diagnostics/access');
  if (access.sends.length === 0)
    report("! Network access wasn't checked, because the service isn't using a local network at the moment.");

  const problems = accessProblems(access);
  if (problems.length === 0) return;
  const next = 'When that is fixed, run this command again.';
  const message = `the ${title} is running, but lacks access. ${problems.join(' ')} ${next}`;
  // A menu entry has no terminal that could show the error.
  if (!process.stderr.isTTY) await notify(message);
  throw new PeerError('FORBIDDEN', message);
}

/** Stops the service that is already installed, if there is one. @returns whether it was running */
async function stopEarlier(earlier: Installed | undefined): Promise<boolean> {
  if (!earlier) return false;
  const { running } = await earlier.service.activity(earlier.installation);
  await earlier.service.stop(earlier.installation);
  return running;
}

/** `start` only warns about a missing folder, but nobody would see the warning of a service. */
async function existingFolder(given: string): Promise<string> {
  const folder = resolve(expandHome(given));
  const found = await lookUpFolder(folder, { isPatient: true });
  if (found === NO_ANSWER) throw new PeerError('TIMED_OUT', `${folder} is not responding; check its disk or server`);
  if (found) return folder;
  throw new PeerError('BAD_USAGE', `can't find a folder at ${folder}; check the path, or connect its disk first`);
}

function conflictWith({ kind, title }: Service, { name }: Account): PeerError {
  const advice =
    kind === 'systemd-system'
      ? 'to change it, run this again with sudo and --system'
      : `to remove it, run this as ${name}: ${commandFor('service uninstall')}`;
  return new PeerError('EXISTS', `the ${title} is already installed; ${advice}`);
}
